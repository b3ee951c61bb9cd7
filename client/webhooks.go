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

// Webhooks lists all webhooks. All about them is for operators, and for keys with the scope events.
func (c *Client) Webhooks(ctx context.Context) ([]Webhook, error) {
	l, err := list[Webhook](ctx, c, webhooksPath, nil, Page{})
	return l.Items, err
}

// Webhook returns one.
func (c *Client) Webhook(ctx context.Context, id domain.ID) (Webhook, error) {
	var out Webhook
	_, err := c.get(ctx, webhookPath(id, ""), nil, &out)
	return out, err
}

// CreateWebhook makes a webhook. Its Secret is not shown again. Without an address, [Client.FollowWebhook] has its
// events.
func (c *Client) CreateWebhook(ctx context.Context, w NewWebhook) (Webhook, error) {
	return c.webhook(ctx, http.MethodPost, webhooksPath, w)
}

// ChangeWebhook changes what is not nil.
func (c *Client) ChangeWebhook(ctx context.Context, id domain.ID, w NewWebhook) (Webhook, error) {
	return c.webhook(ctx, http.MethodPatch, webhookPath(id, ""), w)
}

// RotateWebhook gives a webhook another Secret. The old one is good for another day.
func (c *Client) RotateWebhook(ctx context.Context, id domain.ID) (Webhook, error) {
	return c.webhook(ctx, http.MethodPost, webhookPath(id, "/secret"), nil)
}

// ReplayWebhook has events sent again.
func (c *Client) ReplayWebhook(ctx context.Context, id domain.ID, r WebhookReplay) (Webhook, error) {
	return c.webhook(ctx, http.MethodPost, webhookPath(id, "/replay"), r)
}

func (c *Client) webhook(ctx context.Context, method, path string, in any) (Webhook, error) {
	var out Webhook
	_, err := c.send(ctx, request{method: method, path: path, keyed: true}, in, &out)
	return out, err
}

// DeleteWebhook removes a webhook, and what waits for it.
func (c *Client) DeleteWebhook(ctx context.Context, id domain.ID) error {
	_, err := c.call(ctx, request{method: http.MethodDelete, path: webhookPath(id, ""), keyed: true}, nil)
	return err
}

// TestWebhook has an event sent that says nothing, and returns it before it is.
func (c *Client) TestWebhook(ctx context.Context, id domain.ID) (WebhookEntry, error) {
	var out WebhookEntry
	_, err := c.send(ctx, request{method: http.MethodPost, path: webhookPath(id, "/test"), keyed: true}, nil, &out)
	return out, err
}

// WebhookEvents lists the events of a webhook that follow on a number, the oldest first. Whoever remembers the last
// number goes on from there.
func (c *Client) WebhookEvents(ctx context.Context, id domain.ID, after uint64, p Page) (List[WebhookEntry], error) {
	return c.webhookEvents(ctx, id, url.Values{"after": {strconv.FormatUint(after, 10)}}, p)
}

// NewestWebhookEvents lists them the newest first.
func (c *Client) NewestWebhookEvents(ctx context.Context, id domain.ID, p Page) (List[WebhookEntry], error) {
	return c.webhookEvents(ctx, id, url.Values{"order": {"newest"}}, p)
}

// FollowWebhook calls handle for each event of a webhook that follows on a number, the oldest first, and then for new
// ones as they happen, until ctx ends or handle returns an error, which it returns. It makes lost connections again: no
// event is missed, though one may come twice.
func (c *Client) FollowWebhook(ctx context.Context, id domain.ID, after uint64,
	handle func(WebhookEntry) error) error {
	s := &stream{client: c, path: webhookPath(id, "/stream"), wait: firstWait, last: strconv.FormatUint(after, 10),
		take: func(data []byte) error {
			e, err := decodeEvent[WebhookEntry](data)
			if err != nil || e.Number == 0 { // the stream tells of itself
				return err
			}
			return handle(e)
		}}
	return s.run(ctx)
}

func (c *Client) webhookEvents(ctx context.Context, id domain.ID, q url.Values, p Page) (List[WebhookEntry], error) {
	return list[WebhookEntry](ctx, c, webhookPath(id, "/events"), q, p)
}
