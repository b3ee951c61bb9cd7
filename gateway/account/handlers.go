// Package account handles sign-up, sign-in, sessions, passwords and email links.
package account

import (
	"context"
	"sync"

	"ticketing/gateway/web"
)

// Handlers answer requests, in JSON and as pages. Which request a handler answers stands in the routes of package gateway.
type Handlers struct {
	*web.Web
	Passwords  *Passwords
	Outbox     *Outbox
	refresh    *refreshKey
	warnNoMail sync.Once
}

// New returns the handlers. They send mail from Start on.
func New(w *web.Web) *Handlers {
	g := &Handlers{Web: w, Passwords: newPasswords(&w.Config,
		siteWords(w.Config.Hosts)...), Outbox: newOutbox(w.Log, w.Now), refresh: newRefreshKey(w.Keys.Secret())}
	registerEd25519()
	w.SignInPage = g.keepForm
	g.Outbox.send = g.send
	g.Outbox.name = w.Names.Of
	if w.Services.Mail != nil { // a developer's server shows links at once
		g.Outbox.kept = w.Services.Users
	}
	return g
}

// Start begins to send mail.
func (g *Handlers) Start() {
	g.Outbox.start()
}

// Stop waits for mail that is on its way, until ctx ends.
func (g *Handlers) Stop(ctx context.Context) { g.Outbox.stop(ctx) }
