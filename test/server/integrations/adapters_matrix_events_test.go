package integrations_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	matrix "ticketing/test/testutil/matrixevents"
	"ticketing/test/testutil/testserver"
)

// sentAt returns the module's request about an event with a new ID.
func sentAt(at time.Time, sender string, e matrix.Event) string {
	return strings.Replace(messageEvent(sender, e.JSON()), `"type":"m.room.message"`,
		fmt.Sprintf(`"type":%q,"origin_server_ts":%d`, e.Type, at.UnixMilli()), 1)
}

func sentNow(sender string, e matrix.Event) string { return sentAt(time.Now(), sender, e) }

func newSender() string { return fmt.Sprint("@sender", lastEvent.Add(1), ":example.org") }

// refusal returns the response to an event that is refused, and otherwise "".
func (app adapterClient) refusal(options, event string) string {
	return strings.TrimPrefix(strings.TrimSpace(app.checkEvent(options, event).Body), "{}")
}

func sanctionSender(s *testserver.Site, sender, kind, more string) {
	s.Do(s.Operator.Token(), "POST", "/api/spaces/app/sanctions",
		fmt.Sprintf(`{"author":{"id":%q},"kind":%q,"reason":"Take a break."%s}`, sender, kind, more)).WantSuccess()
}

func TestMatrixClientEvents(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	app := newAdapterClient(s, "chat")

	for _, options := range []string{"", "/with/keep"} {
		for name, e := range matrix.Ordinary("$1") {
			assert.Equal(t, name+options, app.refusal(options, sentNow(newSender(), e)), "")
		}
		assert.Equal(t, "tickets", len(must(s.Operator.Tickets(s.Ctx, client.TicketFilter{}, client.Page{})).Items), 0)
	}

	for name, e := range matrix.Abusive("$1") {
		got := app.refusal("", sentNow(newSender(), e))
		if !strings.Contains(got, "M_FORBIDDEN") || strings.Contains(got, "moderator") {
			t.Errorf("%s: %q", name, got)
		}
	}

	many := strings.Repeat("@member:example.org is here. ", 1_000)
	for i := range 1_500 {
		many += fmt.Sprintf("#room%d:example.org ", i)
	}
	assert.Equal(t, "a listed server after many IDs",
		app.delivers("", sentNow(newSender(), matrix.Text(many+"#a:bit.ly"))), false)
}

// Moderators see why a message is held, also if the cause is not in its text.
func TestMatrixTicketsShowTheCause(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	app := newAdapterClient(s, "chat")
	photo := matrix.File("m.image", "Look").With("filename", "you_pathetic_idiot.png")
	app.delivers("/with/keep", sentNow(newSender(), photo))
	app.delivers("/with/keep", sentNow(newSender(), matrix.Text("Hello").Mentioning(matrix.Users(21)...)))
	s.Get(s.Operator.Token(), "/api/tickets?space=app").
		Want(200, `Look\nyou pathetic idiot png`, "It mentions too many users. The limit is 20.")
}

func TestMatrixMentionLimits(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	app := newAdapterClient(s, "chat")
	mentioning := func(n int) string {
		return sentNow(newSender(), matrix.Text("Hello").Mentioning(matrix.Users(n)...))
	}
	assert.Equal(t, "a higher limit", app.delivers("/with/max-mentions=60", mentioning(60)), true)
	assert.Equal(t, "a lower limit", app.delivers("/with/max-mentions=2", mentioning(3)), false)
	assert.Equal(t, "with pass-held", app.delivers("/with/pass-held", mentioning(60)), true)
	assert.Equal(t, "without text",
		app.delivers("", sentNow(newSender(), matrix.Vote("$1").Mentioning(matrix.Users(20)...))), true)
	assert.Equal(t, "in a vote",
		app.delivers("", sentNow(newSender(), matrix.Vote("$1").Mentioning(matrix.Users(60)...))), false)

	s.SetRules("app", `{"name":"Mentions","action":"hold",
		"when":{"field":"author.attributes.mentions","op":"gt","value":4}}`)
	s.Until("the rule applies", func() bool { return !app.delivers("", mentioning(5)) })
	assert.Equal(t, "below the rule's limit", app.delivers("", mentioning(4)), true)
	assert.Lacks(t, "the rule's refusal", app.refusal("", mentioning(5)), "moderator")
}

func TestMatrixRepeats(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	app := newAdapterClient(s, "strict")
	const sentence = "The committee meets on Friday to discuss the budget for the path"

	for _, options := range []string{"", "/with/keep"} {
		sender := newSender()
		for i := range 6 {
			picture := sentNow(sender, matrix.File("m.image", "image.png"))
			assert.Equal(t, fmt.Sprint("picture ", i), app.delivers(options, picture), i < 5) // the rate limit
		}
		sender = newSender()
		first := sentNow(sender, matrix.Text(sentence+options))
		for range 7 {
			assert.Equal(t, "one event, checked again", app.refusal(options, first), "")
		}
		edit := matrix.Text("* "+sentence+".").Replacing("$1", matrix.Text(sentence+"."))
		assert.Equal(t, "an edit", app.refusal(options, sentNow(sender, edit)), "")
		assert.Equal(t, "a repeat", app.delivers(options, sentNow(sender, matrix.Text(sentence+options))), false)
		assert.Equal(t, "a repeat as a false edit",
			app.delivers(options, sentNow(sender, edit.With("m.relates_to", nil))), false)
	}

	for _, name := range matrix.FileNames() {
		assert.Equal(t, name, app.refusal("", sentNow(newSender(), matrix.File("m.image", name))), "")
	}
}

func TestMatrixRates(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	app := newAdapterClient(s, "chat")

	for want, e := range map[int]matrix.Event{60: matrix.File("m.image", ""), 65: matrix.Reaction("$1", "ℹ️")} {
		sender := newSender()
		at := time.Now()
		delivered := 0
		for range 65 {
			if app.delivers("", sentAt(at, sender, e)) {
				delivered++
			}
		}
		assert.Equal(t, e.Type, delivered, want)
	}
}

func TestMatrixSanctions(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	app := newAdapterClient(s, "chat")
	visible := []matrix.Event{
		matrix.Text(harmlessText),
		matrix.Poll("Lunch?", "Yes"),
		matrix.Vote("$1"),
		matrix.Encrypted(),
		matrix.File("m.image", ""),
		matrix.Sticker(""),
		matrix.Reaction("$1", "👍"),
		matrix.Reaction("$1", "mxc://a.org/b"),
		{Type: "m.call.invite", Content: matrix.Object{"call_id": "1"}},
	}

	for _, kind := range []string{"warn", "premoderate", "mute", "ban"} {
		sender := newSender()
		sanctionSender(s, sender, kind, "")
		for _, e := range visible {
			for _, options := range []string{"", "/with/keep"} {
				got := app.refusal(options, sentNow(sender, e))
				assert.Equal(t, kind+" "+e.Type, got == "", kind == "warn")
				assert.Lacks(t, "the refusal", got, "review")
			}
			assert.Equal(t, kind+" "+e.Type+" with pass-held", app.delivers("/with/pass-held", sentNow(sender, e)),
				kind == "warn" || kind == "premoderate")
		}
		redaction := matrix.Event{Type: "m.room.redaction", Content: matrix.Object{"redacts": "$1"}}
		leave := sentNow(sender, matrix.Event{Type: "m.room.member", Content: matrix.Object{"membership": "leave"}})
		assert.Equal(t, "a redaction", app.delivers("", sentNow(sender, redaction)), true)
		assert.Equal(t, "leaving",
			app.delivers("", strings.Replace(leave, `"type"`, `"state_key":"@a:b","type"`, 1)), true)
	}

	sanctionSender(s, "@kim:example.org", "ban", "")
	s.Do(s.Operator.Token(), "PATCH", "/api/spaces/app", `{"trial":true}`).WantSuccess()
	assert.Equal(t, "in a trial", app.delivers("", sentNow("@kim:example.org", matrix.Encrypted())), true)
}

// Synapse also asks about the history that it fetches from other servers, and destroys what is refused.
func TestMatrixHistoryOfSanctionedSenders(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	app := newAdapterClient(s, "chat")
	hello := matrix.Text(harmlessText)
	lastYear := time.Now().AddDate(-1, 0, 0)

	for _, kind := range []string{"premoderate", "mute", "ban"} {
		sender := newSender()
		sanctionSender(s, sender, kind, "")
		assert.Equal(t, kind, app.refusal("", sentAt(lastYear, sender, hello)), "")
		assert.Equal(t, kind+", stored", app.refusal("/with/keep", sentAt(lastYear, sender, hello)), "")
		assert.Equal(t, "an old insult",
			app.delivers("", sentAt(lastYear, sender, matrix.Text(testserver.RudeText))), false)
		for _, at := range []time.Time{time.UnixMilli(-1), time.UnixMilli(1), time.Now(), time.Now().Add(time.Hour)} {
			assert.Equal(t, fmt.Sprint(kind, " at ", at), app.delivers("", sentAt(at, sender, hello)), false)
		}
	}

	sender := newSender()
	delivered := 0
	sanctionSender(s, sender, "ban", "")

	for i := range 60 {
		e := []matrix.Event{hello, matrix.Encrypted()}[i%2]
		if app.delivers("", sentAt(lastYear.Add(time.Duration(i)*time.Hour), sender, e)) {
			delivered++
		}
	}
	assert.Equal(t, "backdated events", delivered, 50)

	sender = newSender()
	sanctionSender(s, sender, "ban", `,"removeContent":true`)
	assert.Equal(t, "after a ban that removes content", app.delivers("", sentAt(lastYear, sender, hello)), false)
}
