package edge

import (
	"cmp"
	"strings"

	"ticketing/domain"
	"ticketing/internal/text/romanize"
)

// maxProposedSlug leaves room for the number that makes a slug unique.
const maxProposedSlug = 50

// ProposeCategorySlug derives a slug from a category's name.
func ProposeCategorySlug(name string) string {
	slug := strings.Join(romanize.Words(name), "-")
	return cmp.Or(strings.TrimRight(slug[:min(len(slug), maxProposedSlug)], "-"), "category")
}

// coloredCategories caches the default colors of one version of the site settings.
type coloredCategories struct {
	site *domain.Site
	list domain.Categories
}

// Categories lists the categories of the main forum in display order, each with a color. The caller must not modify
// the list.
func (g *Edge) Categories() domain.Categories {
	site := g.Services.Site.Site()
	cached := g.categories.Load()
	if cached == nil || cached.site != site {
		cached = &coloredCategories{site: site, list: site.Categories.WithColors()}
		g.categories.Store(cached)
	}
	return cached.list
}

// DeletedCategories lists the deleted categories that topics may still name. The caller must not modify the list.
func (g *Edge) DeletedCategories() domain.Categories {
	return g.Services.Site.Site().DeletedCategories
}

// Category returns the category with a slug. It is NotFound if the caller cannot read the main forum.
func (c *Call) Category(slug string) (domain.Category, error) {
	if _, err := c.In(domain.FirstSpace); err != nil {
		return domain.Category{}, err
	}
	category, ok := c.Edge.Categories().Find(slug)
	if !ok {
		return category, domain.Errorf(domain.NotFound, "Category not found.")
	}
	return category, nil
}

// CategoryInPath returns the category that the path names.
func (c *Call) CategoryInPath() (domain.Category, error) {
	slug, _ := c.UserValue("category").(string)
	return c.Category(slug)
}

// CategoryInQuery returns the category that ?category= names. Without that parameter, the result is zero.
func (c *Call) CategoryInQuery() (domain.Category, error) {
	slug, err := c.Query("category")
	if err != nil || slug == "" {
		return domain.Category{}, err
	}
	if err := domain.CheckCategoryIn(slug, c.Slug()); err != nil {
		return domain.Category{}, err
	}
	return c.Category(slug)
}

// CheckCategory returns an Invalid error unless the slug is empty or names a category.
func (c *Call) CheckCategory(slug string) error {
	if _, ok := c.Edge.Categories().Find(slug); !ok && slug != "" {
		return domain.InvalidField("category", "Category not found.")
	}
	return nil
}
