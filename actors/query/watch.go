package query

import (
	"context"
	"encoding/base64"
	"encoding/binary"

	"ticketing/domain"
)

// maxChanges limits the individual hints in one domain.Changes. Beyond it, hints are collapsed by kind and space.
const maxChanges = 256

var resumeText = base64.RawURLEncoding.Strict()

// A watch tracks one watcher's position in the hub's ring buffer.
type watch struct {
	p        *Projection
	in       domain.Interest
	next     uint64   // number of the next hint to read
	restarts uint64   // hub.restarts when the watch started or was last reset
	since    []uint64 // by source: the sequence number that a resumed watch has already seen; otherwise nil
	reset    bool
}

// Watch subscribes to changes. If after is not empty, it resumes an earlier watch from this node or another.
func (p *Projection) Watch(in domain.Interest, after string) (domain.Watch, error) {
	sum, since, err := parseResume(after)
	if err != nil {
		return nil, domain.Wrap("query.Watch", err)
	}

	h := &p.hub
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.closed {
		return nil, errClosed()
	}

	h.startRecording(p)
	h.watchers++
	w := &watch{p: p, in: in, next: h.head, restarts: h.restarts}
	if after != "" {
		w.resume(h, sum, since)
	}
	return w, nil
}

// resume rewinds to the oldest buffered hint if the buffer contains everything after since. Otherwise the watch starts
// with a reset. The caller holds h.mu.
func (w *watch) resume(h *hub, sum uint32, since []Cursor) {
	w.reset = true
	if sum != hashSources(h.sources) || len(since) != len(h.at) {
		return
	}
	seen := make([]uint64, len(since))
	for i, c := range since {
		if c.Epoch != h.at[i].Epoch || c.Seq < h.floor[i] || c.Seq > h.at[i].Seq {
			return
		}
		seen[i] = c.Seq
	}
	w.reset = false
	w.since = seen
	w.next = h.oldest()
}

// oldest returns the number of the oldest buffered hint. The caller holds mu.
func (h *hub) oldest() uint64 {
	if h.head-h.firstValid > ringHints {
		return h.head - ringHints
	}
	return h.firstValid
}

// Close ends the watch.
func (w *watch) Close() {
	h := &w.p.hub
	h.mu.Lock()
	defer h.mu.Unlock()
	h.watchers--
	if h.watchers == 0 {
		h.linger = ringHints
	}
}

// Next waits for changes.
func (w *watch) Next(ctx context.Context) (domain.Changes, error) {
	for {
		c, wake, err := w.poll()
		if err != nil || c.Reset || len(c.Hints) > 0 {
			return c, err
		}
		select {
		case <-wake:
		case <-ctx.Done():
			return c, ctx.Err()
		}
	}
}

// poll returns the pending changes without blocking, and a channel that is closed on the next change.
func (w *watch) poll() (domain.Changes, <-chan struct{}, error) {
	h := &w.p.hub
	h.mu.RLock()
	defer h.mu.RUnlock()
	if h.closed {
		return domain.Changes{}, nil, errClosed()
	}

	c := domain.Changes{At: h.resumeToken()}
	if w.reset || w.restarts != h.restarts || w.next < h.oldest() {
		w.reset = false
		w.restarts = h.restarts
		w.next = h.head
		w.since = nil
		c.Reset = true
		return c, h.wake, nil
	}

	var found collector
	for ; w.next < h.head; w.next++ {
		n := &h.ring[w.next%ringHints]
		if (w.since == nil || n.seq > w.since[n.source]) && w.wants(n) {
			found.add(w.address(n.Hint))
		}
	}

	w.since = nil
	c.Hints = found.list
	return c, h.wake, nil
}

// address attributes a hint about a comment to the watched post, if the comment's own post was merged into that.
func (w *watch) address(h domain.Hint) domain.Hint {
	if !h.Post.IsZero() && w.p.MergedInto(h.Post) == w.in.Post {
		h.Post = w.in.Post
	}
	return h
}

// wants reports whether a hint is for the watcher.
func (w *watch) wants(n *hint) bool {
	v := w.in.Viewer
	switch n.Kind {
	case domain.HintFeed:
		return true
	case domain.HintComment, domain.HintLike:
		return n.Post == w.in.Post || w.p.MergedInto(n.Post) == w.in.Post
	case domain.HintTicket:
		return ((n.user == v.ID || n.Staff) && !v.ID.IsZero()) || (n.user.IsZero() && v.Moderates)
	}
	return n.user == v.ID && !v.ID.IsZero()
}

// A collector deduplicates hints, keeping the last one for each subject. Beyond maxChanges subjects, it collapses the
// hints by kind and space.
type collector struct {
	list  []domain.Hint
	where map[hintSubject]int
	many  bool
}

type hintSubject struct {
	kind  domain.HintKind
	id    domain.ID
	space string
}

func (l *collector) add(h domain.Hint) {
	if l.many {
		h = collapseHint(h)
	}
	if i, ok := l.where[hintSubject{h.Kind, h.ID, h.Space}]; ok {
		l.list[i] = h
		return
	}
	if len(l.list) == maxChanges && !l.many {
		l.generalize()
		l.add(h)
		return
	}
	if l.where == nil {
		l.where = map[hintSubject]int{}
	}
	l.where[hintSubject{h.Kind, h.ID, h.Space}] = len(l.list)
	l.list = append(l.list, h)
}

// collapseHint removes the subject from a hint, so that the hint covers all changes of its kind in its space.
func collapseHint(h domain.Hint) domain.Hint {
	g := domain.Hint{Kind: h.Kind, Space: h.Space, Staff: h.Staff}
	if h.Kind == domain.HintComment || h.Kind == domain.HintLike {
		g.Post = h.Post // a watcher watches one post
	}
	return g
}

func (l *collector) generalize() {
	all := l.list
	*l = collector{many: true}
	for _, h := range all {
		l.add(h)
	}
}

// hashSources returns a hash that identifies a sorted set of sources.
func hashSources(sources []Source) uint32 {
	var b []byte
	for _, s := range sources {
		b = append(b, sourceKey(0, s)...)
	}
	return uint32(domain.Hash64(b))
}

// resumeToken encodes the hub's position: the hash of the sources, then the epoch and sequence number of each. The
// caller holds mu, at least for reading.
func (h *hub) resumeToken() string {
	if t := h.text.Load(); t != nil {
		return *t
	}
	b := binary.BigEndian.AppendUint32(nil, hashSources(h.sources))
	for _, c := range h.at {
		b = binary.AppendUvarint(binary.AppendUvarint(b, c.Epoch), c.Seq)
	}
	t := resumeText.EncodeToString(b)
	h.text.Store(&t)
	return t
}

// parseResume decodes a token from hub.resumeToken.
func parseResume(text string) (sum uint32, at []Cursor, err error) {
	if text == "" {
		return 0, nil, nil
	}

	fault := domain.Errorf(domain.BadRequest, "The event ID is not valid.")
	if len(text) > domain.MaxResume {
		return 0, nil, fault
	}

	b, err := resumeText.DecodeString(text)
	if err != nil || len(b) < 4 {
		return 0, nil, fault
	}

	r := reader{b: b[4:]}
	for len(r.b) > 0 && !r.bad {
		at = append(at, Cursor{r.uvarint(), r.uvarint()})
	}

	if r.bad {
		return 0, nil, fault
	}
	return binary.BigEndian.Uint32(b), at, nil
}
