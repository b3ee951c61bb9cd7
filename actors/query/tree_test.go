package query

import (
	"fmt"
	"reflect"
	"slices"
	"sync"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/racerun"
)

var commentOrders = []domain.CommentOrder{domain.OldestFirst, domain.NewestFirst, domain.TopFirst}

// treeReader reads the thread of a threadModel, and checks what must hold for every page.
type treeReader struct {
	testing.TB
	p      *Projection
	viewer domain.Viewer
	order  domain.CommentOrder
	limit  int
}

func (r treeReader) page(request domain.TreeRequest) domain.TreePage {
	r.Helper()
	request.Order, request.Limit = r.order, r.limit
	page, err := r.p.Tree(r.Context(), r.viewer, postID, request)
	if err != nil {
		r.Fatal(err)
	}
	var path []domain.ID
	comments := 0
	for _, row := range page.Rows {
		c := row.Comment
		if row.Depth > len(path) || row.Depth > 0 && path[row.Depth-1] != c.Parent {
			r.Fatalf("a row is not below its parent: %+v", row)
		}
		path = append(path[:row.Depth], c.ID)
		if row.More == 0 && !row.Placeholder {
			comments++
		} else if c != (domain.Comment{ID: c.ID, Post: postID, Parent: c.Parent}) {
			r.Fatalf("a placeholder reveals %+v", c)
		}
		if row.More == 0 && row.Depth > domain.MaxTreeDepth {
			r.Fatalf("a comment has depth %d", row.Depth)
		}
	}
	if comments > 1+r.limit+max(domain.MinTreeReplies, 2*r.limit) {
		r.Fatalf("a page with limit %d has %d comments", r.limit, comments)
	}
	return page
}

// expand follows a cursor to the end of its list, and expands all collapsed replies.
func (r treeReader) expand(cursor string) (rows []modelRow, seen int) {
	var previous []domain.TreeRow
	for more := true; more; more = cursor != "" {
		page := r.page(domain.TreeRequest{After: cursor})
		if previous != nil && !reflect.DeepEqual(r.page(domain.TreeRequest{After: page.Previous}).Rows, previous) {
			r.Fatal("the previous page differs")
		}
		previous, cursor = page.Rows, page.Next
		for i, row := range page.Rows {
			switch {
			case i == 0 && !page.Branch.IsZero():
			case row.More > 0:
				below, n := r.expand(row.Cursor)
				if rows, seen = append(rows, below...), seen+n; n != row.More {
					r.Fatalf("%d replies are collapsed, but the row says %d", n, row.More)
				}
			default:
				if rows = append(rows, modelRow{row.Comment.ID, row.Comment.Parent, row.Placeholder,
					row.Replies}); !row.Placeholder {
					seen++
				}
			}
		}
	}
	return rows, seen
}

// top reads all comments in top order, and calls between after every page.
func (r treeReader) top(between func()) (ids []domain.ID) {
	for pg := (domain.Page{Top: true, Limit: r.limit}); ; between() {
		page, err := r.p.Thread(r.Context(), r.viewer, postID, pg)
		if err != nil {
			r.Fatal(err)
		}
		for _, c := range page.Comments {
			ids = append(ids, c.ID)
		}
		if pg.After = page.Next; pg.After == "" {
			return ids
		}
	}
}

func (m *threadModel) top(v domain.Viewer) (ids []domain.ID) {
	for _, c := range m.sorted(domain.TopFirst, func(c *domain.Comment) bool { return seesComment(v, c) }) {
		ids = append(ids, c.ID)
	}
	return ids
}

func (r treeReader) compare(m *threadModel) {
	want, _ := m.tree(r.viewer, domain.ID{}, r.order)
	if got, _ := r.expand(""); !slices.Equal(got, want) {
		r.Fatalf("%+v, %v, limit %d:\n got %v\nwant %v", r.viewer, r.order, r.limit, got, want)
	}
	if r.order == domain.TopFirst && !slices.Equal(r.top(func() {}), m.top(r.viewer)) {
		r.Fatalf("%+v: the flat list in top order differs", r.viewer)
	}
	for range 5 {
		id := m.comments[m.rng.IntN(len(m.comments))].ID
		page := r.page(domain.TreeRequest{Focus: id})
		found := slices.ContainsFunc(page.Rows, func(row domain.TreeRow) bool { return row.Comment.ID == id })
		exists := slices.ContainsFunc(want, func(row modelRow) bool { return row.id == id })
		if found != exists || page.Focused != exists {
			r.Fatalf("permalink of %v: on the page %v, focused %v, want %v", id, found, page.Focused, exists)
		}
	}
}

// Following all cursors yields exactly the model's tree, from a maintained outline and from a newly built one.
func TestTreeMatchesModel(t *testing.T) {
	viewers := []domain.Viewer{{}, {ID: bob.ID}, {ID: ann.ID, Moderates: true}}
	for seed := range uint64(6) {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			p := openEmpty(t)
			m := newThreadModel(t, p, seed)
			for round := range 18 {
				for range 1 + m.rng.IntN(30) {
					m.step()
				}
				if m.apply(t, p); round%7 == 6 {
					p.outlines.remove(p.outlines.use(postID))
				}
				limit := []int{1, 3, 20, 100}[m.rng.IntN(4)]
				for i, v := range viewers {
					treeReader{t, p, v, commentOrders[(i+round)%3], limit}.compare(m)
				}
			}
		})
	}
}

func TestTopPagingIsStableWhileLikesChange(t *testing.T) {
	p := openEmpty(t)
	m := newThreadModel(t, p, 1)
	for range 60 {
		m.add(nil, bob, domain.Approved)
	}
	changeLikes := func() {
		for range 15 {
			m.like(m.comments[m.rng.IntN(len(m.comments))], uint32(m.rng.IntN(6)))
		}
		m.apply(t, p)
	}
	changeLikes()
	r := treeReader{TB: t, p: p, order: domain.TopFirst, limit: 7}
	if want := m.top(r.viewer); !slices.Equal(r.top(changeLikes), want) {
		t.Error("the flat list does not keep the order of its first page")
	}
	want := m.top(r.viewer)
	var got []domain.ID
	for request, more := (domain.TreeRequest{}), true; more; more = request.After != "" {
		page := r.page(request)
		for _, row := range page.Rows {
			got = append(got, row.Comment.ID)
		}
		request.After = page.Next
		changeLikes()
	}
	if !slices.Equal(got, want) {
		t.Error("the tree does not keep the order of its first page")
	}
}

func TestLongBranchesShareThePage(t *testing.T) {
	p := openEmpty(t)
	m := newThreadModel(t, p, 1)
	wide, short := m.add(nil, ann, domain.Approved), m.add(nil, ann, domain.Approved)
	for range 5000 {
		m.add(wide, bob, domain.Approved)
	}
	linked := m.comments[4321]
	m.add(m.add(short, bob, domain.Approved), ann, domain.Approved)
	m.apply(t, p)
	r := treeReader{TB: t, p: p, limit: 20}
	if rows := r.page(domain.TreeRequest{}).Rows; len(rows) != 53 || rows[49].More != 5000-48 || rows[52].Depth != 2 {
		t.Errorf("want 48 replies and a link to the rest, then the whole short branch; got %d rows", len(rows))
	}
	page := r.page(domain.TreeRequest{Focus: linked.ID})
	if page.Branch != wide.ID || page.Rows[20].Comment.ID != linked.ID || page.Previous == "" || page.Next == "" {
		t.Errorf("the permalink leads to branch %v, with cursors %q and %q", page.Branch, page.Previous, page.Next)
	}
}

func TestTreeRefusesBadRequests(t *testing.T) {
	p := openEmpty(t)
	m := newThreadModel(t, p, 1)
	held := m.add(nil, bob, domain.Held)
	m.apply(t, p)
	for request, want := range map[domain.TreeRequest]domain.Kind{
		{Branch: held.ID}: domain.NotFound, {Branch: comID}: domain.NotFound, {After: "x"}: domain.Invalid,
		{After: commentCursor{}.encode(listTop)}:          domain.Invalid,
		{After: commentCursor{order: 3}.encode(listTree)}: domain.Invalid,
	} {
		if _, err := p.Tree(t.Context(), domain.Viewer{}, postID, request); domain.KindOf(err) != want {
			t.Errorf("%+v: %v, want %v", request, err, want)
		}
	}
}

// An outline that is built while comments arrive misses none of them.
func TestOutlineLoadsWhileCommentsArrive(t *testing.T) {
	p := openEmpty(t)
	m := newThreadModel(t, openEmpty(t), 2) // p keeps the real clock, which is safe to read concurrently
	push(t, p, fromPosts, &domain.PostCreated{Post: thePost("title", content(1, 1, domain.Approved, 1))})
	for range 40 {
		p.outlines.remove(p.outlines.use(postID))
		var readers sync.WaitGroup
		for range 2 {
			readers.Go(func() {
				if _, err := p.Tree(t.Context(), domain.Viewer{}, postID, domain.TreeRequest{}); err != nil {
					t.Error(err)
				}
			})
		}
		for range 5 {
			m.step()
			m.apply(t, p)
		}
		readers.Wait()
		treeReader{TB: t, p: p, limit: 100}.compare(m)
	}
}

func TestOutlineCacheIsBounded(t *testing.T) {
	racerun.SkipIfShort(t)
	c := outlineCache{maxNodes: outlineNodes}
	large := c.use(postID)
	c.resize(large, 10*outlineNodes)
	for i := range 500 {
		c.resize(c.use(domain.NewID(1, began, uint64(i))), 1000)
		c.use(postID)
	}
	if c.find(postID) != large || len(c.entries) != 1+outlineNodes*3/4/1000 || c.recent.Len() != len(c.entries) {
		t.Errorf("%d entries; the large one is kept: %v", len(c.entries), c.find(postID) == large)
	}

	p := openEmpty(t)
	m := newThreadModel(t, p, 1)
	treeReader{TB: t, p: p, limit: 1}.page(domain.TreeRequest{})
	for range minUnreadUpdates + 1 {
		m.add(nil, bob, domain.Pending)
	}
	if m.apply(t, p); p.outlines.find(postID) != nil {
		t.Error("an outline without readers keeps growing")
	}
}
