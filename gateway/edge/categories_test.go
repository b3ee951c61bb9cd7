package edge

import (
	"strings"
	"testing"
	"time"

	"ticketing/domain"
)

// Every name gets a valid slug, also when its proposal is taken.
func FuzzProposeSlug(f *testing.F) {
	for _, name := range []string{"Help", "C++", "--", "帮助", "What’s new?", strings.Repeat("ß ", 40), "\xff"} {
		f.Add(name)
	}
	f.Fuzz(func(t *testing.T, name string) {
		slug := ProposeCategorySlug(name)
		change := domain.ChangeSite{Category: &domain.CategoryChange{Action: domain.AddCategory, Slug: slug,
			Name: new("New")}}
		site, err := change.Apply(domain.Site{Categories: domain.Categories{{Slug: slug, Name: "Old"}}}, time.Time{})
		if err != nil || site.Categories[1].Slug != slug+"-2" {
			t.Errorf("%q: %+v, %v", name, site.Categories, err)
		}
	})
}
