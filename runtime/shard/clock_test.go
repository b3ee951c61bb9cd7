package shard

import (
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/runtime/store"
)

const year = 365 * 24 * time.Hour

// tickAfter moves the clock, and waits for the periodic work of a service.
func (w *world) tickAfter(service string, d time.Duration) {
	w.now.Add(d.Milliseconds())
	w.actors[service].Tidy()
	if err := w.actors[service].Thaw(w.t.Context(), "none"); err != nil {
		w.t.Fatal(err)
	}
}

func TestFreezeAfterClockWasAhead(t *testing.T) {
	w := start(t, vfs.NewMem(), nil, notes, tally(nil))
	w.tickAfter("tally", year)
	w.freeze("tally", "abandoned", time.Minute)
	w.tickAfter("tally", -year)
	w.tickAfter("tally", time.Minute)

	w.freeze("tally", "backup", time.Minute)
	if reply := w.ask("notes", opSet, w.set(1, "during")); reply.Err != nil {
		t.Fatal(reply.Err)
	}
	w.tickAfter("tally", 0)
	if _, err := w.cut("tally", "backup"); err != nil || w.count("tally", 1) != 0 {
		t.Fatalf("the shard is not frozen: %v", err)
	}

	w.tickAfter("tally", time.Minute)
	eventually(t, "deliveries resume", func() bool { return w.count("tally", 1) == 1 })
}

func TestClockIsInDoubtForADay(t *testing.T) {
	fs := vfs.NewMem()
	w := start(t, fs, nil, notes)
	w.tickAfter("notes", year)
	w.ask("notes", opSet, w.set(1, "ahead"))
	ahead := w.at()
	w.tickAfter("notes", -year)
	w.close()

	w = start(t, fs, nil, notes)
	for _, step := range []struct {
		move    time.Duration
		doubted bool
	}{{23 * time.Hour, true}, {2 * time.Hour, false}, {-50 * year, true}, {year, true}, {49 * year, false}} {
		w.tickAfter("notes", step.move)
		if latest, doubted := w.actors["notes"].ClockInDoubt(); doubted != step.doubted || !latest.Equal(ahead) {
			t.Errorf("at %v: latest time %v, in doubt: %t", w.at(), latest, doubted)
		}
	}
}

func TestRetryAcrossWrongClockTakesEffectOnce(t *testing.T) {
	w := start(t, vfs.NewMem(), nil, notes)
	command := w.set(1, "once")
	w.ask("notes", opSet, command)
	w.now.Add(year.Milliseconds())
	w.ask("notes", opSet, w.set(2, "expires the reply"))
	w.now.Add((time.Second - year).Milliseconds())

	retry := &Request{Code: opSet, Cmd: command, Reply: make(chan Reply, 1), Again: true}
	w.boxes["notes"].Send(retry)
	if reply := <-retry.Reply; reply.Err == nil || w.count("notes", 1) != 1 {
		t.Errorf("the retry took effect: %+v", reply)
	}
}

func TestFutureDatedEventsAndRepliesExpire(t *testing.T) {
	w := newIndexWorld(t, 1)
	w.finishBackfill()
	actor := w.actors["notes"]
	w.tickAfter("notes", year)
	for range 10 {
		w.together(w.write())
	}
	keyed := w.set(1, "keyed")
	keyed.Meta.ID = domain.KeyCommandID(domain.ID{1}, "POST /notes", "key")
	w.ask("notes", opSet, keyed)

	// The shard begins to measure the age of its events only once it has heard from its consumer.
	eventually(t, "the consumer has reported", func() bool { return actor.Feed().heard("tally") })
	w.tickAfter("notes", -year)
	w.tickAfter("notes", 3*time.Hour)
	eventually(t, "the events expire", func() bool {
		w.tickAfter("notes", 0)
		return actor.Kept() == 0
	})
	if reply := w.ask("notes", opSet, keyed); reply.Value != 1 {
		t.Errorf("the idempotency key was forgotten early: %+v", reply)
	}

	w.tickAfter("notes", domain.KeyTTL+2*expiryGrace)
	err := eachOf(actor.log.DB(), actor.shard, store.KindDedupe, func(key, _ []byte) error {
		t.Errorf("dedupe record %x remains", key)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	w.wantExactIndex()
}

func TestClockWatchTellsJumpsFromElapsedTime(t *testing.T) {
	now := time.Unix(1_700_000_000, 0)
	watch := newClockWatch(Meta{Time: now.UnixMilli()}, now)
	for i, step := range []struct {
		wall, monotonic time.Duration
		jumped          bool
	}{
		{2 * time.Hour, 2 * time.Hour, false},
		{2 * time.Hour, time.Second, true},
		{time.Minute, time.Minute, true},
		{correctionTime, correctionTime, false},
	} {
		now = now.Add(step.wall)
		watch.observe(now, step.monotonic)
		if watch.jumped() != step.jumped {
			t.Errorf("step %d: jumped is %t", i, watch.jumped())
		}
	}
}
