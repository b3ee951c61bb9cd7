package host_test

import (
	"encoding/json"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/idna"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/plugins/host"
	"ticketing/plugins/rules"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/rulesets"
)

// listRule returns a conditions rule that rejects links to some domains, and has more rules after that one.
func listRule(source hosttest.Source, domains []string, more ...conditions.Rule) domain.Rule {
	return conditionsRule(source, "conditions", conditions.Config{
		Rules:      append([]conditions.Rule{rulesets.LinksIn("blocked")}, more...),
		NamedLists: map[string]conditions.NamedList{"blocked": {Digest: store(source, domain.ListText(domains))}},
	})
}

func TestConditionUsesALongListInManyAlphabets(t *testing.T) {
	source := hosttest.NewSource()
	domains := rulesets.Domains(50_000)
	j := late(t, hostWithPool(t, source, 0), ruleSet(0, listRule(source, domains, rulesets.Conditions(0, 10).Rules...)))

	unicode, err := idna.ToUnicode(domains[140])
	if err != nil {
		t.Fatal(err)
	}
	for text, want := range map[string]domain.Action{
		"See https://www." + domains[49_999] + "/offer":   domain.ActionReject,
		"See " + strings.ReplaceAll(domains[7], ".", "。"): domain.ActionReject,
		"See " + domains[140]:                             domain.ActionReject,
		"See " + unicode:                                  domain.ActionReject,
		"See https://not-" + domains[7]:                   domain.ActionNone,
		rulesets.ConditionText(0, 7):                      domain.ActionHold,
	} {
		assert.Equal(t, text, one(t, j, comment(text), nil).Action, want)
	}
}

func TestConfigurationsShareALongList(t *testing.T) {
	source := hosttest.NewSource()
	h := hostWithPool(t, source, 0)
	domains := rulesets.Domains(5_000)
	loaded := func() int {
		runtime.GC()
		return host.SharedLists()
	}
	before := loaded()

	blocklist := domain.Rule{Name: "blocklist", Active: store(source, rules.Named("blocklist").Module)}
	blocklist.Config = fmt.Appendf(nil, `{"match": [{"domains": %q}]}`, domain.DigestOf(domain.ListText(domains)))
	first, err := h.Open(t.Context(), ruleSet(0, listRule(source, domains), blocklist))
	if err != nil {
		t.Fatal(err)
	}
	edited := follow(t, first, ruleSet(0, listRule(source, domains, rulesets.Conditions(0, 1).Rules...)))
	assert.Equal(t, "copies of the list", loaded()-before, 1)

	first.Close()
	assert.Equal(t, "copies after closing one judge", loaded()-before, 1)
	assert.Equal(t, "the action", one(t, edited, comment(domains[1]), nil).Action, domain.ActionReject)
}

func TestLongListKeepsItsNumbersAndErrors(t *testing.T) {
	words := make([]string, 10_000)
	for i := range words {
		words[i] = rulesets.Word(i)
	}
	domains := rulesets.Domains(5_000)
	config := func(words []string) string {
		text, _ := json.Marshal(map[string]any{"match": []any{map[string]any{"words": words, "domains": domains}}})
		return string(text)
	}

	h := newHost(t, hosttest.Probe)
	j := openIn(t, h, ruleSet(1, uploaded("r", hosttest.Probe, config(words))))
	short := openIn(t, h, ruleSet(2, uploaded("r", hosttest.Probe, `{"match": [["a", "b", "c"]]}`)))
	want := one(t, short, titled("match 0", "see c"), nil)
	got := one(t, j, titled("match 0", "see "+words[2]), nil)
	assert.Equal(t, "the hit", [2]uint32{got.Code, uint32(got.Score)}, [2]uint32{want.Code, uint32(want.Score)})

	flawed := slices.Insert(words, 77, "*")
	refused(t, h.Prepare(t.Context(), ruleSet(3, uploaded("r", hosttest.Probe, config(flawed)))), "match[0].words[77]")
}
