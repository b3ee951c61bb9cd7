package shard

import (
	"errors"
	"fmt"
	"runtime/debug"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/replica"
)

// batchReady reports whether the queue should become a batch now, and otherwise starts the group commit timer. An entry
// costs as much as several commands, so a batch waits a few milliseconds for more requests if it is less than half the
// size of the previous one (whose callers are about to send again), or if it has only internal requests, for which no
// client waits. Entries take longer on a busy node, so batches there wait longer and are fewer.
func (a *Actor) batchReady() bool {
	if a.gathered || (2*len(a.pending) >= a.lastSize &&
		slices.ContainsFunc(a.pending, func(r *Request) bool { return r.Code != 0 })) {
		a.gathered = false
		return true
	}
	if !a.gather {
		a.gather = true
		time.AfterFunc(max(min(max(a.took, minGather), maxGather), a.linger), func() { a.self.Send(gatherDone{}) })
	}
	return false
}

// lingerAfter returns how long a consumer waits for more events after a batch that had n. The wait grows with the load,
// so a busy node handles fewer and larger batches, and a quiet one does not wait.
func lingerAfter(n int) time.Duration {
	const perEvent, most = time.Millisecond, 30 * time.Millisecond
	return min(time.Duration(max(n-4, 0))*perEvent, most)
}

// evaluate turns the queue into a batch, and submits it.
func (a *Actor) evaluate() {
	due := a.open != nil && a.open.closed
	if !a.leading || a.inflight || (!due && (len(a.pending) == 0 || !a.batchReady())) {
		return
	}
	b := a.nextBatch()
	a.fill(b)
	a.submit(b)
}

// nextBatch returns the open batch or a new one, with the current time and format.
func (a *Actor) nextBatch() *batch {
	if a.open != nil && a.superseded(a.open) {
		a.abandon(a.takeOpen())
	}
	now := a.readClock()
	b := a.open
	if b == nil {
		b = newBatch(a.cfg.Machine.Meta(), &a.recent, now, &a.arena)
		a.batches++
		b.serial = a.batches
	}

	b.began = now
	b.ledAlone = false
	if a.cfg.Format != nil {
		b.format = a.cfg.Format()
	}
	a.followClock(b, now)
	return b
}

// fill evaluates queued requests until the queue is empty, or the batch reaches its size or time limit.
func (a *Actor) fill(b *batch) {
	done := 0
	acknowledged := b.acknowledged
	var rest *Request // the remainder of a split delivery, requeued last so that it does not starve other requests
	for done < len(a.pending) {
		r := a.pending[done]
		if h := a.handlers[r.Code]; h == nil || !h.write {
			b.closed = true
			if h != nil && b == a.open {
				break // some queries read only committed rows, and must find what was acknowledged
			}
		}
		done++
		if more := a.evaluateRequest(b, r); more {
			rest = r
			break
		}
		look := done%checkEvery == 0 || r.Code == 0
		if b.size() >= maxBatch || (look && a.cfg.Now().Sub(b.began) > maxEval) {
			b.closed = true
			break
		}
	}

	a.lastSize = done - (b.acknowledged - acknowledged)
	a.linger = 0
	if rest == nil && !slices.ContainsFunc(a.pending, func(r *Request) bool { return r.Code != 0 }) {
		a.linger = lingerAfter(len(b.events))
	}
	a.pending = slices.Delete(a.pending, 0, done)
	if rest != nil {
		a.pending = append(a.pending, rest)
	}
	a.Stats.Queue.Store(int64(len(a.pending)))
}

// submit proposes a batch. If it has no writes or stays open, its replies wait only for a leadership check.
func (a *Actor) submit(b *batch) {
	a.Stats.Lookups.Add(b.lookups)
	a.Stats.Scans.Add(b.scans)
	b.lookups = 0
	b.scans = 0
	if b.closed {
		a.takeOpen()
	} else {
		a.keepOpen(b)
		if len(b.answers) == 0 {
			return
		}
	}

	a.inflight = true
	if b.empty() || !b.closed {
		go func() { a.self.Send(committed{b: b, checkOnly: true, err: a.log.Verify()}) }()
		return
	}

	a.expireReplies(b)
	entry := b.entry()
	if a.cfg.Proposing != nil && len(b.events) > 0 {
		b.committed = a.cfg.Proposing(b.events)
	}
	a.cfg.Machine.typed.Store(&typedEvents{&entry[0], b.events})
	go func() {
		res, index, err := a.log.Propose(entry)
		a.self.Send(committed{b: b, res: res, index: index, err: err})
	}()
}

// evaluateRequest evaluates a request into the batch. more reports that a delivery was split, and continues in a later
// batch.
func (a *Actor) evaluateRequest(b *batch, r *Request) (more bool) {
	if d, ok := r.Cmd.(*delivery); ok {
		return a.deliver(b, r, d)
	}

	switch c := r.Cmd.(type) {
	case *trimTo:
		a.dropEvents(b, c)
		return false
	case *clockSetBack: // nextBatch has handled it
		return false
	case *recordTime:
		b.recordsTime = true
		b.answer(r, Reply{})
		return false
	case *tidyUp:
		a.tidyUp(b)
		return false
	case *freezeFeeds:
		b.answer(r, Reply{Err: a.freezeFeeds(b, c)})
		return false
	case *thawFeeds:
		a.thawFeeds(b, c)
		b.answer(r, Reply{})
		return false
	}

	h := a.handlers[r.Code]
	if h == nil {
		b.answer(r, Reply{Err: domain.Errorf(domain.Unavailable, "This node does not support operation %d of %s.", r.Code, a.spec.Service)})
		return false
	}

	before := len(b.events)
	value, err := a.command(b, h, r)
	audited := len(b.events) > before && b.events[len(b.events)-1].Type == domain.EvAuditRecorded
	a.respond(b, r, Reply{
		Value:   value,
		Err:     err,
		Audited: audited,
		Position: domain.Position{
			Service: a.spec.Service,
			Shard:   a.cfg.Index,
			Epoch:   b.base.Epoch,
			Seq:     b.head(),
		},
	}, b.tx.replyMode)
	return false
}

// command evaluates one command or query.
func (a *Actor) command(b *batch, h *Handler, r *Request) (any, error) {
	tx := a.begin(b)
	if !h.write {
		a.Stats.Reads.Add(1)
		return a.guarded(tx, func() (any, error) { return h.eval(tx, r.Cmd) })
	}

	a.Stats.Commands.Add(1)
	m := r.Cmd.(interface{ CommandMeta() *domain.Meta }).CommandMeta()
	tx.at = m.At
	return a.guarded(tx, func() (any, error) {
		if dedupe && (r.Again || !m.Fresh) {
			if reply, found, err := a.storedReply(tx, h, m, r.Cmd); found || err != nil {
				return reply, err
			}
			if r.Again && b.predatesSetBack(m.ID) {
				return nil, errTooOld
			}
		}
		if a.cfg.Full != nil && a.cfg.Full() && !h.essential {
			return nil, errFull
		}
		reply, err := h.eval(tx, r.Cmd)
		if err != nil {
			return nil, err
		}
		tx.updateIndexes()
		mode := a.replyModeOf(tx, m)
		if len(tx.own) > 0 || len(tx.events) > 0 {
			final := mode == immediately && m.Fresh // the reply stays in this process, so no retry can follow
			if !final && !h.evident(m, r.Cmd) {
				storeReply(tx, m, reply)
			}
			emitAudit(tx, m, r.Cmd, reply)
			b.join(tx)
		}
		tx.replyMode = mode
		return reply, nil
	})
}

// emitAudit adds the audit record that a command carries as the command's last event.
func emitAudit(tx *Tx, m *domain.Meta, cmd, reply any) {
	if m.Audit == nil {
		return
	}
	if event := domain.AuditEvent(m.Audit, cmd, reply); event != nil {
		tx.Emit(event)
	}
}

// begin resets and returns the batch's Tx, which invalidates the previous one.
func (a *Actor) begin(b *batch) *Tx {
	tx := &b.tx
	clear(tx.own)
	clear(tx.events)
	*tx = Tx{
		View: View{
			shard:   a.shard,
			db:      a.log.DB(),
			batch:   b,
			own:     tx.own[:0],
			fatal:   a.fatal,
			key:     tx.key,
			codec:   a.spec.Codec,
			counter: a.cfg.Counter,
		},
		at:      time.UnixMilli(b.now).UTC(),
		events:  tx.events[:0],
		indexes: a.spec.Indexes,
		eraser:  a.spec.Eraser,
	}
	return tx
}

// guarded runs service code and recovers from panics. A panic is a bug: it is logged and fails the command, but the
// shard keeps running.
func (a *Actor) guarded(_ *Tx, fn func() (any, error)) (value any, err error) {
	defer func() {
		switch p := recover().(type) {
		case nil:
		case errDecode:
			err = domain.Wrap(a.spec.Service, p.err)
		default:
			a.cfg.Logger.Error("command panicked", "service", a.spec.Service, "shard", a.cfg.Index, "panic", p, "stack", string(debug.Stack()))
			err = domain.Wrap(a.spec.Service, fmt.Errorf("panic: %v", p))
		}
	}()
	return fn()
}

// superseded reports whether the state has changed since a batch began, which means that another replica has led.
func (a *Actor) superseded(b *batch) bool { return a.cfg.Machine.Meta().Base != b.base.Base }

// outdated reports whether a batch was evaluated on a stale state. Fencing detects that when an entry is applied. A
// leadership check does not detect it, because leadership may have been lost and regained before it.
func (a *Actor) outdated(c committed) bool {
	if c.checkOnly {
		return a.superseded(c.b)
	}
	r, ok := c.res.(result)
	return ok && r.stale
}

// settle replies to a batch's callers, once its commit or its leadership check has ended.
func (a *Actor) settle(c committed) {
	a.inflight = false
	a.took = a.cfg.Now().Sub(c.b.began)
	if c.err == nil && a.outdated(c) {
		a.Stats.Stale.Add(1)
		c.err = replica.ErrNotLeader // nothing was applied, and a retry will see the newer state
	}
	if c.err != nil {
		a.fail(c.b, c.err)
		return
	}
	if !c.checkOnly {
		a.recent.commit(c.b, c.index)
		a.Stats.Entries.Add(1)
		a.Stats.Events.Add(uint64(len(c.b.events)))
		if c.b.committed != nil {
			c.b.committed()
		}
	}

	for _, w := range c.b.answers {
		a.reply(w.req, w.reply)
	}

	c.b.acknowledged += len(c.b.answers)
	c.b.answers = slices.Delete(c.b.answers, 0, len(c.b.answers))
}

// fail discards a batch, and tells the callers that still wait for it to retry.
func (a *Actor) fail(b *batch, err error) {
	a.takeOpen()
	a.abandon(b)
	a.redactFrom = nil // the batch may have had redactions
	failed := retry("The outcome is unknown. It is safe to retry the same request.")
	if errors.Is(err, replica.ErrNotLeader) {
		failed = a.redirect("This shard is changing leaders.")
	}
	for _, w := range b.answers {
		a.reply(w.req, failed)
	}
}
