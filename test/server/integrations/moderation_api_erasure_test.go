package integrations_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func testErasedAuthorIsNotInBackup(t *testing.T, s *testserver.Site, game testserver.Integration) {
	hook := must(game.API.CreateWebhook(s.Ctx, client.NewWebhook{})).ID
	kim := client.Writer{ID: "kim", Name: "Kimberly Quince", Attributes: map[string]any{"town": "Timbuktu"}}
	judge := func(text client.JudgedText) client.Verdict { return must(game.API.Judge(s.Ctx, game.Space, text)) }
	judge(client.JudgedText{
		ID:     "1",
		Text:   "My aunt breeds llamas.",
		Link:   "https://game.example/pumpkin",
		Keep:   true,
		Author: kim,
	})
	held := judge(client.JudgedText{ID: "2", Text: "You are a moron and an imbecile.", Keep: true, Author: kim})
	checked := judge(client.JudgedText{ID: "3", Text: "Shut up, you stupid idiot.", Author: kim})
	if !strings.Contains(held.Reason, "moron") || !strings.Contains(checked.Reason, "idiot") {
		t.Fatalf("the reasons do not quote the texts: %q, %q", held.Reason, checked.Reason)
	}

	var batch []client.JudgedText // so that the erasure takes several steps
	for i := range 70 {
		batch = append(batch, client.JudgedText{
			ID:     fmt.Sprint("b", i),
			Text:   "Marmalade again",
			Keep:   true,
			Author: kim,
		})
	}

	must(game.API.JudgeMany(s.Ctx, game.Space, batch))
	judge(client.JudgedText{
		ID:     "reply",
		Text:   testserver.HeldText,
		Keep:   true,
		Author: client.Writer{ID: "ada"},
		Parent: client.Answered{ID: "1", Text: "My aunt breeds llamas."},
	})
	game.Decide(must(game.Report("kim", "1", "ada", "Off topic.", "")).ID, "kim", "1", "reject", "reject")
	must(game.Appeal("kim", "1", "My uncle keeps alpacas."))
	theirs := must(game.API.ReportExternal(s.Ctx, game.Space, client.ExternalReport{
		ID:       "reply",
		Reason:   "She stole my rhubarb.",
		Author:   client.ExternalPerson{ID: "ada"},
		Reporter: client.ExternalPerson{ID: "kim", Name: kim.Name},
	}))
	must(game.Report("ada", "reply", "bo", "A bad link.", ""))
	traces := []string{"Quince", "Timbuktu", "breeds llamas", "game.example/pumpkin", `"moron"`, `"idiot"`,
		"Marmalade again", "keeps alpacas", "my rhubarb"}
	s.WantInBackup(traces...)

	game.Erase("authors?id=kim")
	s.WantNotInBackup(traces...)
	s.WantInBackup("A bad link.")
	assert.Equal(t, "item", testserver.StatusOf(game.API.ExternalItem(s.Ctx, game.Space, "kim", "1")), 404)
	assert.Equal(t, "author",
		testserver.StatusOf(game.API.ExternalAuthor(s.Ctx, game.Space, "kim", client.Page{})), 404)

	for _, ticket := range must(game.API.Tickets(s.Ctx, client.TicketFilter{}, client.Page{Limit: 100})).Items {
		assert.Equal(t, "remaining ticket", []string{ticket.Outside.ID, ticket.Outside.Parent.Text},
			[]string{"reply", ""})
	}
	assert.Equal(t, "their report", must(s.Operator.Ticket(s.Ctx, theirs.ID)).State, domain.TicketOpen)

	s.Until("the webhook has only the erasure and the other author's events", func() bool {
		return slices.Equal(slices.Compact(slices.Sorted(slices.Values(game.Events(hook)))),
			[]string{"author.erased kim", "item.held reply", "item.reported reply"})
	})
	assert.Equal(t, "a new item with an old ID", game.Store("kim", "1", "I am back.").Action, "allow")
	assert.Equal(t, "new history", len(must(game.API.ExternalAuthor(s.Ctx, game.Space, "kim", client.Page{})).Items), 1)
}

func testDeletedItemIsNotInBackup(t *testing.T, s *testserver.Site, game testserver.Integration) {
	hook := must(game.API.CreateWebhook(s.Ctx, client.NewWebhook{})).ID
	const text = "You are a moron who breeds llamas."
	game.Store("kim", "1", text)
	game.Store("kim", "2", "Good game, everyone.")
	report := must(game.Report("kim", "1", "ada", "He said that I keep alpacas.", ""))
	must(game.API.Judge(s.Ctx, game.Space, client.JudgedText{
		ID:     "reply",
		Text:   "No, I do not.",
		Keep:   true,
		Author: client.Writer{ID: "ada"},
		Parent: client.Answered{ID: "1", Text: text},
	}))

	game.Erase("items?author=kim&id=1")
	s.WantNotInBackup("breeds llamas", `"moron"`, "keep alpacas")
	assert.Equal(t, "item", testserver.StatusOf(game.API.ExternalItem(s.Ctx, game.Space, "kim", "1")), 404)
	assert.Equal(t, "report", testserver.StatusOf(game.Report("kim", "1", "bo", "Rude.", text)), 404)
	assert.Equal(t, "ticket", must(s.Operator.Ticket(s.Ctx, report.ID)).Outcome, domain.OutcomeWithdrawn)

	game.Store("kim", "1", text) // a late retry stores nothing
	history := must(game.API.ExternalAuthor(s.Ctx, game.Space, "kim", client.Page{}))
	assert.Equal(t, "history: items", len(history.Items), 1)
	assert.Equal(t, "history: ID", history.Items[0].ID, "2")
	assert.Equal(t, "history: held", history.Counts.Held, 1)

	game.Erase("items?author=kim&id=1") // a second deletion succeeds
	assert.Equal(t, "events", slices.Sorted(slices.Values(game.Events(hook))),
		[]string{"item.decided 2", "item.decided reply", "item.deleted 1"})
}

// A strike outlasts the deletion of its item, and an active sanction outlasts the erasure of its author.
func testErasureOfStrikesAndSanctions(t *testing.T, s *testserver.Site, game testserver.Integration) {
	standing := func() string {
		author := must(game.API.ExternalAuthor(s.Ctx, game.Space, "kimberly", client.Page{}))
		text := fmt.Sprint(len(author.Strikes.Strikes), " strikes")
		for _, active := range author.Sanctions {
			text += fmt.Sprintf(", %v of %s", active.Kind, active.Author.ID)
		}
		return text
	}
	sanction := func(kind, reason string) api.Sanction {
		return must(game.API.CreateSanction(s.Ctx, game.Space,
			api.NewSanction{Author: api.SanctionedAuthor{ID: "kimberly"}, Kind: kind, Reason: reason}))
	}

	game.Store("kimberly", "1", "Have a nice day.")
	ticket := must(game.Report("kimberly", "1", "ada", "Spam.", ""))
	s.Do(s.Operator.Token(), "POST", "/api/tickets/"+ticket.ID.String()+"/decide",
		`{"outcome":"reject","policy":"spam"}`).WantSuccess()
	assert.Equal(t, "the standing", standing(), "1 strikes")
	assert.Equal(t, "statement",
		must(game.API.ExternalItem(s.Ctx, game.Space, "kimberly", "1")).Statement.Policy.ID, "spam")

	game.Erase("items?author=kimberly&id=1")
	assert.Equal(t, "after the deletion", standing(), "1 strikes")

	must(game.API.LiftSanction(s.Ctx, sanction("warn", "About the llamas.").ID))
	must(game.API.AppealSanction(s.Ctx, sanction("mute", "About the alpacas.").ID, "They were camels."))
	game.Store("kimberly", "2", "What about rhubarb?")
	game.Erase("authors?id=kimberly")
	s.WantNotInBackup("the llamas", "the alpacas", "were camels", "about rhubarb")
	assert.Equal(t, "after the erasure", standing(), "0 strikes, mute of kimberly")
	assert.Equal(t, "verdict", game.Store("kimberly", "3", "Hello?").Action, "reject")
}
