package query

import (
	"encoding/binary"
	"math/bits"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/internal/text/words"
)

// A document identifies a revision of an item in the search index. The post field is zero if the item is a post.
type document struct {
	at   place
	post domain.ID
	rev  uint32 // may include the flag stoppedRev
}

// stoppedRev flags a revision that was held or rejected when it was indexed.
const stoppedRev = 1 << 31

// documentLen is the length of a document on disk: place, post, revision.
const documentLen = placeLen + 16 + 4

func (d document) append(b []byte) []byte {
	b = d.at.append(b)
	b = append(b, d.post[:]...)
	return binary.BigEndian.AppendUint32(b, d.rev)
}

func readDocument(b []byte) document {
	return document{readPlace(b), domain.ID(b[placeLen : placeLen+16]), binary.BigEndian.Uint32(b[placeLen+16:])}
}

// memIndex is the in-memory search segment that receives new documents. It maps each term to the numbers of the
// documents that contain it, in insertion order.
type memIndex struct {
	recent   termCache // a subset of words; first, so that its entries are aligned
	docs     []document
	words    map[string]*posting
	byPrefix map[string][]string // terms grouped by prefixTerm
	postings int
	terms    words.Terms
	key      []byte

	// deletions has the items that were deleted since the last purge began. If it is nil, the next purge examines all
	// documents. It is guarded by Projection.write.
	deletions map[domain.ID]bool
}

type posting struct {
	docs []uint32
	next uint32 // one more than the last of docs, which is rarely in the CPU's cache
}

func newMemIndex() *memIndex {
	return &memIndex{
		words:    make(map[string]*posting, 1024),
		byPrefix: map[string][]string{},
		terms:    words.NewTerms(termsVersion),
	}
}

// add indexes a document by its author and its texts.
func (m *memIndex) add(d document, space string, author domain.ID, texts ...string) {
	n := uint32(len(m.docs))
	m.docs = append(m.docs, d)
	m.key = append(m.key[:0], spaceMark(space)...)
	if d.rev&stoppedRev != 0 {
		m.key = append(m.key, markStopped...)
	}
	mark := len(m.key)
	m.key = append(append(m.key, markAuthor...), author[:]...)
	m.addPosting(n)
	for _, t := range texts {
		m.addWords(n, mark, t)
	}
}

// addTitle indexes the title of the document that was added last.
func (m *memIndex) addTitle(space, title string) {
	m.key = append(append(m.key[:0], spaceMark(space)...), markTitle...)
	n := uint32(len(m.docs) - 1)
	mark := len(m.key)
	m.addWords(n, mark, title)

	m.key = append(m.key[:mark], lengthTerm(lengthClass(&m.terms, title))...)
	m.addPosting(n)
}

// addWords indexes the words of a text for the document n. The first mark bytes of m.key are their prefix.
func (m *memIndex) addWords(n uint32, mark int, text string) {
	for w := range m.terms.All(text) {
		if len(w) <= domain.MaxSearch { // no query has a longer one
			m.key = append(m.key[:mark], w...)
			m.addPosting(n)
		}
	}
}

// addPosting adds document n to the posting list of the term in m.key.
func (m *memIndex) addPosting(n uint32) {
	cached := m.recent.entry(m.key)
	l := cached.get(m.key)
	if l == nil {
		l = m.ensurePosting(m.key)
		cached.set(m.key, l)
	}

	if l.next <= n {
		l.docs = append(l.docs, n)
		l.next = n + 1
		m.postings++
	}
}

// ensurePosting returns the posting list of a term, and creates it if the term is new.
func (m *memIndex) ensurePosting(key []byte) *posting {
	if l := m.words[string(key)]; l != nil {
		return l
	}

	l := &posting{}
	term := string(key)
	m.words[term] = l
	if b := prefixTerm(term); b != "" {
		m.byPrefix[b] = append(m.byPrefix[b], term)
	}
	return l
}

// matching returns the sorted numbers of the documents that match a term.
func (m *memIndex) matching(t words.Term) []uint32 {
	if !t.Begins {
		if l := m.words[t.Text]; l != nil {
			return l.docs
		}
		return nil
	}

	var lists [][]uint32
	for t := range alternatives(t) {
		for _, w := range m.byPrefix[prefixTerm(t.Text)] {
			if strings.HasPrefix(w, t.Text) && accepts(t, w) {
				lists = append(lists, m.words[w].docs)
			}
		}
	}

	if len(lists) == 1 {
		return lists[0]
	}
	return union(lists, len(m.docs))
}

// union returns the sorted union of the lists. All their elements must be less than numbers.
func union(lists [][]uint32, numbers int) []uint32 {
	return appendUnion(nil, make([]uint64, numbers/64+1), lists...)
}

// appendUnion appends the sorted union of the lists to all, which may overlap them. set is scratch space, with a bit
// for every possible element.
func appendUnion(all []uint32, set []uint64, lists ...[]uint32) []uint32 {
	clear(set)
	for _, l := range lists {
		for _, n := range l {
			set[n/64] |= 1 << (n % 64)
		}
	}
	for i, word := range set {
		for ; word != 0; word &= word - 1 {
			all = append(all, uint32(i*64+bits.TrailingZeros64(word)))
		}
	}
	return all
}

// collectNewest adds to found the newest documents that match all terms and are older than before.
func (m *memIndex) collectNewest(terms []words.Term, before *place, found *newestDocs) {
	lists := make([][]uint32, len(terms))
	for i, t := range terms {
		lists[i] = m.matching(t)
		if len(lists[i]) == 0 {
			return
		}
	}

	slices.SortFunc(lists, func(a, b []uint32) int { return len(a) - len(b) })
	// Later documents are usually newer, so iterating backward minimizes evictions from found.
	for i := len(lists[0]) - 1; i >= 0; i-- {
		d := &m.docs[lists[0][i]]
		if (before != nil && !before.newer(d.at)) || !found.wants(d.at) {
			continue
		}
		if inAll(lists[1:], lists[0][i]) {
			found.add(*d)
		}
	}
}

func inAll(lists [][]uint32, n uint32) bool {
	for _, l := range lists {
		if _, ok := slices.BinarySearch(l, n); !ok {
			return false
		}
	}
	return true
}

// newestDocs collects up to max documents, newest first, with at most one for each place.
type newestDocs struct {
	docs []document
	max  int
}

// full reports whether the limit is reached, so that a new document must displace an older one.
func (t *newestDocs) full() bool { return len(t.docs) >= t.max }

// wants reports whether a document at this place would be kept.
func (t *newestDocs) wants(p place) bool {
	return !t.full() || p.newer(t.docs[len(t.docs)-1].at)
}

func (t *newestDocs) add(d document) {
	i := len(t.docs)
	for i > 0 && d.at.newer(t.docs[i-1].at) {
		i--
	}
	if i > 0 && t.docs[i-1].at == d.at {
		return // a duplicate; either document works, because hits are checked against the current item
	}
	if t.full() {
		t.docs = t.docs[:len(t.docs)-1]
	}
	t.docs = slices.Insert(t.docs, i, d)
}
