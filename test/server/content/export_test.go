package content_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
)

func TestStoryRoundTrip(t *testing.T) {
	t.Parallel()
	from, to := newExportSite(t), newExportSite(t)
	ann, thread := from.fillBlog()
	must(from.signUp("Outsider").CreatePost(from.ctx, "", "Elsewhere", "A post in the default space"))
	export := from.export(from.Operator, "blog")

	t.Run("contents", func(t *testing.T) {
		got := count(strings.NewReader(export))
		want := "map[comment:7 end:1 export:1 like:2 member:1 merge:1 page:2 policies:1 post:2 preferences:2 space:1 " +
			"user:%d] map[approved:3 deleted:1 held:2 rejected:1]"
		if fmt.Sprint(got.ByType, got.ByStatus) != fmt.Sprintf(want, got.ByType[api.RecordUser]) {
			t.Errorf("%+v", got)
		}
		wantText(t, export, true, "bob@example.org", `"handle":"the-bob"`, `"lock":"locked"`, "pinnedAt",
			`"published":{"revision":1,"text":"Harmless at first"}`, `"action":"hold"`, "Please stay on topic.")
		wantText(t, export, false, "argon2", "Outsider", "Elsewhere", "take back")
		wantText(t, from.export(from.Operator, ""), true, "Outsider", "Elsewhere", "Harmless at first")
		wantText(t, from.export(from.Operator, "-"), false, "Bob", "Harmless at first")
	})
	t.Run("access", func(t *testing.T) {
		wantText(t, from.export(ann, "blog"), false, "@example.org")
		plain := from.in("", ann)
		if all, first := statusOf(plain.ExportContent(from.ctx, client.ExportOptions{})),
			statusOf(plain.ExportContent(from.ctx, client.ExportOptions{Space: "-"})); all != 403 || first != 403 {
			t.Errorf("a space's operator exports the server: %d, %d", all, first)
		}
		if status := statusOf(ann.ImportRecords(from.ctx, domain.ID{}, nil)); status != 403 {
			t.Errorf("a space's operator imports records: %d", status)
		}
	})
	t.Run("second server", func(t *testing.T) {
		to.restore(export, nil)
		to.wantExport("blog", export)
		if n := to.restore(export, nil); n != 0 {
			t.Errorf("the second import created %d records", n)
		}
		to.wantExport("blog", export)
		wantThread(t, to, "blog")
		must(to.Operator.Post(to.ctx, thread)) // links to the thread keep working
		to.equal("tickets for the held comments", len(openTickets(to)), 2)
		for _, ticket := range openTickets(to) {
			must(to.Operator.Decide(to.ctx, ticket.ID, "*", domain.OutcomeApprove, ""))
		}
		to.equal("held after the approvals", strings.Contains(fmt.Sprint(statuses(to)), "held"), false)
		if to.restore(export, nil); statuses(to)["approved"] != 5 {
			t.Errorf("an import overrode moderators: %v", statuses(to))
		}
	})
	t.Run("same server", func(t *testing.T) {
		if n := from.restore(export, nil); n != 0 {
			t.Errorf("importing into the original space created %d records", n)
		}
		from.restore(export, new("copy"))
		from.wantExport("copy", strings.ReplaceAll(export, `"space":"blog"`, `"space":"copy"`))
		if n := from.restore(export, new("copy")); n != 0 {
			t.Errorf("the second import created %d records", n)
		}
		wantThread(t, from, "copy")
		from.wantExport("blog", export)
	})
	t.Run("undo", func(t *testing.T) {
		to.batch = must(to.Operator.StartImport(to.ctx, client.NewImport{Name: "blog.jsonl", Format: "jsonl"})).ID
		to.restore(export, new("second"))
		if got := must(to.Operator.FinishImport(to.ctx, to.batch)).Created; got.Posts != 2 || got.Comments != 7 {
			t.Errorf("%+v", got)
		}
		must(to.Operator.UndoImport(to.ctx, to.batch))
		to.until("the undo", func() bool { return must(to.Operator.Imports(to.ctx))[0].State == domain.ImportUndone })
		wantText(t, to.export(to.Operator, "second"), false, `"type":"post"`)
		to.batch = domain.ID{}
		to.restore(export, new("second"))
		to.wantExport("second", strings.ReplaceAll(export, `"space":"blog"`, `"space":"second"`))
	})
}

func statuses(s *exportSite) map[string]int {
	return count(strings.NewReader(s.export(s.Operator, "blog"))).ByStatus
}

func openTickets(s *exportSite) []client.Ticket {
	return must(s.Operator.Tickets(s.ctx, client.TicketFilter{State: domain.TicketOpen}, client.Page{})).Items
}

func wantText(t *testing.T, text string, present bool, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if strings.Contains(text, part) != present {
			t.Errorf("%q: present is %v in\n%s", part, !present, text)
		}
	}
}

// wantThread checks what a visitor sees on the page.
func wantThread(t *testing.T, s *exportSite, space string) {
	t.Helper()
	visitor := must(client.New(s.URL, client.Options{Space: space}))
	html := must(visitor.EmbedFragment(s.ctx, client.EmbedPage{URL: origin + "/first"}))
	wantText(t, html, true, "<em>fine</em>", "An answer to those words", "Harmless at first", "other address", "Ann")
	wantText(t, html, false, "bit.ly", "Off topic")
}

func TestImportedRecords(t *testing.T) {
	t.Parallel()
	s, at := newExportSite(t), time.Date(2020, 1, 2, 3, 4, 5, 0, time.UTC)
	id := func(n uint64) domain.ID { return domain.NewID(7, at, n) }
	store := func(records ...api.Record) []api.RecordResult {
		return must(s.Operator.ImportRecords(s.ctx, domain.ID{}, records))
	}

	// Somebody has signed up with Ann's address, and has not verified it.
	squatter := must(s.signUp("Ann").Me(s.ctx))
	ann := store(api.Record{Type: "user", ID: id(1), Name: "Ann", Handle: "the-ann", Email: "ann@example.org",
		Verified: true})[0]
	if !ann.Created || ann.ID == squatter.ID {
		t.Fatalf("%+v", ann)
	}
	post := store(api.Record{Type: "post", ID: id(2), Author: ann.ID, Title: "Old", Status: "approved",
		CreatedAt: at})[0]
	comment := func(n, parent uint64, change func(*api.Record)) api.Record {
		r := api.Record{Type: "comment", ID: id(n), Post: post.ID, Author: ann.ID, Text: fmt.Sprint("Text ", n),
			Status: "approved", CreatedAt: at.Add(-time.Duration(n) * time.Hour)}
		if change(&r); parent != 0 {
			r.Parent = id(parent)
		}
		return r
	}
	same := func(*api.Record) {}
	results := store(comment(3, 0, same), comment(4, 3, same),
		comment(5, 4, func(r *api.Record) { r.Status = "pending" }),
		comment(6, 99, same),
		comment(7, 0, func(r *api.Record) { r.Status = "" }),
		comment(8, 0, func(r *api.Record) { r.ID = domain.NewID(8, at, 8) }),
		comment(9, 0, func(r *api.Record) { r.Author = id(99) }),
		comment(10, 0, func(r *api.Record) { r.CreatedAt = at.AddDate(100, 0, 0) }),
		comment(11, 0, func(r *api.Record) { r.Published = &api.PublishedRevision{Revision: 1, Text: "x"} }),
		comment(12, 0, func(r *api.Record) { r.Decisions = []api.RecordDecision{{Revision: 2, Status: domain.Held}} }),
		api.Record{Type: "page", Post: post.ID, Key: "k", URL: "javascript:alert(1)"})
	for i, r := range results {
		if valid := i < 3; r.Created != valid || (r.Error == "") != valid {
			t.Errorf("record %d: %+v", i, r)
		}
	}
	// Each reply is older than its parent, but must follow it.
	export := s.export(s.Operator, "-")
	a, b := strings.Index(export, "Text 3"), strings.Index(export, "Text 4")
	c := strings.Index(export, `Text 5","status":"held"`)
	if a < 0 || a > b || b > c || strings.Count(export, "Text ") != 3 {
		t.Error(export)
	}
}

func TestDeleteSpace(t *testing.T) {
	t.Parallel()
	s := newExportSite(t)
	ann, thread := s.fillBlog()
	op := s.in("blog", s.Operator)
	kept := must(s.signUp("Cy").CreatePost(s.ctx, "", "Elsewhere", heldText))
	key := must(op.CreateKey(s.ctx, client.NewKey{Name: "bot", Space: "blog", Scopes: []string{"read"}}))
	must(op.CreateWebhook(s.ctx, client.NewWebhook{Space: "blog"}))
	must(op.SaveNamedList(s.ctx, "spoilers", "", client.NamedListChange{Kind: "words", Entries: []string{"ending"}}))
	must(op.SaveHashList(s.ctx, "licensed", "", client.HashListSettings{Restricted: true}))
	ticket := must(op.Ask(s.ctx, "A private question"))
	must(ann.Ticket(s.ctx, ticket.ID))
	must(op.StartLockdown(s.ctx, time.Hour))

	if status := statusOf(0, s.Operator.DeleteSpace(s.ctx, "blog")); status != 409 {
		t.Fatalf("deleting before an export: %d", status)
	}
	export := s.export(s.Operator, "blog")
	if status := statusOf(0, ann.DeleteSpace(s.ctx, "blog")); status != 403 {
		t.Fatalf("a space's operator deletes it: %d", status)
	}
	must(0, s.Operator.DeleteSpace(s.ctx, "blog"))
	s.ahead.Store(int64(-30 * time.Second)) // stay within the grace period on a slow machine
	bot := must(client.New(s.URL, client.Options{Token: key.Key}))
	for what, status := range map[string]int{"space": statusOf(s.Operator.Space(s.ctx, "blog")),
		"thread": statusOf(s.Operator.Post(s.ctx, thread)), "key": statusOf(bot.Feed(s.ctx, client.Page{})),
		"ticket": statusOf(ann.Ticket(s.ctx, ticket.ID))} {
		if status != 404 && status != 401 {
			t.Errorf("%s after the deletion: %d", what, status)
		}
	}
	if status := statusOf(s.Operator.CreateSpace(s.ctx, "blog", "Blog")); status != 409 {
		t.Fatalf("reusing the slug at once: %d", status)
	}
	s.ahead.Store(int64(16 * time.Second))
	s.until("the slug", func() bool { return statusOf(s.Operator.CreateSpace(s.ctx, "blog", "Blog")) == 0 })
	wantNothingInherited(t, s, kept.ID)
	if status := statusOf(s.Operator.Ticket(s.ctx, ticket.ID)); status != 404 {
		t.Errorf("the erased ticket: %d", status)
	}

	s.restore(export, nil)
	must(s.Operator.ChangeSpace(s.ctx, "blog", domain.SpaceChange{Public: new(true)}))
	s.wantExport("blog", export)
	wantThread(t, s, "blog")
	if n := s.restore(export, nil); n != 0 {
		t.Errorf("the second import created %d records", n)
	}
}

func wantNothingInherited(t *testing.T, s *exportSite, kept domain.ID) {
	op := s.in("blog", s.Operator)
	totals := must(op.Stats(s.ctx))
	for what, n := range map[string]int{
		"records":   count(strings.NewReader(s.export(s.Operator, "blog"))).Records - 2, // the space and its policies
		"keys":      len(must(s.Operator.APIKeys(s.ctx))),
		"webhooks":  len(must(s.Operator.Webhooks(s.ctx))),
		"lists":     len(must(op.NamedLists(s.ctx))) + len(must(op.HashLists(s.ctx))),
		"tickets":   len(must(op.Tickets(s.ctx, client.TicketFilter{}, client.Page{})).Items),
		"decisions": len(must(op.DecisionLog(s.ctx, domain.DecisionFilter{}, client.Page{})).Items),
		"counted":   int(totals.Comments["approved"] + totals.Tickets["open"] + totals.Tickets["closed"]),
	} {
		if n != 0 {
			t.Errorf("the new space has %d %s", n, what)
		}
	}
	if lockdown := must(op.Lockdown(s.ctx)); lockdown.Active {
		t.Errorf("%+v", lockdown)
	}
	s.equal("the default space's tickets", len(openTickets(s)), 1)
	if len(must(s.Operator.Decisions(s.ctx, kept))) != 1 {
		t.Error("another space lost a decision")
	}
}
