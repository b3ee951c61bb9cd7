// Package explanations tells staff why rules stopped an item, and which words and conditions are behind the most
// overturned decisions. Package plugins/explain finds the causes, and this package puts them into sentences.
package explanations

import (
	"context"
	"net/http"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// Handlers serve explanations as JSON and as pages.
type Handlers struct{ *web.Web }

// New returns the handlers.
func New(w *web.Web) *Handlers { return &Handlers{w} }

// ReportTimeout leaves room for a report's own time limit, and for waiting behind a preview.
const ReportTimeout = 20 * time.Second

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "GET", Pattern: "/api/decisions/{id}/explanation", Handler: g.Explain, Access: edge.Moderator,
			Where: edge.Anywhere, Scope: domain.ScopeModerate},
		{Method: "DELETE", Pattern: "/api/decisions/{id}/explanation", Handler: g.Cancel, Access: edge.Moderator,
			Where: edge.Anywhere, Scope: domain.ScopeModerate, Audit: edge.NotAudited, Class: edge.Reads},
		{Method: "GET", Pattern: "/api/overturned-decisions", Handler: g.Overturned, Access: edge.Moderator,
			Where: edge.InQuery, Scope: domain.ScopeModerate, Timeout: ReportTimeout},

		{Method: "GET", Pattern: "/decisions/{id}/explanation", Handler: g.ExplanationPage, Page: true,
			Access: edge.Moderator, Where: edge.Anywhere},
	}
}

// Explain answers GET /api/decisions/{id}/explanation.
func (g *Handlers) Explain(c *edge.Call) error {
	e, err := g.explain(c)
	if err != nil {
		return err
	}
	e.Sentences = writer{}.withEffects(&e)
	e.Rules, e.Causes, e.Alternatives = edge.OrEmpty(e.Rules), edge.OrEmpty(e.Causes), edge.OrEmpty(e.Alternatives)
	return c.Reply(http.StatusOK, &e)
}

// Cancel cancels the caller's running explanations of a decision.
func (g *Handlers) Cancel(c *edge.Call) error {
	id, err := c.ID("id")
	if err == nil {
		_, err = c.SelectedSpaces(edge.Moderator)
	}
	if err == nil {
		g.Services.Explanations.CancelExplanation(cancelKey(c, id))
		c.SetStatusCode(http.StatusNoContent)
	}
	return err
}

func cancelKey(c *edge.Call, decision domain.ID) string {
	return c.Caller.User.String() + decision.String()
}

// explain explains the path's decision, if it is in a space that the caller moderates.
func (g *Handlers) explain(c *edge.Call) (domain.Explanation, error) {
	id, err := c.ID("id")
	if err != nil {
		return domain.Explanation{}, err
	}
	moderated, err := c.SelectedSpaces(edge.Moderator)
	if err != nil {
		return domain.Explanation{}, err
	}
	e, err := g.Services.Explanations.Explain(c.Context(), domain.ExplainRequest{
		Decision: id,
		Spaces:   moderated.Spaces,
		Key:      cancelKey(c, id),
	})
	return e, domain.Wrap("explanations.explain", err)
}

// A Panel is an explanation on a page.
type Panel struct {
	Decision  domain.ID
	Sentences []string // none if the explanation was not ready in time
	Replays   int
	Published bool // the decision published the content without a review
}

func (w writer) panel(e *domain.Explanation) *Panel {
	published := e.Status == domain.Approved && len(e.Rules) == 0
	return &Panel{Decision: e.Decision, Sentences: w.sentences(e), Replays: e.Replays, Published: published}
}

// panelTimeout is how long another page waits for its explanation, before it links to it instead.
const panelTimeout = 500 * time.Millisecond

// PanelOf explains a decision as a part of another page. The caller has checked that the viewer moderates its space.
func PanelOf(w *web.Web, c *edge.Call, d *domain.Decision) *Panel {
	return pageWriter(w, c).panelOf(c, d)
}

// EnglishPanelOf is [PanelOf] for a page that is not translated.
func EnglishPanelOf(c *edge.Call, d *domain.Decision) *Panel {
	return writer{isolate: true}.panelOf(c, d)
}

func (w writer) panelOf(c *edge.Call, d *domain.Decision) *Panel {
	if !d.StoppedByRules() {
		return nil
	}
	ctx, cancel := context.WithTimeout(c.Context(), panelTimeout)
	defer cancel()
	e, err := c.Edge.Services.Explanations.Explain(ctx, domain.ExplainRequest{Decision: d.ID})
	switch {
	case err != nil: // the explanation's own page reports the error, if it persists
		return &Panel{Decision: d.ID}
	case e.Note != "":
		return nil
	}
	return w.panel(&e)
}

type explanationView struct {
	*Panel
	Item   *domain.Item // nil if the content is not stored
	Fields web.StaffFields
}

// markedFields returns an item's fields with the matches of a decision's rules. The page can do without the marks.
func (g *Handlers) markedFields(c *edge.Call, item *domain.Item, decision domain.ID) web.StaffFields {
	all, _ := g.Services.Moderation.Decisions(c.Context(), item.Author.ID, item.ID)
	all = slices.DeleteFunc(all, func(d domain.Decision) bool { return d.ID != decision })
	markers, _ := g.MarkersOf(c.Context(), all...)
	return web.StaffFieldsWithWebsite(item.Space, item.PublicFields(), web.AuthorWebsite(item), markers...)
}

// ExplanationPage shows a decision's content with its explanation.
func (g *Handlers) ExplanationPage(c *edge.Call) error {
	e, err := g.explain(c)
	if err != nil {
		return err
	}
	w := pageWriter(g.Web, c)
	v := &explanationView{Panel: w.panel(&e)}
	v.Sentences = w.withEffects(&e)
	switch item, err := g.Services.Moderation.Seen(c.Context(), e.Decision); {
	case err == nil && e.Note == "":
		v.Item, v.Fields = &item, g.markedFields(c, &item, e.Decision)
	case err == nil: // without marks, which would reveal the rules' verdict in a trial
		v.Item = &item
		v.Fields = web.StaffFieldsWithWebsite(item.Space, item.PublicFields(), web.AuthorWebsite(&item))
	case domain.KindOf(err) != domain.NotFound:
		return domain.Wrap("explanations.ExplanationPage", err)
	case e.Note == "": // deleted in the meantime, so the sentences must not quote it
		v.Panel = w.panel(&domain.Explanation{Decision: e.Decision, Note: "This content was deleted."})
	}
	return g.Render(c, http.StatusOK, "explanation.html", web.View{Title: "Explanation", Tab: "plugins", Data: v})
}
