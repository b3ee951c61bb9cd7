package spaces_test

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
)

// backup returns a new backup as an uncompressed tar. It has the state, event logs and deduplication records.
func (s *site) backup() []byte {
	archive := must(s.Operator.Backup(s.ctx, ""))
	defer archive.Close()
	return must(io.ReadAll(archive))
}

// inBackup checks that a new backup has all of some strings, or none.
func (s *site) inBackup(want bool, texts ...string) {
	s.t.Helper()
	data := s.backup()
	for _, text := range texts {
		if at := bytes.Index(data, []byte(text)); at >= 0 != want {
			s.t.Errorf("%q is in the backup: %v, near %q", text, !want, data[max(0, at-200):max(0, at+50)])
		}
	}
}

// hookEvents returns the types and subjects of a webhook's events.
func (g game) hookEvents(hook domain.ID) (events []string) {
	for _, e := range must(g.api.WebhookEvents(g.ctx, hook, 0, client.Page{Limit: 100})).Items {
		events = append(events, e.Event.Type+" "+e.Event.Subject)
	}
	return events
}

func testErasedAuthorIsNotInBackup(t *testing.T, g game) {
	hook := must(g.api.CreateWebhook(g.ctx, client.NewWebhook{})).ID
	kim := client.Writer{ID: "kim", Name: "Kimberly Quince", Attributes: map[string]any{"town": "Timbuktu"}}
	judge := func(text client.JudgedText) client.Verdict { return must(g.api.Judge(g.ctx, g.space, text)) }
	judge(client.JudgedText{ID: "1", Text: "My aunt breeds llamas.", Link: "https://game.example/pumpkin", Keep: true,
		Author: kim})
	held := judge(client.JudgedText{ID: "2", Text: "You are a moron and an imbecile.", Keep: true, Author: kim})
	checked := judge(client.JudgedText{ID: "3", Text: "Shut up, you stupid idiot.", Author: kim})
	if !strings.Contains(held.Reason, "moron") || !strings.Contains(checked.Reason, "idiot") {
		t.Fatalf("the reasons do not quote the texts: %q, %q", held.Reason, checked.Reason)
	}
	var batch []client.JudgedText // more than one step erases
	for i := range 70 {
		batch = append(batch, client.JudgedText{ID: fmt.Sprint("b", i), Text: "Marmalade again", Keep: true,
			Author: kim})
	}
	must(g.api.JudgeMany(g.ctx, g.space, batch))
	judge(client.JudgedText{ID: "reply", Text: shortened, Keep: true, Author: client.Writer{ID: "ada"},
		Parent: client.Answered{ID: "1", Text: "My aunt breeds llamas."}})
	g.decide(must(g.report("kim", "1", "ada", "Off topic.", "")).ID, "kim", "1", "reject", "reject")
	must(g.appeal("kim", "1", "My uncle keeps alpacas."))
	theirs := must(g.api.ReportExternal(g.ctx, g.space, client.ExternalReport{ID: "reply",
		Reason: "She stole my rhubarb.", Author: client.ExternalPerson{ID: "ada"},
		Reporter: client.ExternalPerson{ID: "kim", Name: kim.Name}}))
	must(g.report("ada", "reply", "bo", "A bad link.", ""))
	traces := []string{"Quince", "Timbuktu", "breeds llamas", "game.example/pumpkin", `"moron"`, `"idiot"`,
		"Marmalade again", "keeps alpacas", "my rhubarb"}
	g.inBackup(true, traces...)

	g.until("the erasure is complete", func() bool { return g.erased("authors?id=kim") })
	g.inBackup(false, traces...)
	g.inBackup(true, "A bad link.")
	g.equal("item", statusOf(g.api.ExternalItem(g.ctx, g.space, "kim", "1")), http.StatusNotFound)
	g.equal("author", statusOf(g.api.ExternalAuthor(g.ctx, g.space, "kim", client.Page{})), http.StatusNotFound)
	for _, ticket := range must(g.api.Tickets(g.ctx, client.TicketFilter{}, client.Page{Limit: 100})).Items {
		g.equal("remaining ticket", []string{ticket.Outside.ID, ticket.Outside.Parent.Text}, []string{"reply", ""})
	}
	g.equal("their report", must(g.Operator.Ticket(g.ctx, theirs.ID)).State, domain.TicketOpen)
	g.until("the webhook has only the erasure and the other author's events", func() bool {
		return slices.Equal(slices.Compact(slices.Sorted(slices.Values(g.hookEvents(hook)))),
			[]string{"author.erased kim", "item.held reply", "item.reported reply"})
	})
	g.equal("a new item with an old ID", g.say("kim", "1", "I am back.").Action, "allow")
	g.equal("new history", len(must(g.api.ExternalAuthor(g.ctx, g.space, "kim", client.Page{})).Items), 1)
}

// erased sends a DELETE, and reports whether the erasure was complete when the response came.
func (g game) erased(path string) bool {
	status, _ := g.request(g.api.Token(), "DELETE", "/api/spaces/"+g.space+"/"+path, "")
	return status == http.StatusNoContent
}

func testDeletedItemIsNotInBackup(t *testing.T, g game) {
	hook := must(g.api.CreateWebhook(g.ctx, client.NewWebhook{})).ID
	const text = "You are a moron who breeds llamas."
	g.say("kim", "1", text)
	g.say("kim", "2", "Good game, everyone.")
	report := must(g.report("kim", "1", "ada", "He said that I keep alpacas.", ""))
	must(g.api.Judge(g.ctx, g.space, client.JudgedText{ID: "reply", Text: "No, I do not.", Keep: true,
		Author: client.Writer{ID: "ada"}, Parent: client.Answered{ID: "1", Text: text}}))

	g.until("the item is deleted", func() bool { return g.erased("items?author=kim&id=1") })
	g.inBackup(false, "breeds llamas", `"moron"`, "keep alpacas")
	g.equal("item", statusOf(g.api.ExternalItem(g.ctx, g.space, "kim", "1")), http.StatusNotFound)
	g.equal("report", statusOf(g.report("kim", "1", "bo", "Rude.", text)), http.StatusNotFound)
	g.equal("ticket", must(g.Operator.Ticket(g.ctx, report.ID)).Outcome, domain.OutcomeWithdrawn)
	g.say("kim", "1", text) // a late retry stores nothing
	history := must(g.api.ExternalAuthor(g.ctx, g.space, "kim", client.Page{}))
	g.equal("history", []any{len(history.Items), history.Items[0].ID, history.Counts.Held}, []any{1, "2", 1})
	g.until("a second deletion succeeds", func() bool { return g.erased("items?author=kim&id=1") })
	g.equal("events", slices.Sorted(slices.Values(g.hookEvents(hook))),
		[]string{"item.decided 2", "item.decided reply", "item.deleted 1"})
}

// A strike outlasts the deletion of its item, and an active sanction outlasts the erasure of its author.
func testErasureOfStrikesAndSanctions(t *testing.T, g game) {
	standing := func() string {
		author := must(g.api.ExternalAuthor(g.ctx, g.space, "kimberly", client.Page{}))
		text := fmt.Sprint(len(author.Strikes.Strikes), " strikes")
		for _, s := range author.Sanctions {
			text += fmt.Sprintf(", %v of %s", s.Kind, s.Author.ID)
		}
		return text
	}
	sanction := func(kind, reason string) api.Sanction {
		return must(g.api.CreateSanction(g.ctx, g.space,
			api.NewSanction{Author: api.SanctionedAuthor{ID: "kimberly"}, Kind: kind, Reason: reason}))
	}
	g.say("kimberly", "1", "Have a nice day.")
	ticket := must(g.report("kimberly", "1", "ada", "Spam.", ""))
	g.request(g.Operator.Token(), "POST", "/api/tickets/"+ticket.ID.String()+"/decide",
		`{"outcome":"reject","policy":"spam"}`)
	g.equal("the standing", standing(), "1 strikes")
	g.equal("statement", must(g.api.ExternalItem(g.ctx, g.space, "kimberly", "1")).Statement.Policy.ID, "spam")
	g.until("the item is deleted", func() bool { return g.erased("items?author=kimberly&id=1") })
	g.equal("after the deletion", standing(), "1 strikes")

	must(g.api.LiftSanction(g.ctx, sanction("warn", "About the llamas.").ID))
	must(g.api.AppealSanction(g.ctx, sanction("mute", "About the alpacas.").ID, "They were camels."))
	g.say("kimberly", "2", "What about rhubarb?")
	g.until("the author is erased", func() bool { return g.erased("authors?id=kimberly") })
	g.inBackup(false, "the llamas", "the alpacas", "were camels", "about rhubarb")
	g.equal("after the erasure", standing(), "0 strikes, mute of kimberly")
	g.equal("verdict", g.say("kimberly", "3", "Hello?").Action, "reject")
}
