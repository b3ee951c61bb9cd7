package bench

import (
	"context"
	"errors"
	"fmt"
	"time"

	"ticketing/domain"
)

// Join holds the measurements of adding a node to a cluster under load.
type Join struct {
	Replicas int `json:"replicas"` // on the new node, excluding the control group
	// Seconds is the time from the first replica's placement until all are voters and the node has its read model.
	Seconds float64 `json:"seconds"`
	Serves  float64 `json:"serves"` // seconds from the first replica's placement until the node serves requests
	// MB is the data that the node received: snapshots, state for its read model, and log entries, including those that
	// the load produced.
	MB              float64 `json:"mb"`
	MBPerSecond     float64 `json:"mbPerSecond"`
	Snapshots       float64 `json:"snapshots"` // number of snapshots received
	SnapshotMB      float64 `json:"snapshotMB"`
	QueryMB         float64 `json:"queryMB"`         // state received for the read model
	StreamPerSecond float64 `json:"streamPerSecond"` // MB/s of one snapshot transfer, up to its verification
	RestorePerSec   float64 `json:"restorePerSec"`   // MB/s of restoring a received snapshot
	Steps           Steps   `json:"steps"`
	Moves           []Move  `json:"moves"`
	// CPUSeconds is the CPU time of all servers beyond the cost of the load. It includes starting the new node and
	// building its read model.
	CPUSeconds float64 `json:"cpuSeconds"`
	Leaders    int     `json:"leaders"` // leader changes during the join
	Before     Phase   `json:"before"`  // the same load without a joining node
	During     Phase   `json:"during"`
}

// join adds a node while comments are written in an open loop, or in a closed loop if rate is 0. It runs the same load
// just before as a baseline, because compactions of the prefilled data may have slowed the earlier phases.
func (b *bencher) join(ctx context.Context, rate float64) (j *Join, err error) {
	j = &Join{}
	load := phaseOptions{rate: rate, duration: b.o.Duration, sampled: true}
	if j.Before, err = b.profiled(ctx, "before a node joins", "before-", load); err != nil {
		return nil, err
	}
	p, err := b.f.add()
	if err != nil {
		return nil, err
	}
	finish := func() error { return nil }
	j.During, err = b.comments(ctx, "a node joins", phaseOptions{
		rate:     rate,
		duration: b.o.Duration,
		sampled:  true,
		during: func(running context.Context) error {
			// The node receives replicas long before it listens, so start it in the background.
			joining, cancel := context.WithCancelCause(running)
			defer cancel(nil)
			started := make(chan time.Time, 1)
			go func() {
				defer close(started)
				if _, err := p.start(joining); err != nil {
					cancel(fmt.Errorf("%s: %w", p.name, err))
					return
				}
				started <- time.Now()
			}()
			finish = b.profile(ctx, "join-", b.o.Duration) // the profile may outlast the join
			err := b.awaitJoin(joining, p, j, started)
			for range started { // wait for start to return, so that the process is not leaked
			}
			return errors.Join(err, context.Cause(joining))
		},
	})
	j.CPUSeconds = extraCPUSeconds(j.Before.Figures, j.During.Figures)
	return j, errors.Join(err, finish())
}

// awaitJoin waits until a node has all its replicas and serves requests, and records the measurements in j. started
// delivers the time at which the node began to serve. Before that, it may accept connections without responding.
func (b *bencher) awaitJoin(ctx context.Context, p *process, j *Join, started <-chan time.Time) error {
	var first, last, serves, quiet time.Time
	seen := newMoves(p.name, time.Now())
	voters := 0
	read := 0
	counters := map[string]float64{}
	err := watch(ctx, b.w.operator, func(s domain.ClusterStatus) string {
		now := time.Now()
		seen.observe(s, now)
		placed, have := replicasOf(s, p.name)
		if placed > 0 && first.IsZero() {
			first = now
		}
		if have != voters {
			voters = have
			last = now
		}
		if serves.IsZero() {
			select {
			case serves = <-started:
			default:
			}
		}
		if !serves.IsZero() && read != voters {
			read, counters = voters, p.scrapeMetrics()
		}
		if left := unsettled(s, len(b.f.nodes)); left != "" || have == 0 || have != placed || serves.IsZero() {
			quiet = time.Time{}
			return fmt.Sprintf("%s has %d of %d replicas. %s", p.name, have, placed, left)
		}
		if quiet.IsZero() {
			quiet = now
		}
		if now.Sub(quiet) < quietFor {
			return "waiting for further replica moves"
		}
		return ""
	})
	if err != nil {
		return err
	}
	j.Serves = serves.Sub(first).Seconds()
	if copied := time.UnixMicro(int64(counters[metricCopiedAt] * 1e6)); copied.After(last) {
		last = copied
	}
	j.fill(voters, last.Sub(first), counters)
	j.Moves = seen.all()
	j.Leaders = seen.changes
	j.Steps = steps(j.Moves)
	return nil
}

// replicasOf counts a node's replicas and the voters among them, excluding the control group.
func replicasOf(s domain.ClusterStatus, node string) (placed, voters int) {
	for _, g := range s.Groups {
		for _, r := range g.Replicas {
			if r.Node != node || g.Service == domain.ServiceControl {
				continue
			}
			placed++
			if r.Stage == domain.StageVoter {
				voters++
			}
		}
	}
	return placed, voters
}

// extraCPUSeconds returns the CPU-seconds that the servers used in a phase, minus what its requests would have cost in
// an earlier phase.
func extraCPUSeconds(before, during Figures) float64 {
	return during.cpuSeconds() - ratio(during.Accepted, before.PerCPUSecond)
}

// fill computes the figures from the new node's counters, as read after it received its last replica.
func (j *Join) fill(replicas int, took time.Duration, c map[string]float64) {
	const mb = 1e6
	j.Replicas, j.Seconds = replicas, took.Seconds()
	j.Snapshots = c[metricSnapshots]
	j.SnapshotMB = c[metricSnapshotBytes] / mb
	j.QueryMB = c[metricCopiedBytes] / mb
	j.MB = j.SnapshotMB + j.QueryMB + c[metricLogBytes]/mb
	j.MBPerSecond = ratio(j.MB, j.Seconds)
	j.StreamPerSecond = ratio(j.SnapshotMB, c[metricSnapshotSeconds])
	j.RestorePerSec = ratio(j.SnapshotMB, c[metricRestoreSeconds])
}

func ratio(a, b float64) float64 {
	if b == 0 {
		return 0
	}
	return a / b
}
