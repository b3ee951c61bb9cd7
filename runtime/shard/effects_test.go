package shard

import (
	"context"
	"testing"
	"time"

	"ticketing/domain"
)

// countingLog is a producer's log that counts the events which its readers examine.
type countingLog struct {
	Source
	events   []domain.Event
	examined int
}

func (l *countingLog) Poll(_ context.Context, _ string, _ int, c Consumer, after Cursor, _ uint64,
	_ time.Duration) (wanted []domain.Event, _ Cursor, _ error) {
	for _, ev := range l.events[after.Seq:] {
		l.examined++
		if c.Want(&ev) {
			wanted = append(wanted, ev)
		}
	}
	return wanted, Cursor{after.Epoch, uint64(len(l.events))}, nil
}

func (l *countingLog) add(kind domain.EventType) domain.Position {
	seq := uint64(len(l.events) + 1)
	l.events = append(l.events, domain.Event{Seq: seq, Type: kind})
	return Cursor{1, seq}.In("users", 0)
}

func TestReadersScanUnwantedEventsOnce(t *testing.T) {
	const unwanted = 100
	log := &countingLog{}
	p := &puller{sub: &Subscription{Producer: "users"}, seen: Cursor{Epoch: 1}}
	p.consumer.Want = func(ev *domain.Event) bool { return ev.Type == domain.EvFollowsChanged }
	p.publish()
	a := &Actor{cfg: Config{Source: log}}
	a.feeds.Store(&[]*puller{p})
	done := func(of domain.Position) bool {
		_, done := a.Effects(t.Context(), of)
		return done
	}

	for range unwanted {
		if !done(log.add(domain.EvBookmarksChanged)) {
			t.Fatal("a reader waits for an event that the consumer does not want")
		}
	}
	if log.examined != unwanted {
		t.Errorf("%d writes made readers examine %d events", unwanted, log.examined)
	}

	before := log.add(domain.EvBookmarksChanged)
	wanted := log.add(domain.EvFollowsChanged)
	after := log.add(domain.EvBookmarksChanged)
	if !done(before) || done(after) || done(wanted) {
		t.Error("readers do not wait exactly from the wanted event on")
	}

	p.seen.Seq = wanted.Seq
	p.publish()
	if !done(after) {
		t.Error("a reader waits for an event that is processed")
	}
}
