package webhooks

import (
	"context"
	"slices"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/delivery/chat"
)

const (
	testPatience = 5 * time.Second // how long a form waits for the result of a test message
	testPoll     = 100 * time.Millisecond
)

// chatForm holds the values of the form for a chat webhook. It never shows the URL again.
type chatForm struct {
	Submitted  bool // the page's faults belong to this form
	Format     domain.ChatFormat
	Space      string
	UrgentOnly bool
}

// service is an option of the form's list of chat services.
type service struct {
	Format domain.ChatFormat
	Name   string
}

// Services returns the chat services that the form offers.
func (chatForm) Services() (all []service) {
	for _, f := range []domain.ChatFormat{domain.ChatSlack, domain.ChatDiscord, domain.ChatTelegram, domain.ChatText} {
		all = append(all, service{f, chat.ServiceName(f)})
	}
	return all
}

func (f chatForm) events() *[]string {
	events := domain.ChatEvents()
	if f.UrgentOnly {
		events = []string{domain.HookTicketUrgent}
	}
	return &events
}

func readChatForm(f *edge.Form) chatForm {
	return chatForm{
		Submitted:  true,
		Format:     domain.ChatFormat(f.Get("format")),
		Space:      f.Get("space"),
		UrgentOnly: f.Get("tickets") == "urgent",
	}
}

// isChatForm tells the form of a chat webhook from that of an ordinary one, which is sent to the same path.
func isChatForm(f *edge.Form) bool { return f.Values.Has("chat_url") }

// webhookView is a webhook on a page.
type webhookView struct{ api.Webhook }

// Service returns the name of a chat webhook's service.
func (w webhookView) Service() string { return chat.ServiceName(w.Format) }

// Host returns the host of a chat webhook's URL.
func (w webhookView) Host() string {
	_, host, _ := strings.Cut(w.URL, "://")
	return host
}

// UrgentOnly reports whether a chat webhook announces only urgent tickets.
func (w webhookView) UrgentOnly() bool { return !slices.Contains(w.Events, domain.HookTicketOpened) }

// createChat creates a chat webhook from its form, and sends a test message.
func (g *Handlers) createChat(c *edge.Call, f *edge.Form, meta domain.Meta) error {
	entered := readChatForm(f)
	w, err := g.createFromChatForm(c, entered, strings.TrimSpace(f.Get("chat_url")), meta)
	if err != nil {
		return g.RedisplayForm(c, err, func(status int, faults *web.FormErrors) error {
			return g.showAll(c, status, listView{Form: formOf("", nil), Chat: entered}, withChatURLField(faults))
		})
	}

	notice := "hook-made"
	if sent, err := g.test(c, w.ID, domain.Meta{}); err == nil {
		notice = g.awaitTest(c.Context(), w.ID, sent.Number)
	}
	return web.RedirectWithFlash(c, "/webhooks/"+w.ID.String(), notice)
}

func (g *Handlers) createFromChatForm(c *edge.Call, f chatForm, url string, meta domain.Meta) (domain.Webhook, error) {
	if f.Format == "" {
		f.Format = chat.Suggest(url)
	}
	if f.Format == "" {
		return domain.Webhook{}, domain.InvalidField("format",
			"The service could not be recognized from the URL. Select it, and paste the URL again.")
	}
	return g.create(c, &api.NewWebhook{URL: &url, Format: string(f.Format), Events: f.events(), Space: f.Space}, meta)
}

// changeChat changes a chat webhook's choice of tickets, and its URL if the form has one.
func (g *Handlers) changeChat(c *edge.Call, id domain.ID, f *edge.Form, meta domain.Meta) error {
	in := api.NewWebhook{Events: readChatForm(f).events()}
	if url := strings.TrimSpace(f.Get("chat_url")); url != "" {
		in.URL = &url
	}

	if _, err := g.change(c, id, &in, meta); err != nil {
		return g.RedisplayForm(c, err, func(status int, faults *web.FormErrors) error {
			return g.show(c, status, "", nil, withChatURLField(faults))
		})
	}
	return web.RedirectWithFlash(c, "/webhooks/"+id.String(), "edited")
}

// withChatURLField moves the faults of the API's field "url" to the chat form's input.
func withChatURLField(faults *web.FormErrors) *web.FormErrors {
	faults.Fields = slices.Clone(faults.Fields)
	for i := range faults.Fields {
		if faults.Fields[i].Field == "url" {
			faults.Fields[i].Field = "chat_url"
		}
	}
	return faults
}

// awaitTest waits briefly for the first attempt to send a test message, and returns the name of the flash message.
func (g *Handlers) awaitTest(ctx context.Context, id domain.ID, number uint64) string {
	ctx, cancel := context.WithTimeout(ctx, testPatience)
	defer cancel()
	ticker := time.NewTicker(testPoll)
	defer ticker.Stop()

	query := domain.ListWebhookEvents{ID: id, From: number - 1, Limit: 1}
	for {
		entries, err := g.Services.Webhooks.WebhookEvents(ctx, query)
		switch {
		case err != nil || len(entries) == 0:
			return "hook-tested"
		case entries[0].Delivery.State == domain.DeliveryDelivered:
			return "hook-arrived"
		case len(entries[0].Delivery.Attempts) > 0:
			return "" // the page shows the error
		}

		select {
		case <-ctx.Done():
			return "hook-tested"
		case <-ticker.C:
		}
	}
}
