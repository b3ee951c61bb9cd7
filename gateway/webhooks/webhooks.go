// Package webhooks handles webhook management, for operators and for API keys within their space.
package webhooks

import (
	"encoding/base64"
	"log/slog"
	"slices"
	"strconv"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// Handlers serves this package's API endpoints and pages. Its routes are declared in routes.go.
type Handlers struct {
	*web.Web
}

// New returns the handlers.
func New(w *web.Web) *Handlers { return &Handlers{Web: w} }

// view returns the API representation of a webhook.
func (g *Handlers) view(c *edge.Call, w *domain.Webhook) api.Webhook {
	return api.Webhook{
		Webhook: *w,
		Enabled: w.OffSince.IsZero(),
		Waiting: w.Waiting(),
		Warning: g.warning(w),
		Custody: c.Custody(w.Space, w.Custody),
	}
}

// secret returns a webhook's current signing secret, in the format that Standard Webhooks libraries expect.
func (g *Handlers) secret(w *domain.Webhook) string {
	return "whsec_" + base64.StdEncoding.EncodeToString(w.Secret(g.Keys.Secret(), w.Key))
}

// Create creates a webhook.
func (g *Handlers) Create(c *edge.Call) error {
	var in api.NewWebhook
	if err := c.JSON(&in); err != nil {
		return err
	}
	meta, err := c.Meta()
	if err != nil {
		return err
	}
	w, err := g.create(c, &in, meta)
	if err != nil {
		return err
	}
	out := g.view(c, &w)
	if w.URL != "" && !w.IsChat() {
		out.Secret = g.secret(&w)
	}
	c.SetLocation("/api/webhooks/", w.ID)
	return c.Reply(201, out)
}

func (g *Handlers) create(c *edge.Call, in *api.NewWebhook, m domain.Meta) (domain.Webhook, error) {
	if err := c.SelectSpace(in.Space); err != nil {
		return domain.Webhook{}, err
	}

	cmd := domain.SetWebhook{
		Meta:   m,
		By:     c.Caller.Principal(),
		ID:     c.NewID(0, m),
		New:    true,
		URL:    in.URL,
		Events: in.Events,
		On:     in.Enabled,
		Space:  c.Slug(),
	}
	if err := g.setNewFormat(&cmd, in.Format); err != nil {
		return domain.Webhook{}, err
	}

	w, err := g.set(c, cmd)
	if err == nil {
		g.audit(c, "webhook made", &w)
	}
	return w, domain.Wrap("gateway.createWebhook", err)
}

// set creates or changes a webhook in the name of the person behind the request.
func (g *Handlers) set(c *edge.Call, cmd domain.SetWebhook) (w domain.Webhook, err error) {
	if cmd.Holder, err = c.Holder(); err != nil {
		return w, err
	}
	return g.Services.Webhooks.SetWebhook(c.Context(), cmd)
}

func (g *Handlers) audit(c *edge.Call, what string, w *domain.Webhook) {
	g.Audit(c, slog.LevelWarn, what, c.Caller.User, slog.String("webhook", w.ID.String()), slog.String("url", w.URL))
}

// List returns the webhooks that the caller may see.
func (g *Handlers) List(c *edge.Call) error {
	all, err := g.all(c)
	if err != nil {
		return err
	}
	out := api.List[api.Webhook]{Items: make([]api.Webhook, len(all))}
	for i := range all {
		out.Items[i] = g.view(c, &all[i])
	}
	return c.Reply(200, out)
}

func (g *Handlers) all(c *edge.Call) ([]domain.Webhook, error) {
	operated, err := c.SelectedSpaces(edge.Operator)
	if err != nil {
		return nil, err
	}
	all, err := g.Services.Webhooks.Webhooks(c.Context())
	all = slices.DeleteFunc(all, func(w domain.Webhook) bool { return !operated.Has(w.Space) })
	return all, domain.Wrap("gateway.webhooks", err)
}

// find returns the webhook that the path names.
func (g *Handlers) find(c *edge.Call) (w domain.Webhook, err error) {
	id, err := c.ID("id")
	if err != nil {
		return w, err
	}
	all, err := g.all(c)
	for i := range all {
		if all[i].ID == id {
			return all[i], nil
		}
	}
	if err == nil {
		err = edge.NotFound()
	}
	return w, err
}

// Get returns one webhook.
func (g *Handlers) Get(c *edge.Call) error {
	w, err := g.find(c)
	if err != nil {
		return err
	}
	return c.Reply(200, g.view(c, &w))
}

// Change updates, enables or disables a webhook.
func (g *Handlers) Change(c *edge.Call) error {
	var in api.NewWebhook
	id, meta, err := g.command(c, &in)
	if err != nil {
		return err
	}
	if in.Space != "" {
		return domain.InvalidField("space", "The space of a webhook cannot be changed. Create a new webhook instead.")
	}
	w, err := g.change(c, id, &in, meta)
	if err != nil {
		return err
	}
	return c.Reply(200, g.view(c, &w))
}

// command parses a command for the webhook in the request's path.
func (g *Handlers) command(c *edge.Call, in any) (id domain.ID, m domain.Meta, err error) {
	return c.Command(in)
}

func (g *Handlers) change(
	c *edge.Call,
	id domain.ID,
	in *api.NewWebhook,
	m domain.Meta,
) (domain.Webhook, error) {
	cmd := domain.SetWebhook{Meta: m, By: c.Caller.Principal(), ID: id, URL: in.URL, Events: in.Events, On: in.Enabled}
	if err := g.keepFormat(c, &cmd, in); err != nil {
		return domain.Webhook{}, err
	}

	w, err := g.set(c, cmd)
	if err == nil {
		g.audit(c, "webhook changed", &w)
	}
	return w, domain.Wrap("gateway.changeWebhook", err)
}

// Delete removes a webhook.
func (g *Handlers) Delete(c *edge.Call) error {
	id, meta, err := g.command(c, nil)
	if err == nil {
		err = g.delete(c, id, meta)
	}
	if err == nil {
		c.SetStatusCode(204)
	}
	return err
}

func (g *Handlers) delete(c *edge.Call, id domain.ID, m domain.Meta) error {
	err := g.Services.Webhooks.DeleteWebhook(c.Context(), domain.WebhookCommand{
		Meta: m,
		By:   c.Caller.Principal(),
		ID:   id,
	})
	if err == nil {
		g.audit(c, "webhook deleted", &domain.Webhook{ID: id})
	}
	return domain.Wrap("gateway.deleteWebhook", err)
}

// Rotate gives a webhook a new signing secret.
func (g *Handlers) Rotate(c *edge.Call) error {
	id, meta, err := g.command(c, nil)
	if err != nil {
		return err
	}
	w, err := g.rotate(c, id, meta)
	if err != nil {
		return err
	}
	out := g.view(c, &w)
	out.Secret = g.secret(&w)
	return c.Reply(200, out)
}

func (g *Handlers) rotate(c *edge.Call, id domain.ID, m domain.Meta) (domain.Webhook, error) {
	holder, err := c.Holder()
	if err != nil {
		return domain.Webhook{}, err
	}

	w, err := g.Services.Webhooks.RotateWebhook(
		c.Context(),
		domain.WebhookCommand{Meta: m, By: c.Caller.Principal(), ID: id, Holder: holder},
	)
	if err == nil {
		g.audit(c, "webhook secret rotated", &w)
	}
	return w, domain.Wrap("gateway.rotateWebhook", err)
}

// Test queues a test event, which is delivered like any other event.
func (g *Handlers) Test(c *edge.Call) error {
	id, meta, err := g.command(c, nil)
	if err != nil {
		return err
	}
	e, err := g.test(c, id, meta)
	if err != nil {
		return err
	}
	return c.Reply(200, g.entry(&e))
}

func (g *Handlers) test(c *edge.Call, id domain.ID, m domain.Meta) (domain.WebhookEntry, error) {
	e, err := g.Services.Webhooks.TestWebhook(
		c.Context(),
		domain.WebhookCommand{Meta: m, By: c.Caller.Principal(), ID: id},
	)
	return e, domain.Wrap("gateway.testWebhook", err)
}

// Replay redelivers earlier events.
func (g *Handlers) Replay(c *edge.Call) error {
	var in api.WebhookReplay
	id, meta, err := g.command(c, &in)
	if err != nil {
		return err
	}
	w, err := g.replay(c, id, &in, meta)
	if err != nil {
		return err
	}
	return c.Reply(200, g.view(c, &w))
}

func (g *Handlers) replay(
	c *edge.Call,
	id domain.ID,
	in *api.WebhookReplay,
	m domain.Meta,
) (domain.Webhook, error) {
	if in.Since.IsZero() == in.Event.IsZero() {
		return domain.Webhook{}, domain.InvalidField(
			"since",
			"Specify where the replay starts: set since to a timestamp, or event to an event ID.",
		)
	}
	w, err := g.Services.Webhooks.ReplayWebhook(c.Context(), domain.ReplayWebhook{
		Since:          in.Since,
		Event:          in.Event,
		WebhookCommand: domain.WebhookCommand{Meta: m, By: c.Caller.Principal(), ID: id},
	})
	if err == nil {
		g.audit(c, "webhook sends again", &w)
	}
	return w, domain.Wrap("gateway.replayWebhook", err)
}

func (g *Handlers) entry(e *domain.WebhookEntry) api.WebhookEntry {
	event := api.NewCloudEvent(&e.Event, g.Home(), g.Keys.Secret())
	event.Data.Statement = g.StatementJSON(e.Event.Statement)
	return api.WebhookEntry{Number: e.Number, Event: event, Delivery: e.Delivery}
}

// Events lists a webhook's events. A client resumes by passing the last number that it has seen in the parameter
// "after".
func (g *Handlers) Events(c *edge.Call) error {
	w, err := g.find(c)
	if err != nil {
		return err
	}
	q, scope, err := parseEventQuery(c, w.ID)
	if err != nil {
		return err
	}
	entries, err := g.Services.Webhooks.WebhookEvents(c.Context(), q)
	if err != nil {
		return domain.Wrap("gateway.webhookEvents", err)
	}
	out := api.List[api.WebhookEntry]{Items: make([]api.WebhookEntry, len(entries))}
	for i := range entries {
		out.Items[i] = g.entry(&entries[i])
	}
	if n := len(entries); n == q.Limit {
		out.Next = c.Next(scope, strconv.FormatUint(entries[n-1].Number, 10))
	}
	return c.Reply(200, out)
}

// parseEventQuery parses the query of an event list, and also returns its cursor scope.
func parseEventQuery(c *edge.Call, id domain.ID) (q domain.ListWebhookEvents, scope string, err error) {
	order, err := c.Query("order")
	if err != nil {
		return q, "", err
	}
	if order != "" && order != "newest" {
		return q, "", domain.InvalidField("order", "The order must be newest. Omit it to list the oldest events first.")
	}
	scope = "webhook " + id.String() + order
	page, err := c.Page(scope)
	if err != nil {
		return q, "", err
	}
	after, err := c.Query("after")
	if err != nil {
		return q, "", err
	}
	if page.After != "" {
		after = page.After
	}
	q = domain.ListWebhookEvents{ID: id, Newest: order != "", Limit: page.Limit}
	if after != "" {
		q.From, err = parseEventNumber(after)
	}
	return q, scope, err
}

// parseEventNumber parses an event's sequence number.
func parseEventNumber(text string) (uint64, error) {
	n, err := strconv.ParseUint(text, 10, 63)
	if err != nil {
		return 0, domain.InvalidField("after", "Must be an event number.")
	}
	return n, nil
}
