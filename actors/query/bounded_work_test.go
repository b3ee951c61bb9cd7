package query

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
)

// publishComments adds n comments with one text. edit may change each before it is stored.
func publishComments(t *testing.T, p *Projection, n int, text string, edit func(i int, c *domain.Comment)) {
	t.Helper()
	events := make([]domain.EventData, n)
	for i := range events {
		c := theComment(text, "", content(1, 1, domain.Approved, 1))
		c.CreatedAt = began.Add(time.Duration(i+1) * time.Second)
		c.ID = domain.NewID(postID.Slot(), c.CreatedAt, 1)
		if edit != nil {
			edit(i, &c)
		}
		events[i] = &domain.CommentCreated{Comment: c}
	}
	push(t, p, fromComments, events...)
}

// searchToEnd follows a search's cursors.
func searchToEnd(t *testing.T, p *Projection, f domain.SearchFilter, limit int) (hits, pages int) {
	t.Helper()
	for pg := (domain.Page{Limit: limit}); pages == 0 || pg.After != ""; pages++ {
		page, err := p.Find(t.Context(), domain.Viewer{}, f, pg)
		if err != nil {
			t.Fatal(err)
		}
		hits += len(page.Hits)
		pg.After = page.Next
	}
	return hits, pages
}

// openWithoutBackgroundReads opens an empty projection for blocksRead. Pebble's counters include the blocks that
// compactions and the collection of table statistics read, so both are off.
func openWithoutBackgroundReads(t *testing.T) *Projection {
	t.Helper()
	return openOn(t, openDB(t, vfs.NewMem(), func(o *pebble.Options) {
		o.DisableAutomaticCompactions = true
		o.DisableTableStats = true
	}))
}

// blocksRead counts the database blocks that read accesses.
func blocksRead(t *testing.T, p *Projection, read func()) int64 {
	t.Helper()
	if err := p.db.Flush(); err != nil {
		t.Fatal(err)
	}

	before := p.db.Metrics().BlockCache
	read()
	after := p.db.Metrics().BlockCache
	return after.Hits + after.Misses - before.Hits - before.Misses
}

func TestWorkOfRepeatedWords(t *testing.T) {
	p := withPost(t)
	p.limits.searchDepth = 1 // so that a little text is enough
	phrase := strings.Repeat("a ", 95) + "b"
	publishComments(t, p, 50, "b "+strings.Repeat("a longwinded ", 700), func(i int, c *domain.Comment) {
		if i == 0 {
			c.Text = phrase
		}
	})

	for _, order := range []domain.SearchOrder{domain.SearchNewest, domain.SearchRelevance} {
		hits, pages := searchToEnd(t, p, domain.SearchFilter{Text: `"` + phrase + `"`, Order: order}, 100)
		if hits != 1 || pages < 2 {
			t.Errorf("order %d: a long phrase has %d hits on %d pages, want 1 on several", order, hits, pages)
		}

		repeated := domain.SearchFilter{Text: strings.Repeat("a ", 100), Order: order}
		plan, err := p.planSearch(domain.Scope{}, repeated)
		if err != nil || len(plan.query.Parts()) != 1 {
			t.Errorf("order %d: a repeated word is matched more than once: %v", order, err)
		}
		if hits, pages := searchToEnd(t, p, repeated, 100); hits != 50 || pages != 1 {
			t.Errorf("order %d: a repeated word has %d hits on %d pages, want 50 on 1", order, hits, pages)
		}
	}
}

func TestRarePhraseOfCommonWords(t *testing.T) {
	p := withPost(t)
	publishComments(t, p, 4500, "what is it", func(i int, c *domain.Comment) {
		if i%4000 == 0 {
			c.Text = "it is what it is"
		}
	})

	for _, order := range []domain.SearchOrder{domain.SearchNewest, domain.SearchRelevance} {
		f := domain.SearchFilter{Text: `"it is what it is"`, Order: order}
		p.limits.searchDepth = searchDepth
		if hits, pages := searchToEnd(t, p, f, 20); hits != 2 || pages != 1 {
			t.Errorf("order %d: %d hits on %d pages, want 2 on 1", order, hits, pages)
		}

		late, err := p.Find(overdue{t.Context()}, domain.Viewer{}, f, domain.Page{})
		if err != nil || len(late.Hits) != 0 || late.Next == "" {
			t.Errorf("order %d: a page without time has %d hits and the cursor %q: %v",
				order, len(late.Hits), late.Next, err)
		}

		p.limits.searchDepth = 1
		if hits, pages := searchToEnd(t, p, f, 20); hits != 2 || pages < 3 {
			t.Errorf("order %d: with little depth, %d hits on %d pages, want 2 on several", order, hits, pages)
		}
	}
}

// overdue is a context that has no time left, but is not canceled.
type overdue struct{ context.Context }

func (overdue) Deadline() (time.Time, bool) { return time.Now().Add(-time.Hour), true }

func TestWorkOfCommonNames(t *testing.T) {
	blocks := func(users int) int64 {
		p := openWithoutBackgroundReads(t)
		b := p.db.NewBatch()
		for i := range users {
			id := domain.NewID(domain.Slot(i%domain.Slots), began, uint64(i))
			if err := b.Set(append(namedKey(nil, "guest"), id[:]...), nil, nil); err != nil {
				t.Fatal(err)
			}
		}
		if err := b.Commit(pebble.NoSync); err != nil {
			t.Fatal(err)
		}
		return blocksRead(t, p, func() { searchToEnd(t, p, domain.SearchFilter{Text: "guest"}, 20) })
	}
	if small, large := blocks(2000), blocks(40_000); large > 3*small {
		t.Errorf("%d blocks for 2,000 users, and %d for 40,000", small, large)
	}
}

func TestWorkOfHiddenAncestors(t *testing.T) {
	const depth = 1500
	p := withPost(t)
	var parent domain.ID
	publishComments(t, p, depth+1, "text", func(i int, c *domain.Comment) {
		c.Parent = parent
		c.Deleted = i < depth
		parent = c.ID
	})

	page, err := p.Thread(t.Context(), domain.Viewer{}, postID, domain.Page{Newest: true})
	if err != nil || len(page.Comments) != 1 || len(page.Gone) != 1000 {
		t.Fatalf("%d comments and %d placeholders: %v", len(page.Comments), len(page.Gone), err)
	}
	if page.Gone[0].ID != page.Comments[0].Parent || !page.Gone[999].Parent.IsZero() {
		t.Error("the placeholders do not lead from the comment to the top level")
	}
}
