// Package models handles the API and the admin pages of external model endpoints: registering them, testing them with
// one text, and trying a policy on past human decisions. It also provides the second opinion's card on the Rules page.
// All its routes are for the server's operators.
package models

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// maxCallSeconds caps the timeout of a test or trial call, so that the request ends before its own deadline and before
// a reverse proxy's usual 60 seconds.
const maxCallSeconds = 45

// RequestTimeout is the deadline of the routes that call a model.
const RequestTimeout = (maxCallSeconds + 10) * time.Second

// defaultPolicy is the starting point for a chat model.
const defaultPolicy = `Content violates the policy if it contains any of the following:

- hate: demeans people or wishes them harm because of their origin, religion, gender, sexuality or disability
- harassment: insults, taunts or intimidates a person
- threat: threatens or encourages violence or self-harm
- sexual: sexually explicit material or unwanted sexual remarks
- privacy: reveals another person's private information
- spam: advertising, scams or self-promotion unrelated to the discussion

These are allowed: disagreement, criticism of ideas or products, swearing that is not aimed at a person, and quoting
abuse in order to report or discuss it.`

// Handlers serve the routes that package gateway assigns to them.
type Handlers struct {
	*web.Web
}

// New returns the handlers.
func New(w *web.Web) *Handlers { return &Handlers{Web: w} }

func (g *Handlers) endpoints(c *edge.Call) ([]domain.ModelEndpoint, error) {
	all, err := g.Services.Models.ModelEndpoints(c.Context())
	return all, domain.Wrap("gateway.modelEndpoints", err)
}

func (g *Handlers) find(c *edge.Call, name string) (domain.ModelEndpoint, error) {
	all, err := g.endpoints(c)
	if err != nil {
		return domain.ModelEndpoint{}, err
	}
	if i := slices.IndexFunc(all, func(e domain.ModelEndpoint) bool { return e.Name == name }); i >= 0 {
		return all[i], nil
	}
	return domain.ModelEndpoint{}, domain.Errorf(domain.NotFound, "No external model has this name.")
}

// save completes the command with the request's user and idempotency key, and runs it.
func (g *Handlers) save(c *edge.Call, cmd domain.SaveModelEndpoint) (e domain.ModelEndpoint, err error) {
	if cmd.Meta, err = c.Meta(); err != nil {
		return e, err
	}
	cmd.By = c.Caller.Principal()
	if e, err = g.Services.Models.SaveModelEndpoint(c.Context(), cmd); err != nil {
		return e, domain.Wrap("gateway.saveModelEndpoint", err)
	}
	g.audit(c, "external model saved", e.Name, slog.String("url", e.URL), slog.Bool("enabled", e.Enabled))
	return e, nil
}

func (g *Handlers) delete(c *edge.Call, name string) error {
	meta, err := c.Meta()
	if err != nil {
		return err
	}
	c.AuditTarget("model", name)
	if err := g.Services.Models.DeleteModelEndpoint(c.Context(), meta, c.Caller.Principal(), name); err != nil {
		return domain.Wrap("gateway.deleteModelEndpoint", err)
	}
	g.audit(c, "external model deleted", name)
	return nil
}

func (g *Handlers) audit(c *edge.Call, event, name string, attrs ...slog.Attr) {
	g.Audit(c, slog.LevelWarn, event, c.Caller.User, append(attrs, slog.String("endpoint", name))...)
}

// test asks a draft about a text that an operator typed.
func (g *Handlers) test(c *edge.Call, draft domain.ModelDraft, text, locale string) (domain.ModelAnswer, error) {
	switch {
	case strings.TrimSpace(text) == "":
		return domain.ModelAnswer{}, domain.InvalidField("text", "Enter a text to test.")
	case len([]rune(text)) > domain.MaxBody:
		return domain.ModelAnswer{}, domain.InvalidField("text",
			"The text must be at most %d characters.", domain.MaxBody)
	}
	return g.ask(c.Context(), draft, &domain.Item{Kind: domain.KindComment, Text: text, Locale: locale})
}

// ask calls a draft once. The draft need not have conditions yet, so it is validated as a disabled one.
func (g *Handlers) ask(ctx context.Context, draft domain.ModelDraft, item *domain.Item) (domain.ModelAnswer, error) {
	draft.Settings.Enabled = false
	if err := draft.Settings.Validate(); err != nil {
		return domain.ModelAnswer{}, err
	}
	timeout := draft.Settings.TimeoutSeconds
	draft.Settings.TimeoutSeconds = min(timeout, maxCallSeconds)
	answer, err := g.Services.Models.AskModel(ctx, draft, item)
	if answer.Failure == domain.ModelFailedTimeout && timeout > maxCallSeconds {
		answer.Rationale += fmt.Sprintf(" Tests and trials wait at most %d seconds. "+
			"The model's timeout of %d seconds applies only to live content.", maxCallSeconds, timeout)
	}
	return answer, domain.Wrap("gateway.askModel", err)
}
