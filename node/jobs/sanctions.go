package jobs

import (
	"context"
	"errors"
	"time"

	"ticketing/actors/moderation"
)

const suspensionPoll = time.Second

// SuspensionSync keeps server-wide bans and accounts' suspensions in step, while this node leads the control service.
// It completes what a request could not, and covers the bans that thresholds and appeals apply or lift. Once per start
// it also creates the bans for suspensions from before format 6.
func (r *Runner) SuspensionSync() Job {
	sanctions := moderation.NewSanctions(r.System, r.Users)
	adopted := false
	return Job{
		Name:  "suspension sync",
		Every: suspensionPoll,
		Step: func(ctx context.Context) (bool, error) {
			stale, err := r.ReadModel.StaleBans()
			for i := range stale {
				err = errors.Join(err, sanctions.SyncSuspension(ctx, stale[i].ID, r.Now()))
			}
			if adopted || err != nil || r.CatchingUp() {
				return false, err
			}
			suspended, err := r.ReadModel.SuspendedAccounts(r.Now())
			for _, user := range suspended {
				err = errors.Join(err, sanctions.AdoptSuspension(ctx, user, r.Now()))
			}
			adopted = err == nil
			return false, err
		},
	}
}
