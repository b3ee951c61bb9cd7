package integrations_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/importer/restore"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestStoryRoundTrip(t *testing.T) {
	t.Parallel()
	from := testserver.Start(t)
	to := testserver.Start(t)
	ann, thread := fillBlog(from)
	must(from.Member("Outsider").CreatePost(from.Ctx, "", "Elsewhere", "A post in the default space"))
	export := exportOf(from, "blog")

	t.Run("contents", func(t *testing.T) {
		got := countRecords(export)
		assert.Equal(t, "the export has users", got.ByType[api.RecordUser] > 0, true)
		delete(got.ByType, api.RecordUser)
		assert.Equal(t, "records by type", got.ByType, map[string]int{
			"comment":     7,
			"end":         1,
			"export":      1,
			"like":        2,
			"member":      1,
			"merge":       1,
			"page":        2,
			"policies":    1,
			"post":        2,
			"preferences": 2,
			"space":       1,
		})
		assert.Equal(t, "comments by status", got.ByStatus, map[string]int{
			"approved": 3,
			"deleted":  1,
			"held":     2,
			"rejected": 1,
		})
		assert.Contains(t, "the export", export, "bob@example.org", `"handle":"the-bob"`, `"lock":"locked"`, "pinnedAt",
			`"published":{"revision":1,"text":"Harmless at first"}`, `"action":"hold"`, "Please stay on topic.")
		assert.Lacks(t, "the export", export, "argon2", "Outsider", "Elsewhere", "take back")
		assert.Contains(t, "the export", exportOf(from, ""), "Outsider", "Elsewhere", "Harmless at first")
		assert.Lacks(t, "the export", exportOf(from, "-"), "Bob", "Harmless at first")
	})

	t.Run("access", func(t *testing.T) {
		assert.Lacks(t, "the export", exportAs(from, ann, "blog"), "@example.org")
		plain := from.In("", ann)
		for _, space := range []string{"", "-"} {
			status := testserver.StatusOf(plain.ExportContent(from.Ctx, client.ExportOptions{Space: space}))
			assert.Equal(t, fmt.Sprintf("a space's operator exports %q", space), status, 403)
		}
		assert.Equal(t, "a space's operator imports records",
			testserver.StatusOf(ann.ImportRecords(from.Ctx, domain.ID{}, nil)), 403)
	})

	t.Run("second server", func(t *testing.T) {
		to := to.For(t)
		importExport(to, export)
		awaitExport(to, "blog", export)
		assert.Equal(t, "records created by the second import", importExport(to, export), 0)
		awaitExport(to, "blog", export)
		wantThread(t, to, "blog")
		must(to.Operator.Post(to.Ctx, thread)) // links to the thread keep working
		assert.Equal(t, "tickets for the held comments", len(to.OpenTickets()), 2)
		for _, ticket := range to.OpenTickets() {
			must(to.Operator.Decide(to.Ctx, ticket.ID, "*", domain.OutcomeApprove, ""))
		}
		assert.Equal(t, "held after the approvals", blogStatuses(to)["held"], 0)

		importExport(to, export) // must not override the moderators
		assert.Equal(t, "approved after another import", blogStatuses(to)["approved"], 5)
	})

	t.Run("same server", func(t *testing.T) {
		from := from.For(t)
		assert.Equal(t, "records created by importing into the original space", importExport(from, export), 0)
		importCopy(from, export, "copy")
		awaitExport(from, "copy", strings.ReplaceAll(export, `"space":"blog"`, `"space":"copy"`))
		assert.Equal(t, "records created by the second import", importCopy(from, export, "copy"), 0)
		wantThread(t, from, "copy")
		awaitExport(from, "blog", export)
	})

	t.Run("undo", func(t *testing.T) {
		to := to.For(t)
		id := must(to.Operator.StartImport(to.Ctx, client.NewImport{Name: "blog.jsonl", Format: "jsonl"})).ID
		sendExport(to, export, new("second"), id)
		if got := must(to.Operator.FinishImport(to.Ctx, id)).Created; got.Posts != 2 || got.Comments != 7 {
			t.Errorf("%+v", got)
		}

		must(to.Operator.UndoImport(to.Ctx, id))
		to.Until("the import is undone", func() bool {
			return must(to.Operator.Imports(to.Ctx))[0].State == domain.ImportUndone
		})
		assert.Lacks(t, "the export", exportOf(to, "second"), `"type":"post"`)

		importCopy(to, export, "second")
		awaitExport(to, "second", strings.ReplaceAll(export, `"space":"blog"`, `"space":"second"`))
	})
}

func blogStatuses(s *testserver.Site) map[string]int {
	return countRecords(exportOf(s, "blog")).ByStatus
}

// wantThread checks what a visitor sees on the page.
func wantThread(t *testing.T, s *testserver.Site, space string) {
	t.Helper()
	visitor := s.Client("", space)
	html := must(visitor.EmbedFragment(s.Ctx, testserver.BlogPage("/first")))
	assert.Contains(t, "the page", html, "<em>fine</em>", "An answer to those words", "Harmless at first",
		"other address", "Ann")
	assert.Lacks(t, "the page", html, "bit.ly", "Off topic")
}

func TestImportedRecords(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	at := time.Date(2020, 1, 2, 3, 4, 5, 0, time.UTC)
	id := func(n uint64) domain.ID { return domain.NewID(7, at, n) }
	store := func(records ...api.Record) []api.RecordResult {
		return must(s.Operator.ImportRecords(s.Ctx, domain.ID{}, records))
	}

	// Somebody has signed up with Ann's address, and has not verified it.
	squatter := must(memberWithHandle(s, "Ann").Me(s.Ctx))
	ann := store(api.Record{
		Type:     "user",
		ID:       id(1),
		Name:     "Ann",
		Handle:   "the-ann",
		Email:    "ann@example.org",
		Verified: true,
	})[0]
	if !ann.Created || ann.ID == squatter.ID {
		t.Fatalf("%+v", ann)
	}

	post := store(api.Record{
		Type:      "post",
		ID:        id(2),
		Author:    ann.ID,
		Title:     "Old",
		Status:    "approved",
		CreatedAt: at,
	})[0]
	comment := func(n, parent uint64, change func(*api.Record)) api.Record {
		r := api.Record{
			Type:      "comment",
			ID:        id(n),
			Post:      post.ID,
			Author:    ann.ID,
			Text:      fmt.Sprint("Text ", n),
			Status:    "approved",
			CreatedAt: at.Add(-time.Duration(n) * time.Hour),
		}
		change(&r)
		if parent != 0 {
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
	export := exportOf(s, "-")
	assert.ContainsInOrder(t, "the export", export, "Text 3", "Text 4", `Text 5","status":"held"`)
	assert.Equal(t, "exported comments", strings.Count(export, "Text "), 3)
}

func TestDeleteSpace(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann, thread := fillBlog(s)
	op := s.In("blog", s.Operator)
	kept := must(s.Member("Cy").CreatePost(s.Ctx, "", "Elsewhere", testserver.HeldText))
	key := must(op.CreateKey(s.Ctx, client.NewKey{Name: "bot", Space: "blog", Scopes: []string{"read"}}))
	must(op.CreateWebhook(s.Ctx, client.NewWebhook{Space: "blog"}))
	must(op.SaveNamedList(s.Ctx, "spoilers", "", client.NamedListChange{Kind: "words", Entries: []string{"ending"}}))
	must(op.SaveHashList(s.Ctx, "licensed", "", client.HashListSettings{Restricted: true}))
	ticket := must(op.Ask(s.Ctx, "A private question"))
	must(ann.Ticket(s.Ctx, ticket.ID))
	must(op.StartLockdown(s.Ctx, time.Hour))

	if status := testserver.StatusOf(0, s.Operator.DeleteSpace(s.Ctx, "blog")); status != 409 {
		t.Fatalf("deleting before an export: %d", status)
	}

	export := exportOf(s, "blog")
	if status := testserver.StatusOf(0, ann.DeleteSpace(s.Ctx, "blog")); status != 403 {
		t.Fatalf("a space's operator deletes it: %d", status)
	}

	must(0, s.Operator.DeleteSpace(s.Ctx, "blog"))
	s.Advance(-30 * time.Second) // stay within the grace period on a slow machine
	bot := s.Client(key.Key, "")

	for what, status := range map[string]int{
		"space":  testserver.StatusOf(s.Operator.Space(s.Ctx, "blog")),
		"thread": testserver.StatusOf(s.Operator.Post(s.Ctx, thread)),
		"key":    testserver.StatusOf(bot.Feed(s.Ctx, client.Page{})),
		"ticket": testserver.StatusOf(ann.Ticket(s.Ctx, ticket.ID)),
	} {
		if status != 404 && status != 401 {
			t.Errorf("%s after the deletion: %d", what, status)
		}
	}
	if status := testserver.StatusOf(s.Operator.CreateSpace(s.Ctx, "blog", "Blog")); status != 409 {
		t.Fatalf("reusing the slug at once: %d", status)
	}

	s.Advance((30 + 16) * time.Second) // past the grace period
	s.Until("the slug is free", func() bool {
		return testserver.StatusOf(s.Operator.CreateSpace(s.Ctx, "blog", "Blog")) == 200
	})
	wantNothingInherited(t, s, kept.ID)
	assert.Equal(t, "the erased ticket", testserver.StatusOf(s.Operator.Ticket(s.Ctx, ticket.ID)), 404)

	importExport(s, export)
	s.MakePublic("blog")
	awaitExport(s, "blog", export)
	wantThread(t, s, "blog")
	assert.Equal(t, "records created by the second import", importExport(s, export), 0)
}

func wantNothingInherited(t *testing.T, s *testserver.Site, kept domain.ID) {
	op := s.In("blog", s.Operator)
	totals := must(op.Stats(s.Ctx))
	for what, n := range map[string]int{
		"records":   countRecords(exportOf(s, "blog")).Records - 2, // the space and its policies
		"keys":      len(must(s.Operator.APIKeys(s.Ctx))),
		"webhooks":  len(must(s.Operator.Webhooks(s.Ctx))),
		"lists":     len(must(op.NamedLists(s.Ctx))) + len(must(op.HashLists(s.Ctx))),
		"tickets":   len(must(op.Tickets(s.Ctx, client.TicketFilter{}, client.Page{})).Items),
		"decisions": len(must(op.DecisionLog(s.Ctx, domain.DecisionFilter{}, client.Page{})).Items),
		"counted":   int(totals.Comments["approved"] + totals.Tickets["open"] + totals.Tickets["closed"]),
	} {
		if n != 0 {
			t.Errorf("the new space has %d %s", n, what)
		}
	}
	if lockdown := must(op.Lockdown(s.Ctx)); lockdown.Active {
		t.Errorf("%+v", lockdown)
	}
	assert.Equal(t, "the default space's tickets", len(s.OpenTickets()), 1)
	if len(must(s.Operator.Decisions(s.Ctx, kept))) != 1 {
		t.Error("another space lost a decision")
	}
}

// fillBlog creates the space "blog" with every kind of record, and returns its operator and the thread of /first.
func fillBlog(s *testserver.Site) (ann *client.Client, thread domain.ID) {
	must(s.Operator.CreateSpace(s.Ctx, "blog", "Blog"))
	s.MakePublic("blog")
	op := s.In("blog", s.Operator)
	ann = s.In("blog", memberWithHandle(s, "Ann"))
	bob := s.In("blog", memberWithHandle(s, "Bob"))
	must(op.SetEmbedSettings(s.Ctx, domain.EmbedSettings{Origins: []string{testserver.BlogOrigin}}))
	must(op.SetSpaceMember(s.Ctx, "blog", client.NewSpaceMember{Email: "ann@example.org", Role: "operator"}))
	comment := func(by *client.Client, path string, parent domain.ID, text string) client.Comment {
		return wantDecided(s, by, must(by.CommentOnPage(s.Ctx, client.NewEmbedComment{
			Text:      text,
			ParentID:  parent,
			EmbedPage: testserver.BlogPage(path),
			Format:    domain.Markdown,
		})))
	}

	first := comment(bob, "/first", domain.ID{}, "A *fine* article, <b>really</b> ✓")
	gone := comment(bob, "/first", first.ID, "Words that I take back")
	reply := comment(ann, "/first", gone.ID, "An answer to those words")
	comment(bob, "/first", domain.ID{}, testserver.HeldText)
	edited := comment(bob, "/first", domain.ID{}, "Harmless at first")
	removed := comment(bob, "/first", domain.ID{}, "Off topic")
	other := comment(bob, "/second", domain.ID{}, "On the page's other address")
	thread = first.PostID
	must(bob.DeleteComment(s.Ctx, thread, gone.ID, gone.ETag))
	wantDecided(s, bob, must(bob.EditComment(s.Ctx, thread, edited.ID, edited.ETag, "Now see bit.ly/other")))

	must(ann.RemoveComment(s.Ctx, thread, removed.ID, removed.ETag, "Please stay on topic."))
	must(bob.LikeComment(s.Ctx, thread, reply.ID))
	must(ann.LikePost(s.Ctx, thread))
	must(ann.MergeThread(s.Ctx, other.PostID, thread))
	must(ann.PinPost(s.Ctx, thread))
	must(ann.LockPost(s.Ctx, thread))

	for id, want := range map[domain.ID]int{removed.ID: 2, thread: 1, other.PostID: 1} {
		assert.Equal(s.T, "decisions", len(must(op.Decisions(s.Ctx, id))), want)
	}
	assert.Equal(s.T, "the removed comment", must(op.Comment(s.Ctx, thread, removed.ID)).Status, domain.Rejected)
	assert.Equal(s.T, "the thread", must(op.Post(s.Ctx, thread)).Status, domain.Approved)
	assert.Equal(s.T, "the other thread", must(op.Post(s.Ctx, other.PostID)).Status, domain.Approved)
	return ann, thread
}

var anyID = regexp.MustCompile(`"[0-9a-z]{26}"`)

// canonicalExport makes exports comparable: it names users and content by their times, and sorts the lines.
func canonicalExport(text string) string {
	names := map[string]string{}
	var lines []string
	must(0, restore.Read(strings.NewReader(text), func(l *restore.Line) error {
		if !l.ID.IsZero() {
			names[`"`+l.ID.String()+`"`] = l.Type + " " + l.CreatedAt.Format(time.RFC3339Nano)
		}
		if l.Type != api.RecordExport {
			lines = append(lines, anyID.ReplaceAllStringFunc(string(l.Raw),
				func(id string) string { return names[id] }))
		}
		return nil
	}))
	slices.Sort(lines)
	return strings.Join(lines, "\n")
}

// awaitExport waits until a space's export equals another, because moderation records imported decisions
// asynchronously.
func awaitExport(s *testserver.Site, space, want string) {
	s.T.Helper()
	awaitValue(s, "the export", canonicalExport(want), func() string { return canonicalExport(exportOf(s, space)) })
}
