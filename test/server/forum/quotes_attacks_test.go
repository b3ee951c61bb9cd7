package forum_test

import (
	"strings"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// addressGuesses are a right and a wrong guess at quotedAddress. @ stands for an attribution.
const addressGuesses = "> at 12 Wom@\n\nOr:\n\n> at 13 Wom@\n\nWhich?"

func attributionOf(s *testserver.Site, m client.Comment) string {
	return "\n>\n> — [Annabel](" + s.URL + domain.ItemPath(domain.KindComment, m.ID, m.PostID) + ")"
}

func wantGuessesAlike(s *testserver.Site, guesses client.Comment) {
	s.T.Helper()
	assert.Equal(s.T, "the status of the guesses", guesses.Status, domain.Approved)
	assert.Equal(s.T, "one guess stands out in "+guesses.Text, strings.Count(guesses.Text, hiddenQuote) == 1, false)
}

func TestQuotesRevealNothing(t *testing.T) {
	t.Parallel()
	unlinked := strings.ReplaceAll(addressGuesses, "@", "")
	for name, check := range map[string]func(*testing.T, *testserver.Site, *quoteFixture){
		"guesses at a removed comment and at its quotes": func(t *testing.T, s *testserver.Site, q *quoteFixture) {
			early := q.replyTo(q.source, "Interesting.")
			s.RemoveComment(q.source, "Private information")
			wantGuessesAlike(s, s.EditComment(q.cy, early, unlinked))
			wantGuessesAlike(s, q.replyTo(q.linked, unlinked+" Tell me."))
			wantGuessesAlike(s, q.replyTo(q.linked,
				strings.ReplaceAll(addressGuesses, "@", attributionOf(s, q.linked))))
		},
		"guesses at an amended comment": func(t *testing.T, s *testserver.Site, q *quoteFixture) {
			s.EditComment(s.Operator, q.source, "I know her and her dog well.")
			wantGuessesAlike(s, q.replyTo(q.source, unlinked))

			excerpt := q.replyTo(q.source, "> I know […] her dog"+attributionOf(s, q.source)+"\n\nNice.")
			assert.Contains(t, "a shortened quote", excerpt.Text, "her dog")
		},
		"guesses at a private space": func(t *testing.T, s *testserver.Site, q *quoteFixture) {
			member := s.MemberOf("Dora", "member", "chess")
			private := markdownComment(s, member, s.Post(member, "chess", "Where?").ID, domain.ID{}, "Over there.")
			s.EditComment(s.Operator, private, quotedAddress)
			guesses := q.replyTo(q.source, strings.ReplaceAll(addressGuesses, "@", attributionOf(s, private)))
			wantGuessesAlike(s, guesses)

			s.MakePublic("chess")
			s.Get("", commentPath(guesses)).Want(200, "at 12 Wom")
		},
		"edited out after a report": func(t *testing.T, s *testserver.Site, q *quoteFixture) {
			report := must(q.cy.Report(s.Ctx, domain.KindComment, q.source.ID, "That is private."))
			s.EditComment(q.ann, q.source, "I know her.")
			must(s.Operator.Decide(s.Ctx, report.ID, "*", "approve", ""))
			q.wantHidden(q.paths, "Wombat")
		},
		"edited out after a notice": func(t *testing.T, s *testserver.Site, q *quoteFixture) {
			must(s.Client("", "").SendLegalNotice(s.Ctx, client.NewLegalNotice{
				URLs:        []string{s.URL + domain.ItemPath(domain.KindComment, q.source.ID, q.source.PostID)},
				Name:        "Nora Sender",
				Email:       "nora@senders.example",
				Explanation: "It breaks the law, says Nora",
				GoodFaith:   true,
			}))
			q.wantQuotes()

			s.EditComment(q.ann, q.source, "I know her.")
			q.wantNoQuotes()
			s.Get("", "/posts/"+q.source.PostID.String(), "Accept-Language", "de").Want(200, "[Zitat entfernt]")
		},
		"unverified, without blank lines, and edited": func(t *testing.T, s *testserver.Site, q *quoteFixture) {
			quote := "> 12 Wombat" + attributionOf(s, q.source)
			var replies []client.Comment
			for _, text := range []string{quote, strings.Replace(quote, ">\n", "", 1) + "\n", "> 12 Wombat",
				"> Wombat Street\n", quote + "\n" + quoteOf(s, q.cy, q.linked.ID, "")} {
				replies = append(replies, q.replyTo(q.source, text+"\nMy reply."))
			}

			s.RemoveComment(q.source, "Private information")
			q.wantNoQuotes()
			for _, m := range replies {
				text := must(q.cy.Comment(s.Ctx, m.PostID, m.ID)).Text + "\n\nThank you."
				assert.Equal(t, "own words in "+text, strings.Count(s.EditComment(q.cy, m, text).Text, "My reply."), 1)
			}
			q.wantNoQuotes()
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := testserver.Start(t, testserver.WithSpaces("chess"))
			must(s.Operator.Retire(s.Ctx, "toxicity", "*", "")) // it takes some IDs in links for disguised insults
			check(t, s, newQuoteFixture(s))
		})
	}
}

func TestQuotesDoNotBypassRules(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	q := newQuoteFixture(s)
	s.SetRules("", testserver.WordRule("wombat", "reject"), testserver.WordRule("numbat", "reject"))
	for _, quote := range []string{"> wombat ||x ||", "> a|b\n> -|-\n> wombat ||x|| y|z",
		"> She lives at ~~12~~ Wombat Street", "> She lives at ||12|| Wombat Street"} {
		m := q.replyTo(q.source, quote+"\n\nok")
		assert.Equal(t, quote, m.Status, domain.Rejected)
		assert.Equal(t, "an edit of "+quote, s.EditComment(q.cy, m, quote+"\n\nokay").Status, domain.Rejected)
	}

	rejected := q.replyTo(q.source, "> "+quotedAddress+"\n\nnumbat")
	s.EditComment(q.ann, q.source, "Never mind.")
	assert.Equal(t, "a quote that was never published",
		s.EditComment(q.cy, rejected, "> "+quotedAddress+"\n\nokay").Status, domain.Rejected)
	assert.Lacks(t, "a search for a word in an attribution's URL", s.Get("", "/api/search?q=comment").Want(200).Body,
		q.linked.ID.String())
}

// If raid detection resolved quotes, the shard would wait for itself, and the timeout would hide the quote.
func TestQuotesDoNotBlockModeration(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(1))
	post := s.Post(s.Member("Ann"), "", "Which sayings do you like?").ID
	first := markdownComment(s, s.Owner(), post, domain.ID{}, "> Silence is golden.\n\nThis one.")

	s.DoJSON(s.Operator.Token(), "PATCH", "/api/posts/"+post.String(), map[string]any{"body": "Any sayings?"},
		"If-Match", "*").WantSuccess()

	markdownComment(s, s.Member("Bob"), post, domain.ID{}, "My grandmother knew a saying for every day of the year.")
	s.Get("", commentPath(first)).Want(200, "Silence is golden.")
}

func TestQuotesFromImportsAreSpared(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	at := s.Now().Add(-time.Hour)

	store := func(r api.Record) domain.ID {
		at = at.Add(time.Second)
		r.ID = domain.NewID(7, at, 1)
		r.CreatedAt = at
		result := must(s.Operator.ImportRecords(s.Ctx, domain.ID{}, []api.Record{r}))[0]
		assert.Equal(t, "the import's error", result.Error, "")
		return result.ID
	}

	ann := store(api.Record{Type: api.RecordUser, Name: "Annabel"})
	bob := store(api.Record{Type: api.RecordUser, Name: "Bob"})
	post := store(api.Record{Type: api.RecordPost, Author: bob, Title: "Who?", Text: "Who?", Status: "approved"})
	comment := api.Record{
		Type:   api.RecordComment,
		Post:   post,
		Author: ann,
		Text:   quotedAddress,
		Status: "approved",
		Format: "markdown",
	}
	store(comment)

	comment.Parent = domain.NewID(7, at, 1)
	comment.Author = bob
	for _, quote := range []string{"> " + quotedAddress + "\n\n", quoteOf(s, s.Owner(), comment.Parent, "")} {
		comment.Text = quote + "Do not post that."
		store(comment)
	}

	action := actOnMatches(s, map[string]any{
		"words":           "wombat",
		"action":          "remove",
		"banAuthors":      true,
		"includeReviewed": true,
	})
	assert.Equal(t, "the changes", action.Counts, domain.BulkCounts{Changed: 1, Banned: 1})

	found := s.DoJSON(s.Operator.Token(), "POST", "/api/investigations/search",
		map[string]any{"words": "wombat"}).WantSuccess().Body
	assert.Lacks(t, "a search for the hidden quotes", found, bob.String())
}
