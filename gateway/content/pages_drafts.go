package content

import (
	"context"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// formCheckTimeout is how long a form waits for the marked rules before it is sent without their notes.
const formCheckTimeout = 2 * time.Second

// WantsDraftCheck reports whether a form asks for a check before it is sent. Only a composer without scripts does,
// unless its author chose Send anyway.
func WantsDraftCheck(f *edge.Form) bool { return f.Get("check_draft") != "" && f.Get("anyway") == "" }

// FormNotes returns the notes about a form's draft. If there are any, the caller must show the form again instead of
// sending it, and the browser keeps its saved draft. A check that fails has no notes.
func (g *Handlers) FormNotes(c *edge.Call, f *edge.Form, draft *api.Draft) []domain.DraftNote {
	if !WantsDraftCheck(f) || c.Resumed() {
		return nil
	}

	ctx, cancel := context.WithTimeout(c.Context(), formCheckTimeout)
	defer cancel()
	notes, err := g.checkDraft(ctx, c, draft)
	if err != nil || len(notes) == 0 {
		return nil
	}
	c.Sent = nil
	return notes
}

// NewDraftCheck returns the data for a composer in the request's space, or nil if it needs no check.
func NewDraftCheck(c *edge.Call, target api.Draft, notes []domain.DraftNote) *web.DraftCheck {
	if c.Caller == nil || (len(notes) == 0 && !c.Edge.HasMarkedRules(c.Space)) {
		return nil
	}
	return &web.DraftCheck{Target: target, Notes: notes}
}

// pickerDraftCheck is [NewDraftCheck] for a new post whose author chooses the space.
func pickerDraftCheck(c *edge.Call, notes []domain.DraftNote) (*web.DraftCheck, error) {
	marked, err := pickSpaces(c, func(s *domain.Space) bool { return c.MayStartThread(s) && c.Edge.HasMarkedRules(s) })
	if err != nil || (len(marked.Options) == 0 && len(notes) == 0) {
		return nil, err
	}

	check := &web.DraftCheck{Target: api.Draft{Format: domain.Markdown}, Notes: notes}
	for _, option := range marked.Options {
		check.Spaces = append(check.Spaces, option.Slug)
	}
	return check, nil
}

// setEditCheck prepares the check of an edit. Marked rules do not answer a moderator who edits another user's content.
func (w *editorView) setEditCheck(c *edge.Call, item domain.ID) {
	if w.Author == "" {
		w.Check = NewDraftCheck(c, api.Draft{Edit: item}, w.notes)
	}
}

func (in *postInput) draft() *api.Draft {
	return &api.Draft{
		Title:    &in.Title,
		Text:     in.Body,
		Format:   in.Format,
		Space:    in.Space,
		Category: &in.Category,
		Tags:     &in.Tags,
		Images:   in.Images,
	}
}

func (in *commentInput) draft(post domain.ID) *api.Draft {
	return &api.Draft{Post: post, ParentID: in.Parent, Text: in.Text, Format: in.Format, Images: in.Images}
}

func (g *Handlers) editedPostDraft(p *domain.Post, w *editorView, images *api.AttachmentRefs) *api.Draft {
	return &api.Draft{
		Edit:     p.ID,
		Title:    &w.Title,
		Text:     w.Text,
		Category: g.changedCategory(p, w.Spaces),
		Tags:     new(api.SplitTags(w.Tags)),
		Images:   images,
	}
}
