package shard

import (
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/store"
)

// replyMode says what a command's reply waits for.
type replyMode uint8

const (
	afterCommit      replyMode = iota
	afterLeaderCheck           // the batch stays open meanwhile
	immediately                // no other replica can lead
)

// commitDue closes an open batch whose [Config.CommitDelay] has elapsed.
type commitDue struct{ b *batch }

// AllowEarlyReply lets the shard reply to the command before its writes commit, if losable accepts every key that it
// writes. A crash or a failover can then lose those writes. The reply still waits for the commit if the command has an
// idempotency key, emits an event, or follows a request in its batch that has to wait.
func (tx *Tx) AllowEarlyReply(losable func(Key) bool) { tx.losable = losable }

// replyModeOf returns the mode for a command that has succeeded, and whose writes have not joined the batch yet.
func (a *Actor) replyModeOf(tx *Tx, m *domain.Meta) replyMode {
	b := tx.batch
	switch {
	case tx.losable == nil || b.closed || m.ID.Derived() || m.Audit != nil || len(tx.events) > 0,
		a.cfg.CommitDelay == 0 || a.cfg.Now().Sub(b.opened) >= a.cfg.CommitDelay,
		slices.ContainsFunc(tx.own, func(w write) bool { return w.kind == store.KindState && !tx.losable(w.key) }):
		return afterCommit
	case a.leadsAlone(b) && !a.superseded(b):
		return immediately
	}
	return afterLeaderCheck
}

// leadsAlone is [replica.Log.LeadsAlone]. One answer serves a whole round of evaluation, because all of its requests
// arrived before the round began.
func (a *Actor) leadsAlone(b *batch) bool {
	b.ledAlone = b.ledAlone || a.log.LeadsAlone()
	return b.ledAlone
}

// respond sends a reply now, or leaves it in the batch until the batch is settled.
func (a *Actor) respond(b *batch, r *Request, reply Reply, mode replyMode) {
	if mode == immediately {
		b.acknowledged++
		a.reply(r, reply)
		return
	}
	b.closed = b.closed || mode == afterCommit
	b.answer(r, reply)
}

// keepOpen leaves a batch uncommitted, so that later commands can share its entry.
func (a *Actor) keepOpen(b *batch) {
	if a.open != b && !b.empty() {
		a.open = b
		b.timer = time.AfterFunc(a.cfg.CommitDelay-a.cfg.Now().Sub(b.opened), func() { a.self.Send(commitDue{b}) })
	}
}

// takeOpen returns the open batch, or nil, and cancels its timer. The caller commits or abandons the batch.
func (a *Actor) takeOpen() *batch {
	b := a.open
	a.open = nil
	if b != nil {
		b.timer.Stop()
	}
	return b
}

// abandon logs that a batch, which may be nil, did not commit or may not have, if commands in it already have replies.
func (a *Actor) abandon(b *batch) {
	if b != nil && b.acknowledged > 0 && !b.empty() {
		a.cfg.Logger.Warn("leadership changed before a commit; the counters of the last checks may be lost",
			"service", a.spec.Service, "shard", a.cfg.Index, "commands", b.acknowledged)
		b.acknowledged = 0
	}
}
