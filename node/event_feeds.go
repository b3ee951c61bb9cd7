package node

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/internal/raid"
	"ticketing/node/credentials"
	"ticketing/node/jobs"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
	"ticketing/runtime/wire"
)

// feeds implements shard.Source: it reads event logs from local or remote replicas. Any replica can serve a log,
// because applied events are committed, so a local replica is preferred. Only the leader knows where a log ends.
type feeds struct{ n *Node }

var _ shard.Exporter = feeds{}

// pollSlack is added to a remote poll's wait time to get the RPC's timeout.
const pollSlack = 2 * time.Second

// local returns the local replica if it can serve a log from the cursor, and otherwise nil. A follower must have
// reached the cursor and must not be empty, because it cannot tell an empty log from one that it has yet to receive.
func (f feeds) local(sh *system.Shard, after shard.Cursor) *shard.Actor {
	a := sh.Local()
	if a == nil || a.Leading() || !f.n.cfg.Clustered() {
		return a
	}
	head := a.Feed().Head()
	if a.Empty() || head.Seq < after.Seq || (after.Epoch != 0 && head.Epoch != after.Epoch) {
		return nil
	}
	return a
}

// responsiveHolder returns a random other node that has a log and responds to calls, or "" if there is none.
func (f feeds) responsiveHolder(sh *system.Shard) string {
	holders := f.n.members.Holders(sh.Service, sh.Index)
	for _, i := range rand.Perm(len(holders)) {
		if f.n.links.Responsive(holders[i]) {
			return holders[i]
		}
	}
	return ""
}

// cutOff reports whether a broken link may be keeping new entries from the local replica. An election is no such case:
// the replica gets the new leader's entries as soon as any other does.
func (f feeds) cutOff(sh *system.Shard) bool {
	if leader := sh.Leader(); leader != "" {
		return f.n.links.Unresponsive(leader)
	}
	return slices.ContainsFunc(f.n.members.Holders(sh.Service, sh.Index), f.n.links.Unresponsive)
}

// elsewhere returns another node that has a log, preferably the leader, or "" if there is none.
func (f feeds) elsewhere(sh *system.Shard) string {
	leader := sh.Leader()
	if leader != "" && leader != f.n.name && !f.n.links.Unresponsive(leader) {
		return leader
	}
	if node := f.responsiveHolder(sh); node != "" {
		return node
	}
	for _, node := range f.n.members.Holders(sh.Service, sh.Index) {
		if node != f.n.name {
			return node
		}
	}
	return ""
}

// find returns a shard's local replica, or else the node to query.
func (f feeds) find(producer string, index int, after shard.Cursor) (here *shard.Actor, node string, err error) {
	sh := f.n.sys.Shard(producer, index)
	if sh == nil {
		return nil, "", shard.ErrNoLog
	}
	if here = f.local(sh, after); here != nil {
		return here, "", nil
	}
	if node = f.elsewhere(sh); node != "" {
		return nil, node, nil
	}
	if here = sh.Local(); here != nil {
		return here, "", nil
	}
	return nil, "", shard.ErrNoLog
}

// newest is like find, but prefers the leader, whose log is complete.
func (f feeds) newest(producer string, index int, after shard.Cursor) (here *shard.Actor, node string, err error) {
	if sh := f.n.sys.Shard(producer, index); sh != nil {
		if a := sh.Local(); a != nil && a.Leading() {
			return a, "", nil
		}
		if leader := sh.Leader(); leader != "" && leader != f.n.name && !f.n.links.Unresponsive(leader) {
			return nil, leader, nil
		}
	}
	return f.find(producer, index, after)
}

type pollLog struct {
	Producer string        `cbor:"1,keyasint"`
	Index    int           `cbor:"2,keyasint"`
	Consumer string        `cbor:"3,keyasint"`
	Shard    int           `cbor:"4,keyasint"`
	After    shard.Cursor  `cbor:"5,keyasint"`
	Durable  uint64        `cbor:"6,keyasint"`
	Wait     time.Duration `cbor:"7,keyasint"`
}

// Error codes in the Fault field of a response.
const (
	logTrimmed = iota + 1
	logAhead
	logNone
)

// whole says whether a response about a log covers every event that was acknowledged before the request. Only the
// leader can guarantee that.
type whole int

const (
	wholeUnknown whole = iota // treated as wholeYes
	wholeNo
	wholeYes
)

func isWhole(is bool) whole {
	if is {
		return wholeYes
	}
	return wholeNo
}

type polled struct {
	Events [][]byte     `cbor:"1,keyasint,omitempty"` // sequence number (8 bytes) and value, see package wire
	Upto   shard.Cursor `cbor:"2,keyasint"`
	Fault  int          `cbor:"3,keyasint,omitempty"`
	Whole  whole        `cbor:"4,keyasint,omitempty"`
}

// Poll implements shard.Source.
func (f feeds) Poll(ctx context.Context, producer string, index int, c shard.Consumer, after shard.Cursor, durable uint64, wait time.Duration) ([]domain.Event, shard.Cursor, error) {
	here, node, err := f.find(producer, index, after)
	if err != nil {
		return nil, after, err
	}

	q := pollLog{producer, index, c.Service, c.Shard, after, durable, wait}
	sh := f.n.sys.Shard(producer, index)
	if here != nil && f.cutOff(sh) && here.Feed().Head().Seq <= after.Seq {
		// A stale replica looks like a quiet one, so wait on a node that may still hear from the leader.
		if other := f.responsiveHolder(sh); other != "" {
			evs, upto, _, err := f.pollAt(ctx, nil, other, c, q)
			if err == nil {
				return evs, upto, nil
			}
			q.Wait = min(wait, probeEvery)
		}
	}

	evs, upto, _, err := f.pollAt(ctx, here, node, c, q)
	return evs, upto, err
}

// PollNewest is Poll, but prefers the log's leader if it is known and reachable. complete reports whether upto covers
// every event that was acknowledged before the call.
func (f feeds) PollNewest(ctx context.Context, producer string, index int, c shard.Consumer, after shard.Cursor, wait time.Duration) (evs []domain.Event, upto shard.Cursor, complete bool, err error) {
	here, node, err := f.newest(producer, index, after)
	if err == nil {
		evs, upto, complete, err = f.pollAt(ctx, here, node, c, pollLog{producer, index, c.Service, c.Shard, after, after.Seq, wait})
	}
	if errors.Is(err, shard.ErrNoLog) {
		evs, upto, err = f.Poll(ctx, producer, index, c, after, after.Seq, wait)
	}
	return evs, upto, complete, err
}

// pollAt polls here if it is not nil, and otherwise the replica on node.
func (f feeds) pollAt(ctx context.Context, here *shard.Actor, node string, c shard.Consumer, q pollLog) (evs []domain.Event, upto shard.Cursor, complete bool, err error) {
	if here != nil {
		return pollHere(ctx, here, c, q.After, q.Durable, q.Wait)
	}
	ctx, cancel := context.WithTimeout(ctx, q.Wait+pollSlack)
	defer cancel()
	r, err := call[polled](ctx, f.n, node, callPoll, q)
	if err != nil {
		f.n.sys.Shard(q.Producer, q.Index).Doubt(node)
		return nil, q.After, false, fmt.Errorf("%w: %w", shard.ErrNoLog, err)
	}
	switch r.Fault {
	case logTrimmed:
		return nil, q.After, false, shard.ErrTrimmed
	case logAhead:
		return nil, q.After, false, shard.ErrAhead
	case logNone:
		return nil, q.After, false, shard.ErrNoLog
	}
	evs, err = readEvents(r.Events)
	return evs, r.Upto, err == nil && r.Whole != wholeNo, err
}

// pollHere polls a local replica. The result is complete only if the replica was the leader both before and after the
// poll.
func pollHere(ctx context.Context, a *shard.Actor, c shard.Consumer, after shard.Cursor, durable uint64, wait time.Duration) (evs []domain.Event, upto shard.Cursor, complete bool, err error) {
	led := a.Leading()
	head := a.Feed().Head()
	evs, upto, err = a.Feed().Poll(ctx, c, after, durable, wait)
	return evs, upto, err == nil && led && a.Leading() && upto.Seq >= head.Seq, err
}

func appendEvents(evs []domain.Event) [][]byte {
	out := make([][]byte, len(evs))
	for i := range evs {
		out[i] = wire.AppendEventOf(binary.BigEndian.AppendUint64(nil, evs[i].Seq), &evs[i])
	}
	return out
}

func readEvents(raw [][]byte) ([]domain.Event, error) {
	evs := make([]domain.Event, len(raw))
	for i, b := range raw {
		if len(b) < 8 {
			return nil, errors.New("node: event has no sequence number")
		}
		ev, err := wire.ReadEventHeader(binary.BigEndian.Uint64(b), b[8:])
		if err != nil {
			return nil, err
		}
		_ = wire.DecodeEventData(&ev) // an undecodable event keeps its bytes, and becomes a dead letter
		evs[i] = ev
	}
	return evs, nil
}

// poll serves another node's Poll.
func (f feeds) poll(ctx context.Context, _ string, q pollLog) (polled, error) {
	a := f.local(f.n.sys.Shard(q.Producer, q.Index), q.After)
	if a == nil {
		return polled{Fault: logNone}, nil
	}
	c := shard.Consumer{Service: q.Consumer, Shard: q.Shard, Want: f.n.wants(q.Consumer, q.Shard, q.Producer)}
	evs, upto, complete, err := pollHere(ctx, a, c, q.After, q.Durable, min(q.Wait, time.Minute))
	switch {
	case errors.Is(err, shard.ErrTrimmed):
		return polled{Fault: logTrimmed}, nil
	case errors.Is(err, shard.ErrAhead):
		return polled{Fault: logAhead}, nil
	case errors.Is(err, shard.ErrNoLog):
		return polled{Fault: logNone}, nil
	case err != nil:
		return polled{}, err
	}
	return polled{Events: appendEvents(evs), Upto: upto, Whole: isWhole(complete)}, nil
}

// wants returns a consumer's filter for a producer's events, so that unwanted events are not sent. Nil selects all.
func (n *Node) wants(consumer string, index int, producer string) func(*domain.Event) bool {
	if consumer == credentials.RevocationConsumer {
		return credentials.Revokes
	}
	if consumer == jobs.EmailConsumer {
		return jobs.CausesEmail
	}
	if consumer == raidConsumer {
		return raid.Wants
	}
	for _, s := range n.services() {
		if s.name != consumer {
			continue
		}
		for _, sub := range s.spec().Subscriptions {
			if sub.Producer == producer {
				return func(ev *domain.Event) bool { return sub.Wanted(ev, index, s.shards) }
			}
		}
	}
	return nil
}

type ackLog struct {
	Producer string `cbor:"1,keyasint"`
	Index    int    `cbor:"2,keyasint"`
	Consumer string `cbor:"3,keyasint"`
	Shard    int    `cbor:"4,keyasint"`
	Durable  uint64 `cbor:"5,keyasint"`
}

// Acked implements shard.Source.
func (f feeds) Acked(producer string, index int, c shard.Consumer, durable uint64) {
	sh := f.n.sys.Shard(producer, index)
	if sh == nil || !f.n.cfg.Clustered() {
		return
	}
	leader := sh.Leader()
	if leader == "" || leader == f.n.name {
		if a := sh.Local(); a != nil {
			a.Feed().Ack(c.Service, c.Shard, durable)
		}
		return
	}
	go func() { // not awaited: it is canceled with the node, and changes no local state
		ctx, cancel := context.WithTimeout(f.n.life, pollSlack)
		defer cancel()
		// A later ack replaces a lost one.
		_, _ = call[nothing](ctx, f.n, leader, callAck, ackLog{producer, index, c.Service, c.Shard, durable})
	}()
}

func (f feeds) ack(_ context.Context, _ string, q ackLog) (nothing, error) {
	if sh := f.n.sys.Shard(q.Producer, q.Index); sh != nil {
		if a := sh.Local(); a != nil {
			a.Feed().Ack(q.Consumer, q.Shard, q.Durable)
		}
	}
	return nothing{}, nil
}

type whichLog struct {
	Producer string    `cbor:"1,keyasint"`
	Index    int       `cbor:"2,keyasint"`
	Since    time.Time `cbor:"3,keyasint,omitzero"`
}

type logBounds struct {
	Head  shard.Cursor `cbor:"1,keyasint"`
	Since shard.Cursor `cbor:"2,keyasint"`
	Fault int          `cbor:"3,keyasint,omitempty"`
	Whole whole        `cbor:"4,keyasint,omitempty"`
}

// boundsTimeout limits a remote Bounds call, because messages between nodes can be lost.
const boundsTimeout = 2 * time.Second

// Bounds returns the end of a log, and the cursor before its first event at or after since. It asks the leader if that
// is known and reachable, and otherwise any replica.
func (f feeds) Bounds(ctx context.Context, producer string, index int, since time.Time) (logBounds, error) {
	q := whichLog{producer, index, since}
	here, node, err := f.newest(producer, index, shard.Cursor{})
	if err != nil {
		return logBounds{}, err
	}
	b, err := f.boundsAt(ctx, here, node, q)
	if err == nil {
		return b, nil
	}
	other, next, findErr := f.find(producer, index, shard.Cursor{})
	if findErr != nil || (other == nil && next == node) {
		return b, err
	}
	return f.boundsAt(ctx, other, next, q)
}

// boundsAt queries here if it is not nil, and otherwise the replica on node.
func (f feeds) boundsAt(ctx context.Context, here *shard.Actor, node string, q whichLog) (logBounds, error) {
	if here != nil {
		return boundsOf(here, q.Since)
	}
	ctx, cancel := context.WithTimeout(ctx, boundsTimeout)
	defer cancel()
	b, err := call[logBounds](ctx, f.n, node, callLog, q)
	if err != nil {
		f.n.sys.Shard(q.Producer, q.Index).Doubt(node)
	} else if b.Fault != 0 {
		err = shard.ErrNoLog
	}
	return b, err
}

func boundsOf(a *shard.Actor, since time.Time) (b logBounds, err error) {
	b.Whole, b.Head = isWhole(a.Leading()), a.Feed().Head()
	if !since.IsZero() {
		b.Since, err = a.Feed().Since(since)
	}
	return b, err
}

func (f feeds) bounds(_ context.Context, _ string, q whichLog) (logBounds, error) {
	a := f.n.sys.Shard(q.Producer, q.Index).Local()
	if a == nil {
		return logBounds{Fault: logNone}, nil
	}
	return boundsOf(a, q.Since)
}

// answerFeeds registers the handlers with which other nodes read this node's logs.
func (n *Node) answerFeeds() {
	f := feeds{n}
	answer(n, callPoll, f.poll)
	answer(n, callAck, f.ack)
	answer(n, callLog, f.bounds)
	answer(n, callEffects, n.effects)
	n.peers.Handle(exportPurpose, f.export)
}

// Window implements credentials.EventLogs.
func (f feeds) Window(ctx context.Context, producer string, index int, since time.Time) (from, head shard.Cursor, err error) {
	b, err := f.Bounds(ctx, producer, index, since)
	return b.Since, b.Head, err
}
