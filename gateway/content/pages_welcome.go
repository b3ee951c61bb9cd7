package content

import (
	"ticketing/gateway/edge"
)

// maxWelcomeCategories keeps the topics near the top of the home page. The page Categories has the rest.
const maxWelcomeCategories = 12

// A welcome introduces a forum to visitors, above its topics.
type welcome struct {
	Name, Description string
	Categories        []categoryRow
	More              bool // there are further categories
}

// welcome returns nil if the server has no forum, or nothing to say about it.
func (g *Handlers) welcome(c *edge.Call) *welcome {
	site := g.Site()
	categories := g.Categories()
	if (site.Description == "" && len(categories) == 0) || !g.HasForum(c.Context()) {
		return nil
	}

	w := &welcome{Name: site.Name, Description: site.Description, More: len(categories) > maxWelcomeCategories}
	for _, category := range categories[:min(len(categories), maxWelcomeCategories)] {
		row := categoryRow{spaceLabel: categoryLabel(category), Description: category.Description}
		row.Topics, _ = g.Services.Forum.CountTopics(row.Slug)
		w.Categories = append(w.Categories, row)
	}
	return w
}
