package query

import (
	"slices"

	"ticketing/domain"
)

const (
	// viewStep is how many comments one request adds around its focus, and how many new ones it adds elsewhere.
	viewStep = 50
	// viewLead is how many of the comments around a focus precede it.
	viewLead = 15
	// flatDepth is the level that all deeper replies share. It bounds the ancestors that a comment needs on the page.
	flatDepth = domain.MaxTreeDepth + 1
)

// A lineState says what a page has of a comment.
type lineState uint8

const (
	lineOmitted lineState = iota
	lineGap               // omitted, and the first of one of the reader's gaps
	lineKept
	lineShown
)

// A line is a comment of the fully expanded topic.
type line struct {
	*node
	above int32 // the index of the line that it is indented under, or -1
	depth uint8
	state lineState
}

func (l *line) onPage() bool { return l.state >= lineKept }

// A viewLayout chooses the rows for a [domain.TreeView].
type viewLayout struct {
	*treeLayout
	read       *readState
	lines      []line // in reading order; nil until expand is called
	nextUnread domain.ID
}

// layOutView returns false if the viewer cannot see the requested branch.
func (v *viewLayout) layOutView(r domain.TreeRequest) bool {
	focus := v.nodes[r.Focus]
	if r.After != "" || (focus != nil && !v.shows(focus)) {
		focus = nil
	}

	switch r.View.Mode {
	case domain.ViewList:
		v.list(r.View.Listed)
		return true
	case domain.ViewPage:
		if focus != nil {
			v.cursor.branch = domain.ID{}
		}
		if !v.page() {
			return false
		}
		if focus != nil && !v.hasRow(r.Focus) {
			v.grow(r.View, focus)
		}
	default:
		v.grow(r.View, focus)
	}

	if v.read.Comments > 0 {
		v.locateUnread()
	}
	return true
}

func (v *viewLayout) list(ids []domain.ID) {
	for _, id := range ids {
		if n := v.nodes[id]; n != nil && v.sees(n) {
			v.addRow(n, 0)
		}
	}
}

// expand lists every comment that the viewer could have on the page.
func (v *viewLayout) expand() {
	if v.lines != nil {
		return
	}
	v.lines = make([]line, 0, len(v.all))
	topLevel := v.children(&v.root, &v.cursor)
	for i := range topLevel.nodes {
		v.addLines(topLevel.at(i), -1, 0)
	}
}

func (v *viewLayout) addLines(n *node, above int32, depth uint8) {
	if !v.shows(n) {
		return
	}
	v.lines = append(v.lines, line{node: n, above: above, depth: depth})
	if depth < flatDepth {
		above = int32(len(v.lines) - 1)
		depth++
	}
	for _, reply := range n.replies {
		v.addLines(reply, above, depth)
	}
}

// grow lays out the reader's comments, and those near a focus, which may be nil.
func (v *viewLayout) grow(view *domain.TreeView, focus *node) {
	v.cursor.branch = domain.ID{}
	v.next = ""
	v.rest = domain.TreeGap{}
	v.expand()

	if focus == nil || len(view.Shown)+len(view.Kept) > 0 {
		v.restore(view)
	}
	if i := slices.IndexFunc(v.lines, func(l line) bool { return l.node == focus }); i >= 0 {
		v.showNear(i, view.Mode)
	}

	v.rows = v.rows[:0]
	for i := 0; i < len(v.lines); {
		l := &v.lines[i]
		if !l.onPage() {
			i = v.addGap(i)
			continue
		}
		v.addRow(l.node, int(l.depth))
		v.rows[len(v.rows)-1].kept = l.state == lineKept && v.sees(l.node)
		i++
	}
}

// restore puts the reader's comments on the page, and the new ones outside of the reader's gaps.
func (v *viewLayout) restore(view *domain.TreeView) {
	states := make(map[domain.ShortID]lineState, len(view.Gaps)+len(view.Kept)+len(view.Shown))
	for state, ids := range [...][]domain.ShortID{lineGap: view.Gaps, lineKept: view.Kept, lineShown: view.Shown} {
		for _, id := range ids {
			states[id] = lineState(state)
		}
	}

	const noGap uint8 = flatDepth + 1
	gapDepth := noGap
	added := 0
	for i := range v.lines {
		l := &v.lines[i]
		if l.above >= 0 && !v.lines[l.above].onPage() {
			continue
		}
		l.state = states[l.at.id.Short()]
		switch {
		case l.state == lineGap:
			gapDepth = l.depth
		case l.onPage():
			gapDepth = noGap
		case l.depth < gapDepth && added < viewStep:
			gapDepth = noGap
			l.state = lineShown
			added++
		}
	}
}

// showNear puts a line and its neighbors on the page, with the lines that they are indented under.
func (v *viewLayout) showNear(focus int, mode domain.ViewMode) {
	start := focus
	end := focus + 1
	switch mode {
	case domain.ViewForward:
		for !v.lines[focus].onPage() && end-start < viewStep && end < len(v.lines) && !v.lines[end].onPage() {
			end++
		}
	case domain.ViewBackward:
		for end-start < viewStep && start > 0 && !v.lines[start-1].onPage() {
			start--
		}
	default:
		start = max(0, focus-viewLead)
		end = min(len(v.lines), start+viewStep)
	}

	for i := start; i < end; i++ {
		for at := i; at >= 0 && !v.lines[at].onPage(); at = int(v.lines[at].above) {
			v.lines[at].state = lineShown
		}
	}
}

// addGap adds one row for an omitted line, the omitted siblings after it, and their replies. It returns the index of
// the next line.
func (v *viewLayout) addGap(start int) int {
	first := &v.lines[start]
	row := layoutRow{depth: int(first.depth)}
	if first.above >= 0 {
		row.parent = v.lines[first.above].at.id
	}

	end := start
	for ; end < len(v.lines) && !v.lines[end].onPage() && v.lines[end].depth >= first.depth; end++ {
		if v.sees(v.lines[end].node) {
			row.more++
		}
	}

	row.gap = domain.TreeGap{
		First:   first.at.id,
		Last:    v.lines[end-1].at.id,
		Earlier: int(first.above) == start-1 && end < len(v.lines) && v.lines[end].depth == first.depth,
	}
	if row.more > 0 {
		v.rows = append(v.rows, row)
	}
	return end
}

// locateUnread assigns each unread comment to its row or gap. The rows are in the same order as the lines.
func (v *viewLayout) locateUnread() {
	v.expand()
	rows := v.rows
	gap := new(domain.TreeGap) // for comments that no gap of this page stands for
	var gapDepth uint8

	for _, l := range v.lines {
		unread := l.visible && l.author != v.viewer.ID && v.read.isUnread(l.post, place{ms: l.published, id: l.at.id})
		switch {
		case len(rows) > 0 && rows[0].at.id == l.at.id:
			rows[0].unseen = unread
			rows = rows[1:]
			continue
		case len(rows) > 0 && rows[0].gap.First == l.at.id:
			gap = &rows[0].gap
			gapDepth = l.depth
			rows = rows[1:]
		case v.rest.First == l.at.id:
			gap = &v.rest
			gapDepth = l.depth
		case len(rows) == 0 && l.depth < gapDepth: // past the branch that the page shows
			gap = new(domain.TreeGap)
			gapDepth = 0
		}
		if !unread {
			continue
		}

		gap.Unread++
		if gap.FirstUnread.IsZero() {
			gap.FirstUnread = l.at.id
		}
		if v.nextUnread.IsZero() {
			v.nextUnread = l.at.id
		}
	}
}

// nameParents sets ParentAuthor. It reads a parent only if the page lacks its content.
func nameParents(rows []domain.TreeRow, layout []layoutRow, comments *commentReader) {
	authors := map[domain.ID]domain.Author{}
	for i := range rows {
		row := &rows[i]
		if row.More > 0 || row.Kept || row.Placeholder {
			continue
		}
		if row.Replies > 0 {
			authors[row.Comment.ID] = row.Comment.Author
		}
		if !domain.NamesParent(rows, i) {
			continue
		}

		if _, known := authors[layout[i].parent]; !known {
			var parent domain.Comment
			comments.read(layout[i].parentAt, &parent)
			authors[layout[i].parent] = parent.Author
		}
		row.ParentAuthor = authors[layout[i].parent]
	}
}
