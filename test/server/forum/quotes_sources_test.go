package forum_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// wantHint waits until open pages are told to fetch a comment again.
func wantHint(s *testserver.Site, watch domain.Watch, comment domain.ID) {
	ended, cancel := context.WithCancel(s.Ctx)
	cancel()
	s.Until("a hint about the quote", func() bool {
		changes, _ := watch.Next(ended) // fails if there are none
		return slices.ContainsFunc(changes.Hints, func(h domain.Hint) bool { return h.ID == comment })
	})
}

func TestQuotesFollowTheirSource(t *testing.T) {
	t.Parallel()
	for name, check := range map[string]func(*testing.T, *testserver.Site, *quoteFixture){
		"removed, rewritten and deleted": func(t *testing.T, s *testserver.Site, q *quoteFixture) {
			watch := must(s.Node.Services().Query.Watch(domain.Interest{Post: q.source.PostID}, ""))
			defer watch.Close()
			s.RemoveComment(q.source, "Private information")
			wantHint(s, watch, q.linked.ID)
			q.wantNoQuotes()

			s.EditComment(q.ann, q.source, "Sorry, I took that out.")
			s.Decide(q.source.ID, "approve", "")
			q.wantNoQuotes()

			s.Do(q.ann.Token(), "DELETE", commentPath(q.source), "", "If-Match", "*")
			q.wantNoQuotes()
			assert.Lacks(t, "the export", s.Get(s.Operator.Token(), "/api/export").Want(200).Body, "Wombat")
		},
		"edited by its author and by a moderator": func(t *testing.T, s *testserver.Site, q *quoteFixture) {
			s.EditComment(q.ann, q.source, "She lives at 12 Wombat Street, third floor.")
			q.wantQuotes()

			s.EditComment(s.Operator, q.source, "I know her.")
			q.wantNoQuotes()
		},
		"erased author and removed thread": func(t *testing.T, s *testserver.Site, q *quoteFixture) {
			must(0, q.ann.RemoveMe(s.Ctx, testserver.Password))
			q.wantHidden(append(q.paths, "/api/search?q=annabel"), "Annabel")
			q.wantQuotes()

			s.Do(s.Operator.Token(), "DELETE", "/api/posts/"+q.source.PostID.String(), "", "If-Match", "*")
			q.wantHidden(q.elsewhere, "Wombat")
		},
		"undone after the quoter's edit": func(t *testing.T, s *testserver.Site, q *quoteFixture) {
			action := actOnMatches(s, map[string]any{"words": `"know her"`, "action": "remove"})
			s.SetRules("", testserver.WordRule("wombat", "reject"))
			for _, m := range []client.Comment{q.linked, q.unlinked} {
				text := must(q.bob.Comment(s.Ctx, m.PostID, m.ID)).Text + "\n\nThank you."
				assert.Equal(t, "the edit", s.EditComment(q.bob, m, text).Status, domain.Approved)
			}
			q.wantNoQuotes()

			s.AwaitBulkAction(s.Operator, must(s.Operator.UndoBulkAction(s.Ctx, action.ID)))
			q.wantQuotes()
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := testserver.Start(t)
			check(t, s, newQuoteFixture(s))
		})
	}
}

func TestQuotesAreInvestigated(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann := s.Member("Ann")
	bob := s.Member("Bob")
	post := s.Post(bob, "", "Which maps do you use?").ID
	source := markdownComment(s, ann, post, domain.ID{},
		"The wombat maps at https://maps.example/a are the ones I use.")
	quoter := markdownComment(s, bob, post, domain.ID{}, quoteOf(s, bob, source.ID, "")+"That looks odd.")
	byDomain := map[string]any{"field": "links.domain", "op": "inDomains", "value": []string{"maps.example"}}

	wantFound := func(want bool) {
		for _, search := range []map[string]any{{"words": "wombat"}, {"words": "wombat odd"}, {"when": byDomain}} {
			found := s.DoJSON(s.Operator.Token(), "POST", "/api/investigations/search", search).WantSuccess().Body
			assert.Equal(t, "the quote is in "+found, strings.Contains(found, quoter.ID.String()), want)
		}
	}

	wantFound(true)

	action := actOnMatches(s, map[string]any{"when": byDomain, "action": "remove", "banAuthors": true})
	assert.Equal(t, "the changes", action.Counts, domain.BulkCounts{Changed: 1, Banned: 1})
	s.Get("", commentPath(quoter)).Want(200, hiddenQuote, "That looks odd.")
	wantFound(false)
}

func TestQuotesKeepWhoSaidWhat(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	top := domain.ID{}
	ann := s.Member("Ann")
	bob := s.Member("Bob")
	post := s.Post(ann, "", "What shape is it?").ID
	source := markdownComment(s, ann, post, top, "The earth is flat.\n\nIt costs ~~50~~ 30 euros.")
	quote := quoteOf(s, bob, source.ID, "The earth is flat.")
	reply := markdownComment(s, bob, post, top, quote+"It is round.")
	own := quoteOf(s, ann, reply.ID, "It is round.")

	assert.Equal(t, "a selection in a quote", quoteOf(s, ann, reply.ID, "The earth is flat."), quote)
	assert.Equal(t, "a selection of both", quoteOf(s, ann, reply.ID, "flat.\n— Ann\nIt is round."), quote+own)
	assert.Equal(t, "the whole reply", quoteOf(s, ann, reply.ID, ""), own)
	assert.Contains(t, "struck text", quoteOf(s, bob, source.ID, "It costs 50 30 euros."), "~~50~~")

	s.SetRules("", testserver.WordRule("flat", "reject"),
		`{"name":"link","when":{"field":"links.count","op":"gt","value":0}}`)
	laundered := markdownComment(s, ann, post, top,
		strings.Replace(own, "It is round.", "The earth is flat.", 1)+"Yes.")
	assert.Equal(t, "a quote of a quote", laundered.Status, domain.Rejected)
	assert.Equal(t, "its edit", s.EditComment(ann, laundered, laundered.Text+" Truly.").Status, domain.Rejected)

	for selection, want := range map[string]domain.Status{"The earth": domain.Approved, "is flat": domain.Rejected} {
		assert.Equal(t, selection,
			markdownComment(s, bob, post, top, quoteOf(s, bob, source.ID, selection)+"Which?").Status, want)
	}

	s.DoJSON(ann.Token(), "PATCH", "/api/users/me", map[string]any{"name": "Anita"}, "If-Match", "*").WantSuccess()
	reply = s.EditComment(bob, reply, quote+"It is a sphere.")
	assert.Equal(t, "an edit with the old name", reply.Status, domain.Approved)
	assert.Contains(t, "the attribution", reply.Text, "[Anita]")
	assert.Equal(t, "an edit with the new name",
		s.EditComment(bob, reply, reply.Text+" Nearly.").Status, domain.Approved)
}
