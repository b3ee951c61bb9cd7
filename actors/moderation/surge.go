package moderation

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// A rule that suddenly rejects far more than usual falls back to holding. Each shard counts its traffic in memory.
// CheckSurges collects the counts and passes them to shard 0, which detects surges (surge_detector.go) and owns the
// list of fallbacks. CheckSurges then copies that list to the other shards.

// Kinds of rows in tableSurge, which follow the table in the key.
const (
	rowFallbacks = 'f' // first slot of the shard → fallbacks
	rowBaseline  = 'b' // slot 0, space → baseline
)

// surgeSnooze is how long a configuration cannot fall back again after a moderator has closed its ticket.
const surgeSnooze = 24 * time.Hour

// A configuredRule identifies a rule with one module and one configuration.
type configuredRule struct {
	Rule   string        `cbor:"1,keyasint"`
	Digest domain.Digest `cbor:"2,keyasint"`
	Config domain.Digest `cbor:"3,keyasint"`
}

func configurationOf(o *domain.RuleOutcome) configuredRule {
	return configuredRule{o.Rule, o.Digest, o.Config}
}

type fallback struct {
	Rule configuredRule `cbor:"1,keyasint"`
	// SnoozedUntil is set when the ticket is closed. The rule then rejects again.
	SnoozedUntil time.Time `cbor:"2,keyasint,omitzero"`
}

type fallbacks struct {
	Version uint64     `cbor:"1,keyasint,omitempty"`
	Rules   []fallback `cbor:"2,keyasint,omitempty"`
	// Epoch is set in the copies to that of shard 0. A recovery starts a new epoch, and can set Version back.
	Epoch uint64 `cbor:"3,keyasint,omitempty"`
}

// replaces reports whether f must replace a shard's copy.
func (f *fallbacks) replaces(have *fallbacks) bool {
	newer := cmp.Or(cmp.Compare(f.Epoch, have.Epoch), cmp.Compare(f.Version, have.Version)) > 0
	return newer && f.Version+have.Version > 0
}

func fallbacksKey(home domain.Slot) shard.Key {
	return shard.KeyAt(tableSurge, home, []byte{rowFallbacks})
}

func (s *service) surgeHandlers() []shard.Handler {
	return []shard.Handler{
		shard.Query(opDrainTraffic, s.drainTraffic),
		shard.Command(opObserveTraffic, s.observeTraffic),
		shard.Command(opTakeFallbacks, takeFallbacks),
	}
}

func rejects(o *domain.RuleOutcome) bool {
	return o.Effect() == domain.ActionReject && o.Failure == "" && o.IsPlugin()
}

// applyFallbacks downgrades the rejections of rules that have fallen back to holding.
func (s *service) applyFallbacks(tx *shard.Tx, item *domain.Item, outcomes []domain.RuleOutcome) {
	for i := range outcomes {
		if o := &outcomes[i]; rejects(o) {
			var all fallbacks
			tx.Get(fallbacksKey(s.firstSlot(item.Author.ID.Slot())), &all)
			o.Downgraded = slices.ContainsFunc(all.Rules, func(f fallback) bool {
				return f.Rule == configurationOf(o) && f.SnoozedUntil.IsZero()
			})
		}
	}
}

// countTraffic counts an evaluation. Imports are left out, because they are a burst of old content. So are
// events, whose number would hide a rule that suddenly rejects most texts.
func (s *service) countTraffic(item *domain.Item, outcomes []domain.RuleOutcome) {
	imported := item.ID.Timeless() && !item.Author.ID.Timeless() // external content has no time in either ID
	if imported || item.Event {
		return
	}
	s.traffic.addEvaluated(domain.FirstSpace, 1)
	if item.Space != domain.FirstSpace {
		s.traffic.addEvaluated(item.Space, 1)
	}
	for i := range outcomes {
		if o := &outcomes[i]; rejects(o) {
			s.traffic.addRejected(rejections{configurationOf(o), 1, []domain.ID{item.Author.ID}})
		}
	}
}

// snoozeFallbacks ends a rule's fallbacks when its ticket is closed, and restores them if that is undone.
func snoozeFallbacks(tx *shard.Tx, t *domain.Ticket) {
	var all fallbacks
	if t.Kind != domain.TicketRule || !tx.Get(fallbacksKey(0), &all) {
		return
	}

	for i := range all.Rules {
		switch f := &all.Rules[i]; {
		case f.Rule.Rule != t.Rule:
		case t.State == domain.TicketClosed && f.SnoozedUntil.IsZero():
			f.SnoozedUntil = tx.At().Add(surgeSnooze)
		case t.State == domain.TicketOpen && f.SnoozedUntil.After(t.CreatedAt.Add(surgeSnooze-time.Millisecond)):
			f.SnoozedUntil = time.Time{}
		}
	}

	all.Version++
	tx.Put(fallbacksKey(0), &all)
}

type shardTraffic struct {
	Traffic   traffic   `cbor:"1,keyasint"`
	Fallbacks fallbacks `cbor:"2,keyasint"`
	Epoch     uint64    `cbor:"3,keyasint"`
}

// drainTraffic returns and resets the counts in memory. Counts that get lost only delay a detection.
func (s *service) drainTraffic(v *shard.View, home *domain.Slot) (out shardTraffic, err error) {
	out.Epoch = v.Epoch()
	out.Traffic = s.traffic
	s.traffic = traffic{}
	v.Get(fallbacksKey(*home), &out.Fallbacks)
	return out, nil
}

type copyFallbacks struct {
	domain.Meta `cbor:"1,keyasint"`
	Home        domain.Slot `cbor:"2,keyasint"`
	Fallbacks   fallbacks   `cbor:"3,keyasint"`
}

func takeFallbacks(tx *shard.Tx, c *copyFallbacks) (struct{}, error) {
	var have fallbacks
	tx.Get(fallbacksKey(c.Home), &have)
	if c.Fallbacks.replaces(&have) {
		tx.Put(fallbacksKey(c.Home), &c.Fallbacks)
	}
	return struct{}{}, nil
}

// CheckSurges looks for surges in the traffic since the last call, and brings every shard's fallbacks up to date. A
// shard that has no leader is skipped.
func (c Client) CheckSurges(ctx context.Context) error {
	const op, patience = "moderation.CheckSurges", 2 * time.Second
	n := len(c.sys.Shards(Name))
	shards := make([]shardTraffic, n)
	errs := make([]error, n)
	soon, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	var wg sync.WaitGroup
	for i := range n {
		home := c.firstSlot(i)
		wg.Go(func() {
			shards[i], errs[i] = system.Query[shardTraffic](soon, c.sys, Name, home, opDrainTraffic, &home)
		})
	}

	wg.Wait()
	observed := &observeTraffic{}
	current := shards[0].Fallbacks
	for i := range shards {
		observed.Traffic.add(&shards[i].Traffic)
	}

	if errs[0] == nil && len(observed.Traffic.Evaluated) > 0 {
		current, _, errs[0] = system.Command[fallbacks](ctx, c.sys, Name, 0, opObserveTraffic, observed)
	}
	current.Epoch = shards[0].Epoch
	for i := 1; i < n && errs[0] == nil; i++ {
		if errs[i] == nil && current.replaces(&shards[i].Fallbacks) {
			cmd := &copyFallbacks{Home: c.firstSlot(i), Fallbacks: current}
			_, _, errs[i] = system.Command[struct{}](ctx, c.sys, Name, cmd.Home, opTakeFallbacks, cmd)
		}
	}
	return domain.Wrap(op, errors.Join(errs...))
}
