package edge

import (
	"context"

	"ticketing/domain"
)

// PrincipalIn returns a user's roles in a space, for work that is not part of that user's request. If the user cannot
// read the space, or it does not exist, ok is false.
func (g *Edge) PrincipalIn(ctx context.Context, u *domain.User, space string) (p domain.Principal, ok bool, err error) {
	_, who, err := g.visit(ctx, &Identity{User: u.ID, Roles: u.Roles}, space)
	if domain.KindOf(err) == domain.NotFound {
		return p, false, nil
	} else if err != nil {
		return p, false, err
	}
	return who.Principal(), true, nil
}

// MessageMailer is a [Mailer] that can send notification emails. With any other Mailer, the gateway sends none.
type MessageMailer interface {
	// SendMessage is [Mailer.SendOnce] with headers for threading and unsubscribing.
	SendMessage(ctx context.Context, m domain.EmailMessage, begin func() error) error
}
