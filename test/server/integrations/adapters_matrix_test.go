package integrations_test

import (
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

var lastEvent atomic.Int64

func messageEvent(sender, content string) string {
	return fmt.Sprintf(`{"event":{"event_id":"$%d","type":"m.room.message","sender":%q,"room_id":"!room:example.org",`+
		`"unsigned":{},"content":%s}}`, lastEvent.Add(1), sender, content)
}

func textEvent(sender, body string) string { return messageEvent(sender, plainContent(body)) }

func plainContent(body string) string {
	return `{"msgtype":"m.text","body":` + testserver.JSON(body) + `}`
}

func htmlContent(body, html string) string {
	return `{"body":` + testserver.JSON(body) + `,"format":"org.matrix.custom.html","formatted_body":` +
		testserver.JSON(html) + `}`
}

// checkEvent sends an event as Synapse's module does. The options are the end of its base URL.
func (app adapterClient) checkEvent(options, event string) browser.Response {
	app.site.T.Helper()
	return app.site.Do(app.key, "POST", "/api/spaces/app/matrix"+options+"/check_event_for_spam", event)
}

// delivers reports whether Synapse would deliver an event.
func (app adapterClient) delivers(options, event string) bool {
	app.site.T.Helper()
	r := app.checkEvent(options, event)
	body := strings.TrimSpace(r.Body)

	refused := r.Status == 403 &&
		strings.HasPrefix(body, `{"errcode":"M_FORBIDDEN","error":"Your message was not sent. `)
	if !refused && (r.Status != 200 || body != "{}") {
		app.site.T.Fatalf("%.200s: %d %s", event, r.Status, body)
	}
	return !refused
}

func TestMatrixCallbacks(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	app := newAdapterClient(s, "")

	for _, tc := range []struct {
		path   string
		status int
		body   string
	}{
		{"ping", 200, `{"id":"abc","status":"ok"}`},
		{"with/keep,pass-held/ping", 200, `{"id":"abc","status":"ok"}`},
		{"user_may_join_room", 200, "{}"},
		{"a_callback_of_the_future", 200, "{}"},
		{"with/keep,everything/ping", 400, "Bad Request: The base URL has an unknown option. " +
			"Use keep, pass-held, max-mentions=N or established=HOMESERVER."},
		{"with/max-mentions=x/ping", 400, "Bad Request: In the base URL, max-mentions must be a positive number."},
	} {
		r := s.Do(app.key, "POST", "/api/spaces/app/matrix/"+tc.path, `{"id":"abc"}`).Want(tc.status)
		assert.Equal(t, tc.path, strings.TrimSpace(r.Body), tc.body)
	}

	s.CreateSpace("other")
	s.Do(app.key, "POST", "/api/spaces/other/matrix/ping", `{"id":"abc"}`).Want(403)
}

func TestStoryMatrixMessages(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	app := newAdapterClient(s, "")
	const (
		page    = "https://example.com/schedule"
		mention = `<a href="https://matrix.to/#/@bo:example.org">Bo</a> `
		latex   = `\frac{a}{b} \text{ km}`
		reply   = `,"m.relates_to":{"m.in_reply_to":{"event_id":"$1"}}}`
	)
	linking := htmlContent("The [schedule]("+page+") is **ready**, if you need it.",
		`The <a href="`+page+`">schedule</a> is <b>ready</b>, if you need it.`)
	quoting := htmlContent("> <@bo:example.org> "+testserver.RudeText+"\n\nPlease stop.",
		"<mx-reply>"+testserver.RudeText+"</mx-reply>Please stop.")

	for name, tc := range map[string]struct {
		content string
		want    bool
	}{
		"harmless":           {plainContent(harmlessText), true},
		"held":               {plainContent(testserver.RudeText), false},
		"rejected":           {plainContent(testserver.SpamText), false},
		"no content":         {`{}`, true},
		"long":               {plainContent(strings.Repeat("The weather in spring is mild. ", 1_500) + "kys"), false},
		"markup in a word":   {htmlContent("Hello", "you i<b></b>diot"), false},
		"link only in HTML":  {htmlContent("More here", `More <a href="https://bit.ly/abc">here</a>`), false},
		"link only in body":  {htmlContent(testserver.HeldText, "There is more about it at bit ly abc"), false},
		"a link counts once": {linking, true},
		"mentions":           {htmlContent("Bo Bo Bo hello", strings.Repeat(mention, 3)+"hello"), true},
		"adjacent mentions":  {plainContent("@ann:example.org/@bob:example.org"), true},
		"spoiler's reason":   {htmlContent("Hello", `<span data-mx-spoiler="kys">Hello</span>`), false},
		"word in a formula":  {htmlContent("x", `<div data-mx-maths="\text{kys}">x</div>`), false},
		"harmless formula":   {htmlContent("It is $"+latex+"$", `It is <span data-mx-maths="`+latex+`">`+latex), true},
		"edit":               {`{"body":"* Hello","m.new_content":` + plainContent(testserver.RudeText) + `}`, false},
		"formatted edit":     {`{"body":"* Hello","m.new_content":` + htmlContent("Hello", "k<i>y</i>s") + `}`, false},
		"reply fallback":     {strings.TrimSuffix(quoting, "}") + reply, true},
		"quote without one":  {quoting, false},
		"reaction":           {`{"m.relates_to":{"key":"kys"}}`, false},
		"wrong types":        {`{"body":1e999,"m.new_content":[],"m.relates_to":7,"formatted_body":"kys"}`, false},
		"deep nesting":       {`{"body":"kys","x":` + strings.Repeat("[", 900) + strings.Repeat("]", 900) + `}`, false},
		"unreadable HTML":    {htmlContent("Hello", strings.Repeat("<div>", 10_000)), false},
		"half an emoji":      {`{"body":"kys \ud83d"}`, false},
	} {
		assert.Equal(t, name, app.delivers("", messageEvent("@"+name+":example.org", tc.content)), tc.want)
	}

	rude := textEvent("@ada:example.org", testserver.RudeText)
	assert.Equal(t, "a state event",
		app.delivers("", strings.Replace(rude, `"type"`, `"state_key":"","type"`, 1)), true)
	assert.Equal(t, "an encrypted event",
		app.delivers("", strings.Replace(rude, "m.room.message", "m.room.encrypted", 1)), true)
	assert.Equal(t, "a long user ID",
		app.delivers("", textEvent("@"+strings.Repeat("a", 240)+":example.org", testserver.RudeText)), false)
	assert.Equal(t, "held, with pass-held", app.delivers("/with/pass-held", rude), true)
	assert.Equal(t, "rejected, with pass-held",
		app.delivers("/with/pass-held", textEvent("@bo:example.org", testserver.SpamText)), false)
	assert.Equal(t, "tickets", len(must(s.Operator.Tickets(s.Ctx, client.TicketFilter{}, client.Page{})).Items), 0)
}

// Rates go by the time at which messages were sent, not by when their homeserver delivers them.
func TestMatrixBacklog(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	app := newAdapterClient(s, "")

	for gap, want := range map[time.Duration]bool{time.Minute: true, time.Millisecond: false} {
		sent := time.Now().Add(-time.Hour)
		last := false
		for i := range 30 {
			sent = sent.Add(gap)
			e := textEvent(fmt.Sprint("@", gap, ":example.org"), fmt.Sprint("round ", i))
			e = strings.Replace(e, `"type"`, fmt.Sprintf(`"origin_server_ts":%d,"type"`, sent.UnixMilli()), 1)
			last = app.delivers("", e)
		}
		assert.Equal(t, fmt.Sprint("one message per ", gap), last, want)
	}
}

func TestAdaptersInATrial(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	app := newAdapterClient(s, "")
	s.Do(s.Operator.Token(), "PATCH", "/api/spaces/app", `{"trial":true}`).WantSuccess()
	assert.Equal(t, "delivered", app.delivers("", textEvent("@ada:example.org", testserver.RudeText)), true)
	r := app.moderate(testserver.RudeText)[0]
	assert.Equal(t, "flagged, and in a trial", []bool{r.Flagged, r.Ticketing.Trial}, []bool{false, true})
}

func TestMatrixKeepsMessages(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	app := newAdapterClient(s, "chat")
	assert.Equal(t, "delivered",
		app.delivers("/with/keep,pass-held", textEvent("@ada:example.org", testserver.RudeText)), true)

	tickets := must(s.Operator.Tickets(s.Ctx, client.TicketFilter{}, client.Page{})).Items
	if len(tickets) != 1 {
		t.Fatalf("%d tickets, want one for the held message", len(tickets))
	}

	item := tickets[0].Outside
	assert.Equal(t, "the ticket", []string{item.Author.ID, item.Text, item.Link},
		[]string{"@ada:example.org", testserver.RudeText, "https://matrix.to/#/%21room:example.org/" + item.ID})

	rejection := app.checkEvent("/with/keep", textEvent("@bo:example.org", testserver.SpamText))
	assert.Contains(t, "a rejection", rejection.Body, "/appeals/")
}

// Matrix sends no account age, so raid detection and lockdowns go by the number of approved messages.
func TestMatrixNewcomers(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	app := newAdapterClient(s, "chat")
	const regular = "@regular:example.org"
	const slogan = "The purple walrus committee demands seventeen golden umbrellas today"

	for i := range 10 {
		assert.Equal(t, "a regular's message", app.delivers("", textEvent(regular, fmt.Sprint("round ", i))), true)
	}

	var delivered []bool
	for i := range 6 {
		raider := fmt.Sprint("@raider", i, ":example.org")
		delivered = append(delivered, app.delivers("/with/keep", textEvent(raider, slogan)))
	}
	assert.Equal(t, "a raid", delivered, []bool{true, true, true, false, false, false})

	s.Do(s.Operator.Token(), "PUT", "/api/lockdown?space=app", `{"minutes":60}`, "If-Match", "*").WantSuccess()
	newcomer := 0
	s.Until("the lockdown stops newcomers", func() bool {
		newcomer++
		return !app.delivers("", textEvent(fmt.Sprint("@new", newcomer, ":example.org"), harmlessText))
	})
	assert.Equal(t, "a regular in a lockdown", app.delivers("", textEvent(regular, harmlessText)), true)

	for sender, want := range map[string]bool{
		"@a:home.example":           true,
		"@b:partner.example:8448":   true,
		"@home.example:example.org": false,
		"@c:not-home.example":       false,
	} {
		const options = "/with/established=home.example,established=partner.example:8448"
		assert.Equal(t, sender, app.delivers(options, textEvent(sender, harmlessText)), want)
	}
}
