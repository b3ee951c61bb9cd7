package moderation_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	matrix "ticketing/test/testutil/matrixevents"
	"ticketing/test/testutil/poll"
)

// sentAt returns the module's request about an event with a new ID.
func sentAt(at time.Time, sender string, e matrix.Event) string {
	return strings.Replace(event(sender, e.JSON()), `"type":"m.room.message"`,
		fmt.Sprintf(`"type":%q,"origin_server_ts":%d`, e.Type, at.UnixMilli()), 1)
}

func sent(sender string, e matrix.Event) string { return sentAt(time.Now(), sender, e) }

func newSender() string { return fmt.Sprint("@sender", lastEvent.Add(1), ":example.org") }

// refusal returns the response to an event that is refused, and otherwise "".
func (s *adapterSite) refusal(options, event string) string {
	_, body := s.post(s.key, "/api/spaces/app/matrix"+options+"/check_event_for_spam", event)
	return strings.TrimPrefix(body, "{}")
}

func (s *adapterSite) sanction(sender, kind, more string) {
	s.operate("POST", "/api/spaces/app/sanctions",
		fmt.Sprintf(`{"author":{"id":%q},"kind":%q,"reason":"Take a break."%s}`, sender, kind, more))
}

func TestMatrixClientEvents(t *testing.T) {
	t.Parallel()
	s := newAdapterSite(t, "chat")
	for _, options := range []string{"", "/with/keep"} {
		for name, e := range matrix.Ordinary("$1") {
			s.equal(name+options, s.refusal(options, sent(newSender(), e)), "")
		}
		s.equal("tickets", len(must(s.Operator.Tickets(t.Context(), client.TicketFilter{}, client.Page{})).Items), 0)
	}
	for name, e := range matrix.Abusive("$1") {
		got := s.refusal("", sent(newSender(), e))
		if !strings.Contains(got, "M_FORBIDDEN") || strings.Contains(got, "moderator") {
			t.Errorf("%s: %q", name, got)
		}
	}
	many := strings.Repeat("@member:example.org is here. ", 1_000)
	for i := range 1_500 {
		many += fmt.Sprintf("#room%d:example.org ", i)
	}
	s.equal("a listed server after many IDs", s.delivers("", sent(newSender(), matrix.Text(many+"#a:bit.ly"))), false)
}

// Moderators see why a message is held, also if the cause is not in its text.
func TestMatrixTicketsShowTheCause(t *testing.T) {
	t.Parallel()
	s := newAdapterSite(t, "chat")
	photo := matrix.File("m.image", "Look").With("filename", "you_pathetic_idiot.png")
	s.delivers("/with/keep", sent(newSender(), photo))
	s.delivers("/with/keep", sent(newSender(), matrix.Text("Hello").Mentioning(matrix.Users(21)...)))
	queue := s.operate("GET", "/api/tickets?space=app", "")
	for _, want := range []string{`Look\nyou pathetic idiot png`, "It mentions too many users. The limit is 20."} {
		s.equal(want, strings.Contains(queue, want), true)
	}
}

func TestMatrixMentionLimits(t *testing.T) {
	t.Parallel()
	s := newAdapterSite(t, "chat")
	mentioning := func(n int) string { return sent(newSender(), matrix.Text("Hello").Mentioning(matrix.Users(n)...)) }
	s.equal("a higher limit", s.delivers("/with/max-mentions=60", mentioning(60)), true)
	s.equal("a lower limit", s.delivers("/with/max-mentions=2", mentioning(3)), false)
	s.equal("with pass-held", s.delivers("/with/pass-held", mentioning(60)), true)
	s.equal("without text", s.delivers("", sent(newSender(), matrix.Vote("$1").Mentioning(matrix.Users(20)...))), true)
	s.equal("in a vote", s.delivers("", sent(newSender(), matrix.Vote("$1").Mentioning(matrix.Users(60)...))), false)
	s.operate("PUT", "/api/conditions?space=app", `{"config":{"rules":[{"name":"Mentions","action":"hold",
		"when":{"field":"author.attributes.mentions","op":"gt","value":4}}]}}`)
	poll.Until(t, "the rule applies", func() bool { return !s.delivers("", mentioning(5)) })
	s.equal("below the rule's limit", s.delivers("", mentioning(4)), true)
	s.equal("the rule's promise", strings.Contains(s.refusal("", mentioning(5)), "moderator"), false)
}

func TestMatrixRepeats(t *testing.T) {
	t.Parallel()
	s := newAdapterSite(t, "strict")
	const sentence = "The committee meets on Friday to discuss the budget for the path"
	for _, options := range []string{"", "/with/keep"} {
		sender := newSender()
		for i := range 6 {
			picture := sent(sender, matrix.File("m.image", "image.png"))
			s.equal(fmt.Sprint("picture ", i), s.delivers(options, picture), i < 5) // the rate limit
		}
		sender = newSender()
		first := sent(sender, matrix.Text(sentence+options))
		for range 7 {
			s.equal("one event, checked again", s.refusal(options, first), "")
		}
		edit := matrix.Text("* "+sentence+".").Replacing("$1", matrix.Text(sentence+"."))
		s.equal("an edit", s.refusal(options, sent(sender, edit)), "")
		s.equal("a repeat", s.delivers(options, sent(sender, matrix.Text(sentence+options))), false)
		s.equal("a repeat as a false edit", s.delivers(options, sent(sender, edit.With("m.relates_to", nil))), false)
	}
	for _, name := range matrix.FileNames() {
		s.equal(name, s.refusal("", sent(newSender(), matrix.File("m.image", name))), "")
	}
}

func TestMatrixRates(t *testing.T) {
	t.Parallel()
	s := newAdapterSite(t, "chat")
	for want, e := range map[int]matrix.Event{60: matrix.File("m.image", ""), 65: matrix.Reaction("$1", "ℹ️")} {
		sender, at, delivered := newSender(), time.Now(), 0
		for range 65 {
			if s.delivers("", sentAt(at, sender, e)) {
				delivered++
			}
		}
		s.equal(e.Type, delivered, want)
	}
}

func TestMatrixSanctions(t *testing.T) {
	t.Parallel()
	s := newAdapterSite(t, "chat")
	visible := []matrix.Event{matrix.Text(harmless), matrix.Poll("Lunch?", "Yes"), matrix.Vote("$1"),
		matrix.Encrypted(), matrix.File("m.image", ""), matrix.Sticker(""), matrix.Reaction("$1", "👍"),
		matrix.Reaction("$1", "mxc://a.org/b"), {Type: "m.call.invite", Content: matrix.Object{"call_id": "1"}}}
	for _, kind := range []string{"warn", "premoderate", "mute", "ban"} {
		sender := newSender()
		s.sanction(sender, kind, "")
		for _, e := range visible {
			for _, options := range []string{"", "/with/keep"} {
				got := s.refusal(options, sent(sender, e))
				s.equal(kind+" "+e.Type, got == "", kind == "warn")
				s.equal(got, strings.Contains(got, "review"), false)
			}
			s.equal(kind+" "+e.Type+" with pass-held", s.delivers("/with/pass-held", sent(sender, e)),
				kind == "warn" || kind == "premoderate")
		}
		redaction := matrix.Event{Type: "m.room.redaction", Content: matrix.Object{"redacts": "$1"}}
		leave := sent(sender, matrix.Event{Type: "m.room.member", Content: matrix.Object{"membership": "leave"}})
		s.equal("a redaction", s.delivers("", sent(sender, redaction)), true)
		s.equal("leaving", s.delivers("", strings.Replace(leave, `"type"`, `"state_key":"@a:b","type"`, 1)), true)
	}
	s.sanction("@kim:example.org", "ban", "")
	s.operate("PATCH", "/api/spaces/app", `{"trial":true}`)
	s.equal("in a trial", s.delivers("", sent("@kim:example.org", matrix.Encrypted())), true)
}

// Synapse also asks about the history that it fetches from other servers, and destroys what is refused.
func TestMatrixHistoryOfSanctionedSenders(t *testing.T) {
	t.Parallel()
	s := newAdapterSite(t, "chat")
	hello, lastYear := matrix.Text(harmless), time.Now().AddDate(-1, 0, 0)
	for _, kind := range []string{"premoderate", "mute", "ban"} {
		sender := newSender()
		s.sanction(sender, kind, "")
		s.equal(kind, s.refusal("", sentAt(lastYear, sender, hello)), "")
		s.equal(kind+", stored", s.refusal("/with/keep", sentAt(lastYear, sender, hello)), "")
		s.equal("an old insult", s.delivers("", sentAt(lastYear, sender, matrix.Text(insult))), false)
		for _, at := range []time.Time{time.UnixMilli(-1), time.UnixMilli(1), time.Now(), time.Now().Add(time.Hour)} {
			s.equal(fmt.Sprint(kind, " at ", at), s.delivers("", sentAt(at, sender, hello)), false)
		}
	}
	sender, delivered := newSender(), 0
	s.sanction(sender, "ban", "")
	for i := range 60 {
		e := []matrix.Event{hello, matrix.Encrypted()}[i%2]
		if s.delivers("", sentAt(lastYear.Add(time.Duration(i)*time.Hour), sender, e)) {
			delivered++
		}
	}
	s.equal("backdated events", delivered, 50)
	sender = newSender()
	s.sanction(sender, "ban", `,"removeContent":true`)
	s.equal("after a ban that removes content", s.delivers("", sentAt(lastYear, sender, hello)), false)
}
