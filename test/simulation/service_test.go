package simulation

import (
	"encoding/binary"
	"errors"
	"strconv"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
)

// The test services "a" and "b" are identical and subscribe to each other. An addition in one emits an event, which the
// other records under the addition's Peer and echoes back. The first service then counts the echo. The event feeds thus
// form cycles between all shards of both services.
type (
	// add increments an item's count.
	add struct {
		domain.Meta `cbor:"1,keyasint"`
		Item        domain.ID `cbor:"2,keyasint"`
		Peer        domain.ID `cbor:"3,keyasint"` // an item of the other service
		Num         uint64    `cbor:"4,keyasint"` // identifies the command within a run
		Loud        bool      `cbor:"5,keyasint"` // emit an event for the other service
		Fail        bool      `cbor:"6,keyasint"` // return an error after all writes
	}
	// added is the reply to add, with the new count.
	added struct {
		Num   uint64 `cbor:"1,keyasint"`
		Count uint64 `cbor:"2,keyasint"`
	}
	// count queries an item's count.
	count struct {
		Item domain.ID `cbor:"1,keyasint"`
	}
)

const (
	opAdd = iota + 1
	opCount
	opPeek
	opPeeked
)

// services lists the service names by service number.
var services = [...]string{"a", "b"}

const shards = 2

func serviceNumber(name string) int { return int(name[0] - services[0][0]) }

// newItem makes the ID of an item, whose last byte is the number of its service.
func newItem(service int, slot domain.Slot, n byte) domain.ID {
	id := domain.NewID(slot, time.Time{}, 0)
	id[14], id[15] = n, byte(service)
	return id
}

func shardOf(item domain.ID) store.ShardID {
	return store.NewShardID(int(item[15]), item.Slot().Shard(shards))
}

// Tables of the state.
const (
	tabCount = 'n' // item → count
	tabDone  = 'd' // item, number → times the addition was applied
	tabHeard = 'h' // peer, number → times its event was consumed
	tabEcho  = 'e' // item, number → times its echo was consumed

	tabPeeked = 'p' // item, number → times the peek was applied
)

var errPoison = errors.New("poison")

// poisonous reports whether the consumer fails on an addition's event, which then becomes a dead letter.
func poisonous(num uint64) bool { return num%53 == 0 }

func key(table byte, item domain.ID, num uint64) shard.Key {
	return shard.KeyOf(table, item, binary.BigEndian.AppendUint64(nil, num))
}

// more increments a counter and returns its new value.
func more(tx *shard.Tx, k shard.Key) (n uint64) {
	tx.Get(k, &n)
	tx.Put(k, n+1)
	return n + 1
}

func spec(name, other string) shard.Spec {
	return shard.Spec{
		Service: name,
		Handlers: []shard.Handler{shard.Command(opAdd, doAdd), shard.Query(opCount, doCount),
			shard.Command(opPeek, doPeek), shard.Query(opPeeked, doPeeked)},
		Subscriptions: []shard.Subscription{{Producer: other, Route: shard.ByAuthor,
			On: map[domain.EventType]shard.EventHandler{
				domain.EvCommentCreated: shard.On(hear), domain.EvPostCreated: shard.On(hearEcho)}}},
	}
}

func doAdd(tx *shard.Tx, c *add) (added, error) {
	n := more(tx, shard.KeyOf(tabCount, c.Item))
	more(tx, key(tabDone, c.Item, c.Num))
	if c.Loud {
		tx.Emit(&domain.CommentCreated{Comment: domain.Comment{ID: c.Item, Author: domain.Author{ID: c.Peer},
			Text: strconv.FormatUint(c.Num, 10)}})
	}
	if c.Fail {
		return added{}, domain.Errorf(domain.Conflict, "no")
	}
	return added{c.Num, n}, nil
}

func doCount(v *shard.View, q *count) (n uint64, err error) {
	v.Get(shard.KeyOf(tabCount, q.Item), &n)
	return n, nil
}

func hear(tx *shard.Tx, _ *domain.Event, e *domain.CommentCreated) error {
	num, err := strconv.ParseUint(e.Comment.Text, 10, 64)
	if err != nil {
		return err
	}
	more(tx, key(tabHeard, e.Comment.Author.ID, num))
	tx.Emit(&domain.PostCreated{Post: domain.Post{ID: e.Comment.Author.ID,
		Author: domain.Author{ID: e.Comment.ID}, Title: e.Comment.Text}})
	if poisonous(num) {
		return errPoison
	}
	return nil
}

func hearEcho(tx *shard.Tx, _ *domain.Event, e *domain.PostCreated) error {
	num, err := strconv.ParseUint(e.Post.Title, 10, 64)
	if err != nil {
		return err
	}
	more(tx, key(tabEcho, e.Post.Author.ID, num))
	return nil
}
