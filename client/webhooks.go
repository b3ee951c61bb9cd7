package client

import (
	"context"
	"net/http"
	"net/url"
	"strconv"

	"ticketing/domain"
)

const webhooksPath = "/api/webhooks"

func webhookPath(id domain.ID, rest string) string { return webhooksPath + "/" + id.String() + rest }

// Webhooks lists all webhooks. Every webhook method requires the operator role, or an API key with the scope "events".
func (c *Client) Webhooks(ctx context.Context) ([]Webhook, error) {
	l, err := list[Webhook](ctx, c, webhooksPath, nil, Page{})
	return l.Items, err
}

// Webhook returns the webhook with the given ID.
func (c *Client) Webhook(ctx context.Context, id domain.ID) (Webhook, error) {
	var out Webhook
	_, err := c.get(ctx, webhookPath(id, ""), nil, &out)
	return out, err
}

// CreateWebhook creates a webhook. The result's Secret is returned only once. To read the events of a webhook that has
// no URL, use [Client.FollowWebhook].
func (c *Client) CreateWebhook(ctx context.Context, w NewWebhook) (Webhook, error) {
	return c.webhook(ctx, http.MethodPost, webhooksPath, w)
}

// ChangeWebhook updates a webhook. Nil fields of w are left unchanged.
func (c *Client) ChangeWebhook(ctx context.Context, id domain.ID, w NewWebhook) (Webhook, error) {
	return c.webhook(ctx, http.MethodPatch, webhookPath(id, ""), w)
}

// RotateWebhook replaces a webhook's Secret. The previous secret stays valid for one day.
func (c *Client) RotateWebhook(ctx context.Context, id domain.ID) (Webhook, error) {
	return c.webhook(ctx, http.MethodPost, webhookPath(id, "/secret"), nil)
}

// ReplayWebhook schedules past events for redelivery.
func (c *Client) ReplayWebhook(ctx context.Context, id domain.ID, r WebhookReplay) (Webhook, error) {
	return c.webhook(ctx, http.MethodPost, webhookPath(id, "/replay"), r)
}

func (c *Client) webhook(ctx context.Context, method, path string, in any) (Webhook, error) {
	var out Webhook
	_, err := c.send(ctx, request{method: method, path: path, keyed: true}, in, &out)
	return out, err
}

// DeleteWebhook deletes a webhook and its pending deliveries.
func (c *Client) DeleteWebhook(ctx context.Context, id domain.ID) error {
	_, err := c.call(ctx, request{method: http.MethodDelete, path: webhookPath(id, ""), keyed: true}, nil)
	return err
}

// TestWebhook queues a test event, and returns it without waiting for its delivery.
func (c *Client) TestWebhook(ctx context.Context, id domain.ID) (WebhookEntry, error) {
	var out WebhookEntry
	_, err := c.send(ctx, request{method: http.MethodPost, path: webhookPath(id, "/test"), keyed: true}, nil, &out)
	return out, err
}

// WebhookEvents lists a webhook's events whose number is greater than after, oldest first. To resume, pass the number
// of the last event that you processed.
func (c *Client) WebhookEvents(ctx context.Context, id domain.ID, after uint64, p Page) (List[WebhookEntry], error) {
	return c.webhookEvents(ctx, id, url.Values{"after": {strconv.FormatUint(after, 10)}}, p)
}

// NewestWebhookEvents lists a webhook's events, newest first.
func (c *Client) NewestWebhookEvents(ctx context.Context, id domain.ID, p Page) (List[WebhookEntry], error) {
	return c.webhookEvents(ctx, id, url.Values{"order": {"newest"}}, p)
}

// FollowWebhook calls handle for each event whose number is greater than after, oldest first, and then for new events
// as they occur. It runs until ctx is done or handle returns an error, which FollowWebhook then returns. It reconnects
// if the connection is lost: no event is missed, but an event may be delivered twice.
func (c *Client) FollowWebhook(ctx context.Context, id domain.ID, after uint64,
	handle func(WebhookEntry) error) error {
	s := &stream{
		client: c,
		path:   webhookPath(id, "/stream"),
		wait:   initialBackoff,
		last:   strconv.FormatUint(after, 10),
		handle: func(data []byte) error {
			e, err := decodeEvent[WebhookEntry](data)
			if err != nil || e.Number == 0 { // a control message of the stream has no number
				return err
			}
			return handle(e)
		},
	}
	return s.run(ctx)
}

func (c *Client) webhookEvents(ctx context.Context, id domain.ID, q url.Values, p Page) (List[WebhookEntry], error) {
	return list[WebhookEntry](ctx, c, webhookPath(id, "/events"), q, p)
}
