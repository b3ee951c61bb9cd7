package query

import (
	"cmp"
	"slices"

	"ticketing/domain"
)

// commentSummary is the part of a comment that decides where it appears in a thread, and for whom.
type commentSummary struct {
	at       place
	author   domain.ID
	parentID domain.ID
	likes    uint32 // 0 unless visible, so that the position of a placeholder reveals nothing
	present  bool   // not deleted
	visible  bool
	pending  bool // waiting for its first publication by the rules

	post      domain.ID // whose read marker applies
	published int64     // in ms
}

func summarize(c *domain.Comment) commentSummary {
	s := commentSummary{
		at:       placeOf(c.CreatedAt, c.ID),
		author:   c.Author.ID,
		parentID: c.Parent,
		present:  !c.Deleted,
		visible:  c.Visible(),
	}
	if s.visible {
		s.likes = c.Likes
		s.post = c.Post
		s.published = c.AppearedAt().UnixMilli()
	}
	s.pending = s.unpublished() && c.Status == domain.Pending
	return s
}

// unpublished reports whether only the author and moderators can see the comment.
func (s *commentSummary) unpublished() bool { return s.present && !s.visible }

// tally counts comments as the public and as moderators see them.
type tally struct{ visible, present int32 }

func (s *commentSummary) tally() (t tally) {
	if s.visible {
		t.visible = 1
	}
	if s.present {
		t.present = 1
	}
	return t
}

func (t *tally) add(other tally, sign int32) {
	t.visible += sign * other.visible
	t.present += sign * other.present
}

// A node is a comment in an outline.
type node struct {
	commentSummary
	parent  *node
	replies []*node // oldest first
	below   tally   // of all descendants
}

func compareByTime(a, b *node) int { return a.at.compare(b.at) }

// An outline is the reply tree of one thread, without the texts. Every order, count and page boundary is computed from
// it, so the database needs no index for them. It is not safe for concurrent use.
type outline struct {
	root        node // its replies are the top-level comments
	nodes       map[domain.ID]*node
	all         []*node               // oldest first
	unpublished map[domain.ID][]*node // by author
	orphans     bool                  // some comments are at the top level because their parents are unknown

	topLevelByLikes, allByLikes ranking
	history                     likeHistory
}

// newOutline builds an outline from comments that are sorted by time.
func newOutline(comments []commentSummary, now int64) *outline {
	o := &outline{
		nodes:       make(map[domain.ID]*node, len(comments)),
		all:         make([]*node, len(comments)),
		unpublished: map[domain.ID][]*node{},
		history:     likeHistory{version: now},
	}
	nodes := make([]node, len(comments))
	for i := range comments {
		n := &nodes[i]
		n.commentSummary = comments[i]
		o.nodes[n.at.id] = n
		o.all[i] = n
	}

	for _, n := range o.all { // a second pass, because an imported reply can be older than its parent
		o.findParent(n)
		n.parent.replies = append(n.parent.replies, n)
		if n.unpublished() {
			o.unpublished[n.author] = append(o.unpublished[n.author], n)
		}
	}

	byLevel := append(make([]*node, 0, len(nodes)), o.root.replies...)
	for i := 0; i < len(byLevel); i++ {
		byLevel = append(byLevel, byLevel[i].replies...)
	}

	for _, n := range slices.Backward(byLevel) {
		n.parent.below.add(n.tally(), 1)
		n.parent.below.add(n.below, 1)
	}
	return o
}

func (o *outline) findParent(n *node) {
	if n.parent = o.nodes[n.parentID]; n.parent == nil {
		n.parent = &o.root
		o.orphans = o.orphans || !n.parentID.IsZero()
	}
}

// update applies the new state of a comment, and is idempotent. It returns false if the comment may have changed the
// shape of the existing tree, as an import or a rebuild can. The outline must then be rebuilt.
func (o *outline) update(s commentSummary, now int64) bool {
	n := o.nodes[s.at.id]
	switch {
	case n == nil && o.orphans, n != nil && n.parentID != s.parentID:
		return false
	case n == nil:
		n = o.insert(commentSummary{at: s.at, author: s.author, parentID: s.parentID})
	}

	if s.likes != n.likes {
		o.setLikes(n, s.likes, now)
	}
	if s.unpublished() != n.unpublished() {
		o.toggleUnpublished(n)
	}
	change := s.tally()
	change.add(n.tally(), -1)
	for above := n.parent; above != nil && change != (tally{}); above = above.parent {
		above.below.add(change, 1)
	}

	n.commentSummary = s
	return true
}

func (o *outline) insert(s commentSummary) *node {
	n := &node{commentSummary: s}
	o.findParent(n)
	o.nodes[s.at.id] = n
	o.all = insertSorted(o.all, n, compareByTime)
	n.parent.replies = insertSorted(n.parent.replies, n, compareByTime)
	for _, r := range o.rankingsOf(n) {
		r.insert(n)
	}
	return n
}

func (o *outline) rankingsOf(n *node) []*ranking {
	if n.parent == &o.root {
		return []*ranking{&o.allByLikes, &o.topLevelByLikes}
	}
	return []*ranking{&o.allByLikes}
}

func (o *outline) setLikes(n *node, likes uint32, now int64) {
	o.history.record(n, now)
	rankings := o.rankingsOf(n)
	for _, r := range rankings {
		r.remove(n)
	}
	n.likes = likes
	for _, r := range rankings {
		r.insert(n)
	}
}

func (o *outline) toggleUnpublished(n *node) {
	list := o.unpublished[n.author]
	switch i := slices.Index(list, n); {
	case i < 0:
		o.unpublished[n.author] = append(list, n)
	case len(list) == 1:
		delete(o.unpublished, n.author)
	default:
		o.unpublished[n.author] = slices.Delete(list, i, i+1)
	}
}

func insertSorted(list []*node, n *node, compare func(a, b *node) int) []*node {
	if len(list) == 0 || compare(list[len(list)-1], n) < 0 {
		return append(list, n)
	}
	i, _ := slices.BinarySearchFunc(list, n, compare)
	return slices.Insert(list, i, n)
}

// size estimates the outline's memory, in nodes.
func (o *outline) size() int { return 4 + len(o.all) + len(o.history.changes)/8 }

// An outlineView is an outline as one viewer sees it.
type outlineView struct {
	*outline
	viewer domain.Viewer
	own    map[*node]int // the viewer's unpublished comments below a node
}

func (o *outline) viewAs(v domain.Viewer) outlineView {
	view := outlineView{outline: o, viewer: v}
	if own := o.unpublished[v.ID]; len(own) > 0 && !v.Moderates && !v.ID.IsZero() {
		view.own = map[*node]int{}
		for _, n := range own {
			for above := n.parent; above != nil; above = above.parent {
				view.own[above]++
			}
		}
	}
	return view
}

func (v *outlineView) sees(n *node) bool { return n.visible || (n.present && v.viewer.Sees(n.author)) }

// replies counts the descendants that the viewer sees.
func (v *outlineView) replies(n *node) int {
	if v.viewer.Moderates {
		return int(n.below.present)
	}
	return int(n.below.visible) + v.own[n]
}

// shows reports whether a node gets a row, as a comment or as a placeholder.
func (v *outlineView) shows(n *node) bool { return v.sees(n) || v.replies(n) > 0 }

// A sortKey is a position in a list of comments. Its likes are 0 in lists that are sorted by time.
type sortKey struct {
	likes uint32
	at    place
}

func (k sortKey) compare(other sortKey) int {
	if k.likes != other.likes {
		return cmp.Compare(other.likes, k.likes)
	}
	return k.at.compare(other.at)
}
