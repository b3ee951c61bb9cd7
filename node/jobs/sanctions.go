package node

import (
	"context"
	"errors"
	"time"

	"ticketing/actors/moderation"
	"ticketing/domain"
)

// sanctionLists is what the read model knows about sanctions.
type sanctionLists interface {
	domain.SanctionQuery
	StaleBans() ([]domain.Sanction, error)
	SuspendedAccounts(at time.Time) ([]domain.ID, error)
}

const suspensionPoll = time.Second

// syncSuspensions keeps server-wide bans and accounts' suspensions in step, while this node leads the control service.
// It completes what a request could not, and covers the bans that thresholds and appeals apply or lift. Once per start
// it also creates the bans for suspensions from before format 6.
func (n *Node) syncSuspensions(running context.Context) {
	sanctions, adopted := moderation.NewSanctions(n.sys, n.users), false
	n.repeatOnLeader(running, suspensionPoll, "suspension sync", func(ctx context.Context) (bool, error) {
		stale, err := n.lists.StaleBans()
		for i := range stale {
			err = errors.Join(err, sanctions.SyncSuspension(ctx, stale[i].ID, n.opts.Now()))
		}
		if adopted || err != nil || n.catchingUp() {
			return false, err
		}
		suspended, err := n.lists.SuspendedAccounts(n.opts.Now())
		for _, user := range suspended {
			err = errors.Join(err, sanctions.AdoptSuspension(ctx, user, n.opts.Now()))
		}
		adopted = err == nil
		return false, err
	})
}
