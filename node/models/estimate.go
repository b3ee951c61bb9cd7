package models

import (
	"context"
	"time"

	"ticketing/actors/moderation"
	"ticketing/domain"
)

// maxEstimateRevisions bounds the history that one estimate reads.
const maxEstimateRevisions = 10_000

// PastCalls implements the gateway's ModelEstimator.
func (d *Dispatcher) PastCalls(ctx context.Context, endpoints []domain.ModelEndpoint,
	since time.Time) (calls []time.Time, from time.Time, _ error) {
	return d.Service.Moderation.PastModelCalls(ctx, moderation.CallScan{
		Endpoints: endpoints,
		Since:     since,
		Limit:     maxEstimateRevisions,
	})
}
