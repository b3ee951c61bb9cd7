// Package recall serves the API and the pages with which moderators take back what a bad rule held or rejected.
package recall

import (
	"cmp"
	"net/http"
	"slices"
	"time"

	"github.com/valyala/fasthttp"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/legalnotices"
	"ticketing/gateway/web"
)

// Handlers serves recalls. The routes are in package gateway.
type Handlers struct{ *web.Web }

// New returns the handlers.
func New(w *web.Web) *Handlers { return &Handlers{w} }

// parseFilter reads a filter from query parameters or form fields. The space is that of the request.
func parseFilter(c *edge.Call, get func(name string) string) (f domain.RecallFilter, err error) {
	var faults domain.Fields
	f = domain.RecallFilter{Space: c.Slug(), Rule: get("rule"), Name: get("name")}
	digest := func(name string, d *domain.Digest) {
		if text := get(name); text != "" && d.UnmarshalText([]byte(text)) != nil {
			faults.Add(name, "A digest must be sha256: followed by 64 hexadecimal digits.")
		}
	}
	timestamp := func(name string) (t time.Time) {
		for _, layout := range [...]string{time.RFC3339, web.FormTime} {
			if t, err := time.Parse(layout, get(name)); err == nil {
				return t
			}
		}
		if get(name) != "" {
			faults.Add(name, "Use an RFC 3339 timestamp, such as 2026-01-31T12:00:00Z.")
		}
		return t
	}
	digest("digest", &f.Digest)
	digest("config", &f.Config)
	f.From, f.To = timestamp("from"), timestamp("to")
	if !f.To.IsZero() && !f.From.Before(f.To) {
		faults.Add("to", "The end of the time range must be after its start.")
	}
	return f, faults.Err()
}

// queryFilter is parseFilter for the query string.
func queryFilter(c *edge.Call) (domain.RecallFilter, error) {
	var bad error
	f, err := parseFilter(c, func(name string) string {
		value, err := c.Query(name)
		bad = cmp.Or(bad, err)
		return value
	})
	return f, cmp.Or(bad, err)
}

// bodyFilter reads a filter from a JSON body, which may also name the space.
func bodyFilter(c *edge.Call) (f domain.RecallFilter, err error) {
	if err = c.JSON(&f); err == nil && f.Space != "" && f.Space != c.Slug() {
		err = domain.InvalidField("space", "Name the space in the query string, as in ?space=my-game.")
	}
	f.Space = c.Slug()
	return f, err
}

// check refuses a filter that is invalid or that the caller may not use.
func check(c *edge.Call, f *domain.RecallFilter) error {
	if err := f.Validate(); err != nil {
		return err
	}
	return f.Authorize(c.Caller.Principal())
}

func (g *Handlers) candidates(c *edge.Call, f *domain.RecallFilter) (all domain.RecallCandidates, err error) {
	all, err = g.Services.Moderation.RecallCandidates(c.Context(), *f)
	all.Items = edge.OrEmpty(slices.DeleteFunc(all.Items, func(one domain.RecallCandidate) bool {
		return (&domain.RecallFilter{Space: f.Space, Rule: one.Rule}).Authorize(c.Caller.Principal()) != nil
	}))
	return all, domain.Wrap("recall.candidates", err)
}

func (g *Handlers) preview(c *edge.Call, f *domain.RecallFilter) (domain.RecallPreview, error) {
	if err := check(c, f); err != nil {
		return domain.RecallPreview{}, err
	}
	p, err := g.Services.Moderation.PreviewRecall(c.Context(), *f)
	for i := range p.Samples {
		g.Byline(c, &p.Samples[i].Author, c.Slug())
	}
	return p, domain.Wrap("recall.preview", err)
}

func (g *Handlers) start(c *edge.Call, f *domain.RecallFilter) (domain.Recall, error) {
	meta, err := c.Meta()
	if err = cmp.Or(check(c, f), err); err != nil {
		return domain.Recall{}, err
	}
	r, err := g.Services.Moderation.StartRecall(c.Context(),
		domain.StartRecall{Meta: meta, By: c.Caller.Principal(), ID: c.NewID(0, meta), Filter: *f})
	return r, domain.Wrap("recall.start", err)
}

// list returns the recalls of the request's space that the caller could have started.
func (g *Handlers) list(c *edge.Call) ([]domain.Recall, error) {
	all, err := g.Services.Moderation.Recalls(c.Context(), c.Slug())
	all = slices.DeleteFunc(all, func(r domain.Recall) bool { return r.Filter.Authorize(c.Caller.Principal()) != nil })
	return all, domain.Wrap("recall.list", err)
}

// find returns the recall in the path. One that the caller could not have started is NotFound.
func (g *Handlers) find(c *edge.Call) (r domain.Recall, err error) {
	id, err := c.ID("id")
	if err != nil {
		return r, edge.NotFound()
	}
	r, err = g.Services.Moderation.Recall(c.Context(), id)
	if domain.KindOf(err) == domain.NotFound || (err == nil && r.Filter.Authorize(c.Caller.Principal()) != nil) {
		return domain.Recall{}, edge.NotFound()
	}
	return r, domain.Wrap("recall.find", err)
}

func (g *Handlers) undo(c *edge.Call) (domain.Recall, error) {
	r, err := g.find(c)
	if err != nil {
		return r, err
	}
	moderated, err := c.AccessibleSpaces(edge.Moderator)
	if err != nil {
		return r, err
	}
	cmd := domain.UndoRecall{By: c.Caller.Principal(), ID: r.ID}
	if !moderated.All {
		cmd.Spaces = &moderated.Spaces
	}
	if cmd.Meta, err = c.Meta(); err == nil {
		r, err = g.Services.Moderation.UndoRecall(c.Context(), cmd)
	}
	return r, domain.Wrap("recall.undo", err)
}

// Candidates lists the rule versions that held or rejected content in a time range.
func (g *Handlers) Candidates(c *edge.Call) error {
	f, err := queryFilter(c)
	if err != nil {
		return err
	}
	all, err := g.candidates(c, &f)
	return c.Respond(&all, err)
}

// Preview says what a recall would do.
func (g *Handlers) Preview(c *edge.Call) error {
	f, err := bodyFilter(c)
	if err != nil {
		return err
	}
	p, err := g.preview(c, &f)
	if err != nil {
		return err
	}

	noticed, err := legalnotices.StoppedBy(g.Web, c, &f)
	p.NoticeTickets = legalnotices.IDs(noticed)
	return c.Respond(&p, err)
}

// Start starts a recall.
func (g *Handlers) Start(c *edge.Call) error {
	f, err := bodyFilter(c)
	if err != nil {
		return err
	}
	r, err := g.start(c, &f)
	if err != nil {
		return err
	}
	c.Response.Header.Set(fasthttp.HeaderLocation, "/api/recalls/"+r.ID.String()+web.InSpace(f.Space))
	return c.Reply(http.StatusCreated, &r)
}

// List lists the latest recalls.
func (g *Handlers) List(c *edge.Call) error {
	all, err := g.list(c)
	return c.Respond(api.List[domain.Recall]{Items: edge.OrEmpty(all)}, err)
}

// Get returns a recall with its progress.
func (g *Handlers) Get(c *edge.Call) error {
	r, err := g.find(c)
	return c.Respond(&r, err)
}

// Undo starts to undo a recall.
func (g *Handlers) Undo(c *edge.Call) error {
	r, err := g.undo(c)
	return c.Respond(&r, err)
}
