package edge

import (
	"context"
	"time"

	"ticketing/domain"
)

// RuleTester runs all rules that apply in a space, without side effects. The caller checks permissions.
type RuleTester interface {
	// TryComment returns the decision about a new member's comment. space is nil for the main forum. It returns Limited
	// if too many previews are waiting.
	TryComment(ctx context.Context, space *domain.Space, text string, at time.Time) (*domain.Decision, error)
}
