package settings

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/rules/conditions"
)

// categoriesView is the data of the page that lists the categories, with a form to add one or to edit one.
type categoriesView struct {
	Categories    []api.Category
	Form          domain.Category // its slug is empty for a new category
	ProposedSlug  string
	ProposedColor string   // for a new category
	Position      string   // as typed
	UsedBy        []string // the builder's rules that name the category
}

// CategoriesPage shows the categories, and the form for a new one.
func (g *Handlers) CategoriesPage(c *edge.Call) error {
	return g.showCategories(c, http.StatusOK, &categoriesView{}, nil)
}

// CategoryPage shows the form that edits or deletes a category.
func (g *Handlers) CategoryPage(c *edge.Call) error {
	category, err := c.CategoryInPath()
	if err != nil {
		return err
	}

	v := &categoriesView{Form: category}
	for i, other := range g.Categories() {
		if other.Slug == category.Slug {
			v.Position = strconv.Itoa(i + 1)
		}
	}
	return g.showCategories(c, http.StatusOK, v, nil)
}

func (g *Handlers) showCategories(c *edge.Call, status int, v *categoriesView, f *web.FormErrors) error {
	v.Categories = g.allCategories()
	if v.Form.Slug == "" {
		v.ProposedColor = g.Categories().UnusedColor()
		v.Form.Color = cmp.Or(v.Form.Color, v.ProposedColor)
	} else if err := g.findRules(c, v); err != nil {
		return err
	}
	return g.Render(c, status, "admin_categories.html", web.View{Title: "Categories", Tab: "site", Errors: f, Data: v})
}

// findRules sets v.UsedBy.
func (g *Handlers) findRules(c *edge.Call, v *categoriesView) error {
	rule, err := g.Services.RuleEditor.Conditions(c.Context(), domain.FirstSpace)
	if err != nil {
		return domain.Wrap("settings.findRules", err)
	}

	if config, err := conditions.Decode(rule.Config); err == nil { // else an operator's own module has another format
		for _, r := range config.Rules {
			if slices.Contains(r.Values(conditions.FieldCategory), v.Form.Slug) {
				v.UsedBy = append(v.UsedBy, r.Name)
			}
		}
	}
	return nil
}

// CategoryForm adds a category, or edits or deletes the one in the path.
func (g *Handlers) CategoryForm(c *edge.Call, f *edge.Form) error {
	slug, _ := c.UserValue("category").(string)
	v := &categoriesView{
		Form: domain.Category{
			Slug:         slug,
			Name:         f.Get("name"),
			Description:  f.Get("description"),
			Color:        f.Get("color"),
			StaffThreads: f.Get("threads") == "staff",
		},
		Position:     strings.TrimSpace(f.Get("position")),
		ProposedSlug: f.Get("slug"),
	}
	in := api.CategoryChange{Name: &v.Form.Name, Description: &v.Form.Description, Slug: v.ProposedSlug}
	// The defaults of the form for a new category must not replace the choices of a category that it restores.
	if f.Values.Has("color") && v.Form.Color != f.Get("proposedColor") {
		in.Color = &v.Form.Color
	}
	if f.Values.Has("threads") && (slug != "" || v.Form.StaffThreads) {
		in.StaffThreads = &v.Form.StaffThreads
	}
	if v.Position != "" {
		position, _ := strconv.Atoi(v.Position) // anything but a number becomes 0, which the change refuses
		in.Position = &position
	}

	action := domain.EditCategory
	notice := "edited"
	switch {
	case slug == "":
		action = domain.AddCategory
		notice = "category-added"
	case f.Get("delete") != "":
		action = domain.DeleteCategory
		notice = "category-deleted"
		in = api.CategoryChange{}
	}
	if _, err := g.changeCategory(c, action, in); err != nil {
		return g.RedisplayForm(c, err, func(status int, faults *web.FormErrors) error {
			return g.showCategories(c, status, v, faults)
		})
	}
	return web.RedirectWithFlash(c, "/admin/categories", notice)
}
