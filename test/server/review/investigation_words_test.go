package review_test

import (
	"net/http"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestSearchAndInvestigateFindTheSameContent(t *testing.T) {
	t.Parallel()
	s := startWithClubs(t, 2)
	moe := s.In("chess", s.MemberOf("moe", "moderator", "chess"))
	cases := map[string][]string{
		"Visit the Café Müller": {"cafe", "muller"},
		"un resume rapide":      {"résumé"},
		"free-money for all":    {"«free money»", "「free money」", `"free money"`},
		"money is not free":     {`"not free"`},
		"two cheap watches":     {"cheap, watch", "watch?"},
		"オンラインカジノで稼ぐ":           {"カジノ"},
	}
	for text := range cases {
		must(moe.CreatePost(s.Ctx, "", "A topic", text))
	}

	for text, queries := range cases {
		for _, query := range queries {
			hits := must(moe.Search(s.Ctx, query, client.Page{})).Items
			found := investigate(s, moe, client.InvestigationFilter{Words: query}).Items
			if len(hits) != 1 || len(found) != 1 || hits[0].Post.Body != text || found[0].Subject != hits[0].Post.ID {
				t.Errorf("%s: search has %d results, and Investigate has %v; want only %q", query, len(hits),
					found, text)
			}
		}
	}

	remove := func(f client.InvestigationFilter) uint64 {
		n := client.NewBulkAction{InvestigationFilter: f, Action: domain.BulkRemove}
		a := s.AwaitBulkAction(moe, must(moe.StartBulkAction(s.Ctx, n)))
		assert.Contains(t, "the action's conditions", string(a.Search.When), f.Words)
		return a.Counts.Changed
	}

	assert.Equal(t, "the start of a word", remove(client.InvestigationFilter{Words: "caf"}), 0)
	assert.Equal(t, "a word without its accent", remove(client.InvestigationFilter{Words: "cafe"}), 1)
	both := where(`{"field":"text","op":"contains","value":"for all"}`)
	both.Words = "money"
	assert.Equal(t, "words and conditions", remove(both), 1)

	slow := where(`{"field":"text","op":"matches","value":"(?i)` + strings.Repeat(`[B-\\x{1e942}]`, 300) + `"}`)
	assert.Equal(t, "wide ranges", testserver.StatusOf(moe.Investigate(s.Ctx,
		client.InvestigationSearch{InvestigationFilter: slow})), http.StatusBadRequest)
}
