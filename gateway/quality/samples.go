// Package quality serves quality sampling: its settings, and the blind second review of samples. Package statistics
// serves the results.
package quality

import (
	"errors"
	"net/http"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/text/markdown"
)

// Handlers serve the routes of this package, which package gateway lists.
type Handlers struct {
	*web.Web
}

// New returns the handlers.
func New(w *web.Web) *Handlers { return &Handlers{Web: w} }

func queryOf(c *edge.Call) domain.QualityQuery {
	return domain.QualityQuery{Space: c.Slug(), Reviewer: c.Caller.User, At: c.At}
}

// present returns what a reviewer sees of a sample. It leaves out the author, times and IDs, by which the reviewer
// could recognize or look up the decision. A comment in a deleted thread is NotFound, and its sample is discarded.
func (g *Handlers) present(c *edge.Call, s *domain.QualitySample) (api.QualitySample, error) {
	out := api.QualitySample{ID: s.ID, Kind: s.Kind, Title: s.Item.Title, Text: s.Item.Text}
	if images := s.Item.Images(); len(images) > 0 {
		out.Images = new(api.ReviewImages(api.BlindImagesOf(images)))
	}
	if r := s.Result; r != nil {
		j := &r.Judgments
		out.Result = &api.QualityResult{
			Review:      j.Review,
			Agrees:      j.Agrees(),
			Automatic:   j.Automatic,
			StoppedBy:   j.StoppedBy,
			Moderator:   j.Human,
			Current:     r.Current,
			Correctable: r.Correctable(),
			Trial:       r.Trial != domain.TrialActions{},
		}
	}
	if s.Outside != nil {
		out.ParentText = s.Outside.ParentText
	}
	if s.Kind != domain.KindComment {
		return out, nil
	}
	post, err := g.Services.Posts.Post(c.Context(), g.ThreadOf(s.Item.Post).Root)
	if post.Deleted {
		if err = g.Services.Quality.DiscardQualitySample(domain.WithoutAudit(c.Context()), c.Slug(), s.ID); err == nil {
			err = edge.NotFound()
		}
		return out, err
	}
	out.ThreadTitle = post.Title
	if err == nil && !s.Item.Parent.IsZero() {
		var parent domain.Comment
		if parent, err = g.Services.Comments.Comment(c.Context(), s.Item.Parent); !parent.Deleted {
			out.ParentText = markdown.Readable(parent.Format, parent.Text)
		}
	}
	if domain.KindOf(err) == domain.NotFound { // the comment can be reviewed without its context
		err = nil
	}
	return out, err
}

// list returns a page of open samples. Its Next is not sealed yet.
func (g *Handlers) list(c *edge.Call, p domain.Page) (api.QualitySamples, error) {
	page, err := g.Services.Quality.QualitySamples(c.Context(), queryOf(c), p)
	if err != nil {
		return api.QualitySamples{}, err
	}
	all := make([]api.QualitySample, len(page.Samples))
	errs := g.RunConcurrently(len(all), func(i int) (err error) {
		all[i], err = g.present(c, &page.Samples[i])
		return err
	})
	out := api.QualitySamples{Items: []api.QualitySample{}, Open: page.Open, Next: page.Next}
	for i := range all {
		if domain.KindOf(errs[i]) == domain.NotFound {
			out.Open, errs[i] = out.Open-1, nil
		} else {
			out.Items = append(out.Items, all[i])
		}
	}
	return out, domain.Wrap("quality.list", errors.Join(errs...))
}

// sample returns the sample that the path names.
func (g *Handlers) sample(c *edge.Call) (s domain.QualitySample, shown api.QualitySample, err error) {
	id, err := c.ID("id")
	if err == nil {
		s, err = g.Services.Quality.QualitySample(c.Context(), queryOf(c), id)
	}
	if err == nil {
		shown, err = g.present(c, &s)
	}
	return s, shown, err
}

// review answers the sample that the path names, and returns it with its result.
func (g *Handlers) review(c *edge.Call, outcome string) (shown api.QualitySample, err error) {
	cmd := domain.ReviewQualitySample{By: c.Caller.Principal(), Space: c.Slug()}
	switch outcome {
	case domain.OutcomeApprove:
		cmd.Review = domain.Approved
	case domain.OutcomeReject:
		cmd.Review = domain.Rejected
	default:
		return shown, domain.InvalidField("outcome", "The outcome must be approve or reject.")
	}
	if cmd.ID, cmd.Meta, err = c.Command(nil); err == nil {
		err = nil
	}
	if err != nil {
		return shown, err
	}
	c.AuditTarget("sample", cmd.ID.String())
	c.AuditDetail("outcome", outcome)
	if err := g.Services.Quality.ReviewQualitySample(c.Context(), cmd); err != nil {
		return shown, domain.Wrap("quality.review", err)
	}
	_, shown, err = g.sample(c)
	return shown, err
}

// correct reports the content of the sample that the path names, and returns the ticket. Deciding that ticket then has
// the usual effects, such as a statement of reasons and the right to appeal.
func (g *Handlers) correct(c *edge.Call) (ticket domain.ID, err error) {
	s, _, err := g.sample(c)
	if err != nil {
		return ticket, err
	}
	if !s.Result.Correctable() {
		return ticket, domain.Errorf(domain.Conflict, "There is nothing to correct for this sample.")
	}
	cmd := domain.OpenTicket{
		By:      c.Caller.Principal(),
		Kind:    domain.TicketReport,
		Space:   c.Slug(),
		Item:    s.Kind,
		Subject: s.Item.ID,
		Rev:     s.Item.Rev,
		Author:  s.Item.Author.ID,
		Post:    s.Item.Post,
		Outside: s.Outside,
		Text:    "A spot check found that this content should be removed.",
	}
	if s.Result.Current == domain.Rejected {
		cmd.Reconsider = true
		cmd.Report.Unpublished = true
		cmd.Text = "A spot check found that this content should be published. Keeping it publishes it."
	}
	if cmd.Meta, err = c.Meta(); err != nil {
		return ticket, err
	}
	cmd.ID = c.NewID(cmd.Author.Slot(), cmd.Meta)
	c.AuditTarget("sample", s.ID.String())
	c.AuditPerson(cmd.Author)
	opened, err := g.Services.Tickets.OpenTicket(c.Context(), cmd)
	if err != nil {
		return ticket, domain.Wrap("quality.correct", err)
	}
	c.AwaitVisible(opened.Position)
	return opened.Ticket.ID, nil
}

// List returns the open samples that the caller may review.
func (g *Handlers) List(c *edge.Call) error {
	scope := "quality/" + c.Slug()
	p, err := c.Page(scope)
	if err != nil {
		return err
	}
	out, err := g.list(c, p)
	if err != nil {
		return err
	}
	out.Next = c.Next(scope, out.Next)
	return c.Reply(http.StatusOK, &out)
}

// Get returns one sample.
func (g *Handlers) Get(c *edge.Call) error {
	_, shown, err := g.sample(c)
	return c.Respond(&shown, err)
}

// Review answers a sample.
func (g *Handlers) Review(c *edge.Call) error {
	var in api.QualityReview
	if err := c.JSON(&in); err != nil {
		return err
	}
	shown, err := g.review(c, in.Outcome)
	return c.Respond(&shown, err)
}

// Correct opens a ticket after a disagreement.
func (g *Handlers) Correct(c *edge.Call) error {
	ticket, err := g.correct(c)
	if err != nil {
		return err
	}
	c.SetLocation("/api/tickets/", ticket)
	return c.Reply(http.StatusCreated, api.QualityCorrection{Ticket: ticket})
}
