package tickets

import (
	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/pages/pageurl"
)

// hostPage returns the page of another site on which a ticket's comment was written, or nil.
func (g *Handlers) hostPage(c *edge.Call, t *domain.Ticket) *api.HostPage {
	if t.Item != domain.KindComment || t.Subject.IsZero() {
		return nil
	}
	return g.HostPageForStaff(c.Context(), t.Post, t.Subject)
}

// syncPageTitle follows a ticket that was just decided or reopened. An approval publishes the page's title and URL that
// the moderator saw, and its undo withdraws them. A failure is only logged, because the decision itself is stored.
func (g *Handlers) syncPageTitle(c *edge.Call, t *domain.Ticket) {
	approved := t.State == domain.TicketClosed && t.Outcome == domain.OutcomeApprove
	if !approved && t.State != domain.TicketOpen {
		return
	}
	if page := g.hostPage(c, t); page == nil || (approved && !page.Proposed) {
		return
	}

	if err := g.changePageTitle(c, t); err != nil {
		g.Log.Warn("setting the title of a page's thread failed", "post", t.Post, "error", err)
	}
}

func (g *Handlers) changePageTitle(c *edge.Call, t *domain.Ticket) error {
	ctx := domain.WithoutAudit(c.Context())
	m, err := g.Services.Comments.Comment(ctx, t.Subject)
	if err != nil || m.Page == nil {
		return err
	}
	post, err := g.Services.Posts.Post(ctx, m.Post)
	if err != nil {
		return err
	}
	page, err := pageurl.Parse(m.Page.URL)
	if err != nil {
		return err
	}

	cmd := domain.TitleThread{Meta: c.FreshMeta(), Thread: post.ID, Rev: post.Rev}
	switch {
	case t.State == domain.TicketClosed && edge.IsUntitled(&post):
		cmd.Title = m.Page.Title
		cmd.Body = m.Page.URL
		cmd.TitledBy = m.ID
	case t.State == domain.TicketOpen && post.TitledBy == m.ID && post.EditedAt.IsZero():
		cmd.Title = domain.ImportedTitle(page.Site)
		cmd.Body = page.Origin
	default:
		return nil
	}

	_, err = g.Services.PageLinks.TitleThread(ctx, cmd)
	return err
}
