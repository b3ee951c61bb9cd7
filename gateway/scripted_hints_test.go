package gateway

import (
	"context"
	"slices"
	"strconv"
	"sync"
	"testing"

	"ticketing/domain"
)

// scriptedHints replaces the read model's hints with those that a test publishes, for exact batches, floods and a
// panic. Every watch gets every hint. An event ID is the number of hints so far.
type scriptedHints struct {
	domain.QueryService

	mu      sync.Mutex
	hints   []domain.Hint
	wake    chan struct{} // closed by the next hint
	watches int           // currently open
}

func newScriptedSite(t *testing.T) (*site, *scriptedHints) {
	t.Helper()
	n := newNode(t)
	hints := &scriptedHints{QueryService: n.Query, wake: make(chan struct{})}
	n.Query = hints
	return newSiteOf(t, n), hints
}

func (s *scriptedHints) publish(hints ...domain.Hint) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.hints = append(s.hints, hints...)
	close(s.wake)
	s.wake = make(chan struct{})
}

func (s *scriptedHints) openWatches() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.watches
}

func (s *scriptedHints) Watch(_ domain.Interest, after string) (domain.Watch, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	at := len(s.hints)
	if after != "" {
		var err error
		if at, err = strconv.Atoi(after); err != nil || at < 0 {
			return nil, domain.InvalidField("Last-Event-ID", "This is not an event ID.")
		}
	}

	s.watches++
	return &scriptedWatch{s, at}, nil
}

type scriptedWatch struct {
	script *scriptedHints
	at     int
}

// Next panics at a hint without a kind.
func (w *scriptedWatch) Next(ctx context.Context) (domain.Changes, error) {
	for {
		c, wake := w.take()
		switch {
		case slices.ContainsFunc(c.Hints, func(h domain.Hint) bool { return h.Kind == 0 }):
			panic("a hint without a kind")
		case c.Reset || len(c.Hints) > 0:
			return c, nil
		}

		select {
		case <-wake:
		case <-ctx.Done():
			return c, ctx.Err()
		}
	}
}

// take returns the hints since the last call.
func (w *scriptedWatch) take() (c domain.Changes, wake <-chan struct{}) {
	s := w.script
	s.mu.Lock()
	defer s.mu.Unlock()
	c = domain.Changes{At: strconv.Itoa(len(s.hints)), Reset: w.at > len(s.hints)}
	if !c.Reset {
		c.Hints = slices.Clone(s.hints[w.at:])
	}
	w.at = len(s.hints)
	return c, s.wake
}

func (w *scriptedWatch) Close() {
	w.script.mu.Lock()
	defer w.script.mu.Unlock()
	w.script.watches--
}
