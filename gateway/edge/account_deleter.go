package edge

import (
	"context"

	"ticketing/domain"
)

// AccountDeleter deletes accounts without their owners' proof, from [domain.Format9] on.
type AccountDeleter interface {
	// DeleteAccount is Forbidden unless by is a server operator, and Conflict for an account of the server's staff.
	DeleteAccount(ctx context.Context, by domain.Principal, cmd domain.RemoveUser) (domain.User, error)
}
