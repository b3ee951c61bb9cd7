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
	"net/netip"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/account"
	"ticketing/gateway/edge"
	"ticketing/gateway/imports"
	"ticketing/gateway/notifications"
	"ticketing/gateway/sso"
	"ticketing/gateway/translation"
	"ticketing/gateway/web"
)

// These types configure a gateway and describe its dependencies. Package edge documents their fields and methods.
type (
	// Config holds the listener settings and limits. Zero values select the defaults.
	Config = edge.Config
	// Services holds the backends that handlers call.
	Services = edge.Services
	// Keys provides the cluster's signing keys and secret, which are the same on every node.
	Keys = edge.Keys
	// PublicKey verifies the tokens that carry its key ID.
	PublicKey = edge.PublicKey
	// Health reports the node's readiness and replication state.
	Health = edge.Health
	// Mailer sends email.
	Mailer = edge.Mailer
	// Setup creates the first operator with a one-time token.
	Setup = edge.Setup
	// Cluster reports the cluster's status and changes its membership.
	Cluster = edge.Cluster
	// Backups creates backups of the whole cluster.
	Backups = edge.Backups
	// Backup is a set of shard snapshots that is ready to be written.
	Backup = edge.Backup
	// AnalyzeKey is a key for the Perspective API.
	AnalyzeKey = edge.AnalyzeKey
)

// SetupPath is the path of the page that creates the first operator. The page accepts the one-time setup token in the
// query parameter "token".
const SetupPath = account.SetupPath

// HashPassword returns the Argon2id hash of a password as a PHC string. Use it for accounts that are created without
// the gateway, such as the first operator's. A call takes about 30 ms and 19 MiB of memory.
func HashPassword(password string) string { return account.HashPassword(password) }

// NormalizeEmail returns the form of an email address under which accounts are looked up: lowercase, with the domain in
// ASCII (Punycode). It returns a [domain.Invalid] error for a malformed address.
func NormalizeEmail(address string) (string, error) { return account.NormalizeEmail(address) }

// CheckPassword returns a [domain.Invalid] error if password is not acceptable for a new account with the given email
// address. The minimum length is least characters.
func CheckPassword(password, email string, least int) error {
	return account.CheckPassword(password, email, least)
}

// Gateway serves HTTP. Create it with [New].
type Gateway struct {
	edge    *edge.Edge
	web     *web.Web
	account *account.Handlers
	sso     *sso.Handlers
	notify  *notifications.Handlers
	imports *imports.Handlers
}

// New creates a gateway without starting it; call [Gateway.Serve] to accept requests. It returns an error if the
// configuration is invalid, a service is missing, or the secret of k is shorter than 32 bytes.
func New(c Config, s Services, k Keys, h Health, log *slog.Logger) (*Gateway, error) {
	if err := s.Check(); err != nil {
		return nil, err
	}
	return assemble(c, s, k, h, log)
}

func assemble(c Config, s Services, k Keys, h Health, log *slog.Logger) (*Gateway, error) {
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

// Serve starts sending queued email and serves requests on ln. It blocks until [Gateway.Shutdown] is called or the
// listener fails, and closes ln.
func (g *Gateway) Serve(ln net.Listener) error {
	g.edge.SetHosts(ln.Addr())
	g.account.Start()
	g.notify.Start()
	if err := g.edge.Serve(ln); err != nil {
		return domain.Wrap("gateway.Serve", err)
	}
	return nil
}

// Shutdown stops accepting connections and waits for running requests to finish. When ctx is done, it closes the
// remaining connections.
func (g *Gateway) Shutdown(ctx context.Context) error {
	err := g.edge.Stop(ctx)
	g.sso.Stop(ctx)
	g.account.Stop(ctx)
	g.notify.Stop(ctx)
	return domain.Wrap("gateway.Shutdown", err)
}

// Drain makes /readyz fail, so that load balancers stop sending traffic, and ends all event streams. Other requests
// are still served.
func (g *Gateway) Drain() { g.edge.Drain() }

// Dismiss ends the event streams that watch for changes. Their clients reconnect, possibly to another node.
func (g *Gateway) Dismiss() { g.edge.EndChangeStreams() }

// URL returns the base URL at which browsers reach the listener address ln. With TLS, an unspecified address such as
// 0.0.0.0 is replaced by the first allowed host.
func (g *Gateway) URL(ln net.Addr) string { return g.edge.URL(ln) }

// Home returns the public base URL, such as https://example.org, for absolute links in emails and events. If the
// configuration does not determine it, the result is only reliable once [Gateway.Serve] knows the listener's address.
func (g *Gateway) Home() string { return g.edge.Home() }

// Redirect returns the handler for the plain HTTP port of a TLS server. It redirects page navigations to HTTPS. Other
// requests fail, so that a client that sent its credentials unencrypted notices the mistake.
func (g *Gateway) Redirect() http.Handler { return g.edge.Redirect() }

// Registry returns the gateway's Prometheus metrics, which the admin listener serves.
func (g *Gateway) Registry() prometheus.Gatherer { return g.edge.Registry() }

// Revoke revokes a session on this gateway. If session is zero, it revokes all of the user's sessions that started no
// later than at. The node calls it for every SessionEnded event.
func (g *Gateway) Revoke(user, session domain.ID, at time.Time) { g.edge.Revoke(user, session, at) }

// TellWebhookOff emails the operators of a webhook's space that the webhook was disabled because its deliveries failed.
func (g *Gateway) TellWebhookOff(ctx context.Context, w *domain.Webhook) {
	g.account.TellWebhookOff(ctx, w)
}

// SendHealthEmail emails the operators about a health check, and returns nil once the SMTP server has accepted the
// message for one of them. After an error nothing is queued, so the caller must try again.
func (g *Gateway) SendHealthEmail(ctx context.Context, message domain.HealthMessage) error {
	return g.account.SendHealthEmail(ctx, message)
}

// TellProblem emails the operators about a failing health check, and returns their number. Repeating a cause has no
// effect.
func (g *Gateway) TellProblem(ctx context.Context, check domain.HealthCheck, cause domain.CommandID) (int, error) {
	return g.account.TellProblem(ctx, check, cause)
}

// LocalProxy returns a trusted proxy on this machine or its private network that has forwarded a request.
func (g *Gateway) LocalProxy() (addr netip.Addr, known bool) { return g.edge.LocalProxy() }

// ProxyError describes a reverse proxy that hides its clients' addresses, or returns "".
func (g *Gateway) ProxyError() string { return g.edge.ProxyError() }

// Statement returns a statement of reasons in its author's language, as webhook events carry it. It returns nil for nil.
func (g *Gateway) Statement(s *domain.Statement) *api.Statement { return g.web.StatementJSON(s) }

// StaffLanguage returns the site's language if it has the texts for staff, and otherwise nil, which is English.
func (g *Gateway) StaffLanguage() *translation.Language {
	if l := g.web.Language(""); l.CoversStaffPages() {
		return l
	}
	return nil
}

// QueueEmails queues the notification emails for events of the posts, comments or tickets service, which the read model
// must already include. Repeating events has no effect.
func (g *Gateway) QueueEmails(ctx context.Context, events []domain.Event) error {
	return g.notify.Dispatch(ctx, events)
}

// AlertLastResort queues emails to operators about urgent complaints that nobody else can decide. It is safe to repeat.
func (g *Gateway) AlertLastResort(ctx context.Context) error { return g.notify.AlertLastResort(ctx) }

// Credentials lists the API keys, webhooks and apps, with the effect of their holders' departures.
func (g *Gateway) Credentials(ctx context.Context) ([]domain.Credential, error) {
	return g.edge.Credentials(ctx)
}

// WebhookPaused reports whether a webhook's holder has left. It is also true while that cannot be checked.
func (g *Gateway) WebhookPaused(ctx context.Context, w *domain.Webhook) bool {
	pause, err := g.edge.PauseOf(ctx, w.Space, w.Custody)
	return err != nil || pause.InEffect()
}

// RecordHolders gives holders to the credentials that earlier releases have stored. It is safe to repeat.
func (g *Gateway) RecordHolders(ctx context.Context) error { return g.edge.RecordHolders(ctx) }

// WarnOfSpamExpiry tells a space's staff, in their next digest, that unreviewed spam is about to be deleted. Repeating
// an edition of the warning has no effect.
func (g *Gateway) WarnOfSpamExpiry(ctx context.Context, space string, edition int64) error {
	return g.notify.WarnOfSpamExpiry(ctx, space, edition)
}

// QueueNoticeEmails queues the outstanding emails to the senders of a ticket's legal notices. It is safe to repeat.
func (g *Gateway) QueueNoticeEmails(ctx context.Context, ticket domain.ID) error {
	return g.account.QueueNoticeEmails(ctx, ticket)
}

// RunImportJob runs one pending preview, import or undo to its end, and reports whether there was one. It keeps
// temporary files in tempDir. One node at a time should call it.
func (g *Gateway) RunImportJob(ctx context.Context, tempDir string) (bool, error) {
	return g.imports.RunJob(ctx, tempDir)
}

// RoleChanged invalidates a user's cached identity, so that their next request reloads it from the users service. The
// node calls it for every UserChanged event.
func (g *Gateway) RoleChanged(user domain.ID) { g.edge.RoleChanged(user) }
