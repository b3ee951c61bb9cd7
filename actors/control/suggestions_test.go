package control_test

import (
	"strconv"
	"strings"
	"sync"
	"testing"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/test/testutil/racerun"
)

func suggest(t *testing.T, c control.Client, text string, score float64) {
	t.Helper()
	s := domain.Suggestion{Text: text, Scores: map[string]float64{"TOXICITY": score}, Community: "one"}
	if err := c.Suggest(t.Context(), domain.Suggest{Suggestion: s}); err != nil {
		t.Error(err)
	}
}

// suggestions reads all, page by page.
func suggestions(t *testing.T, c control.Client) (all []domain.Suggestion) {
	t.Helper()
	var after domain.ID
	for {
		page, err := c.Suggestions(t.Context(), after, 7)
		if err != nil {
			t.Fatal(err)
		}
		if len(page) == 0 {
			return all
		}
		all = append(all, page...)
		after = page[len(page)-1].ID
	}
}

// The last word about a text counts, and the oldest texts go when there is no room for new ones.
func TestSuggestions(t *testing.T) {
	racerun.SkipIfShort(t)
	c, _ := open(t)
	suggest(t, c, "Go away.", 1)
	suggest(t, c, "Hello.", 0)
	suggest(t, c, "Go away.", 0)
	all := suggestions(t, c)
	if len(all) != 2 || all[0].Text != "Hello." || all[1].Text != "Go away." || all[1].Bad() || all[1].At.IsZero() {
		t.Fatalf("%+v", all)
	}
	const size = 1 << 20
	for i := range domain.MaxSuggestionBytes/size + 2 {
		suggest(t, c, strings.Repeat(string(rune('a'+i)), size), 1)
	}
	all = suggestions(t, c)
	if len(all) != domain.MaxSuggestionBytes/size || all[0].Text[0] != 'c' {
		t.Errorf("%d are left", len(all))
	}
}

// Only an operator takes them away, and what comes after that is kept.
func TestSuggestionsAreForgotten(t *testing.T) {
	racerun.SkipIfShort(t)
	c, _ := open(t)
	suggest(t, c, "Go away.", 1)
	suggest(t, c, "Hello.", 0)
	if err := c.ForgetSuggestions(t.Context(), domain.ForgetSuggestions{By: domain.Principal{Roles: domain.RoleModerator}}); domain.KindOf(err) != domain.Forbidden {
		t.Errorf("a moderator: %v", err)
	}
	if n := len(suggestions(t, c)); n != 2 {
		t.Errorf("%d are left", n)
	}
	if err := c.ForgetSuggestions(t.Context(), domain.ForgetSuggestions{By: domain.Principal{Roles: domain.RoleOperator}}); err != nil {
		t.Fatal(err)
	}
	if all := suggestions(t, c); len(all) != 0 {
		t.Errorf("%+v", all)
	}
	suggest(t, c, "Go away.", 0)
	if all := suggestions(t, c); len(all) != 1 || all[0].Bad() {
		t.Errorf("%+v", all)
	}
}

// However many there are, the newest are kept.
func TestSuggestionsAreBounded(t *testing.T) {
	racerun.SkipIfShort(t)
	c, _ := open(t)
	const more = 50
	var wg sync.WaitGroup
	for w := range 32 {
		wg.Go(func() {
			for i := w; i < domain.MaxSuggestions+more; i += 32 {
				suggest(t, c, strconv.Itoa(i), 1)
			}
		})
	}
	wg.Wait()
	if n := len(suggestions(t, c)); n != domain.MaxSuggestions {
		t.Errorf("%d are kept", n)
	}
}
