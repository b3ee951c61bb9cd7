package node

import (
	"context"
	"errors"
	"fmt"
	"time"

	"golang.org/x/sync/errgroup"

	"ticketing/actors/comments"
	"ticketing/actors/control"
	"ticketing/actors/hooks"
	"ticketing/actors/moderation"
	"ticketing/actors/posts"
	"ticketing/actors/query"
	"ticketing/actors/tickets"
	"ticketing/actors/users"
	"ticketing/domain"
	"ticketing/internal/trace"
	"ticketing/node/backpressure"
	"ticketing/node/credentials"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// serviceSpec describes a replicated service.
type serviceSpec struct {
	name   string
	number int // part of the storage format; must never change
	// guaranteedFrom is the cluster format from which all data has the service, or 0 if it always has; see exists.
	guaranteedFrom int
	shards         int
	spec           func() shard.Spec
}

// services lists the replicated services that this binary knows, control first.
func (n *Node) services() []serviceSpec {
	moderationSpec := func() shard.Spec {
		spec := moderation.New(n.opts.Trace.Engine(n.host), n.raids, n.cfg.Shards, n.log,
			moderation.WithComments(n.storedComment),
			moderation.WithSiteProfiles(n.siteProfiles),
			moderation.WithReplicas(func() []*system.Shard { return n.sys.Shards(moderation.Name) }))
		return wrapSpec(spec, n.opts.wrapModeration)
	}
	commentsSpec := func() shard.Spec { return wrapSpec(comments.New(), n.opts.wrapComments) }
	controlSpec := func() shard.Spec { return control.New(n.rulePolicy()) }
	hooksSpec := func() shard.Spec { return hooks.New(n.cfg.Shards, func() { n.webhooks.News() }) }
	all := []serviceSpec{
		{control.Name, 0, 0, control.Shards, controlSpec},
		{users.Name, 1, 0, n.cfg.Shards, users.New},
		{posts.Name, 2, 0, n.cfg.Shards, posts.New},
		{comments.Name, 3, 0, n.cfg.Shards, commentsSpec},
		{moderation.Name, 4, 0, n.cfg.Shards, moderationSpec},
		{tickets.Name, 5, 0, n.cfg.Shards, func() shard.Spec { return tickets.New(n.raids) }},
		{hooks.Name, 6, domain.FloorFormat, hooks.Shards, hooksSpec},
	}
	all = append(all, auditSpec(all))
	if n.opts.further != nil {
		all = append(all, n.opts.further(n.cfg.Shards)...)
	}
	return all
}

// wrapSpec applies a test's changes to a service, if there are any.
func wrapSpec(spec shard.Spec, wrap func(shard.Spec) shard.Spec) shard.Spec {
	if wrap == nil {
		return spec
	}
	return wrap(spec)
}

// furtherServices returns additional services, given the cluster's shard count.
type furtherServices func(shards int) []serviceSpec

// consumers returns the services that subscribe to a producer, with their shard counts. The producer retains each event
// until all of them have it.
func (n *Node) consumers(producer string) map[string]int {
	shards := map[string]int{}
	for _, s := range n.services() {
		for _, sub := range s.spec().Subscriptions {
			if sub.Producer == producer {
				shards[s.name] = s.shards
			}
		}
	}
	return shards
}

// indexedServices returns the services that have stored indexes to build, with their numbers of shards.
func (n *Node) indexedServices() map[string]int {
	shards := map[string]int{}
	for _, s := range n.services() {
		if spec := s.spec(); spec.Backfills() {
			shards[s.name] = s.shards
		}
	}
	return shards
}

// projected lists the services whose events the read model follows.
var projected = []string{users.Name, posts.Name, comments.Name, tickets.Name}

// followRevocations tells this node's gateway of the sessions that end on any node.
func (n *Node) followRevocations(running context.Context) {
	feed := credentials.Feed{Logs: feeds{n}, Gateway: n.gateway, Now: n.opts.Now, Log: n.log}
	for i := range n.sys.Shards(users.Name) {
		n.running.Go(func() { n.revoked.Follow(running, feed, i) })
	}
}

// awaitQuery records when the node has caught up, and logs the progress until then. Each round fetches the ends of the
// logs again, because the replica that reported an end may be gone, and the remaining ones may have fewer events.
func (n *Node) awaitQuery(running context.Context) {
	for {
		soon, cancel := context.WithTimeout(running, n.opts.patience)
		err := n.caughtUp(soon)
		if err != nil {
			<-soon.Done()
		}
		cancel()
		switch {
		case err == nil:
			n.readModel.outdated.Store(false)
			if n.catchingUp() { // for the first time since the start
				close(n.caught)
			}
			return
		case running.Err() != nil:
			return
		}
		has, _ := n.query.Totals(running) // from memory
		n.log.Info("read model is catching up", "users", has.Users, "posts", has.Posts, "comments", has.Comments, "error", err)
	}
}

// catchingUp reports whether the node has yet to catch up, after its start or a replacement of its read model.
func (n *Node) catchingUp() bool {
	select {
	case <-n.caught:
		return n.readModel.outdated.Load()
	default:
		return true
	}
}

// caughtUp waits until the read model has reached the current end of every log, and the session revocations are loaded.
// A clustered node skips unreachable logs.
func (n *Node) caughtUp(ctx context.Context) error {
	var all errgroup.Group // concurrently, because each unreachable log takes seconds to time out
	for _, s := range n.sources() {
		all.Go(func() error {
			b, err := n.boundsNow(ctx, s.Service, s.Shard)
			if err != nil && n.cfg.Clustered() && ctx.Err() == nil {
				return nil
			}
			if err == nil {
				err = n.readModel.WaitFor(ctx, s, query.Cursor(b.Head))
			}
			if err != nil {
				return fmt.Errorf("the read model has not caught up with %s: %w", system.Name(s.Service, s.Shard), err)
			}
			return nil
		})
	}
	if err := all.Wait(); err != nil {
		return err
	}
	for !n.revoked.Loaded() {
		n.pause(ctx, 5*time.Millisecond)
		if ctx.Err() != nil {
			return errors.New("recent session revocations cannot be read")
		}
	}
	return nil
}

// replayPatience is how long a starting node waits for a leader to respond. After a crash, the leader first replays its
// log.
const replayPatience = 30 * time.Second

// boundsNow returns the bounds of a log according to its leader, because a replica that has just restarted may be
// behind. It settles for any replica's bounds if no leader is known for behindAfter, or if the known leader does not
// respond within replayPatience.
func (n *Node) boundsNow(ctx context.Context, service string, i int) (b logBounds, err error) {
	sh := n.sys.Shard(service, i)
	began := time.Now()
	for led := began; ; n.pause(ctx, 10*time.Millisecond) {
		b, err = feeds{n}.Bounds(ctx, service, i, time.Time{})
		if (err == nil && b.Whole != wholeNo) || ctx.Err() != nil {
			return b, err
		}
		if sh.Leader() != "" {
			led = time.Now()
		}
		if time.Since(led) > behindAfter || time.Since(began) > replayPatience {
			return b, err
		}
	}
}

// projection adapts the read model to shard.Projection, and feeds the tracer and the backpressure throttle.
type projection struct {
	*query.Projection
	trace    *trace.Tracer
	throttle *backpressure.Throttle
	before   func(producer string) // may be nil
	arriving func(producer string, index int, to shard.Cursor)
}

func (p projection) Cursor(producer string, index int) (shard.Cursor, bool) {
	c, ok := p.Projection.Cursor(query.Source{Service: producer, Shard: index})
	return shard.Cursor(c), ok
}

func (p projection) Apply(producer string, index int, from shard.Cursor, evs []domain.Event, to shard.Cursor) error {
	p.arriving(producer, index, to)
	if p.before != nil {
		p.before(producer)
	}
	if done := p.trace.Delivered(producer, queryName, false, evs); done != nil {
		defer done()
	}
	err := p.Projection.Apply(query.Source{Service: producer, Shard: index}, query.Cursor(from), evs, query.Cursor(to))
	if err == nil {
		p.throttle.Observe(evs)
	}
	return err
}

func (p projection) Load(producer string, index int, evs []domain.Event) error {
	p.arriving(producer, index, shard.Cursor{})
	p.throttle.Reset()
	return p.Projection.Load(query.Source{Service: producer, Shard: index}, evs)
}

func (p projection) Loaded(producer string, index int, to shard.Cursor) error {
	p.arriving(producer, index, to)
	return p.Projection.Loaded(query.Source{Service: producer, Shard: index}, query.Cursor(to))
}

// queryName is the read model's name as an event consumer, which has no shards.
const queryName = "query"
