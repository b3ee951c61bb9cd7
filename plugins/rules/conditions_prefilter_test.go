package rules_test

import (
	"math/rand/v2"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/internal/text/words"
	"ticketing/plugins/memstate"
)

// An investigation does not evaluate what the prefilter rules out, so it must never rule out a match.
func TestPrefilterPassesEveryMatch(t *testing.T) {
	t.Parallel()
	h, g := newRuleHost(t), generator{rand.New(rand.NewPCG(5, 8))}
	spellings := []string{"casino", "CASINO", "ｃａｓｉｎｏ", "cas\u200bino", "casinos", "Straße", "STRASSE", "İstanbul",
		"café", "cafe\u0301", "it’s", "free  \n coins", "赌场", "카지노에서", "🎰", "https://Bücher.example/Pfad",
		"http://xn--bcher-kva.example", "www.casino.example", "https://casino。example/x", "casino.example/ab"}
	entries := []string{"casino", "casino*", "*sino", "strasse", "Straße", "istanbul", "café", "it's", "free coins", "赌场",
		"카지노", "🎰", "pfad", "casino.example"}
	leaf := func() conditions.Node {
		if g.IntN(3) == 0 {
			return conditions.Node{Field: "links.domain", Op: "inDomains",
				Value: g.some("bücher.example", "xn--bcher-kva.example", "casino.example", "casino.example/ab")}
		}
		return conditions.Node{Field: pick(g, "content", "text", "title", "links.domain", "links.url"),
			Op:    pick(g, "containsWord", "contains", "contains", "startsWith", "endsWith", "equals"),
			Value: g.some(entries...)}
	}
	var folder words.Folder
	matched, ruledOut := 0, 0
	for range 400 {
		when := pick(g, leaf(), leaf(), conditions.Node{All: []conditions.Node{leaf(), {Not: new(leaf())}}},
			conditions.Node{Any: []conditions.Node{leaf(), pick(g, leaf(), conditions.Node{Not: new(leaf())})}})
		config := conditions.Config{Rules: []conditions.Rule{{Name: "search", When: when}}}
		text, err := config.Marshal()
		if err != nil || config.Validate() != nil {
			continue
		}
		judge, filter := h.open(t, builtinRule("conditions", string(text))), when.Prefilter()
		for range 40 {
			item := &domain.Item{Kind: domain.KindPost, Title: pick(g, spellings...),
				Text: strings.Join(g.some(spellings...), " ")}
			passes := filter.Passes(folder.Append(nil, item.Title+"\n"+item.Text))
			switch matches := judge.Judge(item, memstate.New()).Outcomes[0].Catches(); {
			case matches && !passes:
				t.Fatalf("%s matches %q and %q, which %q rules out", text, item.Title, item.Text, filter)
			case matches:
				matched++
			case !passes:
				ruledOut++
			}
		}
	}
	if matched < 500 || ruledOut < 500 {
		t.Errorf("only %d items matched, and %d were ruled out", matched, ruledOut)
	}
}
