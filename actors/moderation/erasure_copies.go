package moderation

import (
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/wire"
)

// Erased content is also copied into rows that are not keyed by its author: the evidence of replies, the samples of
// shadow rules and the replies to commands. For rule state, see rule_state_erasure.go.

// matchRow implements shard.Eraser.
func matchRow(es domain.Erasures, k shard.Key, decode func(any)) bool {
	if k.Table() == tableStats {
		var s storedStats
		decode(&s)
		return dropSamples(es, &s.Stats)
	}
	var evidence struct {
		Outside *domain.OutsideText `cbor:"5,keyasint,omitempty"`
	}
	decode(&evidence)
	return es.Unquote(evidence.Outside)
}

// eraseRow implements shard.Eraser.
func eraseRow(tx *shard.Tx, es domain.Erasures, k shard.Key) {
	if k.Table() == tableStats {
		if s := new(storedStats); tx.Get(k, s) && dropSamples(es, &s.Stats) {
			tx.Put(k, s)
		}
	} else if e := new(storedEvidence); tx.Get(k, e) && es.Unquote(e.Outside) {
		tx.Put(k, e)
	}
}

func dropSamples(es domain.Erasures, s *domain.VersionStats) (dropped bool) {
	before := len(s.Samples)
	s.Samples = slices.DeleteFunc(slices.Clone(s.Samples),
		func(one domain.StatsSample) bool { return es.Covers(one.Author, one.Subject) })
	return len(s.Samples) < before
}

// eraseSamples drops the samples that are not stored yet.
func (t *ruleStats) eraseSamples(es domain.Erasures) {
	for _, rows := range []map[statsID]*domain.VersionStats{t.committed, t.pending} {
		for _, s := range rows {
			dropSamples(es, s)
		}
	}
}

// redactVerdicts implements shard.Eraser. A batch keeps the verdicts of other authors.
func redactVerdicts(es domain.Erasures, encoded []byte) any {
	var verdicts []domain.Verdict
	if !es.MentionedIn(encoded) || wire.Unmarshal(encoded, &verdicts) != nil {
		return nil
	}
	var redacted any
	for i := range verdicts {
		if verdicts[i].Redact(es) {
			redacted = verdicts
		}
	}
	return redacted
}

// unlessErased wraps the handler of a ticket's event, which may have been under way during an erasure. The event is
// dropped if the author was erased, and redacted if the item was deleted.
func unlessErased(handle shard.EventHandler) shard.EventHandler {
	return func(tx *shard.Tx, ev *domain.Event) error {
		t := ticketOf(ev)
		if t == nil || t.Outside == nil {
			return handle(tx, ev)
		}
		var first domain.Decision
		var evidence storedEvidence
		item := t.Outside.ItemID()
		gone := !tx.Get(decisionKey(t.Author, t.Subject, t.Rev, 0), &first) || tx.Has(jobKey(t.Author, domain.ID{}))
		tx.Get(evidenceKey(first.ID), &evidence)
		if !gone && !evidence.Deleted && !tx.Has(jobKey(t.Author, item)) {
			return handle(tx, ev)
		}
		if ev.Type == domain.EvTicketOpened { // the request may have read the item just before the erasure began
			tx.Emit(&domain.Withdrawn{Kind: domain.KindText, Subject: t.Subject, Author: t.Author, Rev: t.Rev})
		}
		if gone {
			return nil
		}
		redacted := *ev
		redacted.Data = wire.Marshal(ev.Data) // other consumers share the original
		if err := wire.DecodeEventData(&redacted); err != nil {
			return err
		}
		ticketOf(&redacted).Redact(domain.Erasures{{Author: t.Author, Item: item}})
		return handle(tx, &redacted)
	}
}

func ticketOf(ev *domain.Event) *domain.Ticket {
	switch e := ev.Data.(type) {
	case *domain.TicketOpened:
		return &e.Ticket
	case *domain.TicketChanged:
		return &e.Ticket
	case *domain.TicketDecided:
		return &e.Ticket
	}
	return nil
}
