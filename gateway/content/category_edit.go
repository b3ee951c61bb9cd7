package content

import (
	"cmp"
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
		return category.Slug != p.Category && c.CheckStaffCategory(category.Slug) != nil
	})
	return &spacePicker{
		Options: append([]spaceLabel{{}}, categoryLabels(categories)...),
		Chosen:  placeKey(domain.FirstSpace, *cmp.Or(refusedRequest(c, p), new(g.preselectedCategory(p)))),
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
	if g.ThreadOf(post).Root != post {
		return domain.InvalidField("category", "A moderator moved this topic, so you cannot change its category.")
	}
	if refusal := c.CheckStaffCategory(category); refusal != nil {
		p, err := g.Services.Posts.Post(c.Context(), post)
		if err != nil {
			return domain.Wrap("content.checkCategoryEdit", err)
		}
		if p.Category != category {
			return refusal
		}
	}
	return c.CheckCategory(category)
}

// refusedRequest returns the post's current category if an unpublished edit would move it to a category that has since
// been limited to staff, and otherwise nil. The author's next edit withdraws that request, which it would carry along.
func refusedRequest(c *edge.Call, p *domain.Post) *string {
	if requested := p.CategoryAt(p.Rev); requested != p.Category && c.CheckStaffCategory(requested) != nil {
		return new(p.Category)
	}
	return nil
}

// withdrawRefusedRequest applies [refusedRequest] to an edit that names no category.
func (g *Handlers) withdrawRefusedRequest(c *edge.Call, cmd *domain.EditPost) error {
	forStaff := func(category domain.Category) bool { return category.StaffThreads }
	if cmd.Category != nil || !slices.ContainsFunc(g.Categories(), forStaff) {
		return nil
	}

	p, err := g.Services.Posts.Post(c.Context(), cmd.ID)
	if err == nil && p.Author.ID == cmd.By.ID {
		cmd.Category = refusedRequest(c, &p)
	}
	if domain.KindOf(err) == domain.NotFound { // the command reports it, or is a retry
		return nil
	}
	return domain.Wrap("content.withdrawRefusedRequest", err)
}
