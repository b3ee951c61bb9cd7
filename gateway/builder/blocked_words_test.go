package builder

import (
	"slices"
	"strings"
	"testing"

	"ticketing/gateway/web"
	"ticketing/internal/rules/conditions"
)

// The box shows what was saved, saving it again changes nothing, and emptying it leaves no rule.
func FuzzBlockedWords(f *testing.F) {
	for _, text := range []string{"", "a", " a b \r\n\r\nc, d,,a b", "jack*\n#tag", "*", "赌场、扑克"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		set := &ruleSet{&web.BuilderRules{Config: &conditions.Config{}}}
		added, _, err := wordChanges("", text)
		if err != nil || set.changeBlockedWords(added, nil) != nil {
			return
		}
		if !slices.Equal(set.blockedWords(), added) {
			t.Fatalf("saved %q, got %q", added, set.blockedWords())
		}

		shown := strings.ReplaceAll(boxText(added), "\n", "\r\n")
		if more, fewer, err := wordChanges(shown, shown); err != nil || len(more)+len(fewer) > 0 {
			t.Errorf("saving again adds %q and removes %v: %v", more, fewer, err)
		}
		_, removed, _ := wordChanges(shown, "")
		if err := set.changeBlockedWords(nil, removed); err != nil || len(set.Rules) > 0 {
			t.Errorf("an empty box leaves %v: %v", set.Rules, err)
		}
	})
}
