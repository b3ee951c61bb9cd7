package query

import (
	"slices"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
)

// viewOf describes a page as the topic's script does.
func viewOf(page domain.TreePage, mode domain.ViewMode) *domain.TreeView {
	view := &domain.TreeView{Mode: mode}
	for _, row := range page.Rows {
		if row.More > 0 {
			view.Gaps = append(view.Gaps, row.Gap.First.Short())
		} else {
			view.Kept = append(view.Kept, row.Comment.ID.Short())
		}
	}
	if page.Next != "" {
		view.Gaps = append(view.Gaps, page.Rest.First.Short())
	}
	return view
}

func (r treeReader) view(view *domain.TreeView, focus domain.ID) domain.TreePage {
	r.Helper()
	request := domain.TreeRequest{Order: r.order, Limit: r.limit, Focus: focus, View: view}
	page, err := r.p.Tree(r.Context(), r.viewer, postID, request)
	if err != nil {
		r.Fatal(err)
	}
	return page
}

func loadedRows(page domain.TreePage) (rows []modelRow) {
	for _, row := range page.Rows {
		if row.More == 0 {
			rows = append(rows, modelRow{row.Comment.ID, row.Comment.Parent, row.Placeholder, row.Replies})
		}
	}
	return rows
}

// checkView requires that the rows and gaps of a page account for every comment and every unread one.
func (r treeReader) checkView(m *threadModel, page domain.TreePage) {
	r.Helper()
	names := map[domain.ID]string{}
	wantUnread := 0
	for _, c := range m.comments {
		if seesComment(r.viewer, c) {
			names[c.ID] = c.Author.Name
		}
		if c.Visible() && !r.viewer.ID.IsZero() && c.Author.ID != r.viewer.ID {
			wantUnread++
		}
	}

	comments := 0
	unread := page.Rest.Unread
	for i, row := range page.Rows {
		comments += row.More
		unread += row.Gap.Unread
		if row.Unseen {
			unread++
		}
		if row.More > 0 || row.Placeholder {
			continue
		}
		comments++
		if domain.NamesParent(page.Rows, i) && !row.Kept {
			assert.Equal(r, "the parent's author", row.ParentAuthor.Name, names[row.Comment.Parent])
		}
	}
	assert.Equal(r, "unread comments", unread, wantUnread)
	if page.Next == "" {
		assert.Equal(r, "comments", comments, len(names))
	}
}

// Expanding gaps in any order, while the topic changes, ends with exactly the model's tree.
func TestViewGrowsIntoTheWholeTree(t *testing.T) {
	viewers := []domain.Viewer{{}, {ID: bob.ID}, {ID: cy.ID, Moderates: true}}
	for seed := range 18 {
		p := openEmpty(t)
		m := newThreadModel(t, p, uint64(seed))
		for range 500 {
			m.step()
		}
		m.apply(t, p)

		r := treeReader{TB: t, p: p, viewer: viewers[seed%3], order: commentOrders[seed/3%3], limit: 5}
		linked := m.comments[m.rng.IntN(len(m.comments))]
		page := r.view(&domain.TreeView{}, linked.ID)
		r.checkView(m, page)
		if seesComment(r.viewer, linked) && (!page.Focused || !page.Branch.IsZero()) {
			t.Fatalf("seed %d: a link does not open its comment within the topic", seed)
		}

		for {
			m.step()
			m.apply(t, p)
			page = r.view(viewOf(page, domain.ViewAround), domain.ID{})
			r.checkView(m, page)
			gaps := slices.DeleteFunc(slices.Clone(page.Rows), func(row domain.TreeRow) bool { return row.More == 0 })
			if len(gaps) == 0 {
				break
			}
			page = r.expandGap(page, gaps[m.rng.IntN(len(gaps))].Gap)
			r.checkView(m, page)
		}

		want, _ := m.tree(r.viewer, domain.ID{}, r.order)
		if got := loadedRows(page); !slices.Equal(got, want) {
			t.Fatalf("seed %d:\n got %v\nwant %v", seed, got, want)
		}
	}
}

func (r treeReader) expandGap(page domain.TreePage, gap domain.TreeGap) domain.TreePage {
	r.Helper()
	next := r.view(viewOf(page, domain.ViewForward), gap.First)
	if gap.Earlier {
		next = r.view(viewOf(page, domain.ViewBackward), gap.Last)
	}

	before := loadedRows(page)
	after := loadedRows(next)
	if len(after) <= len(before) || len(after) > len(before)+2*viewStep+flatDepth {
		r.Fatalf("expanding a gap turned %d rows into %d", len(before), len(after))
	}
	for _, row := range before {
		if !slices.Contains(after, row) {
			r.Fatalf("expanding a gap dropped %v", row)
		}
	}
	return next
}

func TestViewAddsNewCommentsAndLeavesGapsClosed(t *testing.T) {
	f := newUnreadFixture(t)
	for range 10 {
		f.add(nil, ann, domain.Approved)
	}
	f.apply(t, f.p)
	r := treeReader{TB: t, p: f.p, limit: 3}
	page := r.view(&domain.TreeView{}, domain.ID{})

	near := f.add(f.comments[0], cy, domain.Approved)
	f.add(f.comments[9], cy, domain.Approved)
	f.add(nil, cy, domain.Approved)
	f.apply(t, f.p)

	rows := r.view(viewOf(page, domain.ViewAround), domain.ID{}).Rows
	assert.Equal(t, "rows", len(rows), 5)
	assert.Equal(t, "the kept comment's text", rows[0].Comment.Text, "")
	assert.Equal(t, "the new reply", rows[1].Comment.ID, near.ID)
	assert.Equal(t, "comments in the gap", rows[4].More, 9)
}

func TestUnreadTopicsIncludeOldOnesThatWereOpened(t *testing.T) {
	f := newUnreadFixture(t)
	listed := func() int {
		scope := domain.Scope{Viewer: bob.ID, Spaces: []domain.SpaceAccess{{}}}
		page, err := f.p.Topics(t.Context(), scope, domain.Page{Active: true, Unread: true})
		if err != nil {
			t.Fatal(err)
		}
		return len(page.Topics)
	}
	assert.Equal(t, "with a new topic", listed(), 1)
	f.open(domain.UnreadState{New: true})
	assert.Equal(t, "after reading it", listed(), 0)

	f.add(nil, ann, domain.Approved)
	f.apply(t, f.p)
	f.now = f.now.Add(domain.UnreadWindow + time.Hour)
	assert.Equal(t, "a month after a reply", listed(), 1)
}
