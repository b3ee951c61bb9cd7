package moderation

import (
	"bytes"
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"
	"unsafe"

	"ticketing/domain"
	"ticketing/internal/text/words"
	"ticketing/runtime/shard"
)

// tableEvidenceVersion has one counter per slot. It changes whenever the slot's evidence changes in any way other than
// by appending a recent row.
const tableEvidenceVersion = 'G'

const (
	// Evidence is keyed by the time of its event or command, which may be well before that of its log entry. A row that
	// is older than lateEvidence when it is written changes the slot's version, and the index leaves out younger rows.
	lateEvidence = 2 * time.Second

	indexStepRows = 1_024
)

func evidenceVersion(v *shard.View, slot domain.Slot) (version uint64) {
	v.Get(shard.KeyAt(tableEvidenceVersion, slot), &version)
	return version
}

// evidenceChanged invalidates the search indexes of a decision's slot, on all nodes.
func evidenceChanged(tx *shard.Tx, decision domain.ID) {
	tx.Put(shard.KeyAt(tableEvidenceVersion, decision.Slot()), evidenceVersion(&tx.View, decision.Slot())+1)
}

// A SearchIndex lets scans on this node skip revisions of other spaces and times, and those that lack a word or an
// image. It is only in memory, and never changes a result: a scan reads the rows that it does not cover, and ignores a
// slot's index that is out of date.
type SearchIndex struct {
	client Client
	slots  [domain.Slots]atomic.Pointer[slotIndex]

	stepping sync.Mutex // guards the rest
	pass     *Scan
	free     int // bytes
	next     domain.Slot
	finished [domain.Slots]int64 // the shard's AppliedAt when the slot was last indexed, in Unix milliseconds
	folder   words.Folder
	folded   words.Folded
	signer   words.Signer
	comments CommentLookup
}

// NewSearchIndex returns an empty index that stops growing at a size in bytes.
func (c Client) NewSearchIndex(size int) *SearchIndex { return &SearchIndex{client: c, free: size} }

// A slotIndex describes every searchable revision of a slot whose first decision is before until. Step appends to the
// slices of a copy, so a published value never changes.
type slotIndex struct {
	version    uint64
	until      domain.ID
	rows       []indexRow // in the order of their decisions
	signatures []uint64
	spaces     []string
}

type indexRow struct {
	decision domain.ID
	at       int64  // when the revision was written, in Unix milliseconds
	end      uint32 // of its signature, which starts where the previous one ends
	space    uint16 // in spaces
	images   bool
	partial  bool // the signature may lack the words of quotes
}

func (s *slotIndex) size() int {
	if s == nil {
		return 0
	}
	return cap(s.rows)*int(unsafe.Sizeof(indexRow{})) + cap(s.signatures)*8
}

func (s *slotIndex) signature(i int) words.Signature {
	if i == 0 {
		return s.signatures[:s.rows[0].end]
	}
	return s.signatures[s.rows[i-1].end:s.rows[i].end]
}

// current returns a slot's index if it is valid for a view, and otherwise nil. x may be nil.
func (x *SearchIndex) current(v *shard.View, slot domain.Slot) *slotIndex {
	if x == nil {
		return nil
	}
	if s := x.slots[slot].Load(); s != nil && s.version == evidenceVersion(v, slot) {
		return s
	}
	return nil
}

// Step indexes a few milliseconds' worth of rows from this node's replicas. It returns false at the end of a pass over
// all slots.
func (x *SearchIndex) Step(ctx context.Context) (more bool, err error) {
	x.stepping.Lock()
	defer x.stepping.Unlock()
	slot := x.next
	unfinished := false
	if slot == 0 {
		x.pass = x.NewScan(ScanFilter{})
	}
	// A replica that has caught up with its leader will apply no more entries of an older format, which keep no versions.
	a, err := x.pass.replica(ctx, slot)
	if a == nil {
		if x.client.sys.Shard(Name, slot.Shard(len(x.client.sys.Shards(Name)))).Local() == nil {
			x.publish(slot, nil)
		}
	} else {
		err = a.Read(func(v *shard.View) (err error) {
			unfinished, err = x.extend(v, slot)
			return err
		})
	}
	if !unfinished || err != nil {
		x.next = (slot + 1) % domain.Slots
	}
	return unfinished || x.next != 0, domain.Wrap("moderation.SearchIndex.Step", err)
}

func (x *SearchIndex) publish(slot domain.Slot, s *slotIndex) {
	x.finished[slot] = 0
	x.free += x.slots[slot].Swap(s).size() - s.size()
}

// extend adds a slot's next rows, and reports whether there are more.
func (x *SearchIndex) extend(v *shard.View, slot domain.Slot) (more bool, err error) {
	// A pass reads at least one block for each slot, which would keep replacing the block cache of an idle server.
	applied, err := v.AppliedAt()
	if err != nil || applied.UnixMilli() == x.finished[slot] {
		return false, err
	}

	var s slotIndex
	if old := x.current(v, slot); old != nil {
		s = *old
	} else {
		s.version = evidenceVersion(v, slot)
		s.until = domain.NewID(slot, time.UnixMilli(0), 0)
		x.publish(slot, nil)
	}

	if x.free <= 0 || applied.UnixMilli() < lateEvidence.Milliseconds() {
		x.finished[slot] = applied.UnixMilli()
		return false, nil
	}

	until := domain.NewID(slot, applied.Add(-lateEvidence), 0)
	rows := 0
	evidence := v.Scanner(nil)
	defer evidence.Close()
	evidence.Scan(shard.KeyAt(tableEvidence, slot), evidenceKey(s.until), func(k shard.Key, val []byte) bool {
		id := domain.ID(k[3:])
		if bytes.Compare(id[:], until[:]) >= 0 {
			return false
		}
		if more = rows == indexStepRows; more {
			until = id
			return false
		}
		rows++
		err = x.add(&s, id, val)
		return err == nil
	})
	if err == nil && bytes.Compare(until[:], s.until[:]) > 0 {
		s.until = until
		x.publish(slot, &s)
	}
	if err == nil && !more {
		x.finished[slot] = applied.UnixMilli()
	}
	return more, err
}

func (x *SearchIndex) add(s *slotIndex, id domain.ID, val []byte) error {
	var p evidencePeek
	if err := p.read(val); err != nil || !p.searchable(id) {
		return err
	}
	space := slices.IndexFunc(s.spaces, func(slug string) bool { return slug == string(p.space) })
	if space < 0 {
		space = len(s.spaces)
		s.spaces = append(s.spaces, string(p.space))
	}

	whole, known := x.comments.withQuotes(&p)
	x.folder.Fold(&x.folded, p.content()+"\n"+whole)
	s.signatures = x.signer.Append(s.signatures, x.folded.Text)
	s.rows = append(s.rows, indexRow{id, p.at.UnixMilli(), uint32(len(s.signatures)), uint16(space), p.hasImages,
		!known})
	return nil
}

// An indexCursor moves a scan backward through one slot's index.
type indexCursor struct {
	*slotIndex
	reader   *candidateReader
	searched []bool // by space
}

// indexCursor returns nil if the slot has no valid index.
func (r *candidateReader) indexCursor(slot domain.Slot) *indexCursor {
	s := r.index.current(r.view, slot)
	if s == nil {
		return nil
	}
	c := &indexCursor{s, r, make([]bool, len(s.spaces))}
	for i, space := range s.spaces {
		c.searched[i] = r.filter.Search.Covers(space)
	}
	return c
}

// skip passes over the revisions before a head that cannot match, and counts them as the scan would. It returns the
// head just after the next revision that may match, or zero if there is none. It returns head itself if it skips
// nothing.
func (c *indexCursor) skip(head domain.ID) domain.ID {
	if c == nil || bytes.Compare(head[:], c.until[:]) > 0 {
		return head
	}

	end, _ := slices.BinarySearchFunc(c.rows, head, func(row indexRow, id domain.ID) int {
		return bytes.Compare(row.decision[:], id[:])
	})
	r := c.reader
	q := &c.reader.filter.Search
	for i := end - 1; i >= 0; i-- {
		row := &c.rows[i]
		if !q.From.IsZero() && row.decision.Time().Before(q.From) {
			break
		}
		switch {
		case !c.searched[row.space] || !r.inRange(row.at):
		case q.Image != nil && !row.images, !r.selects(row.decision), !row.partial && !r.signatures.Passes(c.signature(i)):
			r.count(row.at)
		case i == end-1:
			return head
		default:
			return successor(row.decision)
		}
	}
	return domain.ID{}
}

func successor(id domain.ID) domain.ID {
	for i := len(id) - 1; i >= 0; i-- {
		id[i]++
		if id[i] != 0 {
			break
		}
	}
	return id
}
