package content

import (
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// categoryPicker returns the categories for a post's edit form, or nil if the caller has no choice.
func (g *Handlers) categoryPicker(c *edge.Call, p *domain.Post) *spacePicker {
	categories := g.Categories()
	if len(categories) == 0 || g.checkCategoryEdit(c, p.ID, "") != nil {
		return nil
	}
	if p.CheckCategoryEditor(c.Caller.Principal()) != nil {
		return nil
	}

	categories = slices.DeleteFunc(slices.Clone(categories), func(category domain.Category) bool {
		return !isFiledIn(p, category.Slug) && c.CheckStaffCategory(category.Slug) != nil
	})
	return &spacePicker{
		Options: append([]spaceLabel{{}}, categoryLabels(categories)...),
		Chosen:  placeKey(domain.FirstSpace, g.preselectedCategory(p)),
	}
}

// preselectedCategory returns the category of a post's newest revision, or "" if that category was deleted.
func (g *Handlers) preselectedCategory(p *domain.Post) string {
	category, _ := g.Categories().Find(p.CategoryAt(p.Rev))
	return category.Slug
}

// submittedCategoryPicker is categoryPicker with a form's choice. A form without the field keeps the category.
func (g *Handlers) submittedCategoryPicker(c *edge.Call, p *domain.Post, f *edge.Form) *spacePicker {
	picker := g.categoryPicker(c, p)
	if picker != nil && f.Values.Has("space") {
		picker.Chosen = f.Get("space")
	}
	return picker
}

// changedCategory returns the value of [domain.EditPost.Category] for a form's picker, which may be nil.
func (g *Handlers) changedCategory(p *domain.Post, picker *spacePicker) *string {
	if picker == nil {
		return nil
	}

	_, category := parsePlaceKey(picker.Chosen)
	if category == g.preselectedCategory(p) {
		return nil
	}
	return &category
}

// checkCategoryEdit makes the checks of an edit's category that the posts service cannot make.
func (g *Handlers) checkCategoryEdit(c *edge.Call, post domain.ID, category string) error {
	if err := c.RequireFormat(domain.Format10); err != nil {
		return err
	}
	if g.ThreadOf(post).Root != post {
		return domain.InvalidField("category", "A moderator moved this topic, so you cannot change its category.")
	}
	if refusal := c.CheckStaffCategory(category); refusal != nil {
		p, err := g.Services.Posts.Post(c.Context(), post)
		if err != nil {
			return domain.Wrap("content.checkCategoryEdit", err)
		}
		if !isFiledIn(&p, category) {
			return refusal
		}
	}
	return c.CheckCategory(category)
}

// isFiledIn reports whether a post is in a category, or will be once its newest revision is published.
func isFiledIn(p *domain.Post, category string) bool {
	return p.Category == category || p.CategoryAt(p.Rev) == category
}
