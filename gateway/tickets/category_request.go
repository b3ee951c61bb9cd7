package tickets

import "ticketing/domain"

// requestedCategory returns the category to which approving a post's newest revision moves it. The result is zero for
// no category, and nil if the post stays where it is.
func (g *Handlers) requestedCategory(p *domain.Post) *domain.Category {
	slug := p.CategoryAt(p.Rev)
	if slug == p.Category {
		return nil
	}

	category, _ := g.Categories().Find(slug)
	return &category
}
