package policies

import (
	"cmp"
	"net/http"
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// statement returns the statement of reasons that the path names, if the caller is its author or moderates its space.
func (g *Handlers) statement(c *edge.Call) (*domain.Statement, error) {
	id, err := c.ID("id")
	if err != nil {
		return nil, err
	}
	s, err := g.findStatement(c, id)
	if domain.KindOf(err) == domain.NotFound {
		return nil, edge.NotFound()
	}
	if err != nil || s.Author == c.Caller.User {
		return s, domain.Wrap("policies.statement", err)
	}
	moderated, err := c.AccessibleSpaces(edge.Moderator)
	if err == nil && !moderated.Has(s.Space) {
		err = edge.NotFound()
	}
	return s, err
}

// findStatement takes the ID of one of the caller's own posts or comments, of a sanction, of a decision, or of the
// ticket that records a removal from a profile.
func (g *Handlers) findStatement(c *edge.Call, id domain.ID) (*domain.Statement, error) {
	own, err := g.Services.Moderation.Decisions(c.Context(), c.Caller.User, id)
	if err != nil {
		return nil, err
	}
	for _, d := range slices.Backward(own) {
		if d.Statement() != nil {
			id = d.ID
			break
		}
	}
	if s, err := g.Services.Sanctions.Sanction(c.Context(), id); domain.KindOf(err) != domain.NotFound {
		return s.Statement(), err
	}
	s, err := g.Services.Strikes.Statement(c.Context(), id)
	if domain.KindOf(err) != domain.NotFound {
		return &s, err
	}

	t, err := g.Services.Tickets.Ticket(c.Context(), id)
	if err == nil && t.RemovedPart == "" {
		err = edge.NotFound()
	}
	return t.ProfileStatement(), err
}

type statementPage struct {
	*web.StatementView
	SpaceName string
	Content   string // the URL of the post or comment
	Appeal    string // the URL of the form, if the viewer can appeal
}

// StatementPage shows a statement of reasons.
func (g *Handlers) StatementPage(c *edge.Call) error {
	s, err := g.statement(c)
	if err != nil {
		return err
	}
	page := statementPage{SpaceName: g.SpaceName(c, s.Space)}
	if page.StatementView, err = g.StatementView(c, s); err != nil {
		return err
	}
	own := s.Author == c.Caller.User
	thread := api.ThreadStatus("")
	if s.Kind.Judged() {
		thread = c.ThreadStatus(cmp.Or(s.Post, s.Subject))
		hidden := own && s.Kind == domain.KindComment && thread != ""
		if thread != api.ThreadDeleted && !hidden && c.CanRead(s.Space) {
			page.Content = domain.ItemPath(s.Kind, s.Subject, s.Post)
		}
	}
	if own && !s.Reversed && !s.AppealDenied && thread != api.ThreadDeleted {
		page.Appeal = appealURL(s)
	}
	return g.Render(c, http.StatusOK, "statement.html", web.View{Title: "Statement of reasons", Data: &page})
}

func appealURL(s *domain.Statement) string {
	switch {
	case s.Restriction == domain.RestrictionHeld, s.Restriction == domain.RestrictionHidden:
		return ""
	case s.Part != "":
		return "/ask"
	case s.Kind == 0:
		return domain.SanctionPath(s.ID)
	case s.Kind == domain.KindComment:
		return "/appeal?post=" + s.Post.String() + "&comment=" + s.Subject.String()
	}
	return "/appeal?post=" + s.Subject.String()
}

type standingPage struct {
	Records   []domain.StrikeRecord // with the names of the spaces in place of their slugs
	Sanctions []*api.Statement      // that are in force; the same goes for their spaces
}

// StandingPage shows members their own strikes and restrictions.
func (g *Handlers) StandingPage(c *edge.Call) error {
	const op = "policies.StandingPage"
	records, err := g.StrikeRecords(c, c.Caller.User, edge.SpaceSet{All: true})
	var sanctions []domain.Sanction
	if err == nil {
		sanctions, err = g.Services.Sanctions.SanctionsOf(c.Context(), c.Caller.User)
	}
	if err != nil {
		return domain.Wrap(op, err)
	}
	page := standingPage{Records: records}
	for i := range sanctions {
		if sanctions[i].Active(c.At) {
			s := g.StatementIn(sanctions[i].Statement(), g.LanguageOf(c))
			s.Space = g.SpaceName(c, s.Space)
			page.Sanctions = append(page.Sanctions, s)
		}
	}
	for i := range page.Records {
		page.Records[i].Space = g.SpaceName(c, page.Records[i].Space)
	}
	return g.Render(c, http.StatusOK, "standing.html", web.View{Title: "Account standing", Data: &page})
}
