package query

import (
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"ticketing/domain"
)

// ringHints is the number of hints that are buffered for slow or disconnected watchers.
const ringHints = 8_192

// A hint is a change notification with its recipient. A zero user means everyone or, for a ticket, the moderators.
type hint struct {
	domain.Hint
	user   domain.ID
	source int
	seq    uint64 // last sequence number of the batch that produced the hint
}

// A hub keeps recent hints in a ring buffer. It records while there are watchers, and for ringHints more hints after
// the last watcher leaves. Otherwise it costs the writer only an atomic load.
type hub struct {
	on atomic.Bool

	mu         sync.RWMutex // acquired before Projection.mu
	closed     bool
	watchers   int
	linger     int // hints still to be recorded without a watcher
	ring       []hint
	head       uint64 // number of the next hint; hint n is at n % ringHints
	firstValid uint64 // number of the first hint since the last reset
	restarts   uint64 // number of times that the buffer was reset
	sources    []Source
	index      map[Source]int
	at         []Cursor      // by source: the position up to which hints are recorded
	floor      []uint64      // by source: the sequence number up to which hints may be missing
	wake       chan struct{} // closed by the next change
	text       atomic.Pointer[string]
}

func (h *hub) recording() bool { return h.on.Load() }

// startRecording turns recording on if it is off. The caller holds mu.
func (h *hub) startRecording(p *Projection) {
	if h.ring == nil {
		h.ring = make([]hint, ringHints)
	}
	if h.wake == nil {
		h.wake = make(chan struct{})
	}
	if !h.on.Load() {
		h.on.Store(true) // set before the cursors are read, so that no later batch is missed
		h.reset(p)
	}
}

// reset discards the buffered hints and continues from the projection's current cursors. The caller holds mu.
func (h *hub) reset(p *Projection) {
	p.mu.RLock()
	h.sources = p.knownSources(h.sources[:0])
	h.index = make(map[Source]int, len(h.sources))
	h.at = h.at[:0]
	h.floor = h.floor[:0]
	for i, s := range h.sources {
		h.index[s] = i
		h.at = append(h.at, p.sources[s].cursor)
		h.floor = append(h.floor, p.sources[s].cursor.Seq)
	}
	p.mu.RUnlock()
	h.firstValid = h.head
	h.restarts++
	h.text.Store(nil)
}

// knownSources appends the sources that have a cursor to an empty slice, and sorts them. The caller holds mu, at least
// for reading.
func (p *Projection) knownSources(all []Source) []Source {
	for s, f := range p.sources {
		if f.known {
			all = append(all, s)
		}
	}
	slices.SortFunc(all, func(a, b Source) int {
		if c := strings.Compare(a.Service, b.Service); c != 0 {
			return c
		}
		return a.Shard - b.Shard
	})
	return all
}

// restart resets all watchers after a source was loaded from a snapshot.
func (h *hub) restart(p *Projection) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.on.Load() {
		h.reset(p)
		h.signal()
	}
}

// signal wakes the watchers. The caller holds mu.
func (h *hub) signal() {
	close(h.wake)
	h.wake = make(chan struct{})
}

func (h *hub) close() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.closed = true
	if h.wake != nil {
		close(h.wake)
	}
}

// publish records the hints for a committed change. The change must not be modified during the call.
func (h *hub) publish(s Source, to Cursor, c *change) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.closed {
		return
	}

	i, known := h.index[s]
	if !known || h.at[i].Epoch != to.Epoch {
		h.reset(c.p) // the source is new, or has a new epoch
		i = h.index[s]
	}
	c.hints(func(n hint) {
		n.source = i
		n.seq = to.Seq
		slot := &h.ring[h.head%ringHints]
		if h.head-h.firstValid >= ringHints {
			h.floor[slot.source] = max(h.floor[slot.source], slot.seq)
		}
		*slot = n
		h.head++
		h.linger--
	})
	h.at[i] = to
	h.text.Store(nil)
	if h.watchers == 0 && h.linger <= 0 {
		h.on.Store(false)
	}
	h.signal()
}

// hints calls add for each hint that the change produces.
func (c *change) hints(add func(hint)) {
	for id, s := range c.posts {
		if s.dirty && !c.likes.onlyCounted(id, s.now.Moved) {
			c.postHints(id, s, add)
		}
	}

	for id, s := range c.comments {
		if s.dirty && !c.likes.onlyCounted(id, s.now.Moved) {
			c.commentHints(id, s, add)
		}
	}

	c.likeHints(add)
	c.mergeHints(add)
	c.quoteHints(add)
	for id, s := range c.counts {
		if s.shown {
			add(hint{Hint: domain.Hint{Kind: domain.HintFeed, ID: c.p.MergedInto(id), Space: s.space}})
		}
	}

	for id, s := range c.tickets {
		if s.now != s.before {
			ticketHints(id, s, add)
		}
	}

	for user := range c.marks {
		add(noticeHint(user))
	}
}

func noticeHint(user domain.ID) hint {
	return hint{Hint: domain.Hint{Kind: domain.HintNotice}, user: user}
}

func (c *change) postHints(id domain.ID, s *postState, add func(hint)) {
	now := summarizeItem(&s.now.Content)
	author := s.now.Author.ID
	mentionHints(s.now.Space, s.before, now, add)
	if now.visible || s.before.visible {
		add(hint{Hint: domain.Hint{Kind: domain.HintFeed, ID: id, Space: s.now.Space}})
	}
	if s.before.visible && s.before.leaves(now.space) {
		add(hint{Hint: domain.Hint{Kind: domain.HintFeed, ID: id, Space: s.before.space}})
	}
	add(hint{
		Hint: domain.Hint{
			Kind:   domain.HintItem,
			Item:   domain.KindPost,
			ID:     id,
			Status: now.status,
			Space:  s.now.Space,
		},
		user: author,
	})
	if s.before.notifiesAuthor(now) || s.moveBefore != moveNotice(s.now) {
		add(noticeHint(author))
	}
}

func (c *change) commentHints(id domain.ID, s *commentState, add func(hint)) {
	m := &s.now
	now := summarizeItem(&m.Content)
	mentionHints(m.Space, s.before, now, add)
	if now.visible || s.before.visible {
		add(hint{Hint: domain.Hint{Kind: domain.HintComment, ID: id, Post: m.Post, Space: m.Space}})
	}
	add(hint{
		Hint: domain.Hint{
			Kind:   domain.HintItem,
			Item:   domain.KindComment,
			ID:     id,
			Post:   m.Post,
			Status: now.status,
			Space:  m.Space,
		},
		user: m.Author.ID,
	})
	if s.before.notifiesAuthor(now) {
		add(noticeHint(m.Author.ID))
	}
	if !m.Answers.IsZero() && s.before.replyNoticeTime(s.at.ms) != now.replyNoticeTime(s.at.ms) {
		add(noticeHint(m.Answers))
	}
}

func ticketHints(id domain.ID, s *ticketState, add func(hint)) {
	h := domain.Hint{Kind: domain.HintTicket, ID: id, State: s.now.State}
	staff := h
	staff.Space = s.now.Space
	staff.Staff = s.now.Space != domain.FirstSpace
	add(hint{Hint: staff})
	for _, user := range owners(s.now) {
		add(hint{Hint: h, user: user})
	}
	if ticketNotice(s.before) != ticketNotice(s.now) {
		for user := range s.now.NoticeRecipients() {
			add(noticeHint(user))
		}
	}
}
