package node

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"ticketing/actors/query"
	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
)

// fallbackProjection is the read model that an older release has left. It serves reads while the new one is built.
type fallbackProjection struct {
	projection
	scratch *store.Scratch
	giveUp  context.CancelFunc
}

// Load implements shard.Projection. It abandons the fallback, which lacks a shard and would itself need a rebuild.
func (s *fallbackProjection) Load(string, int, []domain.Event) error {
	s.giveUp()
	return context.Canceled
}

// Loaded implements shard.Projection.
func (s *fallbackProjection) Loaded(producer string, index int, _ shard.Cursor) error {
	return s.Load(producer, index, nil)
}

// queryOptions returns the options of the read model, and of the old one that serves during a rebuild.
func (n *Node) queryOptions() []query.Option {
	return []query.Option{query.WithSpaceRoles(n.spaces), query.WithClock(n.opts.Now),
		query.WithEvidence(n.evaluatedText), query.WithDecisions(n.decisionsAbout),
		query.WithPublicSpaces(n.spaces.IsPublic),
		query.WithCacheMemory(n.opts.Memory.maxReadCaches()), query.WithCounter(n.store.Counter(queryFolder()))}
}

// openQuery opens the read model. If that must be built first and an older release has left one, the older one serves
// reads until the new one has caught up.
func (n *Node) openQuery(running context.Context) (err error) {
	if n.query, err = query.Open(n.store.State(queryFolder()), n.queryOptions()...); err != nil {
		return err
	}
	defer n.readModelOpen.Store(true)
	old, err := n.openFallback()
	if err != nil {
		n.log.Warn("old read model cannot serve requests during the rebuild", "error", err)
	}
	if old == nil {
		n.readModel = &servedModel{Relay: query.NewRelay(n.query)}
		n.pruneOldQueries()
		return nil
	}
	n.readModel = &servedModel{Relay: query.NewRelay(old.Projection)}
	n.log.Info("rebuilding the read model; serving from the old one meanwhile")
	n.running.Go(func() {
		began := time.Now()
		built := n.runFallback(running, old)
		var err error
		n.withQuery(func() { err = n.readModel.HandOver(n.query) })
		if err := errors.Join(err, old.scratch.Close()); err != nil {
			n.log.Warn("failed to delete old read model", "err", err)
		}
		if built && n.store.FlushState(queryFolder()) == nil { // else the next start needs the old one
			n.log.Info("switched to the rebuilt read model", "took", time.Since(began))
			n.pruneOldQueries()
		}
	})
	return nil
}

// openFallback opens the newest read model of another release. It returns nil if none exists or none is needed.
func (n *Node) openFallback() (*fallbackProjection, error) {
	others, err := n.otherQueries()
	if err != nil || len(others) == 0 || n.complete(n.query) {
		return nil, err
	}
	scratch, err := n.store.Scratch(others[0])
	if err != nil {
		return nil, err
	}
	p, err := query.OpenOlder(scratch.DB, n.queryOptions()...)
	if err != nil {
		return nil, errors.Join(err, scratch.Close())
	}
	old := projection{Projection: p, throttle: n.throttle, arriving: n.contentArriving}
	return &fallbackProjection{projection: old, scratch: scratch}, nil
}

// complete reports whether a projection has a cursor for each of its sources.
func (n *Node) complete(p *query.Projection) bool {
	return !slices.ContainsFunc(n.sources(), func(s query.Source) bool {
		_, begun := p.Cursor(s)
		return !begun
	})
}

// runFallback keeps the old read model up to date until the new one has caught up with it, and reports whether that
// happened. Reads therefore never go back in time at the switch.
func (n *Node) runFallback(running context.Context, old *fallbackProjection) (built bool) {
	following, stop := context.WithCancel(running)
	old.giveUp = stop
	var followers sync.WaitGroup
	for _, s := range n.sources() {
		followers.Go(func() {
			defer stop()
			if err := shard.Follow(following, old, queryName, feeds{n}, s.Service, s.Shard, n.log); err != nil {
				n.log.Warn("old read model cannot serve requests during the rebuild", "error", err)
			}
		})
	}
	if n.awaitRebuild(following, old) { // twice, so that the old one is frozen only briefly
		built = n.awaitRebuild(following, old)
	}
	stop()
	followers.Wait()
	return built && n.awaitRebuild(running, old)
}

// awaitRebuild waits until the new read model has reached the old one's cursors. It reports false if ctx ends first.
func (n *Node) awaitRebuild(ctx context.Context, old *fallbackProjection) bool {
	for _, s := range n.sources() {
		var err error
		at, _ := old.Projection.Cursor(s)
		n.background.Interruptible(ctx, func(ctx context.Context) { err = n.query.WaitFor(ctx, s, at) })
		if err != nil {
			return false
		}
	}
	return true
}
