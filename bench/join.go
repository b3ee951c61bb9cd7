package bench

import (
	"context"
	"errors"
	"fmt"
	"time"

	"ticketing/domain"
)

// Join is what happened when one more node joined a cluster under load.
type Join struct {
	Replicas int `json:"replicas"` // that it has got, without control's
	// from its first replica's placing until all vote and it has its copy of query
	Seconds float64 `json:"seconds"`
	Serves  float64 `json:"serves"` // seconds from its first replica's placing until it answers people
	// received meanwhile: snapshots, states for the copy of query, and entries, of which some are the load's
	MB              float64 `json:"mb"`
	MBPerSecond     float64 `json:"mbPerSecond"`     //
	Snapshots       float64 `json:"snapshots"`       // that it received
	SnapshotMB      float64 `json:"snapshotMB"`      //
	QueryMB         float64 `json:"queryMB"`         // of states for the copy of query
	StreamPerSecond float64 `json:"streamPerSecond"` // MB/s of one snapshot stream, from its beginning to its check
	RestorePerSec   float64 `json:"restorePerSec"`   // MB/s of putting a received snapshot in the state's place
	Steps           Steps   `json:"steps"`           // how long the parts of a move took
	Moves           []Move  `json:"moves"`           //
	// of all servers, beyond what the load took before: the joined node's start and copy of query, too
	CPUSeconds float64 `json:"cpuSeconds"`
	Leaders    int     `json:"leaders"` // how often a shard got another leader meanwhile
	Before     Phase   `json:"before"`  // the same load without a joining node
	During     Phase   `json:"during"`
}

// join lets a further node join while comments are written, in an open loop at a rate or, if it is 0, in a closed one.
// What people wait for meanwhile is compared with the same load just before: an earlier phase may still have had the
// compactions of what was stored first beside it.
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
			// It gets replicas long before it listens.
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
			finish = b.profile(ctx, "join-", b.o.Duration) // it may last longer than the join
			err := b.received(joining, p, j, started)
			for range started { // a server that is being started must not be left behind
			}
			return errors.Join(err, context.Cause(joining))
		},
	})
	j.CPUSeconds = beyond(j.Before.Figures, j.During.Figures)
	return j, errors.Join(err, finish())
}

// received waits until a node has all its replicas and serves, and notes what that took. started says when it began to
// serve: before, it may accept a connection and not answer.
func (b *bencher) received(ctx context.Context, p *process, j *Join, started <-chan time.Time) error {
	var first, last, serves, quiet time.Time
	seen := newMoves(p.name, time.Now())
	voters := 0
	read := 0
	counters := map[string]float64{}
	err := watch(ctx, b.w.operator, func(s domain.ClusterStatus) string {
		now := time.Now()
		seen.look(s, now)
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
			read, counters = voters, p.read()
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

// replicasOf counts a node's replicas, without control's, and those of them that vote.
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

// beyond returns the processor time that the servers used in a phase beyond what its requests would
// have cost in an earlier one.
func beyond(before, during Figures) float64 {
	return during.cpuSeconds() - ratio(during.Accepted, before.PerCPUSecond)
}

// fill computes the figures from the joined node's counters when it had its last replica.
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
