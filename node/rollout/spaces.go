package rollout

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"ticketing/actors/control"
	"ticketing/actors/moderation"
	"ticketing/domain"
)

// The intervals of the periodic tasks that the leader of control runs for spaces.
const (
	restEvery   = time.Minute // rules that have been idle this long are unloaded
	expireEvery = time.Hour
)

// Spaces serves the control service's spaces to the gateway, and distributes them to the moderation shards.
type Spaces struct {
	*control.Directory
	rules *Controller
}

var _ domain.SpaceService = Spaces{}

// NewSpaces returns the space service of a node.
func NewSpaces(c *Controller) Spaces { return Spaces{control.NewDirectory(c.control), c} }

// ChangeSpace implements domain.SpaceService.
func (s Spaces) ChangeSpace(ctx context.Context, c domain.ChangeSpace) (domain.Space, error) {
	space, err := s.Directory.ChangeSpace(ctx, c)
	if err == nil {
		s.spreadNow(ctx)
	}
	return space, err
}

// Rules implements domain.SpaceService.
func (s Spaces) Rules(slug string) domain.PluginService { return spaceRules{s.rules, s, slug} }

// spreadNow makes a committed change apply to the next item. If a shard does not respond, Run retries later.
func (s Spaces) spreadNow(ctx context.Context) {
	if err := s.Distribute(ctx); err != nil {
		s.rules.log.Warn("space change committed, but not yet distributed to all shards", "error", err)
	}
}

// Distribute sends every moderation shard the spaces that have changed since its last update, and the versions that
// must not run because they are quarantined or unsigned.
func (s Spaces) Distribute(ctx context.Context) error {
	m := s.rules
	versions, err := m.control.Versions(ctx)
	if err != nil {
		return err
	}
	var barred []domain.Digest
	for i := range versions {
		if v := &versions[i]; v.State == domain.VersionQuarantined || (v.State.Runnable() && m.policy.Lacks(v)) {
			barred = append(barred, v.Digest)
		}
	}
	return s.eachShard(func(i int) error {
		mark, err := m.moderation.SpacesMark(ctx, i)
		for err == nil {
			take := moderation.TakeSpaces{Since: mark.Changed, Barred: barred}
			take.Spaces, err = m.control.SpacesSince(ctx, mark.Changed)
			if err != nil || (len(take.Spaces) == 0 && slices.Equal(mark.Barred, barred)) {
				break
			}
			for _, space := range take.Spaces {
				for n := range space.Rules {
					space.Rules[n].Limits = spaceLimits(&space.Rules[n])
				}
			}
			mark, err = m.moderation.TakeSpaces(ctx, i, take)
		}
		return err
	})
}

func (s Spaces) eachShard(do func(index int) error) error {
	errs := make([]error, s.rules.shards)
	var wg sync.WaitGroup
	for i := range errs {
		wg.Go(func() { errs[i] = do(i) })
	}
	wg.Wait()
	return cmp.Or(errs...)
}

func (s Spaces) rest(ctx context.Context) error {
	return s.eachShard(func(i int) error { return s.rules.moderation.Rest(ctx, i) })
}

func (s Spaces) expire(ctx context.Context) error {
	if err := s.Distribute(ctx); err != nil { // a shard must not purge by an outdated retention period
		return err
	}
	return s.rules.moderation.Expire(ctx, s.rules.now())
}

// Run keeps the directory of spaces current until ctx ends. On the leader of control, it also runs the periodic tasks.
func (s Spaces) Run(ctx context.Context) {
	var wg sync.WaitGroup
	wg.Go(func() { s.Follow(ctx) })
	wg.Go(func() { s.repeat(ctx, reconcileEvery, "failed to distribute spaces to all shards", s.Distribute) })
	wg.Go(func() { s.repeat(ctx, restEvery, "failed to unload idle space rules", s.rest) })
	wg.Go(func() { s.repeat(ctx, expireEvery, "failed to delete content past its retention period", s.expire) })
	wg.Wait()
}

// repeat runs a task when this node becomes the leader, and then at an interval. It retries a failure sooner.
func (s Spaces) repeat(ctx context.Context, every time.Duration, failure string, do func(context.Context) error) {
	for wait := reconcileEvery; ; {
		select {
		case <-ctx.Done():
			return
		case <-time.After(wait):
		}
		wait = reconcileEvery
		if !s.rules.leads() || !s.Any() {
			continue
		}
		switch err := do(ctx); {
		case err == nil:
			wait = every
		case ctx.Err() == nil && domain.KindOf(err) != domain.Unavailable: // a missing leader is logged elsewhere
			s.rules.log.Error(failure, "error", err)
		}
	}
}
