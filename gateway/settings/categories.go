package settings

import (
	"cmp"
	"net/http"
	"strings"

	"golang.org/x/text/unicode/norm"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

func (g *Handlers) categoryOf(c domain.Category) api.Category {
	out := api.Category{
		Slug:         c.Slug,
		Name:         c.Name,
		Description:  c.Description,
		Color:        c.Color,
		StaffThreads: c.StaffThreads,
	}
	out.Topics, out.Comments = g.Services.Forum.CountTopics(domain.CategoryKey(c.Slug))
	return out
}

func (g *Handlers) allCategories() []api.Category {
	all := []api.Category{}
	for _, category := range g.Categories() {
		all = append(all, g.categoryOf(category))
	}
	return all
}

// ListCategories responds with all categories, in display order.
func (g *Handlers) ListCategories(c *edge.Call) error {
	if _, err := c.In(domain.FirstSpace); err != nil {
		return err
	}
	return c.Reply(http.StatusOK, &api.List[api.Category]{Items: g.allCategories()})
}

// CreateCategory adds a category.
func (g *Handlers) CreateCategory(c *edge.Call) error {
	return g.replyWithCategory(c, domain.AddCategory, http.StatusCreated)
}

// ChangeCategory updates the fields of a category that are present in the request.
func (g *Handlers) ChangeCategory(c *edge.Call) error {
	return g.replyWithCategory(c, domain.EditCategory, http.StatusOK)
}

func (g *Handlers) replyWithCategory(c *edge.Call, action domain.CategoryAction, status int) error {
	var in api.CategoryChange
	if err := c.JSON(&in); err != nil {
		return err
	}
	category, err := g.changeCategory(c, action, in)
	if err != nil {
		return err
	}
	return c.Reply(status, g.categoryOf(category))
}

// DeleteCategory deletes a category. Its topics stay in the forum.
func (g *Handlers) DeleteCategory(c *edge.Call) error {
	if _, err := g.changeCategory(c, domain.DeleteCategory, api.CategoryChange{}); err != nil {
		return err
	}
	c.SetStatusCode(http.StatusNoContent)
	return nil
}

// changeCategory adds a category, or changes the one in the path. It returns the category, unless it is deleted.
func (g *Handlers) changeCategory(c *edge.Call, action domain.CategoryAction,
	in api.CategoryChange) (domain.Category, error) {
	meta, err := c.Meta()
	if err != nil {
		return domain.Category{}, err
	}

	slug, _ := c.UserValue("category").(string)
	change := &domain.CategoryChange{
		Action:       action,
		Slug:         strings.ToValidUTF8(strings.Clone(slug), "?"),
		Description:  in.Description,
		Position:     in.Position,
		Color:        in.Color,
		StaffThreads: in.StaffThreads,
	}
	var name string
	if in.Name != nil {
		name = norm.NFC.String(*in.Name)
		change.Name = &name
	}
	if action == domain.AddCategory {
		change.Slug = edge.ProposeCategorySlug(cmp.Or(strings.TrimSpace(in.Slug), name))
	} else if in.Slug != "" && in.Slug != slug {
		return domain.Category{}, domain.InvalidField("slug", "The link of a category cannot be changed.")
	}
	site, err := g.change(c, domain.ChangeSite{Meta: meta, Category: change, IfMatch: domain.AnyMatch})
	if err != nil {
		return domain.Category{}, err
	}

	all := site.Categories.WithColors()
	category, _ := all.Find(change.Slug)
	if action == domain.AddCategory { // the proposed slug may have been taken
		category, _ = all.Named(name)
	}
	return category, nil
}
