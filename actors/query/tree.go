package query

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"

	"ticketing/domain"
)

var _ domain.ForumQuery = (*Projection)(nil)

// Tree implements domain.ForumQuery.
func (p *Projection) Tree(_ context.Context, v domain.Viewer, post domain.ID,
	r domain.TreeRequest) (domain.TreePage, error) {
	page, err := p.tree(v, post, r)
	return page, domain.Wrap("query.Tree", err)
}

func (p *Projection) tree(v domain.Viewer, post domain.ID, r domain.TreeRequest) (page domain.TreePage, err error) {
	if page.Post, page.MergedPosts, err = p.openThread(v, post); err != nil {
		return page, err
	}

	unread, err := p.newUnreadCounter(v.ID)
	if err != nil {
		return page, err
	}
	defer func() { err = cmp.Or(err, unread.close()) }()

	read := unread.stateOf(&page.Post)
	t := treeLayout{limit: p.pager(domain.Page{Limit: r.Limit}).limit}
	if t.cursor, err = treeCursor(r, read); err != nil {
		return page, err
	}

	var found bool
	var markerLimit int64
	err = p.readOutline(post, func(o *outline) {
		t.outlineView = o.viewAs(v)
		found = t.choose(r, &read, &page)
		markerLimit = read.markerLimit(&page.Post, o, p.limits.now())
	})
	if err != nil || !found {
		return page, orNotFound(err, "Comment not found.")
	}

	page.Order = t.cursor.order
	page.Branch = t.cursor.branch
	page.Previous = t.previous
	page.Next = t.next
	page.Rows, err = p.readRows(v, post, t.rows)
	if r.View != nil && err == nil {
		page.Participants, err = p.participantsOf(&page.Post)
	}
	unread.markPage(&page, read, t.cursor.readUpTo, markerLimit)
	return page, err
}

// choose lays out the rows for a request. It returns false if the viewer cannot see the requested branch.
func (t *treeLayout) choose(r domain.TreeRequest, read *readState, page *domain.TreePage) bool {
	if r.View == nil {
		page.Focused = r.After == "" && t.focus(r.Focus)
		return page.Focused || t.page()
	}

	view := viewLayout{treeLayout: t, read: read}
	found := view.layOutView(r)
	page.Focused = t.hasRow(r.Focus)
	page.Rest = t.rest
	page.NextUnread = view.nextUnread
	return found
}

func orNotFound(err error, message string) error {
	if err != nil {
		return err
	}
	return domain.Errorf(domain.NotFound, "%s", message)
}

func treeCursor(r domain.TreeRequest, read readState) (commentCursor, error) {
	if r.After != "" {
		return parseCommentCursor(listTree, r.After)
	}
	c := commentCursor{order: r.Order, branch: r.Branch, readUpTo: read.upTo}
	if read.New { // highlighting every comment would not help
		c.readUpTo = math.MaxInt64
	}
	if r.View != nil && !r.View.OpenedAt.IsZero() {
		c.version = r.View.OpenedAt.UnixNano()
		if r.View.FirstVisit {
			c.readUpTo = r.View.OpenedAt.UnixMilli()
		}
	}
	return c, nil
}

// readRows reads the comments of a layout, in key order. A comment that was hidden after the layout was made becomes a
// placeholder.
func (p *Projection) readRows(v domain.Viewer, post domain.ID, layout []layoutRow) (rows []domain.TreeRow, err error) {
	rows = make([]domain.TreeRow, len(layout))
	wanted := make([]int, 0, len(layout))
	for i := range layout {
		l := &layout[i]
		row := &rows[i]
		row.Comment.ID = l.at.id
		row.Comment.Post = post
		row.Comment.Parent = l.parent
		row.Depth = l.depth
		row.Replies = l.replies
		row.More = l.more
		row.Cursor = l.cursor
		row.Gap = l.gap
		row.Kept = l.kept
		row.Unseen = l.unseen
		row.Placeholder = l.more == 0 && !l.kept // until its comment is read
		if row.Placeholder && !l.placeholder {
			wanted = append(wanted, i)
		}
	}

	slices.SortFunc(wanted, func(a, b int) int { return layout[a].at.compare(layout[b].at) })
	comments, err := p.newCommentReader(v, post)
	if err != nil {
		return nil, err
	}

	for _, i := range wanted {
		rows[i].Placeholder = !comments.read(layout[i].at, &rows[i].Comment)
	}
	nameParents(rows, layout, comments)
	return rows, comments.close()
}

// A commentReader reads comments of one thread as a viewer sees them. It is fastest in key order.
type commentReader struct {
	p      *Projection
	viewer domain.Viewer
	post   domain.ID
	it     iterator
	key    []byte
	err    error
}

func (p *Projection) newCommentReader(v domain.Viewer, post domain.ID) (*commentReader, error) {
	it, err := p.iterate(idKey(kindComment, post))
	return &commentReader{p: p, viewer: v, post: post, it: it}, err
}

// read reports whether the viewer can see the comment, and leaves out unchanged if not.
func (r *commentReader) read(at place, out *domain.Comment) bool {
	isAt := func(valid bool) bool { return valid && lastPlace(r.it.Key()) == at }
	r.key = appendCommentKey(r.key[:0], r.post, at)
	post := r.post
	value := []byte(nil)
	if r.err == nil && (isAt(r.it.Valid() && r.it.Next()) || isAt(r.it.SeekGE(r.key))) {
		value = r.it.Value()
	} else if post, value = r.findMerged(at); value == nil {
		return false
	}

	c, err := decodeComment(post, at.id, value)
	seen := err == nil && !c.Deleted
	if seen && !r.viewer.Sees(c.Author.ID) {
		c, seen = c.Public()
	}
	if seen {
		*out = c
		err = r.p.presentComment(out)
	}
	r.err = err
	return seen
}

func (r *commentReader) close() error { return errors.Join(r.err, r.it.Close()) }

// topComments returns a page of all comments of a thread, replies included, in top order.
func (p *Projection) topComments(v domain.Viewer, post domain.ID, pg domain.Page) (list []domain.Comment, next string,
	err error) {
	cursor := commentCursor{order: domain.TopFirst}
	if pg.After != "" {
		if cursor, err = parseCommentCursor(listTop, pg.After); err != nil {
			return nil, "", err
		}
	}

	limit := p.pager(pg).limit
	places := make([]place, 0, limit)
	err = p.readOutline(post, func(o *outline) {
		view := outlineView{outline: o, viewer: v}
		ranked := o.ranked(o.allByLikes.of(o.all), &cursor)
		for _, n := range ranked.nodes[ranked.after(&cursor):] {
			if !view.sees(n) || (!pg.Author.IsZero() && n.author != pg.Author) {
				continue
			}
			if len(places) == limit {
				next = cursor.encode(listTop)
				return
			}
			places = append(places, n.at)
			cursor.after = ranked.key(n)
		}
	})
	if err != nil {
		return nil, "", err
	}

	list, err = p.readComments(v, post, places)
	return list, next, err
}

func (p *Projection) readComments(v domain.Viewer, post domain.ID, places []place) ([]domain.Comment, error) {
	comments, err := p.newCommentReader(v, post)
	if err != nil {
		return nil, err
	}
	list := make([]domain.Comment, len(places))
	n := 0
	for _, at := range places {
		if comments.read(at, &list[n]) {
			n++
		}
	}
	return list[:n], comments.close()
}
