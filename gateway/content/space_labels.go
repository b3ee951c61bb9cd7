package content

import (
	"slices"

	"ticketing/domain"
	"ticketing/gateway/web"
)

// placeKey identifies where a topic is listed: by its [domain.CategoryKey], or else by the slug of its space.
func placeKey(space, category string) string {
	if category != "" {
		return domain.CategoryKey(category)
	}
	return space
}

// parsePlaceKey reverses placeKey.
func parsePlaceKey(key string) (space, category string) {
	if category, ok := domain.ParseCategoryKey(key); ok {
		return domain.FirstSpace, category
	}
	return key, ""
}

// spaceLabel names a category or a space in a list that covers several. It is zero for the default space.
type spaceLabel struct {
	Slug string // see placeKey
	Name string
	Fill string // the color of its swatch, as #rrggbb
}

// URL leads to the label's topic list.
func (l spaceLabel) URL() string {
	space, category := parsePlaceKey(l.Slug)
	return web.LinkToSpace(placeKey(web.URLValue(space), web.URLValue(category)))
}

// Link shows the label, unless it is zero.
func (l spaceLabel) Link() web.Component { return l.link }

// spaceLabels sorts spaces for display, and returns their labels.
func spaceLabels(spaces []domain.Space) []spaceLabel {
	slices.SortFunc(spaces, domain.CompareSpaces)
	labels := make([]spaceLabel, len(spaces))
	for i, s := range spaces {
		labels[i] = spaceLabel{s.Slug, s.Name, web.AvatarPalette[web.AvatarColor(s.ID)]}
	}
	return labels
}

func labelOf(labels []spaceLabel, slug string) spaceLabel {
	for _, l := range labels {
		if l.Slug == slug {
			return l
		}
	}
	return spaceLabel{}
}

func categoryLabels(categories domain.Categories) []spaceLabel {
	labels := make([]spaceLabel, len(categories))
	for i, category := range categories {
		labels[i] = categoryLabel(category)
	}
	return labels
}

func categoryLabel(c domain.Category) spaceLabel {
	return spaceLabel{domain.CategoryKey(c.Slug), c.Name, c.Color}
}

// labelIn returns the label of a category, if it exists, and otherwise that of a space, if spaces has it.
func (g *Handlers) labelIn(spaces []spaceLabel, space, category string) spaceLabel {
	if found, ok := g.Categories().Find(category); ok {
		return categoryLabel(found)
	}
	return labelOf(spaces, space)
}
