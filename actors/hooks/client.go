package hooks

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/system"
)

// Client sends requests to the leader of the hooks shard.
type Client struct{ sys *system.System }

var _ domain.WebhookService = Client{}

// NewClient returns a client for the hooks service.
func NewClient(sys *system.System) Client { return Client{sys} }

// SetWebhook implements domain.WebhookService.
func (c Client) SetWebhook(ctx context.Context, cmd domain.SetWebhook) (domain.Webhook, error) {
	w, _, err := system.Command[domain.Webhook](ctx, c.sys, Name, 0, opSet, &cmd)
	return w, err
}

// RotateWebhook implements domain.WebhookService.
func (c Client) RotateWebhook(ctx context.Context, cmd domain.WebhookCommand) (domain.Webhook, error) {
	w, _, err := system.Command[domain.Webhook](ctx, c.sys, Name, 0, opRotate, &cmd)
	return w, err
}

// DeleteWebhook implements domain.WebhookService.
func (c Client) DeleteWebhook(ctx context.Context, cmd domain.WebhookCommand) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opDelete, &cmd)
	return err
}

// TestWebhook implements domain.WebhookService.
func (c Client) TestWebhook(ctx context.Context, cmd domain.WebhookCommand) (domain.WebhookEntry, error) {
	e, _, err := system.Command[domain.WebhookEntry](ctx, c.sys, Name, 0, opTest, &cmd)
	return e, err
}

// ReplayWebhook implements domain.WebhookService.
func (c Client) ReplayWebhook(ctx context.Context, cmd domain.ReplayWebhook) (domain.Webhook, error) {
	w, _, err := system.Command[domain.Webhook](ctx, c.sys, Name, 0, opReplay, &cmd)
	return w, err
}

// Webhooks implements domain.WebhookService.
func (c Client) Webhooks(ctx context.Context) ([]domain.Webhook, error) {
	return system.Query[[]domain.Webhook](ctx, c.sys, Name, 0, opList, &nothing{})
}

// WebhookEvents implements domain.WebhookService.
func (c Client) WebhookEvents(ctx context.Context, q domain.ListWebhookEvents) ([]domain.WebhookEntry, error) {
	return system.Query[[]domain.WebhookEntry](ctx, c.sys, Name, 0, opEvents, &q)
}

// SpooledEvents is WebhookEvents for the sender, which counts in the positions of [domain.WebhookSpool].
func (c Client) SpooledEvents(ctx context.Context, q domain.ListWebhookEvents) ([]domain.WebhookEntry, error) {
	return system.Query[[]domain.WebhookEntry](ctx, c.sys, Name, 0, opSpooled, &q)
}

// Report records the results of delivery attempts.
func (c Client) Report(ctx context.Context, r domain.DeliveryReport) (domain.ReportTaken, error) {
	t, _, err := system.Command[domain.ReportTaken](ctx, c.sys, Name, 0, opReport, &r)
	return t, err
}
