package review_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

// startWithClubs starts a server with the private spaces chess and golf, and a larger cache for its searches.
func startWithClubs(t *testing.T, shards int) *testserver.Site {
	return testserver.Start(t, testserver.WithSpaces("chess", "golf"), testserver.WithShards(shards),
		testserver.WithConfig(func(c *config.Config) { c.Cache = 64 }))
}

// holdWord returns a builder configuration whose rule "Words" holds content with a word.
func holdWord(word string) json.RawMessage {
	const rules = `{"rules":[{"name":"Words","when":{"field":"text","op":"containsWord","value":[%q]}}]}`
	return fmt.Appendf(nil, rules, word)
}

func where(when string) client.InvestigationFilter {
	return client.InvestigationFilter{When: json.RawMessage(when)}
}

func investigate(s *testserver.Site, c *client.Client, f client.InvestigationFilter) domain.InvestigationResult {
	return must(c.Investigate(s.Ctx, client.InvestigationSearch{InvestigationFilter: f}))
}

// storeChatLine stores a chat line of an established author.
func storeChatLine(s *testserver.Site, space, author, id, text string) client.Verdict {
	item := client.JudgedText{ID: id, Text: text, Keep: true}
	item.Author.ID = author
	item.Author.Name = strings.ToUpper(author)
	return must(s.Operator.Judge(s.Ctx, space, item))
}

func approveChatLine(s *testserver.Site, author, id string) {
	d := client.ExternalDecision{ID: id, Decision: "approve"}
	d.Author.ID = author
	must(s.Operator.DecideExternal(s.Ctx, "chess", d))
}

// A bulkFixture runs bulk actions on content with the word "prizes" in the space chess.
type bulkFixture struct {
	site *testserver.Site
	moe  *client.Client // a moderator
	ada  *client.Client // a member
}

// newBulkFixture turns off the rules that would hold links or similar texts, and adds one that holds the word "rook".
func newBulkFixture(s *testserver.Site) *bulkFixture {
	var plugins []string
	for _, r := range must(s.Operator.Rules(s.Ctx)) {
		if r.Name != "conditions" {
			plugins = append(plugins, r.Name)
		}
	}
	for _, slug := range []string{"chess", "golf"} {
		without := append(must(s.Operator.Space(s.Ctx, slug)).Without, plugins...)
		must(s.Operator.ChangeSpace(s.Ctx, slug, domain.SpaceChange{Without: &without}))
	}

	moe := s.In("chess", s.MemberOf("moe", "moderator", "chess"))
	ada := s.In("chess", s.MemberOf("ada", "member", "chess"))
	must(moe.SaveConditions(s.Ctx, "*", client.ConditionsChange{Config: holdWord("rook")}))
	return &bulkFixture{site: s, moe: moe, ada: ada}
}

// run starts a bulk action, and waits until it has ended.
func (f *bulkFixture) run(kind domain.BulkKind, change ...func(*client.NewBulkAction)) domain.BulkAction {
	s := f.site
	n := client.NewBulkAction{InvestigationFilter: client.InvestigationFilter{Words: "prizes"}, Action: kind}
	for _, apply := range change {
		apply(&n)
	}
	return s.AwaitBulkAction(f.moe, must(f.moe.StartBulkAction(s.Ctx, n)))
}

func (f *bulkFixture) undo(a domain.BulkAction) domain.BulkCounts {
	s := f.site
	return s.AwaitBulkAction(f.moe, must(f.moe.UndoBulkAction(s.Ctx, a.ID))).Counts
}

// statuses returns the status of each chat line about prizes, by ID.
func (f *bulkFixture) statuses() map[string]domain.Status {
	all := map[string]domain.Status{}
	for _, m := range investigate(f.site, f.moe, client.InvestigationFilter{Words: "prizes"}).Items {
		if m.Kind == domain.KindText {
			all[m.ID] = m.Status
		}
	}
	return all
}

func (f *bulkFixture) publishedPost(text string) client.Post {
	s := f.site
	p := must(f.ada.CreatePost(s.Ctx, "", "About my game", text))
	s.WantPostStatus(f.ada, p, domain.Approved)
	return p
}
