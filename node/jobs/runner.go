// Package jobs has a node's background jobs: erasures, imports, recalls and notification emails.
// [Run] is their common loop, and [Guard] stops a stored job that keeps crashing nodes.
package jobs

import (
	"context"
	"log/slog"
	"time"

	"ticketing/actors/control"
	"ticketing/actors/moderation"
	"ticketing/actors/query"
	"ticketing/actors/users"
	"ticketing/domain"
	"ticketing/node/images"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// Runner has what the jobs need from their node. Do not change a field after starting a job that uses it, except in
// [Runner.Interrupt].
type Runner struct {
	Log     *slog.Logger
	Now     func() time.Time
	Go      func(func()) // starts a goroutine that the node waits for when it stops
	Guard   *Guard
	DataDir string
	Shards  int

	Format       func() int  // the cluster format
	LeadsControl func() bool // this node leads the control service
	CatchingUp   func() bool // the read model has not caught up since it was opened
	// CaughtUp waits until the read model has the events of all reachable logs, and AwaitCurrent until a read model has
	// those of all logs. Patience limits CaughtUp where a job can try again.
	CaughtUp     func(context.Context) error
	AwaitCurrent func(context.Context, func(context.Context, query.Source, query.Cursor) error) error
	Patience     time.Duration

	System     *system.System
	Control    control.Client
	Moderation moderation.Client
	Users      users.Client
	Posts      domain.PostService
	Spaces     domain.SpaceService
	Models     domain.ModelService
	Images     *images.Service
	Feeds      Feeds

	Query     *query.Projection
	ReadModel ReadModel // follows Query when that is replaced
	Gateway   Gateway

	erasureBegun chan struct{} // wakes the erasure job
	imagesErased chan struct{} // wakes the image cleanup
	started      startedJobs
	round        round
}

// ReadModel is the read model that serves requests.
type ReadModel interface {
	domain.QueryService
	domain.QueueQuery
	domain.PageLinkQuery
	ContentErasures(context.Context) ([]domain.ErasureProgress, error)
	OwnItemIDs(author domain.ID, kind domain.ItemKind, p domain.Page) (ids []domain.ID, next string, err error)
	StaleBans() ([]domain.Sanction, error)
	SuspendedAccounts(at time.Time) ([]domain.ID, error)
	WaitFor(context.Context, query.Source, query.Cursor) error
}

// Feeds reads the event logs of shards on any node.
type Feeds interface {
	Poll(ctx context.Context, producer string, index int, c shard.Consumer, after shard.Cursor, durable uint64,
		wait time.Duration) ([]domain.Event, shard.Cursor, error)
	Window(ctx context.Context, producer string, index int, since time.Time) (from, head shard.Cursor, err error)
}

// Gateway has the work that needs the gateway's renderers and importers.
type Gateway interface {
	RunImportJob(ctx context.Context, tempDir string) (bool, error)
	RecordHolders(ctx context.Context) error
	AlertLastResort(ctx context.Context) error
	QueueEmails(ctx context.Context, events []domain.Event) error
	QueueNoticeEmails(ctx context.Context, ticket domain.ID) error
}

// NewRunner completes a runner whose exported fields are set.
func NewRunner(r *Runner) *Runner {
	r.erasureBegun = make(chan struct{}, 1)
	r.imagesErased = make(chan struct{}, 1)
	return r
}

// Start runs jobs until ctx ends.
func (r *Runner) Start(ctx context.Context, jobs ...Job) {
	for _, j := range jobs {
		j = r.started.add(j)
		r.Go(func() { r.run(ctx, j) })
	}
}

// StartOnLeader runs a job, after one interval, whenever this node leads the control service.
func (r *Runner) StartOnLeader(ctx context.Context, j Job) {
	j.Ready = r.LeadsControl
	j = r.started.add(j)
	r.Go(func() {
		j.rest(ctx, time.Now().Add(j.Every), nil)
		r.run(ctx, j)
	})
}

func (r *Runner) run(ctx context.Context, j Job) {
	r.Interruptible(ctx, func(ctx context.Context) { Run(ctx, r.Log, j) })
}
