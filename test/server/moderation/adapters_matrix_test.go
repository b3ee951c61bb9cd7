package moderation_test

import (
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/test/testutil/poll"
)

var lastEvent atomic.Int64

func event(sender, content string) string {
	return fmt.Sprintf(`{"event":{"event_id":"$%d","type":"m.room.message","sender":%q,"room_id":"!room:example.org",`+
		`"unsigned":{},"content":%s}}`, lastEvent.Add(1), sender, content)
}

func text(body string) string { return `{"msgtype":"m.text","body":` + quote(body) + `}` }

func formatted(body, html string) string {
	return `{"body":` + quote(body) + `,"format":"org.matrix.custom.html","formatted_body":` + quote(html) + `}`
}

// delivers reports whether Synapse would deliver an event. Options are the end of the base URL.
func (s *adapterSite) delivers(options, event string) bool {
	s.t.Helper()
	status, body := s.post(s.key, "/api/spaces/app/matrix"+options+"/check_event_for_spam", event)
	refused := status == 403 && strings.HasPrefix(body, `{"errcode":"M_FORBIDDEN","error":"Your message was not sent. `)
	if !refused && (status != 200 || body != "{}") {
		s.t.Fatalf("%.200s: %d %s", event, status, body)
	}
	return !refused
}

func TestMatrixCallbacks(t *testing.T) {
	t.Parallel()
	s := newAdapterSite(t, "")
	for path, want := range map[string]string{
		"ping":                      `200 {"id":"abc","status":"ok"}`,
		"with/keep,pass-held/ping":  `200 {"id":"abc","status":"ok"}`,
		"user_may_join_room":        "200 {}",
		"a_callback_of_the_future":  "200 {}",
		"with/keep,everything/ping": "400 Bad Request: The base URL has an unknown option. Use keep, pass-held, max-mentions=N or established=HOMESERVER.",
		"with/max-mentions=x/ping":  "400 Bad Request: In the base URL, max-mentions must be a positive number.",
	} {
		status, body := s.post(s.key, "/api/spaces/app/matrix/"+path, `{"id":"abc"}`)
		s.equal(path, fmt.Sprint(status, " ", body), want)
	}
	must(s.Operator.CreateSpace(t.Context(), "other", "Other"))
	status, _ := s.post(s.key, "/api/spaces/other/matrix/ping", `{"id":"abc"}`)
	s.equal("another space", status, 403)
}

func TestStoryMatrixMessages(t *testing.T) {
	t.Parallel()
	s := newAdapterSite(t, "")
	const (
		page    = "https://example.com/schedule"
		mention = `<a href="https://matrix.to/#/@bo:example.org">Bo</a> `
		latex   = `\frac{a}{b} \text{ km}`
		reply   = `,"m.relates_to":{"m.in_reply_to":{"event_id":"$1"}}}`
	)
	quoting := formatted("> <@bo:example.org> "+insult+"\n\nPlease stop.", "<mx-reply>"+insult+"</mx-reply>Please stop.")
	for name, tc := range map[string]struct {
		content string
		want    bool
	}{
		"harmless":           {text(harmless), true},
		"held":               {text(insult), false},
		"rejected":           {text(advert), false},
		"no content":         {`{}`, true},
		"long":               {text(strings.Repeat("The weather in spring is mild. ", 1_500) + "kys"), false},
		"markup in a word":   {formatted("Hello", "you i<b></b>diot"), false},
		"link only in HTML":  {formatted("More here", `More <a href="https://bit.ly/abc">here</a>`), false},
		"link only in body":  {formatted(shortLink, "There is more about it at bit ly abc"), false},
		"a link counts once": {formatted("The [schedule]("+page+") is **ready**, if you need it.", `The <a href="`+page+`">schedule</a> is <b>ready</b>, if you need it.`), true},
		"mentions":           {formatted("Bo Bo Bo hello", strings.Repeat(mention, 3)+"hello"), true},
		"adjacent mentions":  {text("@ann:example.org/@bob:example.org"), true},
		"spoiler's reason":   {formatted("Hello", `<span data-mx-spoiler="kys">Hello</span>`), false},
		"word in a formula":  {formatted("x", `<div data-mx-maths="\text{kys}">x</div>`), false},
		"harmless formula":   {formatted("It is $"+latex+"$", `It is <span data-mx-maths="`+latex+`">`+latex), true},
		"edit":               {`{"body":"* Hello","m.new_content":` + text(insult) + `}`, false},
		"formatted edit":     {`{"body":"* Hello","m.new_content":` + formatted("Hello", "k<i>y</i>s") + `}`, false},
		"reply fallback":     {strings.TrimSuffix(quoting, "}") + reply, true},
		"quote without one":  {quoting, false},
		"reaction":           {`{"m.relates_to":{"key":"kys"}}`, false},
		"wrong types":        {`{"body":1e999,"m.new_content":[],"m.relates_to":7,"formatted_body":"kys"}`, false},
		"deep nesting":       {`{"body":"kys","x":` + strings.Repeat("[", 900) + strings.Repeat("]", 900) + `}`, false},
		"unreadable HTML":    {formatted("Hello", strings.Repeat("<div>", 10_000)), false},
		"half an emoji":      {`{"body":"kys \ud83d"}`, false},
	} {
		s.equal(name, s.delivers("", event("@"+name+":example.org", tc.content)), tc.want)
	}
	rude := event("@ada:example.org", text(insult))
	s.equal("a state event", s.delivers("", strings.Replace(rude, `"type"`, `"state_key":"","type"`, 1)), true)
	s.equal("an encrypted event", s.delivers("", strings.Replace(rude, "m.room.message", "m.room.encrypted", 1)), true)
	s.equal("a long user ID", s.delivers("", event("@"+strings.Repeat("a", 240)+":example.org", text(insult))), false)
	s.equal("held, with pass-held", s.delivers("/with/pass-held", rude), true)
	s.equal("rejected, with pass-held", s.delivers("/with/pass-held", event("@bo:example.org", text(advert))), false)
	s.equal("tickets", len(must(s.Operator.Tickets(t.Context(), client.TicketFilter{}, client.Page{})).Items), 0)
}

// Rates go by the time at which messages were sent, not by when their homeserver delivers them.
func TestMatrixBacklog(t *testing.T) {
	t.Parallel()
	s := newAdapterSite(t, "")
	for gap, want := range map[time.Duration]bool{time.Minute: true, time.Millisecond: false} {
		sent, last := time.Now().Add(-time.Hour), false
		for i := range 30 {
			sent = sent.Add(gap)
			e := event(fmt.Sprint("@", gap, ":example.org"), text(fmt.Sprint("round ", i)))
			last = s.delivers("", strings.Replace(e, `"type"`, fmt.Sprintf(`"origin_server_ts":%d,"type"`, sent.UnixMilli()), 1))
		}
		s.equal(fmt.Sprint("one message per ", gap), last, want)
	}
}

func TestAdaptersInATrial(t *testing.T) {
	t.Parallel()
	s := newAdapterSite(t, "")
	s.operate("PATCH", "/api/spaces/app", `{"trial":true}`)
	s.equal("delivered", s.delivers("", event("@ada:example.org", text(insult))), true)
	r := s.moderate(insult)[0]
	s.equal("flagged, and in a trial", []bool{r.Flagged, r.Ticketing.Trial}, "[false true]")
}

func TestMatrixKeepsMessages(t *testing.T) {
	t.Parallel()
	s := newAdapterSite(t, "chat")
	s.equal("delivered", s.delivers("/with/keep,pass-held", event("@ada:example.org", text(insult))), true)
	tickets := must(s.Operator.Tickets(t.Context(), client.TicketFilter{}, client.Page{})).Items
	if len(tickets) != 1 {
		t.Fatalf("%d tickets, want one for the held message", len(tickets))
	}
	item := tickets[0].Outside
	s.equal("the ticket", []string{item.Author.ID, item.Text, item.Link},
		[]string{"@ada:example.org", insult, "https://matrix.to/#/%21room:example.org/" + item.ID})
	_, body := s.post(s.key, "/api/spaces/app/matrix/with/keep/check_event_for_spam", event("@bo:example.org", text(advert)))
	s.equal("a rejection can be appealed", strings.Contains(body, "/appeals/"), true)
}

// Matrix sends no account age, so raid detection and lockdowns go by the number of approved messages.
func TestMatrixNewcomers(t *testing.T) {
	t.Parallel()
	s := newAdapterSite(t, "chat")
	const regular, slogan = "@regular:example.org", "The purple walrus committee demands seventeen golden umbrellas today"
	for i := range 10 {
		s.equal("a regular's message", s.delivers("", event(regular, text(fmt.Sprint("round ", i)))), true)
	}
	var delivered []bool
	for i := range 6 {
		delivered = append(delivered, s.delivers("/with/keep", event(fmt.Sprint("@raider", i, ":example.org"), text(slogan))))
	}
	s.equal("a raid", delivered, "[true true true false false false]")
	s.operate("PUT", "/api/lockdown?space=app", `{"minutes":60}`)
	newcomer := 0
	poll.Until(t, "the lockdown stops newcomers", func() bool {
		newcomer++
		return !s.delivers("", event(fmt.Sprint("@new", newcomer, ":example.org"), text(harmless)))
	})
	s.equal("a regular in a lockdown", s.delivers("", event(regular, text(harmless))), true)
	for sender, want := range map[string]bool{"@a:home.example": true, "@b:partner.example:8448": true,
		"@home.example:example.org": false, "@c:not-home.example": false} {
		const options = "/with/established=home.example,established=partner.example:8448"
		s.equal(sender, s.delivers(options, event(sender, text(harmless))), want)
	}
}
