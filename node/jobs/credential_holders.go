package jobs

import (
	"context"
	"time"
)

// holdersEvery bounds how long a credential has no holder after a node of an earlier release has stored it.
const holdersEvery = time.Minute

// CredentialHolders records who holds the API keys and apps of earlier releases, while this node leads the control
// service. Its first run is at the start, so that a holder who leaves after the upgrade gets no grace period.
func (r *Runner) CredentialHolders() Job {
	return Job{
		Name:  "holders of credentials",
		Every: holdersEvery,
		Retry: time.Second,
		Ready: r.LeadsControl,
		Step: func(ctx context.Context) (bool, error) {
			if r.CatchingUp() { // it may lack a ban
				return false, errNotYet
			}
			return false, r.Gateway.RecordHolders(ctx)
		},
	}
}
