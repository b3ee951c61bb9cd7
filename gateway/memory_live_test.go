package gateway

import (
	"context"
	"slices"
	"strconv"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// changeTicket changes an open ticket that nobody else has claimed.
func (m *memory) changeTicket(meta domain.Meta, id domain.ID, by domain.Principal, do func(t *domain.Ticket) domain.TicketEntry) (domain.TicketChange, error) {
	return once(m, meta, func() (domain.TicketChange, error) {
		i := slices.IndexFunc(m.tickets, func(t *domain.Ticket) bool { return t.ID == id })
		switch {
		case i < 0:
			return domain.TicketChange{}, edge.NotFound()
		case m.tickets[i].State == domain.TicketClosed:
			return domain.TicketChange{}, domain.Errorf(domain.Conflict, "The ticket is closed.")
		case m.tickets[i].Claimed(meta.At) && m.tickets[i].ClaimedBy.ID != by.ID:
			return domain.TicketChange{}, domain.Errorf(domain.Conflict, "%s has it.", m.tickets[i].ClaimedBy.Name)
		}
		t := m.tickets[i]
		e := do(t)
		t.Moved++
		t.Entries++
		e.N, e.At, e.By, e.Staff = t.Entries, meta.At, domain.Author{ID: by.ID, Name: by.Name}, t.Opener != by.ID
		m.timelines[id] = append(m.timelines[id], e)
		m.changed(domain.Hint{Kind: domain.HintTicket, ID: id, State: t.State})
		return domain.TicketChange{Ticket: *t, Position: m.position()}, nil
	})
}

func (m *memory) ClaimTicket(_ context.Context, c domain.ClaimTicket) (domain.TicketChange, error) {
	return m.changeTicket(c.Meta, c.ID, c.By, func(t *domain.Ticket) domain.TicketEntry {
		t.ClaimedBy, t.ClaimedUntil = domain.Author{ID: c.By.ID, Name: c.By.Name}, c.At.Add(domain.TicketLease)
		return domain.TicketEntry{Kind: domain.EntryClaimed}
	})
}

func (m *memory) ReleaseTicket(_ context.Context, c domain.ReleaseTicket) (domain.TicketChange, error) {
	return m.changeTicket(c.Meta, c.ID, c.By, func(t *domain.Ticket) domain.TicketEntry {
		t.ClaimedBy, t.ClaimedUntil = domain.Author{}, time.Time{}
		return domain.TicketEntry{Kind: domain.EntryReleased}
	})
}

func (m *memory) NoteTicket(_ context.Context, c domain.NoteTicket) (domain.TicketChange, error) {
	return m.changeTicket(c.Meta, c.ID, c.By, func(t *domain.Ticket) domain.TicketEntry {
		if c.Visible || t.Opener == c.By.ID {
			return domain.TicketEntry{Kind: domain.EntryMessage, Text: c.Text}
		}
		return domain.TicketEntry{Kind: domain.EntryNote, Text: c.Text}
	})
}

func (m *memory) EscalateTicket(_ context.Context, c domain.EscalateTicket) (domain.TicketChange, error) {
	return m.changeTicket(c.Meta, c.ID, c.By, func(t *domain.Ticket) domain.TicketEntry {
		t.EscalatedAt = c.At
		return domain.TicketEntry{Kind: domain.EntryEscalated, Text: c.Text}
	})
}

func (m *memory) Case(ctx context.Context, id domain.ID) (domain.TicketCase, error) {
	t, err := m.Ticket(ctx, id)
	m.mu.Lock()
	defer m.mu.Unlock()
	return domain.TicketCase{Ticket: t, Timeline: slices.Clone(m.timelines[id])}, err
}

func (m *memory) Record(ctx context.Context, author domain.ID, subjects []domain.ID) (domain.AuthorRecord, error) {
	r := domain.AuthorRecord{Decisions: []domain.Decision{}}
	for _, s := range subjects {
		if ds, _ := m.Decisions(ctx, author, s); len(ds) > 0 {
			r.Decisions = append(r.Decisions, ds[len(ds)-1])
		}
	}
	return r, nil
}

func (m *memory) ReadNotices(_ context.Context, c domain.ReadNotices) (domain.Position, error) {
	return once(m, c.Meta, func() (domain.Position, error) {
		if c.UpTo.After(m.read[c.User]) {
			m.read[c.User] = c.UpTo
		}
		return m.position(), nil
	})
}

// owned reports whether an item belongs on a list of somebody's own.
func owned(c *domain.Content, author, who domain.ID, only domain.Status) bool {
	return author == who && !c.Deleted && (only == 0 || c.Status == only)
}

func (m *memory) OwnPosts(_ context.Context, author domain.ID, only domain.Status, p domain.Page) (domain.FeedPage, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	var all []domain.FeedPost
	for _, id := range slices.Backward(m.order) {
		if post := m.posts[id]; owned(&post.Content, post.Author.ID, author, only) {
			all = append(all, m.feedPost(*post))
		}
	}
	out, next, err := page(all, p)
	return domain.FeedPage{Posts: out, Next: next}, err
}

func (m *memory) OwnComments(_ context.Context, author domain.ID, only domain.Status, p domain.Page) (domain.CommentPage, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	var all []domain.Comment
	for _, c := range m.comments {
		if owned(&c.Content, c.Author.ID, author, only) {
			all = append(all, *c)
		}
	}
	slices.SortFunc(all, func(a, b domain.Comment) int { return b.CreatedAt.Compare(a.CreatedAt) })
	out, next, err := page(all, p)
	return domain.CommentPage{Comments: out, Next: next}, err
}

// Notices tells of what was rejected.
func (m *memory) Notices(_ context.Context, user domain.ID, _ time.Time, p domain.Page) (domain.NoticePage, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	var all []domain.Notice
	unread := 0
	for _, c := range m.comments {
		if owned(&c.Content, c.Author.ID, user, domain.Rejected) {
			n := domain.Notice{Kind: domain.NoticeRejected, At: c.ReviewedAt, Comment: c, Read: !c.ReviewedAt.After(m.read[user])}
			if !n.Read {
				unread++
			}
			all = append(all, n)
		}
	}
	out, next, err := page(all, p)
	return domain.NoticePage{Notices: out, Unread: unread, Next: next}, err
}

func (m *memory) ReadableNotices(ctx context.Context, user domain.ID, since time.Time, p domain.Page,
	_ func(string) bool) (domain.NoticePage, error) {
	return m.Notices(ctx, user, since, p) // it has no replies
}

func (m *memory) Unread(ctx context.Context, user domain.ID, since time.Time) (int, error) {
	found, err := m.Notices(ctx, user, since, domain.Page{})
	return found.Unread, err
}

func (m *memory) AuthorItems(_ context.Context, author domain.ID) (domain.AuthorItems, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	a := domain.AuthorItems{Posts: map[string]int{}, Comments: map[string]int{}}
	for _, c := range m.comments {
		if c.Author.ID == author {
			a.Comments[c.Status.String()]++
			a.Recent = append(a.Recent, domain.SearchHit{Comment: c})
		}
	}
	return a, nil
}

// changed tells the watches. held: mu
func (m *memory) changed(h domain.Hint) {
	m.hints = append(m.hints, h)
	close(m.wake)
	m.wake = make(chan struct{})
}

// memoryWatch shows every hint to everybody; an At is the number of hints so far.
type memoryWatch struct {
	m  *memory
	at int
}

func (m *memory) Watch(_ domain.Interest, after string) (domain.Watch, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.watches++
	if after == "" {
		return &memoryWatch{m, len(m.hints)}, nil
	}
	n, err := strconv.Atoi(after)
	if err != nil || n < 0 {
		m.watches--
		return nil, domain.InvalidField("Last-Event-ID", "This is no id of an event.")
	}
	return &memoryWatch{m, n}, nil
}

func (w *memoryWatch) Next(ctx context.Context) (domain.Changes, error) {
	for {
		w.m.mu.Lock()
		c, wake := domain.Changes{At: strconv.Itoa(len(w.m.hints))}, w.m.wake
		if w.at <= len(w.m.hints) {
			c.Hints = slices.Clone(w.m.hints[w.at:])
		} else {
			c.Reset = true
		}
		w.at = len(w.m.hints)
		poison := slices.ContainsFunc(c.Hints, func(h domain.Hint) bool { return h.Kind == 0 })
		w.m.mu.Unlock()
		switch {
		case poison:
			panic("a hint of no kind")
		case c.Reset || len(c.Hints) > 0:
			return c, nil
		}
		select {
		case <-wake:
		case <-ctx.Done():
			return c, ctx.Err()
		}
	}
}

func (w *memoryWatch) Close() {
	w.m.mu.Lock()
	defer w.m.mu.Unlock()
	w.m.watches--
}
