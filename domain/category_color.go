package domain

import (
	"fmt"
	"slices"
	"strings"
)

// categoryPalette has the first default colors. Neighbors differ the most, because most forums have few categories.
var categoryPalette = [...]string{"#2f6bc6", "#e07b00", "#22994a", "#b03fb0", "#d63a3a", "#12a5b8", "#c9a800",
	"#8a5a2b", "#f06ba8", "#6a4fd8", "#86b81f", "#6b7a8c"}

// defaultCategoryColor returns a different color for each n up to [MaxCategories].
func defaultCategoryColor(n int) string {
	if n < len(categoryPalette) {
		return categoryPalette[n]
	}

	// Each channel takes one of five levels. The stride is coprime with their 125 combinations.
	mix := n * 48 % 125
	level := func(digit int) int { return 0x30 + 0x28*(digit%5) }
	return fmt.Sprintf("#%02x%02x%02x", level(mix/25), level(mix/5), level(mix))
}

// UnusedColor returns the first default color that no category has.
func (all Categories) UnusedColor() string {
	for n := 0; ; n++ {
		if color := defaultCategoryColor(n); !all.hasColor(color) {
			return color
		}
	}
}

// WithColors returns the list with an unused color for each category that has none. It does not modify the list.
func (all Categories) WithColors() Categories {
	if !all.hasColor("") {
		return all
	}

	colored := slices.Clone(all)
	for i := range colored {
		if colored[i].Color == "" {
			colored[i].Color = colored.UnusedColor()
		}
	}
	return colored
}

func (all Categories) hasColor(color string) bool {
	return slices.ContainsFunc(all, func(c Category) bool { return c.Color == color })
}

func isHexColor(text string) bool {
	digits, ok := strings.CutPrefix(text, "#")
	return ok && len(digits) == 6 && strings.Trim(digits, "0123456789abcdef") == ""
}
