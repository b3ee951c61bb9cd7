package integrations_test

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestReusedRevision(t *testing.T) {
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	s.BlockWords("chess", "patzer", "gambit")

	first := s.Judge("chess", testserver.StoredJSON("a", `"text":"Hello."`))
	for _, other := range []string{`"text":"A patzer."`, `"text":"Hello.","title":"patzer","kind":"comment"`,
		`"text":"Hello.","kind":"post"`, `"text":"Hello.","language":"de"`, `"text":"Hello.","parent":{"id":"p"}`,
		`"text":"Hello. ","revision":1`} {
		r := s.Judge("chess", testserver.StoredJSON("a", other))
		assert.Equal(t, other+": status", r.Status, 422)
		assert.Equal(t, other+": code", r.Code, "revision_reused")
	}

	same := s.Judge("chess", testserver.StoredJSON("a",
		`"text":"Hello.","revision":1,"link":"https://example.org/moved"`))
	assert.Equal(t, "the same content: decision", same.Decision, first.Decision)
	assert.Equal(t, "the same content: superseded", same.Superseded, false)

	r := s.JudgeAt("chess", "judge/batch", batchJSON(
		testserver.StoredJSON("b", `"text":"Hello."`),
		testserver.StoredJSON("b", `"text":"A patzer."`),
		testserver.StoredJSON("a", `"text":"A patzer."`),
		testserver.StoredJSON("c", `"text":"A patzer."`),
	))

	var actions []string
	var failed []int
	for i, item := range r.Items {
		actions = append(actions, item.Action)
		if item.Error != nil {
			failed = append(failed, i)
			assert.Equal(t, "a reused revision: status", item.Error.Status, 422)
			assert.Equal(t, "a reused revision: code", item.Error.Code, "revision_reused")
			assert.Equal(t, "a reused revision: decision", item.Decision, "")
			assert.Equal(t, "a reused revision: hits", item.Hits, nil)
		}
	}
	assert.Equal(t, "the batch's actions", actions, []string{"allow", "hold", "hold", "reject"})
	assert.Equal(t, "the items with an error", failed, []int{1, 2})
}

func TestRevisionZero(t *testing.T) {
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	s.BlockWords("chess", "patzer", "gambit")

	assert.Equal(t, "revision 0",
		s.Judge("chess", testserver.StoredJSON("a", `"revision":0,"text":"Hello."`)).Action, "allow")
	assert.Equal(t, "revision 1",
		s.Judge("chess", testserver.StoredJSON("a", `"revision":1,"text":"A patzer."`)).Action, "reject")
	again := s.Judge("chess", testserver.StoredJSON("a", `"revision":0,"text":"Hello."`))
	assert.Equal(t, "revision 0 again: action", again.Action, "allow")
	assert.Equal(t, "revision 0 again: superseded", again.Superseded, true)
	assert.Equal(t, "revision 0 reused",
		s.Judge("chess", testserver.StoredJSON("a", `"revision":0,"text":"A patzer."`)).Status, 422)
}

func TestLateRevisionIsSuperseded(t *testing.T) {
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	s.BlockWords("chess", "patzer", "gambit")

	hook := must(s.Operator.CreateWebhook(s.Ctx, client.NewWebhook{Space: "chess"}))
	s.Judge("chess", testserver.StoredJSON("a", `"revision":3,"text":"Hello."`))
	held := s.Judge("chess", testserver.StoredJSON("a", `"revision":2,"text":"A gambit."`))
	rejected := s.Judge("chess", testserver.StoredJSON("a", `"revision":1,"text":"A patzer."`))
	assert.Equal(t, "revision 2: action", held.Action, "hold")
	assert.Equal(t, "revision 2: superseded", held.Superseded, true)
	assert.Equal(t, "revision 1: action", rejected.Action, "reject")
	assert.Equal(t, "revision 1: superseded", rejected.Superseded, true)
	assert.Equal(t, "revision 1: appeal", rejected.Appeal, "")

	// Events of one author are in order, so this item's ticket and event come after any for the late revisions.
	s.Judge("chess", `{"id":"last","keep":true,"author":{"id":"by-a"},"text":"Another gambit."}`)
	s.TicketAboutExternal(domain.TicketHeld, "last")
	assert.Equal(t, "tickets", len(must(s.Operator.Tickets(s.Ctx, client.TicketFilter{}, client.Page{})).Items), 1)

	var events []string
	for _, e := range must(s.Operator.WebhookEvents(s.Ctx, hook.ID, 0, client.Page{})).Items {
		data := e.Event.Data
		events = append(events, fmt.Sprintf("%s/%d %s", e.Event.Subject, data.Item.Revision, data.Action))
	}
	assert.Equal(t, "events", events, []string{"a/3 allow", "last/1 hold"})
}

func TestRepeatAfterHumanReview(t *testing.T) {
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	s.BlockWords("chess", "patzer", "gambit")

	item := testserver.StoredJSON("a", `"text":"A gambit."`)
	automatic := s.Judge("chess", item)
	ticket := s.TicketAboutExternal(domain.TicketHeld, "a")
	must(s.Operator.Decide(s.Ctx, ticket.ID, "", "reject", "Not here."))
	r := s.Judge("chess", item)
	assert.Equal(t, "after the rejection", r.Action, "reject")
	assert.Equal(t, "rejected: reason", r.Reason, "Not here.")
	assert.Equal(t, "rejected: by", r.By, "moderator")
	assert.Equal(t, "rejected: a new decision", r.Decision != automatic.Decision, true)

	page := r.Appeal[strings.Index(r.Appeal, domain.AppealsPath):]
	s.Do(s.Operator.Token(), "POST", page, "text=Please").Want(200)

	appeal := s.TicketAboutExternal(domain.TicketAppeal, "a")
	for _, note := range []string{`{"text":"Which <game> was it?","visible":true}`, `{"text":"An internal note."}`} {
		s.Do(s.Operator.Token(), "POST", "/api/tickets/"+appeal.ID.String()+"/notes", note).Want(200)
	}
	s.Get("", page).Want(200, "Which &lt;game&gt; was it?").Lacks("internal note")

	must(s.MemberOf("mia", "moderator", "chess").Decide(s.Ctx, appeal.ID, "", "approve", ""))
	assert.Equal(t, "after the approval", s.Judge("chess", item).Action, "allow")
}

func TestGoClientCountsFromZero(t *testing.T) {
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	s.AllowInvalidRequests("judgeTexts") // a partial batch has an empty item
	s.BlockWords("chess", "patzer", "gambit")

	first := client.JudgedText{ID: "a", Text: "Hello.", Author: client.Writer{ID: "kim"}, Keep: true}
	edit := first
	edit.Revision = 1
	edit.Text = "A patzer."
	must(s.Operator.Judge(s.Ctx, "chess", first))
	assert.Equal(t, "0 is left out, and means 1", testserver.StatusOf(s.Operator.Judge(s.Ctx, "chess", edit)), 422)

	first.ID = "b"
	edit.ID = "b"
	first.FromZero = true
	all := must(s.Operator.JudgeEach(s.Ctx, "chess", []client.JudgedText{first, edit, {}}))
	assert.Equal(t, "revision 0", all[0].Action, "allow")
	assert.Equal(t, "revision 1", all[1].Action, "reject")
	assert.Equal(t, "an empty item", all[2].Error.Code, "invalid_request")
}
