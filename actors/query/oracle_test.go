package query

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/internal/text/words"
)

// answers holds query results by name, for comparing the projection with the model.
type answers map[string]any

func viewers(w *world) map[string]domain.Viewer {
	return map[string]domain.Viewer{"public": {}, "user": {ID: w.users[1].ID},
		"moderator": {ID: w.users[0].ID, Moderates: true}}
}

var searches = []string{"tea", "TEA coffee", "été", "東京 milk", "sugar cake never", "absent", "x1", "! ?",
	"mil", "\"tea coffee\"", "京", "ete"}

// answersOf runs every query against the projection, and reads all pages.
func answersOf(t *testing.T, w *world, p *Projection, limit int) answers {
	t.Helper()
	a := answers{}
	ctx := context.Background()
	for name, v := range viewers(w) {
		a["feed/"+name] = pages(t, limit, func(pg domain.Page) ([]domain.FeedPost, string, error) {
			f, err := p.Feed(ctx, v, pg)
			return f.Posts, f.Next, err
		})
		a["active/"+name] = pages(t, limit, func(pg domain.Page) ([]domain.FeedPost, string, error) {
			pg.Active = true
			f, err := p.Feed(ctx, v, pg)
			return f.Posts, f.Next, err
		})
		for _, post := range w.posts {
			key := fmt.Sprintf("thread/%s/%v", name, post.ID)
			first, err := p.Thread(ctx, v, post.ID, domain.Page{})
			if domain.KindOf(err) == domain.NotFound {
				a[key] = "none"
				continue
			}
			a[key+"/post"] = first.Post
			a[key] = pages(t, limit, func(pg domain.Page) ([]domain.Comment, string, error) {
				f, err := p.Thread(ctx, v, post.ID, pg)
				return f.Comments, f.Next, err
			})
		}
	}
	for _, f := range finds(w) {
		a[fmt.Sprintf("search/%+v", f)] = pages(t, limit, func(pg domain.Page) ([]domain.SearchHit, string, error) {
			r, err := p.Find(ctx, domain.Viewer{Moderates: true}, f, pg)
			return r.Hits, r.Next, err
		})
	}
	for _, f := range filters(w) {
		a[fmt.Sprintf("tickets/%v", f)] = pages(t, limit, func(pg domain.Page) ([]listed, string, error) {
			r, err := p.Tickets(ctx, f, pg)
			out := []listed{}
			for i := range r.Tickets {
				out = append(out, listed{r.Tickets[i], r.Items[i]})
			}
			return out, r.Next, err
		})
	}
	ownAnswers(t, w, p, limit, a)
	totals, err := p.Totals(ctx)
	if err != nil {
		t.Fatal(err)
	}
	a["totals"] = totals
	checkTopicCounts(t, p)
	if a["statistics"], err = p.Statistics(ctx, time.Time{}); err != nil {
		t.Fatal(err)
	}
	for _, u := range w.users {
		if a["user/"+u.ID.String()], err = p.User(ctx, u.ID); err != nil {
			t.Fatal(err)
		}
	}
	return a
}

// listed is a ticket with its subject.
type listed struct {
	Ticket domain.Ticket
	Item   domain.SearchHit
}

// about returns a ticket's subject.
func (w *world) about(t *domain.Ticket) domain.SearchHit {
	for _, p := range w.posts {
		if p.ID != t.Subject {
			continue
		}
		if fp, ok := w.feedPost(domain.Viewer{Moderates: true}, p); ok {
			return domain.SearchHit{Post: &fp.Post}
		}
	}
	for _, c := range w.comments {
		if c.ID == t.Subject && !c.Deleted {
			whole := *c
			whole.Author = w.named(whole.Author)
			return domain.SearchHit{Comment: &whole}
		}
	}
	return domain.SearchHit{}
}

func filters(w *world) []domain.TicketFilter {
	all := []domain.TicketFilter{{}, {State: domain.TicketOpen}, {State: domain.TicketClosed},
		{Opener: w.users[1].ID}, {Opener: w.users[2].ID, State: domain.TicketOpen}, {Oldest: true},
		{Kind: domain.TicketAppeal},
		{Kind: domain.TicketHeld, State: domain.TicketOpen, Oldest: true}, {Author: w.users[0].ID},
		{Author: w.users[1].ID, Kind: domain.TicketReport},
		{Claimant: w.users[1].ID, At: w.now}, {Claimant: w.users[0].ID, At: w.now.Add(-500 * time.Millisecond), Oldest: true},
		{NoRules: true}, {NoRules: true, State: domain.TicketOpen}, {Escalated: true},
		{Escalated: true, State: domain.TicketOpen},
		{Escalated: true, State: domain.TicketClosed, Opener: w.users[0].ID}}
	if n := len(w.tickets); n > 0 {
		from := w.tickets[n/2].Place()
		all = append(all, domain.TicketFilter{From: from}, domain.TicketFilter{From: from, Oldest: true},
			domain.TicketFilter{From: from, State: domain.TicketOpen, Oldest: true})
	}
	return all
}

func pages[T any](t *testing.T, limit int, ask func(domain.Page) ([]T, string, error)) []T {
	t.Helper()
	all := []T{}
	for after := ""; ; {
		items, next, err := ask(domain.Page{Limit: limit, After: after})
		if err != nil {
			t.Fatal(err)
		}
		if len(items) > limit || next != "" && len(items) < limit {
			t.Fatalf("a page of %d has %d items and the next is %q", limit, len(items), next)
		}
		all = append(all, items...)
		if next == "" {
			return all
		}
		after = next
	}
}

// expected computes the results of answersOf naively from the model.
func (w *world) expected() answers {
	a := answers{}
	for name, v := range viewers(w) {
		feed := []domain.FeedPost{}
		for _, p := range w.posts {
			key := fmt.Sprintf("thread/%s/%v", name, p.ID)
			fp, ok := w.feedPost(v, p)
			if !ok {
				a[key] = "none"
				continue
			}
			feed = append(feed, fp)
			a[key+"/post"] = fp
			a[key] = w.thread(v, p)
		}
		slices.SortFunc(feed, func(a, b domain.FeedPost) int {
			return older(b.Post.CreatedAt, b.Post.ID, a.Post.CreatedAt, a.Post.ID)
		})
		a["feed/"+name] = feed
		active := slices.Clone(feed)
		slices.SortFunc(active, func(a, b domain.FeedPost) int {
			return older(b.ActiveAt, b.Post.ID, a.ActiveAt, a.Post.ID)
		})
		a["active/"+name] = active
	}
	for _, f := range finds(w) {
		a[fmt.Sprintf("search/%+v", f)] = w.find(f)
	}
	for _, f := range filters(w) {
		list := []listed{}
		for _, t := range w.filtered(f) {
			list = append(list, listed{t, w.about(&t)})
		}
		a[fmt.Sprintf("tickets/%v", f)] = list
	}
	for _, u := range w.users {
		a["user/"+u.ID.String()] = *u
	}
	a["totals"] = w.totals()
	a["statistics"] = w.statistics()
	w.ownExpected(a)
	return a
}

func older(at time.Time, id domain.ID, bt time.Time, b domain.ID) int {
	return cmp.Or(at.Compare(bt), bytes.Compare(id[:], b[:]))
}

func (w *world) named(a domain.Author) domain.Author {
	for _, u := range w.users {
		if u.ID == a.ID {
			a.Name = u.Name
		}
	}
	return a
}

func (w *world) feedPost(v domain.Viewer, p *domain.Post) (domain.FeedPost, bool) {
	shown, ok := p.Public()
	if v.Sees(p.Author.ID) {
		shown, ok = *p, !p.Deleted
	}
	if !ok {
		return domain.FeedPost{}, false
	}
	fp := domain.FeedPost{Post: shown, ActiveAt: p.AppearedAt()}
	fp.Post.Author = w.named(fp.Post.Author)
	for _, c := range w.comments {
		if c.Post == p.ID && c.Visible() {
			fp.Comments++
			if at := c.AppearedAt(); at.After(fp.ActiveAt) {
				fp.ActiveAt = at
			}
		}
	}
	return fp, true
}

func (w *world) thread(v domain.Viewer, p *domain.Post) []domain.Comment {
	list := []domain.Comment{}
	for _, c := range w.comments {
		shown, ok := c.Public()
		if v.Sees(c.Author.ID) {
			shown, ok = *c, !c.Deleted
		}
		if ok && c.Post == p.ID {
			shown.Author = w.named(shown.Author)
			list = append(list, shown)
		}
	}
	slices.SortFunc(list, func(a, b domain.Comment) int { return older(a.CreatedAt, a.ID, b.CreatedAt, b.ID) })
	return list
}

// finds returns a variety of search filters.
func finds(w *world) (all []domain.SearchFilter) {
	for _, text := range searches {
		all = append(all, domain.SearchFilter{Text: text})
	}
	some, middle := w.users[0], began.Add(w.now.Sub(began)/2)
	return append(all, domain.SearchFilter{Author: some.ID}, domain.SearchFilter{Text: "te", Author: some.ID},
		domain.SearchFilter{Text: some.Name}, domain.SearchFilter{Text: "milk", Kind: domain.KindPost},
		domain.SearchFilter{Text: "milk", Kind: domain.KindComment, Until: middle},
		domain.SearchFilter{Text: "tea", Since: middle}, domain.SearchFilter{Text: "cof", Status: domain.Held},
		domain.SearchFilter{Text: "tea", Status: domain.Rejected, Author: some.ID},
		domain.SearchFilter{Text: "mil", Status: domain.Rejected})
}

// find searches the model with a full scan.
func (w *world) find(f domain.SearchFilter) []domain.SearchHit {
	q := words.NewQuery(words.Newest, f.Text)
	matches := func(c *domain.Content, kind domain.ItemKind, author *domain.Author, texts ...string) bool {
		*author = w.named(*author)
		wanted := q.In(texts...) || f.Author.IsZero() && q.In(author.Name) || f.Text == "" && !f.Author.IsZero()
		return wanted && (f.Author.IsZero() || author.ID == f.Author) && (f.Kind == 0 || f.Kind == kind) &&
			(f.Status == 0 || f.Status == c.Status) && !c.CreatedAt.Before(f.Since) &&
			(f.Until.IsZero() || c.CreatedAt.Before(f.Until))
	}
	hits := []domain.SearchHit{}
	open := map[domain.ID]bool{}
	for _, p := range w.posts {
		shown, ok := p.Public()
		open[p.ID] = ok || f.Status != 0 && !p.Deleted
		if f.Status != 0 {
			shown = *p
		}
		if open[p.ID] && matches(&shown.Content, domain.KindPost, &shown.Author, shown.Title, shown.Body) {
			hits = append(hits, domain.SearchHit{Post: &shown})
		}
	}
	for _, c := range w.comments {
		shown, ok := c.Public()
		if f.Status != 0 {
			shown, ok = *c, !c.Deleted
		}
		if ok && open[c.Post] && matches(&shown.Content, domain.KindComment, &shown.Author, shown.Text) {
			hits = append(hits, domain.SearchHit{Comment: &shown})
		}
	}
	slices.SortFunc(hits, func(a, b domain.SearchHit) int {
		at, aid := hitAt(a)
		bt, bid := hitAt(b)
		return older(bt, bid, at, aid)
	})
	return hits
}

func hitAt(h domain.SearchHit) (time.Time, domain.ID) {
	if h.Post != nil {
		return h.Post.CreatedAt, h.Post.ID
	}
	return h.Comment.CreatedAt, h.Comment.ID
}

func (w *world) filtered(f domain.TicketFilter) []domain.Ticket {
	list := []domain.Ticket{}
	for _, t := range w.tickets {
		mine := f.Opener.IsZero() || t.Opener == f.Opener || slices.Contains(t.Reporters, f.Opener) ||
			t.Kind == domain.TicketHeld && t.Author == f.Opener
		claimed := f.Claimant.IsZero() || t.ClaimedBy.ID == f.Claimant && f.At.Before(t.ClaimedUntil)
		if mine && claimed && (f.State == 0 || t.State == f.State) && (f.Kind == 0 || t.Kind == f.Kind) &&
			(f.Author.IsZero() || t.Author == f.Author) && (!f.Escalated || !t.EscalatedAt.IsZero()) &&
			(!f.NoRules || t.Kind != domain.TicketRule) && fromPlace(&f, t) {
			list = append(list, *t)
		}
	}
	slices.SortFunc(list, func(a, b domain.Ticket) int {
		if f.Oldest {
			a, b = b, a
		}
		return older(b.CreatedAt, b.ID, a.CreatedAt, a.ID)
	})
	return list
}

// fromPlace reports whether a ticket sorts at or after the filter's starting position.
func fromPlace(f *domain.TicketFilter, t *domain.Ticket) bool {
	if f.From.ID.IsZero() {
		return true
	}
	by := older(t.CreatedAt, t.ID, f.From.At, f.From.ID)
	return by == 0 || f.Oldest == (by > 0)
}

func (w *world) totals() domain.Totals {
	zero := func() map[string]uint64 {
		return map[string]uint64{"pending": 0, "approved": 0, "rejected": 0, "held": 0}
	}
	n := domain.Totals{Users: uint64(len(w.users)), Posts: zero(), Comments: zero(),
		Tickets: map[string]uint64{"open": 0, "closed": 0},
		Open:    map[string]uint64{"held": 0, "report": 0, "support": 0, "appeal": 0, "rule": 0}}
	for _, p := range w.posts {
		if !p.Deleted {
			n.Posts[p.Status.String()]++
		}
	}
	for _, c := range w.comments {
		if !c.Deleted {
			n.Comments[c.Status.String()]++
		}
	}
	for _, t := range w.tickets {
		n.Tickets[t.State.String()]++
		if t.State == domain.TicketOpen {
			n.Open[t.Kind.String()]++
			if !t.EscalatedAt.IsZero() {
				n.Escalated++
			}
		}
	}
	return n
}

// compare fails the test at the first result that differs.
func compare(t *testing.T, what string, got, want answers) {
	t.Helper()
	if len(got) != len(want) {
		t.Errorf("%s: %d answers, want %d", what, len(got), len(want))
	}
	for k, v := range want {
		g, _ := json.Marshal(got[k])
		x, _ := json.Marshal(v)
		if !bytes.Equal(g, x) {
			g, _ = json.MarshalIndent(got[k], "", " ")
			x, _ = json.MarshalIndent(v, "", " ")
			t.Fatalf("%s: %s\ngot  %s\nwant %s", what, k, g, x)
		}
	}
}
