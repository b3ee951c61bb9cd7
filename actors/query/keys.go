package query

import (
	"bytes"
	"encoding/base64"
	"encoding/binary"
	"time"

	"ticketing/domain"
)

// Kinds of keys; see doc.go.
const (
	kindCounts   = 'a'
	kindAnswered = 'b'
	kindComment  = 'c'
	kindDay      = 'd'
	kindNamed    = 'e'
	kindFeed     = 'f'
	kindSegment  = 'g'
	kindActive   = 'h'
	kindCounted  = 'q'
	kindTickets  = 'i'
	kindPinned   = 'j'
	kindLog      = 'l'
	kindMeta     = 'm'
	kindNotice   = 'n'
	kindDated    = 'o'
	kindPost     = 'p'
	kindRead     = 'r'
	kindCursor   = 's'
	kindTicket   = 't'
	kindUser     = 'u'
	kindMarker   = 'v'
	kindWords    = 'w'
	kindDocument = 'x'
	kindOwn      = 'y'
	kindStopped  = 'z'
)

// A place is an item's sort key in a list: a time, then an ID.
type place struct {
	ms int64
	id domain.ID
}

const placeLen = 24

func placeOf(at time.Time, id domain.ID) place { return place{at.UnixMilli(), id} }

func (p place) compare(q place) int {
	switch {
	case p.ms < q.ms:
		return -1
	case p.ms > q.ms:
		return 1
	}
	return bytes.Compare(p.id[:], q.id[:])
}

// newer reports whether p comes before q in a list that is newest first.
func (p place) newer(q place) bool { return p.compare(q) > 0 }

func (p place) append(b []byte) []byte { return append(appendMS(b, p.ms), p.id[:]...) }

func appendMS(b []byte, ms int64) []byte {
	return binary.BigEndian.AppendUint64(b, uint64(ms)^1<<63)
}

func readMS(b []byte) int64 { return int64(binary.BigEndian.Uint64(b) ^ 1<<63) }

// readPlace reads a place from the first 24 bytes of b.
func readPlace(b []byte) place {
	return place{readMS(b), domain.ID(b[8:placeLen])}
}

// lastPlace decodes the place in the last 24 bytes of a key.
func lastPlace(key []byte) place { return readPlace(key[len(key)-placeLen:]) }

func idKey(kind byte, id domain.ID) []byte {
	return append([]byte{kind}, id[:]...)
}

func appendCommentKey(b []byte, post domain.ID, p place) []byte {
	b = append(b, kindComment)
	b = append(b, post[:]...)
	return p.append(b)
}

// postsKey returns a post's key in the feed or in the activity order.
func postsKey(list byte, p place) []byte { return p.append([]byte{list}) }

func metaKey(name string) []byte { return append([]byte{kindMeta}, name...) }

func sourceKey(kind byte, s Source) []byte {
	b := append([]byte{kind}, s.Service...)
	return binary.BigEndian.AppendUint16(append(b, '/'), uint16(s.Shard))
}

func segmentKey(kind byte, seg uint32) []byte {
	return binary.BigEndian.AppendUint32([]byte{kind}, seg)
}

func logKey(n uint64) []byte { return binary.BigEndian.AppendUint64([]byte{kindLog}, n) }

// prefixEnd returns the smallest key that is greater than every key with the prefix.
func prefixEnd(prefix []byte) []byte {
	end := bytes.Clone(prefix)
	for i := len(end) - 1; i >= 0; i-- {
		end[i]++
		if end[i] != 0 {
			return end[:i+1]
		}
	}
	return nil
}

// List identifiers. The first byte of a pagination cursor names the list that the cursor is valid for.
const (
	listFeed    = 1
	listThread  = 2
	listSearch  = 3
	listTickets = 4
	listOldest  = 5 // tickets, oldest first
	listPosts   = 6 // posts of one author
	listReplies = 7 // comments of one author
	listNotices = 8
	listPeople  = 9
	listActive  = 10
)

// The lists of the forum.
const (
	listTree         = 22
	listTop          = 23 // comments in top order
	listTopics       = 24
	listActiveTopics = 25
	listRanked       = 26
)

var afterText = base64.RawURLEncoding.Strict()

// formatAfter encodes a place in a list as a pagination cursor, which is valid on every node.
func formatAfter(list byte, p place) string {
	return afterText.EncodeToString(p.append([]byte{list}))
}

// parseAfter decodes a cursor that formatAfter returned for the same list. ok is false for an empty cursor, which
// requests the first page.
func parseAfter(list byte, text string) (p place, ok bool, err error) {
	if text == "" {
		return place{}, false, nil
	}
	b, err := afterText.DecodeString(text)
	if err != nil || len(b) != 1+placeLen || b[0] != list {
		return place{}, false, errInvalidCursor()
	}
	return readPlace(b[1:]), true, nil
}

func errInvalidCursor() error {
	return domain.InvalidField("after", "The pagination cursor is not valid for this list.")
}
