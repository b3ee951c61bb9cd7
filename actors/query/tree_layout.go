package query

import (
	"slices"
	"sort"

	"ticketing/domain"
)

// A treeLayout chooses the rows of a page from an outline. The rows have IDs, but no content yet.
type treeLayout struct {
	outlineView
	limit  int
	cursor commentCursor

	rows           []layoutRow
	previous, next string
	rest           domain.TreeGap
}

// A layoutRow is a domain.TreeRow before its comment is read.
type layoutRow struct {
	at                   place
	parent               domain.ID
	depth, replies, more int
	placeholder          bool
	cursor               string
	gap                  domain.TreeGap
	kept, unseen         bool
	parentAt             place
}

// page lays out the page that the cursor selects. It returns false if the viewer cannot see the cursor's branch.
func (t *treeLayout) page() bool {
	parent := &t.root
	if !t.cursor.branch.IsZero() {
		if parent = t.nodes[t.cursor.branch]; parent == nil || !t.shows(parent) {
			return false
		}
	}
	list := t.children(parent, &t.cursor)
	t.layOut(parent, &list, list.after(&t.cursor))
	return true
}

// focus lays out the page that shows a comment. It returns false if the viewer cannot see the comment.
func (t *treeLayout) focus(id domain.ID) bool {
	n := t.nodes[id]
	if n == nil || !t.shows(n) {
		return false
	}
	topLevel := n
	for topLevel.parent != &t.root {
		topLevel = topLevel.parent
	}
	t.pageOf(topLevel)
	if !t.hasRow(id) {
		t.pageOf(n)
	}
	return true
}

func (t *treeLayout) hasRow(id domain.ID) bool {
	return slices.ContainsFunc(t.rows, func(r layoutRow) bool { return r.more == 0 && r.at.id == id })
}

// pageOf lays out the page of a node's siblings that a reader would reach by paging from the start.
func (t *treeLayout) pageOf(n *node) {
	t.cursor.branch = n.parent.at.id
	list := t.children(n.parent, &t.cursor)
	start := 0
	for i, shown := 0, 0; i == 0 || list.at(i-1) != n; i++ {
		if t.shows(list.at(i)) {
			if shown%t.limit == 0 {
				start = i
			}
			shown++
		}
	}
	t.layOut(n.parent, &list, start)
}

// layOut fills the page with the children of a node from an index on, and with as many of their replies as fit.
func (t *treeLayout) layOut(parent *node, list *listing, start int) {
	t.previous = t.previousCursor(list, start)
	t.next = ""
	t.rest = domain.TreeGap{}
	heads := make([]*node, 0, min(t.limit, len(list.nodes)))
	for i := start; i < len(list.nodes) && t.next == ""; i++ {
		switch n := list.at(i); {
		case !t.shows(n):
		case len(heads) == t.limit:
			t.next = t.cursorAfter(list.key(heads[len(heads)-1]))
			t.rest.First = n.at.id
		default:
			heads = append(heads, n)
		}
	}

	share, rows := t.replyShare(heads)
	t.rows = make([]layoutRow, 0, rows)
	depth := 0
	if parent != &t.root {
		t.addRow(parent, 0)
		depth = 1
	}
	for _, n := range heads {
		t.addRow(n, depth)
		t.addReplies(n, depth+1, share)
	}
}

func (t *treeLayout) cursorAfter(key sortKey) string {
	c := t.cursor
	c.after = key
	return c.encode(listTree)
}

func (t *treeLayout) previousCursor(list *listing, start int) string {
	shown := 0
	for i := start - 1; i >= 0; i-- {
		if n := list.at(i); t.shows(n) {
			if shown == t.limit {
				return t.cursorAfter(list.key(n))
			}
			shown++
		}
	}
	if shown == 0 {
		return ""
	}
	return t.cursorAfter(sortKey{})
}

// replyShare divides the page's reply budget by max-min fairness: short branches are shown whole, and the long ones
// get equal shares of the rest. It also estimates the number of rows.
func (t *treeLayout) replyShare(heads []*node) (share, rows int) {
	needed := func(share int) (sum int) {
		for _, n := range heads {
			sum += min(t.replies(n), share)
		}
		return sum
	}
	budget := max(domain.MinTreeReplies, 2*t.limit)
	share = sort.Search(budget, func(share int) bool { return needed(share+1) > budget })
	return share, len(heads) + needed(share) + 4
}

func (t *treeLayout) addRow(n *node, depth int) {
	t.rows = append(t.rows, layoutRow{
		at:          n.at,
		parent:      n.parent.at.id,
		parentAt:    n.parent.at,
		depth:       depth,
		replies:     t.replies(n),
		placeholder: !t.sees(n),
	})
}

// addReplies adds the replies of a node depth first, and collapses those that exceed the budget or the maximum depth.
// It returns the remaining budget. A placeholder is charged only at the maximum depth, where it ends a chain.
func (t *treeLayout) addReplies(parent *node, depth, budget int) int {
	remaining := t.replies(parent)
	rest := commentCursor{order: t.cursor.order, branch: parent.at.id, readUpTo: t.cursor.readUpTo}
	var gap domain.TreeGap
	for _, n := range parent.replies {
		if remaining == 0 {
			break
		}
		if !t.shows(n) {
			continue
		}
		if budget == 0 || depth > domain.MaxTreeDepth {
			gap.First = n.at.id
			break
		}
		t.addRow(n, depth)
		if t.sees(n) {
			remaining--
		}
		if t.sees(n) || depth == domain.MaxTreeDepth {
			budget--
		}
		budget = t.addReplies(n, depth+1, budget)
		remaining -= t.replies(n)
		rest.after = sortKey{at: n.at}
	}

	if remaining > 0 {
		t.rows = append(t.rows, layoutRow{
			parent: parent.at.id,
			depth:  depth,
			more:   remaining,
			cursor: rest.encode(listTree),
			gap:    gap,
		})
	}
	return budget
}
