package embed

import (
	"cmp"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

func titleOf(p page, reported string) string {
	return cmp.Or(domain.ImportedTitle(reported), edge.TitleFromURL(p.Page))
}

// reportedPage returns what a comment stores for the moderator, or nil if its thread needs nothing.
func reportedPage(thread *domain.Post, p page, title string) *domain.ReportedPage {
	if p.Address == "" || !(edge.IsUntitled(thread) || edge.IsPathWithheld(thread)) {
		return nil
	}

	reported := &domain.ReportedPage{Title: titleOf(p, title), URL: p.URL()}
	if domain.CheckPost(reported.Title, reported.URL) != nil {
		return nil
	}
	return reported
}

// completeTitle gives a thread its page's title, if the first comment had none or was not allowed to set it.
func (g *Handlers) completeTitle(c *edge.Call, thread *domain.Post, p page, title string) error {
	title = domain.ImportedTitle(title)
	if title == "" || title == thread.Title || p.Address == "" || !edge.IsUntitled(thread) ||
		edge.IsTitleCleared(thread) {
		return nil
	}
	if domain.CheckPost(title, p.URL()) != nil || !g.mayPublish(c, p, title) {
		return nil
	}

	_, err := g.Services.PageLinks.TitleThread(c.Context(), domain.TitleThread{
		Meta:   c.FreshMeta(),
		Thread: thread.ID,
		Rev:    thread.Rev,
		Title:  title,
		Body:   p.URL(),
	})
	return err
}

// mayPublish reports whether the space's rules allow a title and a URL that the visitor's browser has reported. The
// rules see them as the first post of an account as old as the visitor's. A guest also needs an earlier approval.
func (g *Handlers) mayPublish(c *edge.Call, p page, title string) bool {
	if c.Viewer().Moderates {
		return true
	}
	if c.Caller.Guest && !c.WasApproved() {
		return false
	}

	id := p.name().ID().String()
	path := edge.ReadablePath(p.Page)
	verdicts, err := g.Services.Moderation.Judge(c.Context(), c.FreshMeta(), []domain.JudgeText{{
		Text:      domain.OutsideText{Space: p.space, Key: id, Writer: id, Title: title, Text: path},
		Since:     c.Caller.User.Time(),
		Rev:       1,
		Kind:      domain.KindPost,
		Anonymous: true, // rules must not label a page as if it were an author
	}})
	return err == nil && verdicts[0].Action == domain.ActionAllow
}
