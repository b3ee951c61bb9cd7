package domain

import (
	"slices"
	"strings"
	"testing"
)

func TestCite(t *testing.T) {
	set := (&Site{Reasons: []string{"Loud", "Loud music", "This is advertising."}}).Policies(FirstSpace)
	for _, tc := range []struct{ id, text, wantName, wantText string }{
		{"", "This is advertising.", "Spam or advertising", "This is advertising."},
		{"", "This is advertising.\n\nTwice.", "Spam or advertising", "This is advertising.\n\nTwice."},
		{"", "spam", "Spam or advertising", "spam"},
		{"", "Loud music at night", "Loud music", "Loud music at night"},
		{"", "Loudly wrong", "", "Loudly wrong"},
		{"", "", "", ""},
		{"spam", "", "Spam or advertising", "This is advertising."},
		{"spam", "Loud", "Spam or advertising", "This is advertising. Loud"},
	} {
		ref, text, err := set.Cite(tc.id, tc.text)
		if err != nil || ref.Name != tc.wantName || text != tc.wantText {
			t.Errorf("Cite(%q, %q) = %q, %q, %v", tc.id, tc.text, ref.Name, text, err)
		}
	}
	if _, _, err := set.Cite("privacy", ""); KindOf(err) != Invalid {
		t.Errorf("a policy that is not in force: %v", err)
	}
}

func TestForOutcome(t *testing.T) {
	threat := []string{"insult", "threat"}
	for want, o := range map[string]RuleOutcome{
		"harassment": {Rule: "toxicity", Labels: threat, LabelScores: []uint16{9_000, 100}},
		"danger":     {Rule: "chess/toxicity", Labels: threat, LabelScores: []uint16{9_000, 9_000}},
		"privacy":    {Rule: "links", Labels: []string{"privacy"}},
		"":           {Rule: "spam", Failure: "trap"},
	} {
		if got := defaultPolicies.ForOutcome(&o).ID; got != want {
			t.Errorf("%+v cites %q, want %q", o, got, want)
		}
	}
}

// Whatever list of reasons a released client saves, the policies are valid, have distinct IDs, and each sentence cites
// its own policy.
func FuzzPoliciesFromReasons(f *testing.F) {
	f.Add("This is advertising.\nNo ads.\nNo")
	f.Add("spam\nThis is advertising.")
	edit := ChangePolicies{Put: &Policy{PolicyRef: PolicyRef{ID: "spam", Name: "No ads."}}}
	edited, err := edit.Apply(defaultPolicies)
	if err != nil {
		f.Fatal(err)
	}
	f.Fuzz(func(t *testing.T, lines string) {
		site := Site{Reasons: strings.Split(lines, "\n")}
		if site.Check() != nil {
			return
		}
		set := edited.WithReasons(site.Reasons)
		if !slices.Equal(set.Reasons(), site.Reasons) {
			t.Fatalf("the reasons are %q", set.Reasons())
		}
		for _, p := range set.Policies {
			ref, _, _ := set.Cite("", p.Reason)
			if err := p.Validate(); err != nil || set.Find(p.ID).Reason != p.Reason || ref != p.PolicyRef {
				t.Errorf("%+v: cites %q, %v", p, ref.ID, err)
			}
		}
	})
}
