package node

import (
	"fmt"

	"ticketing/domain"
	"ticketing/node/jobs"
)

// newJobRunner returns a runner without the read model and the gateway, which do not exist yet.
func (n *Node) newJobRunner() *jobs.Runner {
	return jobs.NewRunner(&jobs.Runner{
		Log:          n.log,
		Now:          n.opts.Now,
		Go:           n.running.Go,
		Guard:        n.jobs,
		DataDir:      n.cfg.Data,
		Shards:       n.cfg.Shards,
		Format:       n.Format,
		LeadsControl: n.leadsControl,
		CatchingUp:   n.catchingUp,
		CaughtUp:     n.caughtUp,
		AwaitCurrent: n.awaitCurrent,
		Patience:     n.opts.patience,
		System:       n.sys,
		Control:      n.control,
		Moderation:   n.moderation,
		Users:        n.users,
		Posts:        n.postService(),
		Spaces:       n.spaces,
		Models:       n.models.Service,
		Images:       n.images,
		Feeds:        feeds{n},
	})
}

// Reevaluating reports whether pages must still leave out the text that an earlier release did not evaluate.
func (n *Node) Reevaluating() bool { return n.migrations.Reevaluating() }

// withStoppedJobs adds the stopped jobs to a status, and a fault for each.
func (n *Node) withStoppedJobs(s domain.ClusterStatus) domain.ClusterStatus {
	s.StoppedJobs = n.jobs.StoppedJobs()
	for _, job := range s.StoppedJobs {
		s.Faults = append(s.Faults, fmt.Sprintf("%s is stopped. To continue it, run: ticketing cluster retry %s. %s",
			job.Name, job.ID, job.Cause))
	}
	return s
}
