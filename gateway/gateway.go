// Package gateway is the HTTP server. It translates requests into commands and queries on the services defined in
// package domain, and renders the results as JSON or HTML. It keeps no state other than caches.
//
// A request passes through the pipeline in package edge, authentication (edge/session.go) and its handler. Each topic
// has a subpackage, whose routes.go declares its routes. edge/errors.go maps errors to responses.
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
	"ticketing/gateway/edge"
	"ticketing/gateway/imports"
	"ticketing/gateway/notifications"
	"ticketing/gateway/web"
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

// Gateway serves HTTP. Create it with [New].
type Gateway struct {
	edge    *edge.Edge
	web     *web.Web
	account *account.Handlers
	notify  *notifications.Handlers
	imports *imports.Handlers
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
	g := &Gateway{edge: e, web: w}
	e.Mount(g.newHandlers())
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

// QueueNoticeEmails queues the emails that the senders of a ticket's legal notices have yet to get. It can be repeated.
func (g *Gateway) QueueNoticeEmails(ctx context.Context, ticket domain.ID) error {
	return g.account.QueueNoticeEmails(ctx, ticket)
}

// RunImportJob runs one pending preview, import or undo to its end, and reports whether there was one. It keeps
// temporary files in tempDir. One node at a time should call it.
func (g *Gateway) RunImportJob(ctx context.Context, tempDir string) (bool, error) {
	return g.imports.RunJob(ctx, tempDir)
}

// RoleChanged makes the gateway ask users about this user at the next request. The node calls it for every UserChanged event.
func (g *Gateway) RoleChanged(user domain.ID) { g.edge.RoleChanged(user) }
