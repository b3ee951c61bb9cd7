package edge

import (
	"context"

	"ticketing/domain"
)

// Apps manages SSO apps, whose servers sign their own users in with a signed JWT.
type Apps interface {
	Apps(ctx context.Context) ([]domain.App, error)
	// App returns NotFound for an unknown or revoked app.
	App(ctx context.Context, id domain.ID) (domain.App, error)
	// CreateApp, RotateApp and EndApp are Forbidden for non-operators.
	CreateApp(ctx context.Context, c domain.CreateApp) (domain.App, error)
	RotateApp(ctx context.Context, c domain.RotateApp) (domain.App, error)
	EndApp(ctx context.Context, c domain.EndApp) error
}
