package node

import (
	"context"

	"ticketing/actors/hooks"
	"ticketing/api"
	"ticketing/domain"
	"ticketing/internal/delivery/webhook"
)

// newWebhooks returns the webhook sender, which is active while this node leads the webhook service.
func newWebhooks(n *Node) (*webhook.Sender, error) {
	allow, err := n.cfg.WebhookNetworks()
	if err != nil {
		return nil, err
	}
	return webhook.New(webhook.Options{
		Spool: hooks.NewClient(n.sys),
		Leads: func() bool {
			a := n.sys.Shard(hooks.Name, 0).Local()
			return a != nil && a.Leading()
		},
		Secret:    func() []byte { return n.keys.Secret() },
		Site:      func() string { return n.gateway.Home() },
		Allow:     allow,
		Now:       n.opts.Now,
		Log:       n.log,
		Statement: func(s *domain.Statement) *api.Statement { return n.gateway.Statement(s) },
		Off:       func(ctx context.Context, w *domain.Webhook) { n.gateway.TellWebhookOff(ctx, w) },
		Paused:    func(ctx context.Context, w *domain.Webhook) bool { return n.gateway.WebhookPaused(ctx, w) },
		Translate: func(format string, values ...any) string {
			return n.gateway.StaffLanguage().Sayf(format, values...)
		},
		SpaceName: func(ctx context.Context, slug string) string {
			space, _ := n.spaces.Space(ctx, slug) // a message without the name is better than none
			return space.Name
		},
	}), nil
}
