package host

import (
	"maps"
	"slices"

	"ticketing/domain"
	"ticketing/internal/rules/ruleconfig"
	"ticketing/plugins/abi"
)

// listRefs returns the references to named lists in a configuration for the module.
func (a *admittedModule) listRefs(config []byte) []ruleconfig.ListRef {
	refs := ruleconfig.SetRefs(config)
	if a.can.Has(abi.CanUseConditions) {
		refs = append(refs, ruleconfig.ListRefs(config)...)
	}
	return refs
}

// testLists holds the named lists of a golden test, in their stored form.
type testLists map[domain.Digest][]byte

// pinTestLists returns a test's configuration as the server would save it if it had the test's lists. A list that the
// test does not define is empty.
func (a *admittedModule) pinTestLists(g *domain.GoldenTest) ([]byte, testLists, error) {
	lists := testLists{}
	pins := map[string]ruleconfig.Pin{}
	for _, ref := range a.listRefs(g.Config) {
		if _, done := pins[ref.List]; !done {
			text := domain.ListText(g.Lists[ref.List])
			digest := domain.DigestOf(text)
			lists[digest] = text
			pins[ref.List] = ruleconfig.Pin{Digest: digest.String()}
		}
	}

	for _, name := range slices.Sorted(maps.Keys(g.Lists)) {
		if _, used := pins[name]; !used {
			return nil, nil, invalid("the test has the list %.64q, which its configuration does not use.", name)
		}
	}
	if len(pins) == 0 {
		return g.Config, nil, nil
	}
	return ruleconfig.WithPins(g.Config, pins), lists, nil
}

func (l testLists) fetch(d domain.Digest) ([]byte, error) {
	text, ok := l[d]
	if !ok {
		return nil, invalid("a golden test cannot use a list that is stored on a server; include its entries.")
	}
	return text, nil
}

// inline replaces the list references in a configuration's member "match" with their entries. Like a list in the
// configuration itself, they may total at most [domain.MaxRuleConfig] bytes, however often each is used.
func (l testLists) inline(config []byte) ([]byte, error) {
	size := 0
	return replaceLists(config, func(d domain.Digest) (any, error) {
		text, err := l.fetch(d)
		size += len(text)
		if size > domain.MaxRuleConfig {
			return nil, invalid("the lists of a golden test can have at most %d bytes.", domain.MaxRuleConfig)
		}
		return domain.ListEntries(text), err
	})
}

// WithEmptyLists returns a configuration whose sets have no entries in place of named lists, for a run without a
// server.
func WithEmptyLists(config []byte) []byte {
	pinned, lists, _ := new(admittedModule).pinTestLists(&domain.GoldenTest{Config: config}) // it has no list to refuse
	if len(lists) == 0 {
		return config
	}
	return withoutLists(pinned)
}
