// Package notifications handles follows, mentions and notification emails.
//
// An email takes three steps. [Handlers.Dispatch] runs on one node and turns committed events into notifications for
// their recipients. The users service drops repetitions, applies the flood limits and queues an email or extends a
// digest. An outbox on any node then claims the email, checks each notification against the current state, and sends
// it.
package notifications

import (
	"context"

	"ticketing/gateway/account"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// Handlers serve the routes for follows, mention suggestions and email settings, and send notification emails.
type Handlers struct {
	*web.Web
	mailer edge.Mailer // nil: this node sends no notification emails
	outbox account.NotificationOutbox
}

// New returns the handlers, and wraps the post and comment services of w so that they resolve mentions.
func New(w *web.Web) *Handlers {
	g := &Handlers{Web: w}
	g.outbox = account.NewNotificationOutbox(w.Edge, g.send)
	g.mailer = w.Services.Mail
	w.Services.Posts = mentioningPosts{w.Services.Posts, g}
	w.Services.Comments = mentioningComments{w.Services.Comments, g}
	return g
}

// Start begins to send queued emails.
func (g *Handlers) Start() {
	if g.mailer != nil {
		g.outbox.Start()
	}
}

// Stop waits for the emails that are being sent, until ctx ends.
func (g *Handlers) Stop(ctx context.Context) { g.outbox.Stop(ctx) }
