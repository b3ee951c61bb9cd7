package query

import (
	"bytes"
	"encoding/binary"
	"maps"
	"slices"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2"
)

const (
	chunkDocs = 128     // documents in a value of kindDocument
	blockSize = 4 << 10 // minimum size in bytes of a kindWords value, except for a segment's last
)

// A segment is a part of the search index, which only a purge rewrites. Only this metadata is kept in memory.
type segment struct {
	id             uint32
	docs           int
	newest, oldest place
	filter         bloomFilter // contains the segment's terms and their prefixes

	purged *atomic.Bool // the segment is known to have no terms of deleted items; not stored
}

func (s segment) append(b []byte) []byte {
	b = s.newest.append(binary.AppendUvarint(b, uint64(s.docs)))
	return append(s.oldest.append(b), s.filter...)
}

func decodeSegment(id uint32, v []byte) (segment, error) {
	n, used := binary.Uvarint(v)
	if used <= 0 || len(v)-used < 2*placeLen {
		return segment{}, errFormat
	}
	v = v[used:]
	return segment{
		id:     id,
		docs:   int(n),
		newest: readPlace(v),
		oldest: readPlace(v[placeLen:]),
		filter: bytes.Clone(v[2*placeLen:]),
		purged: new(atomic.Bool),
	}, nil
}

// write encodes the in-memory index as a segment and adds it to the batch.
func (m *memIndex) write(b *pebble.Batch, id uint32) (segment, error) {
	order := make([]uint32, len(m.docs))
	for i := range order {
		order[i] = uint32(i)
	}

	slices.SortStableFunc(order, func(i, j uint32) int { return m.docs[j].at.compare(m.docs[i].at) })
	terms := slices.Sorted(maps.Keys(m.words))
	s := segment{
		id:     id,
		docs:   len(order),
		newest: m.docs[order[0]].at,
		oldest: m.docs[order[len(order)-1]].at,
		filter: newBloomFilter(slices.Concat(terms, slices.Collect(maps.Keys(m.byPrefix)), longPrefixTerms(terms))),
		purged: new(atomic.Bool),
	}
	if err := m.writeDocuments(b, id, order); err != nil {
		return s, err
	}

	rank := make([]uint32, len(order))
	for r, i := range order {
		rank[i] = uint32(r)
	}

	if err := m.writeWords(b, id, terms, rank); err != nil {
		return s, err
	}
	return s, b.Set(segmentKey(kindSegment, id), s.append(nil), nil)
}

// longPrefixTerms returns the distinct results of longPrefixTerm for a sorted list of terms.
func longPrefixTerms(terms []string) (all []string) {
	last := ""
	for _, t := range terms {
		if b := longPrefixTerm(t); b != "" && b != last {
			all = append(all, b)
			last = b
		}
	}
	return all
}

func (m *memIndex) writeDocuments(b *pebble.Batch, id uint32, order []uint32) error {
	var v []byte
	for chunk := 0; chunk*chunkDocs < len(order); chunk++ {
		v = v[:0]
		for _, i := range order[chunk*chunkDocs : min((chunk+1)*chunkDocs, len(order))] {
			v = m.docs[i].append(v)
		}
		if err := b.Set(documentKey(nil, id, chunk), v, nil); err != nil {
			return err
		}
	}
	return nil
}

func documentKey(b []byte, id uint32, chunk int) []byte {
	b = binary.BigEndian.AppendUint32(append(b, kindDocument), id)
	return binary.BigEndian.AppendUint16(b, uint16(chunk))
}

// writeWords writes the posting lists in blocks. An entry consists of the word's length, the word, the length of the
// rest, the document count and the delta-encoded document numbers. All numbers are uvarints.
func (m *memIndex) writeWords(b *pebble.Batch, id uint32, words []string, rank []uint32) error {
	var v, list []byte
	var docs []uint32
	set := make([]uint64, len(rank)/64+1)
	for i, w := range words {
		docs = docs[:0]
		for _, d := range m.words[w].docs {
			docs = append(docs, rank[d])
		}
		if len(docs) < len(set)/16 {
			slices.Sort(docs)
		} else { // a bitmap sorts a dense list faster
			docs = appendUnion(docs[:0], set, docs)
		}
		list = binary.AppendUvarint(list[:0], uint64(len(docs)))
		last := uint32(0)
		for _, d := range docs {
			list = binary.AppendUvarint(list, uint64(d-last))
			last = d
		}
		v = appendText(v, w)
		v = append(binary.AppendUvarint(v, uint64(len(list))), list...)
		if len(v) < blockSize && i < len(words)-1 {
			continue
		}
		if err := b.Set(append(segmentKey(kindWords, id), w...), v, nil); err != nil {
			return err
		}
		v = v[:0]
	}
	return nil
}

// nextCommon returns the smallest document number that is at least n and is in all lists.
func nextCommon(lists []postingIter, n uint32) (uint32, bool) {
	for i := 0; i < len(lists); {
		at, ok := lists[i].seek(n)
		if !ok {
			return 0, false
		}
		if at > n {
			n = at
			i = 0
			continue
		}
		i++
	}
	return n, true
}

// documentReader reads a segment's documents by number. It caches the most recent chunk.
type documentReader struct {
	segment segment
	it      iterator
	chunk   int
	b, key  []byte
	err     error
}

func (d *documentReader) get(n uint32) (document, bool) {
	if chunk := int(n) / chunkDocs; chunk != d.chunk {
		d.key = documentKey(d.key[:0], d.segment.id, chunk)
		if !d.it.SeekGE(d.key) || !bytes.Equal(d.it.Key(), d.key) {
			if d.err = d.it.Error(); d.err == nil {
				d.err = errFormat
			}
			return document{}, false
		}
		d.b = append(d.b[:0], d.it.Value()...)
		d.chunk = chunk
	}

	at := int(n) % chunkDocs * documentLen
	if at+documentLen > len(d.b) {
		d.err = errFormat
		return document{}, false
	}
	return readDocument(d.b[at:]), true
}

// firstOlder returns the number of the first document that is older than p.
func (d *documentReader) firstOlder(p place) uint32 {
	lo := 0
	hi := d.segment.docs
	for lo < hi {
		mid := (lo + hi) / 2
		doc, ok := d.get(uint32(mid))
		if !ok {
			return uint32(d.segment.docs)
		}
		if p.newer(doc.at) {
			hi = mid
		} else {
			lo = mid + 1
		}
	}
	return uint32(lo)
}
