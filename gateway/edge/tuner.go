package edge

import (
	"context"

	"ticketing/api"
	"ticketing/domain"
)

// Tuner tunes hold thresholds to a review budget. The caller checks that the account operates the space.
type Tuner interface {
	// Tune changes nothing. It is Conflict if it is canceled, also by the account's next run in the same space, and
	// Limited if too many runs are waiting.
	Tune(ctx context.Context, by domain.ID, space string, q api.TuningQuery) (api.Tuning, error)
	// CancelTuning cancels the account's run in a space, on whichever node it runs.
	CancelTuning(by domain.ID, space string)
}
