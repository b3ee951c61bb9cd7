package edge

import (
	"context"

	"ticketing/domain"
)

// Apps have users of their own, whom their servers sign in here.
type Apps interface {
	Apps(ctx context.Context) ([]domain.App, error)
	// App finds one; NotFound if it is not there, or no longer.
	App(ctx context.Context, id domain.ID) (domain.App, error)
	// CreateApp and EndApp are Forbidden for whoever is no operator.
	CreateApp(ctx context.Context, c domain.CreateApp) (domain.App, error)
	EndApp(ctx context.Context, c domain.EndApp) error
}
