package rules_test

import (
	"fmt"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/host"
	"ticketing/plugins/rules"
	"ticketing/test/testutil/hosttest"
)

// A config may name a long list instead of having it; the schema of the rule knows nothing of that.
func TestLongList(t *testing.T) {
	entries := make([]string, 100_000)
	for i := range entries {
		entries[i] = fmt.Sprintf("bad word %d", i)
	}
	blocklist, list := rules.Builtin()[0], domain.ListText(entries)
	h := host.New(hosttest.NewSource(blocklist.Module, list), host.Options{})
	t.Cleanup(h.Close)
	set := func(d domain.Digest) domain.RuleSet {
		config := `{"match":[{"action":"hold","words":"` + d.String() + `"}]}`
		return domain.RuleSet{Generation: 1, Rules: []domain.Rule{{Name: blocklist.Name, Trusted: true,
			Active: domain.DigestOf(blocklist.Module), Config: []byte(config)}}}
	}
	j, err := h.Open(t.Context(), set(domain.DigestOf(list)))
	if err != nil {
		t.Fatal(err)
	}
	defer j.Close()
	for text, want := range map[string]domain.Action{
		"a bad  WORD 99999!": domain.ActionHold, "a bad word 100000": domain.ActionNone,
	} {
		if o := j.Judge(newItem(text), nil).Outcomes[0]; o.Failure != "" || o.Action != want {
			t.Errorf("%q: %+v", text, o)
		}
	}
	if _, err := h.Open(t.Context(), set(domain.Digest{1})); err == nil {
		t.Error("a list that is not there is passed over")
	}
}
