// Package account handles sign-up, sign-in, sessions, passwords and email links.
package account

import (
	"context"
	"sync"

	"ticketing/gateway/web"
)

// Handlers serves this package's API endpoints and pages. Its routes are declared in routes.go.
type Handlers struct {
	*web.Web
	Passwords  *Passwords
	Outbox     *Outbox
	refresh    *refreshKey
	warnNoMail sync.Once
}

// New returns the handlers. They send no email until Start is called.
func New(w *web.Web) *Handlers {
	g := &Handlers{
		Web: w,
		Passwords: newPasswords(&w.Config,
			siteWords(w.Config.Hosts)...),
		Outbox:  newOutbox(w.Log, w.Now),
		refresh: newRefreshKey(w.Keys.Secret()),
	}
	registerEd25519()
	w.SignInPage = g.showSignInWithForm
	g.Outbox.send = g.send
	g.Outbox.health = w.Services.Checks
	g.Outbox.name = w.Names.Of
	if w.Services.Mail != nil { // without a mailer, a development server shows links immediately
		g.Outbox.store = w.Services.Users
	}
	return g
}

// Start starts the outbox's workers.
func (g *Handlers) Start() {
	g.Outbox.start()
}

// Stop stops the outbox. It waits for emails that are in progress until ctx is done.
func (g *Handlers) Stop(ctx context.Context) { g.Outbox.stop(ctx) }
