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

	"ticketing"
	"ticketing/internal/words"
)

// answers is everything that can be asked, in a form that can be compared.
type answers map[string]any

func viewers(w *world) map[string]ticketing.Viewer {
	return map[string]ticketing.Viewer{"public": {}, "user": {ID: w.users[1].ID},
		"moderator": {ID: w.users[0].ID, Moderates: true}}
}

var searches = []string{"tea", "TEA coffee", "été", "東京 milk", "sugar cake never", "absent", "x1", "! ?",
	"mil", "\"tea coffee\"", "京", "ete"}

// answersOf asks the projection, page by page.
func answersOf(t *testing.T, w *world, p *Projection, limit int) answers {
	t.Helper()
	a := answers{}
	ctx := context.Background()
	for name, v := range viewers(w) {
		a["feed/"+name] = pages(t, limit, func(pg ticketing.Page) ([]ticketing.FeedPost, string, error) {
			f, err := p.Feed(ctx, v, pg)
			return f.Posts, f.Next, err
		})
		a["active/"+name] = pages(t, limit, func(pg ticketing.Page) ([]ticketing.FeedPost, string, error) {
			pg.Active = true
			f, err := p.Feed(ctx, v, pg)
			return f.Posts, f.Next, err
		})
		for _, post := range w.posts {
			key := fmt.Sprintf("thread/%s/%v", name, post.ID)
			first, err := p.Thread(ctx, v, post.ID, ticketing.Page{})
			if ticketing.KindOf(err) == ticketing.NotFound {
				a[key] = "none"
				continue
			}
			a[key+"/post"] = first.Post
			a[key] = pages(t, limit, func(pg ticketing.Page) ([]ticketing.Comment, string, error) {
				f, err := p.Thread(ctx, v, post.ID, pg)
				return f.Comments, f.Next, err
			})
		}
	}
	for _, f := range finds(w) {
		a[fmt.Sprintf("search/%+v", f)] = pages(t, limit, func(pg ticketing.Page) ([]ticketing.SearchHit, string, error) {
			r, err := p.Find(ctx, ticketing.Viewer{Moderates: true}, f, pg)
			return r.Hits, r.Next, err
		})
	}
	for _, f := range filters(w) {
		a[fmt.Sprintf("tickets/%v", f)] = pages(t, limit, func(pg ticketing.Page) ([]listed, string, error) {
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

// listed is a ticket with what it is about.
type listed struct {
	Ticket ticketing.Ticket
	Item   ticketing.SearchHit
}

// about finds what a ticket is about.
func (w *world) about(t *ticketing.Ticket) ticketing.SearchHit {
	for _, p := range w.posts {
		if p.ID != t.Subject {
			continue
		}
		if fp, ok := w.feedPost(ticketing.Viewer{Moderates: true}, p); ok {
			return ticketing.SearchHit{Post: &fp.Post}
		}
	}
	for _, c := range w.comments {
		if c.ID == t.Subject && !c.Deleted {
			whole := *c
			whole.Author = w.named(whole.Author)
			return ticketing.SearchHit{Comment: &whole}
		}
	}
	return ticketing.SearchHit{}
}

func filters(w *world) []ticketing.TicketFilter {
	all := []ticketing.TicketFilter{{}, {State: ticketing.TicketOpen}, {State: ticketing.TicketClosed},
		{Opener: w.users[1].ID}, {Opener: w.users[2].ID, State: ticketing.TicketOpen}, {Oldest: true},
		{Kind: ticketing.TicketAppeal},
		{Kind: ticketing.TicketHeld, State: ticketing.TicketOpen, Oldest: true}, {Author: w.users[0].ID},
		{Author: w.users[1].ID, Kind: ticketing.TicketReport},
		{Claimant: w.users[1].ID, At: w.now}, {Claimant: w.users[0].ID, At: w.now.Add(-500 * time.Millisecond), Oldest: true},
		{NoRules: true}, {NoRules: true, State: ticketing.TicketOpen}, {Escalated: true},
		{Escalated: true, State: ticketing.TicketOpen},
		{Escalated: true, State: ticketing.TicketClosed, Opener: w.users[0].ID}}
	if n := len(w.tickets); n > 0 {
		from := w.tickets[n/2].Place()
		all = append(all, ticketing.TicketFilter{From: from}, ticketing.TicketFilter{From: from, Oldest: true},
			ticketing.TicketFilter{From: from, State: ticketing.TicketOpen, Oldest: true})
	}
	return all
}

func pages[T any](t *testing.T, limit int, ask func(ticketing.Page) ([]T, string, error)) []T {
	t.Helper()
	all := []T{}
	for after := ""; ; {
		items, next, err := ask(ticketing.Page{Limit: limit, After: after})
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

// expected answers the same from what the world knows, in the simplest way.
func (w *world) expected() answers {
	a := answers{}
	for name, v := range viewers(w) {
		feed := []ticketing.FeedPost{}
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
		slices.SortFunc(feed, func(a, b ticketing.FeedPost) int {
			return older(b.Post.CreatedAt, b.Post.ID, a.Post.CreatedAt, a.Post.ID)
		})
		a["feed/"+name] = feed
		active := slices.Clone(feed)
		slices.SortFunc(active, func(a, b ticketing.FeedPost) int {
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

func older(at time.Time, id ticketing.ID, bt time.Time, b ticketing.ID) int {
	return cmp.Or(at.Compare(bt), bytes.Compare(id[:], b[:]))
}

func (w *world) named(a ticketing.Author) ticketing.Author {
	for _, u := range w.users {
		if u.ID == a.ID {
			a.Name = u.Name
		}
	}
	return a
}

func (w *world) feedPost(v ticketing.Viewer, p *ticketing.Post) (ticketing.FeedPost, bool) {
	shown, ok := p.Public()
	if v.Sees(p.Author.ID) {
		shown, ok = *p, !p.Deleted
	}
	if !ok {
		return ticketing.FeedPost{}, false
	}
	fp := ticketing.FeedPost{Post: shown, ActiveAt: p.AppearedAt()}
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

func (w *world) thread(v ticketing.Viewer, p *ticketing.Post) []ticketing.Comment {
	list := []ticketing.Comment{}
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
	slices.SortFunc(list, func(a, b ticketing.Comment) int { return older(a.CreatedAt, a.ID, b.CreatedAt, b.ID) })
	return list
}

// finds are searches of many kinds.
func finds(w *world) (all []ticketing.SearchFilter) {
	for _, text := range searches {
		all = append(all, ticketing.SearchFilter{Text: text})
	}
	some, middle := w.users[0], began.Add(w.now.Sub(began)/2)
	return append(all, ticketing.SearchFilter{Author: some.ID}, ticketing.SearchFilter{Text: "te", Author: some.ID},
		ticketing.SearchFilter{Text: some.Name}, ticketing.SearchFilter{Text: "milk", Kind: ticketing.KindPost},
		ticketing.SearchFilter{Text: "milk", Kind: ticketing.KindComment, Until: middle},
		ticketing.SearchFilter{Text: "tea", Since: middle}, ticketing.SearchFilter{Text: "cof", Status: ticketing.Held},
		ticketing.SearchFilter{Text: "tea", Status: ticketing.Rejected, Author: some.ID},
		ticketing.SearchFilter{Text: "mil", Status: ticketing.Rejected})
}

// find looks at everything.
func (w *world) find(f ticketing.SearchFilter) []ticketing.SearchHit {
	q := words.NewQuery(words.Newest, f.Text)
	matches := func(c *ticketing.Content, kind ticketing.ItemKind, author *ticketing.Author, texts ...string) bool {
		*author = w.named(*author)
		wanted := q.In(texts...) || f.Author.IsZero() && q.In(author.Name) || f.Text == "" && !f.Author.IsZero()
		return wanted && (f.Author.IsZero() || author.ID == f.Author) && (f.Kind == 0 || f.Kind == kind) &&
			(f.Status == 0 || f.Status == c.Status) && !c.CreatedAt.Before(f.Since) &&
			(f.Until.IsZero() || c.CreatedAt.Before(f.Until))
	}
	hits := []ticketing.SearchHit{}
	open := map[ticketing.ID]bool{}
	for _, p := range w.posts {
		shown, ok := p.Public()
		open[p.ID] = ok || f.Status != 0 && !p.Deleted
		if f.Status != 0 {
			shown = *p
		}
		if open[p.ID] && matches(&shown.Content, ticketing.KindPost, &shown.Author, shown.Title, shown.Body) {
			hits = append(hits, ticketing.SearchHit{Post: &shown})
		}
	}
	for _, c := range w.comments {
		shown, ok := c.Public()
		if f.Status != 0 {
			shown, ok = *c, !c.Deleted
		}
		if ok && open[c.Post] && matches(&shown.Content, ticketing.KindComment, &shown.Author, shown.Text) {
			hits = append(hits, ticketing.SearchHit{Comment: &shown})
		}
	}
	slices.SortFunc(hits, func(a, b ticketing.SearchHit) int {
		at, aid := hitAt(a)
		bt, bid := hitAt(b)
		return older(bt, bid, at, aid)
	})
	return hits
}

func hitAt(h ticketing.SearchHit) (time.Time, ticketing.ID) {
	if h.Post != nil {
		return h.Post.CreatedAt, h.Post.ID
	}
	return h.Comment.CreatedAt, h.Comment.ID
}

func (w *world) filtered(f ticketing.TicketFilter) []ticketing.Ticket {
	list := []ticketing.Ticket{}
	for _, t := range w.tickets {
		mine := f.Opener.IsZero() || t.Opener == f.Opener || slices.Contains(t.Reporters, f.Opener) ||
			t.Kind == ticketing.TicketHeld && t.Author == f.Opener
		claimed := f.Claimant.IsZero() || t.ClaimedBy.ID == f.Claimant && f.At.Before(t.ClaimedUntil)
		if mine && claimed && (f.State == 0 || t.State == f.State) && (f.Kind == 0 || t.Kind == f.Kind) &&
			(f.Author.IsZero() || t.Author == f.Author) && (!f.Escalated || !t.EscalatedAt.IsZero()) &&
			(!f.NoRules || t.Kind != ticketing.TicketRule) && fromPlace(&f, t) {
			list = append(list, *t)
		}
	}
	slices.SortFunc(list, func(a, b ticketing.Ticket) int {
		if f.Oldest {
			a, b = b, a
		}
		return older(b.CreatedAt, b.ID, a.CreatedAt, a.ID)
	})
	return list
}

// fromPlace reports whether a ticket is not before the place where a list begins.
func fromPlace(f *ticketing.TicketFilter, t *ticketing.Ticket) bool {
	if f.From.ID.IsZero() {
		return true
	}
	by := older(t.CreatedAt, t.ID, f.From.At, f.From.ID)
	return by == 0 || f.Oldest == (by > 0)
}

func (w *world) totals() ticketing.Totals {
	zero := func() map[string]uint64 {
		return map[string]uint64{"pending": 0, "approved": 0, "rejected": 0, "held": 0}
	}
	n := ticketing.Totals{Users: uint64(len(w.users)), Posts: zero(), Comments: zero(),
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
		if t.State == ticketing.TicketOpen {
			n.Open[t.Kind.String()]++
			if !t.EscalatedAt.IsZero() {
				n.Escalated++
			}
		}
	}
	return n
}

// compare fails with the first answer that differs.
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
