package webhooks

import (
	"net/http"
	"slices"
	"strconv"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// eventCheckbox is the checkbox for an event type.
type eventCheckbox struct {
	Type, Text string
	Chosen     bool
}

// form holds the values of the webhook form.
type form struct {
	URL, Space string
	Events     []eventCheckbox
}

// eventWords say what each of [domain.WebhookEventTypes] is, in the same order.
var eventWords = [...]string{
	"Content approved or rejected",
	"Content held for review",
	"Appeal submitted",
	"Content reported",
	"Content edited by a moderator",
	"Account banned from the site",
	"Site-wide ban lifted",
	"Rule changed",
	"Rule quarantined",
	"Content deleted by its author",
	"Topic locked",
	"Topic unlocked",
	"Topic pinned",
	"Topic unpinned",
	"External author erased",
	"Sanction applied",
	"Sanction lifted",
	"Topic moved",
	"Legal notice decided",
	"Ticket opened",
	"Ticket became urgent",
	"Health check failed",
}

func formOf(url string, events []string) form {
	f := form{URL: url}
	for i, e := range domain.WebhookEventTypes() {
		f.Events = append(f.Events, eventCheckbox{e, eventWords[i], slices.Contains(events, e)})
	}
	return f
}

// restrictToSpaceEvents removes the event types that a space's webhook cannot subscribe to.
func (f *form) restrictToSpaceEvents() {
	f.Events = slices.DeleteFunc(f.Events, func(e eventCheckbox) bool { return !domain.IsSpaceEvent(e.Type) })
}

// listView is the data of the page that lists webhooks.
type listView struct {
	Webhooks []webhookView
	Spaces   []domain.Space
	Form     form
	Chat     chatForm
}

// ListPage lists the webhooks, with the forms that create one.
func (g *Handlers) ListPage(c *edge.Call) error {
	return g.showAll(c, http.StatusOK, listView{Form: formOf("", nil)}, nil)
}

// showAll renders the list of webhooks. out has the values of the forms.
func (g *Handlers) showAll(c *edge.Call, status int, out listView, faults *web.FormErrors) error {
	all, err := g.all(c)
	if err != nil {
		return err
	}

	if c.Space != nil {
		out.Form.restrictToSpaceEvents()
	} else if out.Spaces, err = c.Spaces(); err != nil {
		return domain.Wrap("gateway.webhooks", err)
	}
	for i := range all {
		out.Webhooks = append(out.Webhooks, webhookView{g.view(c, &all[i])})
	}

	v := web.View{Title: "Webhooks", Tab: "programs", Errors: faults, Data: &out}
	return g.Render(c, status, "webhooks.html", v)
}

// hookView is the data of a webhook's page.
type hookView struct {
	webhookView
	Entries []entryView
	Form    form
	Here    string
	Overlap bool // a previous secret still signs
}

// entryView is an event on the page.
type entryView struct{ api.WebhookEntry }

// Linked reports whether the event has a link that a browser can follow. External content may link into an app instead.
func (e entryView) Linked() bool {
	return strings.HasPrefix(e.Event.Data.Link, "https://") || strings.HasPrefix(e.Event.Data.Link, "http://")
}

// About returns the text of the event's link.
func (e entryView) About() string {
	switch d := &e.Event.Data; {
	case d.Item != nil:
		return d.Item.Kind.String()
	case d.Ticket != nil:
		return "ticket"
	case d.Problem != nil:
		return d.Problem.Check
	case d.Rule != nil:
		return d.Rule.Name + " " + d.Rule.Version
	}
	return "account"
}

// Failure returns the error of the last delivery attempt, or "".
func (e entryView) Failure() string {
	if n := len(e.Delivery.Attempts); n > 0 {
		return e.Delivery.Attempts[n-1].Error
	}
	return ""
}

// Page shows a webhook with its deliveries.
func (g *Handlers) Page(c *edge.Call) error { return g.show(c, http.StatusOK, "", nil, nil) }

// show renders a webhook's page. secret is set only when it was just created. If f is not nil, it replaces the stored
// values in the form.
func (g *Handlers) show(c *edge.Call, status int, secret string, f *form, faults *web.FormErrors) error {
	w, err := g.find(c)
	if err != nil {
		return err
	}
	here := "/webhooks/" + w.ID.String()
	page, err := c.Page(here)
	if err != nil {
		return err
	}
	q := domain.ListWebhookEvents{ID: w.ID, Newest: true, Limit: page.Limit}
	if page.After != "" {
		if q.From, err = strconv.ParseUint(page.After, 10, 64); err != nil {
			return edge.NotFound()
		}
	}
	entries, err := g.Services.Webhooks.WebhookEvents(c.Context(), q)
	if err != nil {
		return domain.Wrap("gateway.webhookPage", err)
	}
	out := hookView{webhookView: webhookView{g.view(c, &w)}, Form: formOf(w.URL, w.Events), Here: here}
	out.Secret = secret
	out.Overlap = c.At.Before(w.OverlapUntil)
	if f != nil {
		out.Form = *f
	}
	if w.Space != "" {
		out.Form.restrictToSpaceEvents()
	}
	next := ""
	for i := range entries {
		out.Entries = append(out.Entries, entryView{g.entry(&entries[i])})
		if len(out.Entries) == page.Limit {
			next = c.Next(here, strconv.FormatUint(entries[i].Number, 10))
		}
	}
	v := web.View{Title: "Webhook", Tab: "programs", Errors: faults, Data: &out}
	web.Links(c, &v, here, page, next)
	return g.Render(c, status, "webhook.html", v)
}

// CreateForm creates a webhook. Its secret is shown only in the response.
func (g *Handlers) CreateForm(c *edge.Call) error {
	f, meta, err := web.CommandForm(c)
	if err != nil {
		return err
	}
	if isChatForm(f) {
		return g.createChat(c, f, meta)
	}

	url := f.Get("url")
	events := f.Values["event"]
	space := f.Get("space")
	w, err := g.create(c, &api.NewWebhook{URL: &url, Events: &events, Space: space}, meta)
	if err != nil {
		return g.RedisplayForm(c, err, func(status int, fs *web.FormErrors) error {
			entered := formOf(url, events)
			entered.Space = space
			return g.showAll(c, status, listView{Form: entered}, fs)
		})
	}
	if url == "" {
		return c.SeeOther("/webhooks/" + w.ID.String())
	}
	c.SetUserValue("id", w.ID.String())
	return g.show(c, http.StatusOK, g.secret(&w), nil, nil)
}

// handleWebhookForm calls do for a form on a webhook's page. It redirects with the message done, or shows the page with
// the error.
func (g *Handlers) handleWebhookForm(
	c *edge.Call,
	done string,
	do func(f *edge.Form, m domain.Meta, id domain.ID) error,
) error {
	id, f, meta, err := web.ItemCommandForm(c)
	if err != nil {
		return err
	}
	if err := do(f, meta, id); err != nil {
		return g.RedisplayForm(c, err, func(status int,
			fs *web.FormErrors) error {
			return g.show(c, status, "", nil, fs)
		})
	}
	if done == "hook-deleted" {
		return web.RedirectWithFlash(c, "/webhooks"+web.InSpace(c.Slug()), done)
	}
	return web.RedirectWithFlash(c, "/webhooks/"+id.String(), done)
}

// ChangeForm changes a webhook's URL and event types.
func (g *Handlers) ChangeForm(c *edge.Call) error {
	id, f, meta, err := web.ItemCommandForm(c)
	if err != nil {
		return err
	}
	if isChatForm(f) {
		return g.changeChat(c, id, f, meta)
	}

	url := f.Get("url")
	events := edge.OrEmpty(f.Values["event"])
	if _, err := g.change(c, id, &api.NewWebhook{URL: &url, Events: &events}, meta); err != nil {
		return g.RedisplayForm(c, err, func(status int, fs *web.FormErrors) error {
			entered := formOf(url, events)
			return g.show(c, status, "", &entered, fs)
		})
	}
	return web.RedirectWithFlash(c, "/webhooks/"+id.String(), "edited")
}

// SwitchForm enables or disables a webhook.
func (g *Handlers) SwitchForm(c *edge.Call, f *edge.Form) error {
	on := f.Get("on") != ""
	done := "hook-off"
	if on {
		done = "hook-on"
	}
	return g.handleWebhookForm(c, done, func(_ *edge.Form, m domain.Meta, id domain.ID) error {
		_, err := g.change(c, id, &api.NewWebhook{Enabled: &on}, m)
		return err
	})
}

// RotateForm rotates a webhook's secret. The new secret is shown only in the response.
func (g *Handlers) RotateForm(c *edge.Call) error {
	id, _, meta, err := web.ItemCommandForm(c)
	if err != nil {
		return err
	}
	w, err := g.rotate(c, id, meta)
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			fs *web.FormErrors) error {
			return g.show(c, status, "", nil, fs)
		})
	}
	return g.show(c, http.StatusOK, g.secret(&w), nil, nil)
}

// TestForm queues a test event. For a chat webhook, it also waits briefly for the result.
func (g *Handlers) TestForm(c *edge.Call) error {
	id, _, meta, err := web.ItemCommandForm(c)
	if err != nil {
		return err
	}
	sent, err := g.test(c, id, meta)
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			fs *web.FormErrors) error {
			return g.show(c, status, "", nil, fs)
		})
	}

	notice := "hook-tested"
	if w, err := g.find(c); err == nil && w.IsChat() {
		notice = g.awaitTest(c.Context(), id, sent.Number)
	}
	return web.RedirectWithFlash(c, "/webhooks/"+id.String(), notice)
}

// ReplayForm redelivers all events since the selected one.
func (g *Handlers) ReplayForm(c *edge.Call) error {
	return g.handleWebhookForm(c, "hook-again", func(f *edge.Form, m domain.Meta, id domain.ID) error {
		event, err := f.ID("since")
		if err == nil {
			_, err = g.replay(c, id, &api.WebhookReplay{Event: event}, m)
		}
		return err
	})
}

// DeleteForm removes a webhook.
func (g *Handlers) DeleteForm(c *edge.Call) error {
	return g.handleWebhookForm(c, "hook-deleted", func(f *edge.Form, m domain.Meta, id domain.ID) error {
		if f.Get("sure") == "" {
			return domain.InvalidField("sure", "Select the checkbox to confirm.")
		}
		return g.delete(c, id, m)
	})
}
