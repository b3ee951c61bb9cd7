package sample

import (
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/sample/community"
)

func (g *Handlers) changeSite(c *edge.Call, cmd domain.ChangeSite) (domain.Site, error) {
	cmd.Meta = c.FreshMeta()
	cmd.By = c.Caller.Principal()
	cmd.IfMatch = domain.AnyMatch
	return g.Services.Site.ChangeSite(c.Context(), cmd)
}

// replacement returns the change of a setting that is needed if it has the value from, and otherwise nil.
func replacement[T comparable](current, from, to T) *T {
	if current != from {
		return nil
	}
	return &to
}

// addLook sets the parts of the name and the look that the owner has left empty.
func (g *Handlers) addLook(c *edge.Call) error {
	return g.replaceLook(c, community.Look{}, community.SiteLook())
}

// removeLook clears the parts of the name and the look that the owner has not changed.
func (g *Handlers) removeLook(c *edge.Call) error {
	return g.replaceLook(c, community.SiteLook(), community.Look{})
}

func (g *Handlers) replaceLook(c *edge.Call, from, to community.Look) error {
	site := g.Site()
	branding := &domain.BrandingChange{
		Accent: replacement(site.Branding.Accent, from.Accent, to.Accent),
		Logo:   replacement(site.Branding.Logo, from.Logo, to.Logo),
	}
	if branding.Logo != nil {
		branding.Image = to.Image
	}

	_, err := g.changeSite(c, domain.ChangeSite{
		Name:        replacement(site.Name, from.Name, to.Name),
		Description: replacement(site.Description, from.Description, to.Description),
		Branding:    branding,
	})
	return err
}

// addCategories adds the categories whose names the forum lacks. It returns the slugs of all, by their keys in package
// community.
func (g *Handlers) addCategories(c *edge.Call) (map[string]string, error) {
	slugs := map[string]string{}

	for _, category := range community.Categories() {
		if existing, ok := g.Categories().Named(category.Name); ok {
			slugs[category.Slug] = existing.Slug
			continue
		}

		slug, err := g.AddImportedCategory(c.Context(), c.Caller.Principal(), c.At, category)
		if err != nil {
			return nil, err
		}
		slugs[category.Slug] = slug
	}
	return slugs, nil
}

// removeCategories deletes the sample's categories, unless the owner has changed them, or a topic or a rule uses them.
func (g *Handlers) removeCategories(c *edge.Call) error {
	inRules, err := g.categoriesInRules(c)
	if err != nil {
		return err
	}

	for _, original := range community.Categories() {
		category, exists := g.Categories().Named(original.Name)
		if !exists || !g.unchanged(category, original) || slices.Contains(inRules, category.Slug) {
			continue
		}
		if topics, _ := g.Services.Forum.CountTopics(domain.CategoryKey(category.Slug)); topics > 0 {
			continue
		}

		deletion := &domain.CategoryChange{Action: domain.DeleteCategory, Slug: category.Slug}
		if _, err := g.changeSite(c, domain.ChangeSite{Category: deletion}); err != nil {
			return err
		}
	}
	return nil
}

// unchanged reports whether a stored category is as the sample has added it.
func (g *Handlers) unchanged(stored, original domain.Category) bool {
	original.Slug = stored.Slug
	return stored == original
}
