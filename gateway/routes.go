package gateway

import (
	"log/slog"
	"slices"

	"ticketing/domain"
	"ticketing/gateway/account"
	"ticketing/gateway/adapters"
	"ticketing/gateway/audit"
	"ticketing/gateway/authors"
	"ticketing/gateway/branding"
	"ticketing/gateway/builder"
	"ticketing/gateway/cluster"
	"ticketing/gateway/content"
	"ticketing/gateway/dashboard"
	"ticketing/gateway/edge"
	"ticketing/gateway/editor"
	"ticketing/gateway/embed"
	"ticketing/gateway/explanations"
	"ticketing/gateway/export"
	"ticketing/gateway/images"
	"ticketing/gateway/imports"
	"ticketing/gateway/integrations"
	"ticketing/gateway/investigations"
	"ticketing/gateway/learning"
	"ticketing/gateway/legalnotices"
	"ticketing/gateway/models"
	"ticketing/gateway/moderation"
	"ticketing/gateway/notifications"
	"ticketing/gateway/people"
	"ticketing/gateway/perspective"
	"ticketing/gateway/policies"
	"ticketing/gateway/quality"
	"ticketing/gateway/recall"
	"ticketing/gateway/rules"
	"ticketing/gateway/sample"
	"ticketing/gateway/sanctions"
	"ticketing/gateway/settings"
	"ticketing/gateway/spaces"
	"ticketing/gateway/sso"
	"ticketing/gateway/statistics"
	"ticketing/gateway/syndication"
	"ticketing/gateway/tickets"
	"ticketing/gateway/webhooks"
	"ticketing/gateway/widget"
)

// newHandlers creates the handlers of every topic and returns their routes.
func (g *Gateway) newHandlers() []edge.Route {
	w := g.web
	g.account = account.New(w)
	g.sso = sso.New(w, g.account)
	g.edge.Providers = g.sso
	posts := content.New(w)
	nodes := cluster.New(w)
	plugins := rules.New(w, nodes)
	g.notify, g.imports = notifications.New(w), imports.New(w, posts)
	embedded := embed.New(w, posts, g.account, g.notify)
	moderationAPI := moderation.New(w)
	ruleBuilder := builder.New(w)
	site := settings.New(w, embedded.WidgetSeen, g.account)
	queue := tickets.New(w, posts, site.Overview)
	site.CommentsPage = queue.QueuePage
	appearance := branding.New(w)
	return slices.Concat(
		g.edge.Routes(),
		w.Routes(),
		g.account.Routes(),
		g.imports.Routes(),
		g.notify.Routes(),
		nodes.Routes(),
		plugins.Routes(),
		posts.Routes(),
		adapters.New(moderationAPI).Routes(),
		audit.New(w).Routes(),
		authors.New(w).Routes(),
		appearance.Routes(),
		ruleBuilder.Routes(),
		investigations.New(w, ruleBuilder).Routes(),
		dashboard.New(w, g.account).Routes(),
		editor.New(w, plugins).Routes(),
		embedded.Routes(),
		explanations.New(w).Routes(),
		export.New(w, posts, appearance).Routes(),
		images.New(w, g.account, posts).Routes(),
		integrations.New(w, g.account).Routes(),
		learning.New(w).Routes(),
		legalnotices.New(w, g.account).Routes(),
		models.New(w).Routes(),
		people.New(w, g.account).Routes(),
		perspective.New(g.edge).Routes(),
		policies.New(w).Routes(),
		quality.New(w).Routes(),
		recall.New(w).Routes(),
		sample.New(w).Routes(),
		sanctions.New(w).Routes(),
		site.Routes(),
		spaces.New(w, g.account).Routes(),
		moderationAPI.Routes(),
		g.sso.Routes(),
		statistics.New(w).Routes(),
		syndication.New(w).Routes(),
		queue.Routes(),
		webhooks.New(w).Routes(),
		widget.Routes(),
	)
}

// OpenAPI returns the OpenAPI 3.1 description of the HTTP API as JSON, for a server with default settings.
func OpenAPI() ([]byte, error) {
	g, err := newOffline()
	if err != nil {
		return nil, err
	}
	d, err := g.web.Document()
	if err != nil {
		return nil, err
	}
	return d.JSON(), nil
}

// newOffline returns a gateway that has a route table but no services. It must not serve requests.
func newOffline() (*Gateway, error) {
	return assemble(Config{Dev: true}, Services{}, offlineKeys{}, nil, slog.New(slog.DiscardHandler))
}

type offlineKeys struct{ Keys }

func (offlineKeys) Secret() []byte { return make([]byte, 32) }

func (offlineKeys) RestoredKey(domain.DurableKey) []byte { return nil }
