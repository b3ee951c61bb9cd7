package moderation_test

import (
	"net/http"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

func TestSearchAndInvestigateFindTheSameContent(t *testing.T) {
	t.Parallel()
	s := newSite(t, 2)
	moe := s.user("moe", "chess", "moderator")
	cases := map[string][]string{
		"Visit the Café Müller": {"cafe", "muller"},
		"un resume rapide":      {"résumé"},
		"free-money for all":    {"«free money»", "「free money」", `"free money"`},
		"money is not free":     {`"not free"`},
		"two cheap watches":     {"cheap, watch", "watch?"},
		"オンラインカジノで稼ぐ":           {"カジノ"},
	}
	for text := range cases {
		must(moe.CreatePost(s.ctx, "", "A topic", text))
	}
	for text, queries := range cases {
		for _, query := range queries {
			hits := must(moe.Search(s.ctx, query, client.Page{})).Items
			found := s.find(moe, client.InvestigationFilter{Words: query}).Items
			if len(hits) != 1 || len(found) != 1 || hits[0].Post.Body != text || found[0].Subject != hits[0].Post.ID {
				t.Errorf("%s: search has %d results, and Investigate has %v; want only %q", query, len(hits), found, text)
			}
		}
	}

	remove := func(f client.InvestigationFilter) uint64 {
		n := client.NewBulkAction{InvestigationFilter: f, Action: domain.BulkRemove}
		a := (&bulkSite{site: s, moe: moe}).finished(moe.StartBulkAction(s.ctx, n))
		s.equal("the words are among the conditions", strings.Contains(string(a.Search.When), f.Words), true)
		return a.Counts.Changed
	}
	s.equal("the start of a word", remove(client.InvestigationFilter{Words: "caf"}), 0)
	s.equal("a word without its accent", remove(client.InvestigationFilter{Words: "cafe"}), 1)
	both := where(`{"field":"text","op":"contains","value":"for all"}`)
	both.Words = "money"
	s.equal("words and conditions", remove(both), 1)

	slow := where(`{"field":"text","op":"matches","value":"(?i)` + strings.Repeat(`[B-\\x{1e942}]`, 300) + `"}`)
	s.equal("wide ranges", statusOf(moe.Investigate(s.ctx, client.InvestigationSearch{InvestigationFilter: slow})),
		http.StatusBadRequest)
}
