package shard

import (
	"bytes"
	"encoding/binary"
	"slices"
	"strings"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/runtime/store"
)

// maxErased limits the records that one command erases.
const maxErased = 64

// A step of a search runs on the shard's actor, so commands wait for it. It ends after about scanStepTime, which it
// checks every scanCheckRows rows.
const scanStepTime, scanCheckRows = 2 * time.Millisecond, 16

// An ErasureScan asks for the next records that erasures concern. Its keys begin with their [store.Kind].
type ErasureScan struct {
	Erasures domain.Erasures `cbor:"1,keyasint"`
	From     Key             `cbor:"2,keyasint"`
	To       Key             `cbor:"3,keyasint"` // exclusive
	// Terms are looked up in the erasure index. Without terms, or without a complete index, every record is read.
	Terms []uint32 `cbor:"280,keyasint,omitempty"`
}

// StateScan returns the first step of a search of the service's own tables.
func StateScan(es domain.Erasures) ErasureScan {
	return ErasureScan{es, Key{byte(store.KindState)}, Key{byte(store.KindState + 1)}, erasureTerms(es)}
}

// LogScan returns the first step of a search of events, deduplicated replies and dead letters.
func LogScan(es domain.Erasures) ErasureScan {
	return ErasureScan{es, Key{byte(store.KindEvent)}, Key{byte(store.KindDead + 1)}, erasureTerms(es)}
}

// A searchStep is one step of an [ErasureScan]. It reads committed records only.
type searchStep struct {
	*Eraser
	view   *View
	query  *ErasureScan
	filter erasureFilter
	began  time.Time
	rows   int
	found  []Key
}

// find decides in the first step whether to use the index. Later steps continue where From points.
func (e *Eraser) find(v *View, q *ErasureScan) (found FoundKeys, err error) {
	s := &searchStep{Eraser: e, view: v, query: q, filter: newErasureFilter(q.Erasures), began: time.Now()}
	from := q.From
	if len(from) == 1 && len(q.Terms) > 0 && v.erasureIndexReady() {
		from = Key{byte(store.KindErasureIndex), from[0]}
	}
	if store.Kind(from[0]) == store.KindErasureIndex {
		if found.Next, err = s.lookUp(from); err != nil || found.Next != nil || store.Kind(q.To[0]) <= store.KindDead {
			return FoundKeys{s.found, found.Next}, err
		}
		from = Key{byte(store.KindDead), 0} // dead letters are few, and not indexed
	}

	found.Next, err = e.eachRecord(v, from, q.To, func(kind store.Kind, k Key, val []byte) bool {
		if s.full() {
			return false
		}
		s.check(kind, k, val)
		return true
	})
	return FoundKeys{s.found, found.Next}, err
}

// full counts a row, and reports whether the step must end before it.
func (s *searchStep) full() bool {
	s.rows++
	return (s.rows%scanCheckRows == 0 && time.Since(s.began) > scanStepTime) || len(s.found) == maxErased
}

// check adds a record to the result if the erasures concern it.
func (s *searchStep) check(kind store.Kind, k Key, val []byte) {
	var match bool
	es := s.query.Erasures
	if kind != store.KindState {
		match = s.filter.passes(val) && s.redact(es, kind, val) != nil
	} else if s.Unfiltered || s.filter.passes(val) {
		match = s.Match(es, k, func(value any) { s.view.decode(k, val, value) })
	}
	if !match {
		return
	}
	full := append(Key{byte(kind)}, k...) // a record can have several of the terms
	if !slices.ContainsFunc(s.found, func(other Key) bool { return bytes.Equal(other, full) }) {
		s.found = append(s.found, full)
	}
}

// lookUp checks the records that the index has under the query's terms, and returns the next index row, or nil. It
// merges the sorted terms with each segment, so it needs no more seeks than there are terms, or rows.
func (s *searchStep) lookUp(from Key) (next Key, err error) {
	it, prefix, err := s.view.records(from, Key{byte(store.KindErasureIndex), s.query.To[0]})
	if err != nil {
		return nil, err
	}
	defer it.Close()

	terms := s.query.Terms
	for ok := it.First(); ok; {
		if s.full() {
			return slices.Clone(it.Key()[len(prefix):]), nil
		}
		row := it.Key()[len(prefix)+1:]
		kind := store.Kind(row[0])
		segment := binary.BigEndian.Uint32(row[1:])
		k := Key(row[rowHeadLen:])
		i, wanted := slices.BinarySearch(terms, binary.BigEndian.Uint32(row[segmentLen:]))
		if wanted {
			s.view.stored(kind, k, func(val []byte) { s.check(kind, k, val) })
			ok = it.Next()
			continue
		}
		if i == len(terms) {
			i = 0
			segment++
		}
		ok = it.SeekGE(store.StateKey(s.view.shard, store.KindErasureIndex,
			binary.BigEndian.AppendUint32(segmentKey(kind, segment), terms[i])))
	}
	return nil, it.Error()
}

// records returns an iterator over committed keys that begin with their kind, and the shard's prefix.
func (v *View) records(from, to Key) (it store.Iterator, prefix []byte, err error) {
	prefix, _ = store.ShardRange(v.shard)
	it, err = v.counter.Track(v.db.NewIter(&pebble.IterOptions{
		LowerBound: slices.Concat(prefix, from),
		UpperBound: slices.Concat(prefix, to),
	}))
	return it, prefix, err
}

// eachRecord calls fn with the committed records in a range, except for state outside of e.Tables. It returns the
// record for which fn returned false, or nil.
func (e *Eraser) eachRecord(v *View, from, to Key, fn func(kind store.Kind, k Key, val []byte) bool) (Key, error) {
	it, prefix, err := v.records(from, to)
	if err != nil {
		return nil, err
	}
	defer it.Close()

	for ok := it.First(); ok; {
		full := it.Key()[len(prefix):]
		switch kind, k := store.Kind(full[0]), Key(full[1:]); {
		case kind == store.KindState && strings.IndexByte(e.Tables, k.Table()) < 0:
			ok = it.SeekGE(store.StateKey(v.shard, kind, e.nextTable(k)))
		case fn(kind, k, it.Value()):
			ok = it.Next()
		default:
			return slices.Clone(full), nil
		}
	}
	return nil, it.Error()
}

// nextTable returns the first key after k that can belong to a scanned table.
func (e *Eraser) nextTable(k Key) Key {
	slot := domain.Slot(binary.BigEndian.Uint16(k))
	for _, table := range []byte(e.Tables) {
		if table > k.Table() {
			return KeyAt(table, slot)
		}
	}
	return KeyAt(e.Tables[0], slot+1)
}
