package rollout

import (
	"context"
	"errors"
	"sync"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/hosttest"
)

// OpenController starts a node and returns its controller. main_test.go sets it: only the external test package may
// import package node.
var OpenController func(t *testing.T) *Controller

// gatedEngine blocks in Compile until the context ends.
type gatedEngine struct {
	domain.RuleEngine
	entered chan struct{}
}

func (e *gatedEngine) Compile(ctx context.Context, d domain.Digest) error {
	close(e.entered)
	<-ctx.Done()
	return ctx.Err()
}

// Compiling an interrupted upload does not block the leader's loop, and ends with the node.
func TestTakingUpHoldsNothingUp(t *testing.T) {
	c := OpenController(t)
	d := domain.DigestOf(hosttest.HoldAll)
	c.uploads.begin(d) // the node's own loop leaves it alone
	if _, _, err := c.control.Register(t.Context(), domain.UploadPlugin{By: System, Name: "links", Module: hosttest.HoldAll}); err != nil {
		t.Fatal(err)
	}
	e := &gatedEngine{c.engine, make(chan struct{})}
	rounds := make(chan struct{})
	ctx, cancel := context.WithCancel(t.Context())
	m := &Controller{control: c.control, registry: c.registry,
		moderation: c.moderation, engine: e, console: c.console, shards: 1, log: c.log, now: c.now,
		jobs: c.jobs,
		leads: func() bool {
			select {
			case rounds <- struct{}{}:
			case <-ctx.Done():
			}
			return true
		}}
	m.seeded.Store(true)
	var run sync.WaitGroup
	run.Go(func() { m.Run(ctx) })
	late := time.After(time.Minute)
	after := 0
	for entered := e.entered; after < 2; {
		select {
		case <-entered:
			entered = nil
		case <-rounds:
			if entered == nil {
				after++
			}
		case <-late:
			t.Error("the leader's loop stands still")
			after = 2
		}
	}
	cancel()
	run.Wait()
}

// A generation that cannot be prepared is retried every two seconds, but logged only once.
func TestFailedPreparationIsNewsOnce(t *testing.T) {
	var m Controller
	for i, tc := range []struct {
		generation uint64
		err        error
		news       bool
	}{
		{1, nil, true}, {2, errors.New("no room"), true}, {2, domain.Wrap("host.Prepare", errors.New("no room")), false}, {3, errors.New("no room"), true}, {3, errors.New("no room"), false},
		{3, nil, true}, {4, errors.New("no room"), true},
	} {
		if news := m.note(tc.generation, tc.err); news != tc.news {
			t.Errorf("step %d is news: %v", i, news)
		}
		if have, failure := m.Prepared(); (failure == "") != (tc.err == nil) || have == tc.generation != (tc.err == nil) {
			t.Errorf("step %d: generation %d, %q", i, have, failure)
		}
	}
}
