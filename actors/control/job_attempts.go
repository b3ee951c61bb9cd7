package control

import (
	"context"
	"maps"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// tableJobs has one key, whose value is a [JobTable]. It has only the jobs that are running or were interrupted.
const tableJobs = 'J'

const (
	// jobErrorInterval is the least time between two errors that count, so that a short outage stops no job.
	jobErrorInterval = time.Minute
	// jobRecordTTL is how long an unused record is kept. Its job may have been canceled after an interruption.
	jobRecordTTL = 7 * 24 * time.Hour
)

// JobTable has the attempts of background jobs, by job ID.
type JobTable map[string]JobRecord

// JobRecord lists a job's attempts since its last progress that are running, crashed or failed.
type JobRecord struct {
	Job       domain.Job   `cbor:"1,keyasint"`
	Stage     string       `cbor:"2,keyasint,omitempty"` // Job.Stage, which JSON omits
	Position  uint64       `cbor:"3,keyasint,omitempty"` // the furthest in the stage
	Attempts  []JobAttempt `cbor:"4,keyasint,omitempty"`
	UpdatedAt time.Time    `cbor:"5,keyasint"`
	Stopped   bool         `cbor:"6,keyasint,omitempty"`
}

// JobAttempt is one run of a job.
type JobAttempt struct {
	Runner string    `cbor:"1,keyasint"` // unique to a process
	Node   string    `cbor:"2,keyasint"`
	At     time.Time `cbor:"3,keyasint"`
	Error  string    `cbor:"4,keyasint,omitempty"` // empty while it runs, and if its process died
}

// JobAction is what an [UpdateJobs] does.
type JobAction uint8

// The actions. Their numbers are on the wire.
const (
	// JobBegin adds the attempt, or stops a job that has too many. Of several jobs, one that was interrupted before
	// begins alone, so that it cannot take the others down with it.
	JobBegin JobAction = iota + 1
	// JobAdvance forgets the earlier attempts if Position is new.
	JobAdvance
	// JobEnd removes the runner's attempt, or keeps it with its Error.
	JobEnd
	// JobForget deletes the records.
	JobForget
	// JobLeave removes the running attempts of a runner that shuts down, from all jobs.
	JobLeave
)

// UpdateJobs changes a [JobTable].
type UpdateJobs struct {
	domain.Meta `cbor:"1,keyasint"`
	Action      JobAction    `cbor:"2,keyasint"`
	Jobs        []domain.Job `cbor:"3,keyasint,omitempty"`
	Attempt     JobAttempt   `cbor:"4,keyasint"`
	Position    uint64       `cbor:"5,keyasint,omitempty"`
}

// Apply changes the table. For JobBegin, it returns the records of the jobs that have begun or are stopped.
func (t JobTable) Apply(c *UpdateJobs, now time.Time) []JobRecord {
	maps.DeleteFunc(t, func(_ string, r JobRecord) bool { return !r.Stopped && now.Sub(r.UpdatedAt) > jobRecordTTL })
	attempt := c.Attempt
	attempt.At = now
	switch c.Action {
	case JobBegin:
		return t.begin(c.Jobs, attempt)
	case JobLeave:
		for id := range t {
			t.update(id, &UpdateJobs{Action: JobEnd}, attempt)
		}
	default:
		for _, job := range c.Jobs {
			t.update(job.ID, c, attempt)
		}
	}
	return nil
}

func (t JobTable) begin(jobs []domain.Job, attempt JobAttempt) []JobRecord {
	var fresh, interrupted, stopped []JobRecord
	for _, job := range jobs {
		r, ok := t[job.ID]
		if !ok || r.Stage != job.Stage {
			r = JobRecord{Job: job, Stage: job.Stage}
		}
		r.Attempts = without(r.Attempts, attempt.Runner)
		switch {
		case r.Stopped:
			stopped = append(stopped, r)
		case len(r.Attempts) >= domain.MaxJobAttempts:
			r.Stopped = true
			r.UpdatedAt = attempt.At
			t[job.ID] = r
			stopped = append(stopped, r)
		case len(r.Attempts) > 0:
			interrupted = append(interrupted, r)
		default:
			fresh = append(fresh, r)
		}
	}

	if len(interrupted) > 0 {
		fresh = interrupted[:1]
	}
	for i := range fresh {
		r := &fresh[i]
		r.Attempts = append(r.Attempts, attempt)
		r.UpdatedAt = attempt.At
		t[r.Job.ID] = *r
	}
	return append(fresh, stopped...)
}

func (t JobTable) update(id string, c *UpdateJobs, attempt JobAttempt) {
	r, ok := t[id]
	others := without(r.Attempts, attempt.Runner)
	recent := func(a JobAttempt) bool { return a.Error != "" && attempt.At.Sub(a.At) < jobErrorInterval }
	switch {
	case c.Action == JobForget:
		delete(t, id)
		return
	case !ok || len(others) == len(r.Attempts): // the runner has no attempt
		return
	case c.Action == JobAdvance && c.Position > r.Position:
		r.Position = c.Position
		r.Attempts = []JobAttempt{attempt}
	case c.Action == JobEnd && attempt.Error != "" && !slices.ContainsFunc(others, recent):
		r.Attempts = append(others, attempt)
	case c.Action == JobEnd:
		r.Attempts = others
	}

	r.UpdatedAt = attempt.At
	r.Stopped = r.Stopped && len(r.Attempts) >= domain.MaxJobAttempts
	t[id] = r
	if len(r.Attempts) == 0 && r.Position == 0 {
		delete(t, id)
	}
}

// without returns the attempts other than the one that a runner is running.
func without(attempts []JobAttempt, runner string) []JobAttempt {
	return slices.DeleteFunc(slices.Clone(attempts),
		func(a JobAttempt) bool { return a.Runner == runner && a.Error == "" })
}

func jobHandlers() []shard.Handler {
	return []shard.Handler{shard.Command(opUpdateJobs, updateJobs), shard.Query(opJobs, readJobs)}
}

func readJobs(v *shard.View, _ *nothing) (JobTable, error) {
	var stored JobTable
	v.Get(at(tableJobs), &stored)
	t := JobTable{}
	maps.Copy(t, stored)
	return t, nil
}

func updateJobs(tx *shard.Tx, c *UpdateJobs) ([]JobRecord, error) {
	t, _ := readJobs(&tx.View, nil)
	records := t.Apply(c, tx.At())
	if len(t) == 0 {
		tx.Delete(at(tableJobs))
	} else {
		tx.Put(at(tableJobs), t)
	}
	return records, nil
}

// UpdateJobs applies a change to the cluster's [JobTable].
func (c Client) UpdateJobs(ctx context.Context, cmd UpdateJobs) ([]JobRecord, error) {
	records, _, err := system.Command[[]JobRecord](ctx, c.sys, Name, 0, opUpdateJobs, &cmd)
	return records, err
}

// Jobs returns the cluster's [JobTable] from this node's replica, or nil.
func (c Client) Jobs() JobTable {
	if a := c.sys.Shard(Name, 0).Local(); a != nil {
		if t, err := a.Stale(opJobs, &nothing{}); err == nil {
			return t.(JobTable)
		}
	}
	return nil
}
