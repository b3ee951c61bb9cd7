package migrate

import (
	"context"
	"time"

	"ticketing/actors/tickets"
	"ticketing/domain"
	"ticketing/node/jobs"
)

// ReasonErasure removes the reasons that releases up to 1b88f14d left in the tickets about deleted content. It runs once
// after every start.
func (j *Jobs) ReasonErasure() jobs.Job {
	return jobs.Job{Name: "reason erasure", Retry: 30 * time.Second, Step: j.eraseOldReasons}
}

func (j *Jobs) eraseOldReasons(ctx context.Context) (more bool, err error) {
	if err := j.AwaitCurrent(ctx, j.Query.WaitFor); err != nil {
		return false, err
	}

	ids, err := j.Query.TicketsOfDeletedItems(ctx, tickets.HasReasons)
	if err != nil {
		return false, err
	}

	service := tickets.NewClient(j.System)
	for _, id := range ids {
		if err := service.EraseReasons(ctx, id); err != nil && domain.KindOf(err) != domain.NotFound {
			return false, err
		}
	}
	return false, nil
}
