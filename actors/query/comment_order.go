package query

import (
	"maps"
	"slices"
	"sort"

	"ticketing/domain"
)

// maxLikeChanges limits the like history of an outline.
const maxLikeChanges = 4096

// A ranking is a list of comments in top order. It is sorted on first use, and maintained from then on.
type ranking struct{ nodes []*node }

func compareByLikes(a, b *node) int { return sortKey{a.likes, a.at}.compare(sortKey{b.likes, b.at}) }

func (r *ranking) of(byTime []*node) []*node {
	if r.nodes == nil {
		r.nodes = slices.SortedFunc(slices.Values(byTime), compareByLikes)
	}
	return r.nodes
}

func (r *ranking) insert(n *node) {
	if r.nodes != nil {
		r.nodes = insertSorted(r.nodes, n, compareByLikes)
	}
}

func (r *ranking) remove(n *node) {
	if i, ok := slices.BinarySearchFunc(r.nodes, n, compareByLikes); ok {
		r.nodes = slices.Delete(r.nodes, i, i+1)
	}
}

// A likeHistory is an undo log of like counts. A cursor carries the version of its first page, and later pages are
// ranked by the counts of that version, so that they neither repeat nor skip a comment. Versions are local times in
// nanoseconds, which makes them approximately right on other nodes. If the log does not reach back far enough, paging
// continues with the oldest counts that are known.
type likeHistory struct {
	version int64
	changes []likeChange // oldest first
}

type likeChange struct {
	version int64
	node    *node
	before  uint32
}

// record notes a node's like count before it changes.
func (h *likeHistory) record(n *node, now int64) {
	if len(h.changes) == maxLikeChanges {
		h.changes = slices.Delete(h.changes, 0, maxLikeChanges/4)
	}
	h.version = max(now, h.version+1)
	h.changes = append(h.changes, likeChange{h.version, n, n.likes})
}

// countsAt returns the like counts that have changed since a version, as they were then.
func (h *likeHistory) countsAt(version int64) map[*node]uint32 {
	counts := map[*node]uint32{}
	for i := len(h.changes) - 1; i >= 0 && h.changes[i].version > version; i-- {
		counts[h.changes[i].node] = h.changes[i].before
	}
	return counts
}

// A listing is a list of comments in display order.
type listing struct {
	nodes []*node // in ascending order of their keys, which is reversed for NewestFirst
	order domain.CommentOrder
	likes map[*node]uint32 // overrides the current counts
}

func (l *listing) at(i int) *node {
	if l.order == domain.NewestFirst {
		i = len(l.nodes) - 1 - i
	}
	return l.nodes[i]
}

func (l *listing) key(n *node) sortKey {
	if l.order != domain.TopFirst {
		return sortKey{at: n.at}
	}
	if likes, ok := l.likes[n]; ok {
		return sortKey{likes, n.at}
	}
	return sortKey{n.likes, n.at}
}

// after returns the index of the first comment that follows a cursor's position.
func (l *listing) after(c *commentCursor) int {
	if c.after == (sortKey{}) {
		return 0
	}
	return sort.Search(len(l.nodes), func(i int) bool {
		if l.order == domain.NewestFirst {
			return l.key(l.at(i)).compare(c.after) < 0
		}
		return l.key(l.at(i)).compare(c.after) > 0
	})
}

// ranked lists a ranking as it was at a cursor's version, which it sets for a first page.
func (o *outline) ranked(current []*node, c *commentCursor) listing {
	if c.version == 0 {
		c.version = o.history.version
	}
	l := listing{nodes: current, order: domain.TopFirst, likes: o.history.countsAt(c.version)}
	maps.DeleteFunc(l.likes, func(n *node, _ uint32) bool {
		_, listed := slices.BinarySearchFunc(current, n, compareByLikes)
		return !listed
	})
	if len(l.likes) == 0 {
		return l
	}

	moved := slices.SortedFunc(maps.Keys(l.likes), func(a, b *node) int { return l.key(a).compare(l.key(b)) })
	l.nodes = make([]*node, 0, len(current))
	for _, n := range current {
		if _, changed := l.likes[n]; changed {
			continue
		}
		for len(moved) > 0 && l.key(moved[0]).compare(sortKey{n.likes, n.at}) < 0 {
			l.nodes = append(l.nodes, moved[0])
			moved = moved[1:]
		}
		l.nodes = append(l.nodes, n)
	}

	l.nodes = append(l.nodes, moved...)
	return l
}

// children lists the replies of a node, or the top-level comments in the cursor's order.
func (o *outline) children(parent *node, c *commentCursor) listing {
	switch {
	case parent != &o.root:
		return listing{nodes: parent.replies}
	case c.order == domain.TopFirst:
		return o.ranked(o.topLevelByLikes.of(parent.replies), c)
	}
	return listing{nodes: parent.replies, order: c.order}
}
