package query

import (
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/racerun"
)

func TestWorkOfSmallSearchPages(t *testing.T) {
	racerun.Skip(t, "counts allocations, which then vary by half")
	p := withPost(t)
	publishComments(t, p, 600, "teapot teacup", nil)

	allocations := func(limit int) float64 {
		return testing.AllocsPerRun(1, func() {
			searchToEnd(t, p, domain.SearchFilter{Text: "tea", Kind: domain.KindPost}, limit)
		})
	}
	if small, large := allocations(1), allocations(100); small > 1.5*large {
		t.Errorf("%.0f allocations with a limit of 1, and %.0f with a limit of 100", small, large)
	}
}

func TestWorkOfQuotesInAProfile(t *testing.T) {
	racerun.Skip(t, "counts allocations, which then vary by half")
	allocations := func(text string) float64 {
		p := withPost(t)
		publishComments(t, p, 600, text, func(_ int, c *domain.Comment) { c.Format = domain.Markdown })
		return testing.AllocsPerRun(1, func() {
			a, err := p.Activity(t.Context(), bob.ID, func(string) bool { return true }, domain.MaxHistory)
			if err != nil || a.Comments != 600 {
				t.Fatalf("%d comments: %v", a.Comments, err)
			}
		})
	}
	if plain, quoting := allocations("Yes."), allocations("> body\n\nYes."); quoting > 1.2*plain {
		t.Errorf("%.0f allocations without quotes, and %.0f with them", plain, quoting)
	}
}
