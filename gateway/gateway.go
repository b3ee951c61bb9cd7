// Package gateway is the HTTP server. It translates requests into commands and queries on the services defined in
// package domain, and renders the results as JSON or HTML. It keeps no state other than caches.
//
// A request passes through the pipeline in package edge, the route table (routes.go, pages_routes.go), authentication
// (edge/session.go) and its handler, which is in the subpackage for its topic. edge/errors.go maps errors to responses.
// fasthttp reuses its buffers after each request, so a handler must copy any bytes that it retains.
package gateway

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/account"
	"ticketing/gateway/audit"
	"ticketing/gateway/branding"
	"ticketing/gateway/builder"
	"ticketing/gateway/cluster"
	"ticketing/gateway/content"
	"ticketing/gateway/dashboard"
	"ticketing/gateway/edge"
	"ticketing/gateway/editor"
	"ticketing/gateway/embed"
	"ticketing/gateway/export"
	"ticketing/gateway/imports"
	"ticketing/gateway/integrations"
	"ticketing/gateway/models"
	"ticketing/gateway/notifications"
	"ticketing/gateway/people"
	"ticketing/gateway/perspective"
	"ticketing/gateway/policies"
	"ticketing/gateway/quality"
	"ticketing/gateway/recall"
	"ticketing/gateway/rules"
	"ticketing/gateway/settings"
	"ticketing/gateway/spaces"
	"ticketing/gateway/sso"
	"ticketing/gateway/statistics"
	"ticketing/gateway/syndication"
	"ticketing/gateway/tickets"
	"ticketing/gateway/web"
	"ticketing/gateway/webhooks"
)

// What the gateway is made of and needs; see package edge.
type (
	Config     = edge.Config
	Services   = edge.Services
	Keys       = edge.Keys
	PublicKey  = edge.PublicKey
	Health     = edge.Health
	Mailer     = edge.Mailer
	Setup      = edge.Setup
	Cluster    = edge.Cluster
	Backups    = edge.Backups
	Backup     = edge.Backup
	AnalyzeKey = edge.AnalyzeKey
	Programs   = edge.Programs
	Apps       = edge.Apps
)

// SetupPath is the page of the one-time link that makes the first operator; it takes ?token=, too.
const SetupPath = account.SetupPath

// HashPassword returns the PHC string of a password, for accounts that are made without the gateway, such as the first operator's. It takes
// about 30 ms and 19 MiB.
func HashPassword(password string) string { return account.HashPassword(password) }

// NormalizeEmail returns an address as accounts are found by it: in small letters, and its domain as mail servers know it. Faults are Invalid.
func NormalizeEmail(address string) (string, error) { return account.NormalizeEmail(address) }

// CheckPassword reports what is wrong with a password for a new account, as Invalid. It has least characters or more.
func CheckPassword(password, email string, least int) error {
	return account.CheckPassword(password, email, least)
}

// Gateway serves HTTP. Make it with [New].
type Gateway struct {
	edge    *edge.Edge
	web     *web.Web
	account *account.Handlers
	audit   *audit.Handlers
	builder *builder.Handlers
	content *content.Handlers
	tickets *tickets.Handlers
	own     *dashboard.Handlers
	people  *people.Handlers
	notify  *notifications.Handlers
	cluster *cluster.Handlers
	sso     *sso.Handlers
	brand   *branding.Handlers
	feeds   *syndication.Handlers
	embed   *embed.Handlers
	rules   *rules.Handlers
	editor  *editor.Handlers
	analyze *perspective.Handlers
	models  *models.Handlers
	spaces  *spaces.Handlers
	export  *export.Handlers
	site    *settings.Handlers
	stats   *statistics.Handlers
	quality *quality.Handlers
	recall  *recall.Handlers
	policy  *policies.Handlers
	imports *imports.Handlers

	programs *integrations.Handlers
	hooks    *webhooks.Handlers
}

// New builds a gateway. It starts nothing: [Gateway.Serve] does.
func New(c Config, s Services, k Keys, h Health, log *slog.Logger) (*Gateway, error) {
	if err := c.Complete(); err != nil {
		return nil, err
	}
	if len(k.Secret()) < 32 {
		return nil, errors.New("gateway: the secret must be at least 32 bytes")
	}
	e := edge.New(c, s, k, h, log)
	w, err := web.New(e)
	if err != nil {
		return nil, err
	}
	g := &Gateway{edge: e, web: w, account: account.New(w), content: content.New(w), cluster: cluster.New(w)}
	g.tickets = tickets.New(w, g.content)
	g.embed = embed.New(w, g.content)
	g.audit = audit.New(w)
	g.builder = builder.New(w)
	g.notify = notifications.New(w)
	g.sso = sso.New(w, g.account)
	g.own = dashboard.New(w, g.account)
	g.people = people.New(w, g.account)
	g.rules = rules.New(w, g.cluster)
	g.editor = editor.New(w, g.rules)
	g.analyze = perspective.New(e)
	g.brand, g.feeds = branding.New(w), syndication.New(w)
	g.spaces, g.export = spaces.New(w), export.New(w, g.content)
	g.recall = recall.New(w)
	g.policy = policies.New(w)
	g.quality = quality.New(w)
	g.imports = imports.New(w, g.content)
	g.models = models.New(w)
	g.programs = integrations.New(w, g.account)
	g.site, g.stats = settings.New(w), statistics.New(w)
	g.hooks = webhooks.New(w)
	e.Mount(append(g.withDeadlines(g.routes(c.ModuleSize)), g.pageRoutes(c.ModuleSize)...))
	return g, nil
}

// Serve answers requests on the listener until Shutdown, and closes it.
func (g *Gateway) Serve(ln net.Listener) error {
	g.edge.SetHosts(ln.Addr())
	g.account.Start()
	g.notify.Start()
	if err := g.edge.Serve(ln); err != nil {
		return domain.Wrap("gateway.Serve", err)
	}
	return nil
}

// Shutdown stops accepting, lets running requests finish, and closes what is left when ctx ends.
func (g *Gateway) Shutdown(ctx context.Context) error {
	err := g.edge.Stop(ctx)
	g.account.Stop(ctx)
	g.notify.Stop(ctx)
	return domain.Wrap("gateway.Shutdown", err)
}

// Drain makes /readyz say no, so that a load balancer looks elsewhere, and ends streams, while requests are still served.
func (g *Gateway) Drain() { g.edge.Drain() }

// Dismiss ends the streams of changes. Their clients come back: by a load balancer perhaps to another node.
func (g *Gateway) Dismiss() { g.edge.Dismiss() }

// URL is where browsers find a gateway that serves the listener: its address, or if that is no particular one, the first allowed host.
func (g *Gateway) URL(ln net.Addr) string { return g.edge.URL(ln) }

// Home is what links elsewhere begin with, such as https://example.org; empty before Serve if the config does not say.
func (g *Gateway) Home() string { return g.edge.Home() }

// Redirect answers plain HTTP beside a listener with TLS: a browser that wants a page is sent to HTTPS. Nothing else is: a program that sent
// its credentials in the clear must notice.
func (g *Gateway) Redirect() http.Handler { return g.edge.Redirect() }

// Registry holds the gateway's metrics, for the admin listener.
func (g *Gateway) Registry() prometheus.Gatherer { return g.edge.Registry() }

// Revoke ends a session here, or with a zero session all sessions of the user that began until the given time. The node calls it for every
// SessionEnded event.
func (g *Gateway) Revoke(user, session domain.ID, at time.Time) { g.edge.Revoke(user, session, at) }

// TellWebhookOff mails its operators that a webhook was switched off, because nothing arrived there.
func (g *Gateway) TellWebhookOff(ctx context.Context, w *domain.Webhook) {
	g.account.TellWebhookOff(ctx, w)
}

// Statement returns a statement of reasons in its author's language, as webhook events carry it. It returns nil for nil.
func (g *Gateway) Statement(s *domain.Statement) *api.Statement { return g.web.StatementJSON(s) }

// QueueEmails queues the notification emails for events of the posts, comments or tickets service, which the read model
// must already include. Repeating events has no effect.
func (g *Gateway) QueueEmails(ctx context.Context, events []domain.Event) error {
	return g.notify.Dispatch(ctx, events)
}

// RunImportJob runs one pending preview, import or undo to its end, and reports whether there was one. It keeps
// temporary files in tempDir. One node at a time should call it.
func (g *Gateway) RunImportJob(ctx context.Context, tempDir string) (bool, error) {
	return g.imports.RunJob(ctx, tempDir)
}

// RoleChanged makes the gateway ask users about this user at the next request. The node calls it for every UserChanged event.
func (g *Gateway) RoleChanged(user domain.ID) { g.edge.RoleChanged(user) }
