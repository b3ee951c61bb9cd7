// Package hashlists keeps this node's copies of the image hash lists, matches images against them, and computes their
// changes. The control service stores each list as a log, which a copy follows.
package hashlists

import (
	"context"
	"log/slog"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/internal/images/hashlist"
)

const (
	// leaderPatience is how long a lookup waits for the control service's leader, which covers an election.
	leaderPatience = 2 * time.Second
	// leaderPause is how long lookups then use this node's replica without asking.
	leaderPause  = 5 * time.Second
	refreshEvery = 5 * time.Second
)

// Service implements [domain.ImageMatcher] and [domain.HashListService].
type Service struct {
	control control.Client
	log     *slog.Logger

	maxBytes int64       // of all lists; 0 is no limit
	growing  sync.Mutex  // keeps imports into different lists from passing the check of maxBytes together
	warned   atomic.Bool // that the lists exceed maxBytes

	askAfter atomic.Int64 // in Unix milliseconds; see leaderPause

	mu     sync.Mutex
	copies map[domain.ID]*listCopy // guarded by mu
}

var (
	_ domain.ImageMatcher    = (*Service)(nil)
	_ domain.HashListService = (*Service)(nil)
)

// New returns a service without copies. maxBytes is the lists' share of the memory limit, or 0.
func New(c control.Client, maxBytes int64, log *slog.Logger) *Service {
	return &Service{control: c, maxBytes: maxBytes, log: log, copies: map[domain.ID]*listCopy{}}
}

// A listCopy is the content of a list at one version.
type listCopy struct {
	space   string
	writing sync.Mutex // keeps this node's changes from competing with each other

	mu      sync.RWMutex
	list    hashlist.List          // guarded by mu
	version uint64                 // guarded by mu
	log     []control.HashLogEntry // guarded by mu; since the last snapshot that this node knows
}

func (s *Service) copyOf(l *domain.HashList) *listCopy {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.copies[l.ID] == nil {
		s.copies[l.ID] = &listCopy{space: l.Space}
	}
	return s.copies[l.ID]
}

// read calls fn with this node's copy of a list, at l's version or a later one.
func (s *Service) read(ctx context.Context, l *domain.HashList, fn func(*listCopy)) error {
	c := s.copyOf(l)
	c.mu.RLock()
	if c.version < l.Version {
		c.mu.RUnlock()
		if err := s.catchUp(ctx, l, c); err != nil {
			return err
		}
		c.mu.RLock()
	}
	defer c.mu.RUnlock()
	fn(c)
	return nil
}

func (s *Service) catchUp(ctx context.Context, l *domain.HashList, c *listCopy) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	err := s.follow(ctx, l, c, l.Version)
	if s.mayIndex(l, c.list.Len()) {
		c.list.BuildIndex()
	}
	return err
}

// follow applies the log to a copy up to a version. A compaction may take the copy beyond that version.
func (s *Service) follow(ctx context.Context, l *domain.HashList, c *listCopy, version uint64) error {
	for c.version < version {
		page, err := s.control.HashLog(ctx, l, c.version)
		for i := 0; err == nil && i < len(page) && c.version < version; i++ {
			err = s.apply(ctx, l, c, &page[i])
		}
		if err != nil {
			return domain.Wrap("hashlists.follow", err)
		}
	}
	return nil
}

func (s *Service) apply(ctx context.Context, l *domain.HashList, c *listCopy, e *control.HashLogEntry) error {
	var change hashlist.Change
	if e.Size > 0 {
		data, err := s.control.HashChangeData(ctx, l, e)
		if err != nil {
			return err
		}
		if change, err = hashlist.DecodeChange(data); err != nil {
			return err
		}
	}
	if e.Snapshot {
		c.list = hashlist.List{}
		c.log = nil
	}
	c.list.Apply(&change)
	c.version, c.log = e.Version, append(c.log, *e)
	return nil
}

// MatchImages implements [domain.ImageMatcher].
func (s *Service) MatchImages(ctx context.Context, space string, images []domain.Image) error {
	if len(images) == 0 {
		return nil
	}
	return retry(ctx, func() error {
		lists, err := s.currentLists(ctx, space)
		for i := range images {
			images[i].Matches = nil
		}
		for i := 0; err == nil && i < len(lists); i++ {
			err = s.read(ctx, &lists[i], func(c *listCopy) { c.match(&lists[i], images) })
		}
		return err
	})
}

// MatchRestrictedNow implements [domain.ImageMatcher].
func (s *Service) MatchRestrictedNow(space string, images []domain.Image) (applies bool) {
	lists, known := s.control.LocalHashLists(space)
	for i := range lists {
		if l := &lists[i]; l.Restricted {
			applies = true
			if c := s.copyOf(l); c.mu.TryRLock() {
				c.match(l, images)
				c.mu.RUnlock()
			}
		}
	}
	return applies || !known
}

func (c *listCopy) match(l *domain.HashList, images []domain.Image) {
	for i := range images {
		if m, found := c.list.Match(&images[i]); found {
			m.List = l.Name
			m.Space = l.Space
			m.Version = c.version
			m.Restricted = l.Restricted
			m.Action = l.Action
			images[i].Matches = append(images[i].Matches, m)
		}
	}
}

// currentLists asks the leader for the versions of a space's lists, so that no acknowledged change is missed. Without
// a leader no list can change, and this node's replica answers.
func (s *Service) currentLists(ctx context.Context, space string) ([]domain.HashList, error) {
	if time.Now().UnixMilli() >= s.askAfter.Load() {
		asking, cancel := context.WithTimeout(ctx, leaderPatience)
		defer cancel()
		lists, err := s.control.HashLists(asking, space)
		if err == nil || ctx.Err() != nil {
			return lists, domain.Wrap("hashlists.currentLists", err)
		}
		s.askAfter.Store(time.Now().Add(leaderPause).UnixMilli())
	}
	if lists, ok := s.control.LocalHashLists(space); ok {
		return lists, nil
	}
	return nil, domain.Errorf(domain.Unavailable, "The image hash lists cannot be read at the moment.")
}

const (
	maxAttempts = 100
	backoffStep = 2 * time.Millisecond
)

// retry repeats an operation that a change by another node has overtaken. It waits for a random time, because the node
// that has just won would otherwise win again.
func retry(ctx context.Context, attempt func() error) error {
	for n := 1; ; n++ {
		err := attempt()
		if domain.KindOf(err) != domain.Conflict || n == maxAttempts {
			return err
		}
		select {
		case <-ctx.Done():
			return err
		case <-time.After(rand.N(time.Duration(n) * backoffStep)):
		}
	}
}

// Run loads the server-wide lists and keeps all copies current, so that requests rarely wait for an index. It frees
// the copies of deleted lists. It returns when ctx ends.
func (s *Service) Run(ctx context.Context) {
	tick := time.NewTicker(refreshEvery)
	defer tick.Stop()
	for {
		s.refresh(ctx)
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
	}
}

func (s *Service) refresh(ctx context.Context) {
	s.mu.Lock()
	unlisted := maps.Clone(s.copies)
	s.mu.Unlock()
	spaces := []string{domain.FirstSpace}
	for _, c := range unlisted {
		spaces = append(spaces, c.space)
	}
	slices.Sort(spaces)
	for _, space := range slices.Compact(spaces) {
		lists, ok := s.control.LocalHashLists(space)
		if !ok {
			return
		}
		for i := range lists {
			delete(unlisted, lists[i].ID)
			if err := s.read(ctx, &lists[i], func(*listCopy) {}); err != nil && domain.KindOf(err) == domain.Internal {
				s.log.Error("failed to load a hash list", "space", space, "list", lists[i].Name, "error", err)
			}
		}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	maps.DeleteFunc(s.copies, func(id domain.ID, _ *listCopy) bool { return unlisted[id] != nil })
}
