package domain

import "testing"

// Earlier releases stored no colors.
func TestCategoriesWithoutColorsGetDifferentOnes(t *testing.T) {
	stored := make(Categories, MaxCategories)
	stored[1].Color = defaultCategoryColor(0)

	seen := map[string]bool{}
	for i, c := range stored.WithColors() {
		if seen[c.Color] || !isHexColor(c.Color) {
			t.Errorf("category %d has the color %q", i, c.Color)
		}
		seen[c.Color] = true
	}
	if stored[0].Color != "" {
		t.Error("the stored list was modified")
	}
}
