package query

import (
	"errors"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
)

// statistics counts a world's days one item after the other.
func (w *world) statistics() domain.Statistics {
	days := map[int64]*domain.Figures{}
	var first, last int64
	day := func(at time.Time) *domain.Figures {
		n := at.Unix() / 86_400
		if days[n] == nil {
			days[n] = &domain.Figures{From: time.Unix(n*86_400, 0).UTC(), By: map[domain.ID]domain.Decided{}}
			if len(days) == 1 || n < first {
				first = n
			}
			last = max(last, n)
		}
		return days[n]
	}
	item := func(c *domain.Content, n func(*domain.Figures) *uint64) {
		if c.Deleted {
			return
		}
		f := day(c.CreatedAt)
		*n(f)++
		if c.Status == domain.Rejected {
			f.Rejected++
		}
	}
	for _, p := range w.posts {
		item(&p.Content, func(f *domain.Figures) *uint64 { return &f.Posts })
	}
	for _, c := range w.comments {
		item(&c.Content, func(f *domain.Figures) *uint64 { return &f.Comments })
	}
	s := domain.Statistics{Waiting: []domain.Waiting{{Kind: domain.TicketHeld}, {Kind: domain.TicketReport},
		{Kind: domain.TicketSupport}, {Kind: domain.TicketAppeal}}}
	for _, t := range w.tickets {
		if t.Kind == domain.TicketRule {
			continue
		}
		f := day(t.CreatedAt)
		f.Opened++
		switch t.Kind {
		case domain.TicketHeld:
			f.Held++
		case domain.TicketReport:
			f.Reports++
		case domain.TicketAppeal:
			f.Appeals++
		}
		if t.State == domain.TicketOpen {
			for i := range s.Waiting {
				if at := t.CreatedAt.Truncate(time.Millisecond).UTC(); s.Waiting[i].Kind == t.Kind {
					if s.Waiting[i].Open++; s.Waiting[i].Open == 1 || at.Before(s.Waiting[i].Oldest) {
						s.Waiting[i].Oldest = at
					}
				}
			}
			continue
		}
		f = day(t.ClosedAt)
		f.Closed++
		f.Waits[0]++ // a world lasts for some minutes, and its people approve
		if t.Kind == domain.TicketAppeal {
			f.Reviewed, f.Won = f.Reviewed+1, f.Won+1
		}
		d := f.By[t.DecidedBy]
		d.Approved++
		f.By[t.DecidedBy] = d
	}
	for n := first; n <= last; n++ {
		if days[n] != nil {
			s.Days = append(s.Days, *days[n])
		}
	}
	return s
}

// figuresOf returns the days that a projection knows, by their dates.
func figuresOf(t *testing.T, p *Projection, since time.Time) map[string]domain.Figures {
	t.Helper()
	s, err := p.Statistics(t.Context(), since)
	if err != nil {
		t.Fatal(err)
	}
	days := map[string]domain.Figures{}
	for _, f := range s.Days {
		days[f.From.Format(time.DateOnly)] = f
	}
	return days
}

// A ticket counts on the day when it was opened, and its decision on the day when that was made, unless it is taken
// back. What a moderator removed by themselves is work, but nobody had waited for it.
func TestFiguresOfTickets(t *testing.T) {
	p := openEmpty(t)
	monday := time.Date(2026, 11, 30, 23, 0, 0, 0, time.UTC)
	tuesday := monday.Add(2 * time.Hour)
	appeal := domain.Ticket{ID: domain.NewID(1, monday, 1), Kind: domain.TicketAppeal,
		State: domain.TicketOpen, CreatedAt: monday, Moved: 1}
	decided := appeal
	decided.State, decided.Outcome, decided.ClosedAt, decided.DecidedBy, decided.Moved = domain.TicketClosed,
		domain.OutcomeApprove, tuesday, bob.ID, 2
	removal := decided
	removal.ID, removal.Kind, removal.Outcome, removal.CreatedAt = domain.NewID(1, tuesday, 2), domain.TicketReport,
		domain.OutcomeReject, tuesday
	push(t, p, Source{"tickets", 0}, &domain.TicketOpened{Ticket: appeal}, &domain.TicketDecided{Ticket: decided},
		&domain.TicketChanged{Ticket: removal})
	days := figuresOf(t, p, monday)
	if f := days["2026-11-30"]; f.Appeals != 1 || f.Opened != 1 || f.Reviewed != 0 || len(f.By) != 0 {
		t.Errorf("Monday: %+v", f)
	}
	f := days["2026-12-01"]
	if f.Won != 1 || f.Reviewed != 1 || f.Reports != 0 || f.By[bob.ID] != (domain.Decided{Approved: 1, Rejected: 1}) {
		t.Errorf("Tuesday: %+v", f)
	}
	if half, ok := f.Half(); !ok || half != 4*time.Hour {
		t.Errorf("half of the decisions were made within %v", half)
	}
	if since := figuresOf(t, p, tuesday); len(since) != 1 {
		t.Errorf("since Tuesday: %+v", since)
	}
	again := appeal
	again.Moved = 3
	push(t, p, Source{"tickets", 0}, &domain.TicketDecided{Ticket: again})
	if f = figuresOf(t, p, monday)["2026-12-01"]; f.Won != 0 || f.By[bob.ID] != (domain.Decided{Rejected: 1}) {
		t.Errorf("a decision that was taken back counts: %+v", f)
	}
}

// Days before 1970 have numbers, too: some exports say that everything was written then.
func TestFiguresOfOldItems(t *testing.T) {
	p := openEmpty(t)
	old := thePost("title", content(1, 1, domain.Pending, 0))
	old.CreatedAt = time.Date(1969, 12, 31, 12, 0, 0, 0, time.UTC)
	push(t, p, fromPosts, &domain.PostCreated{Post: old})
	if f := figuresOf(t, p, old.CreatedAt)["1969-12-31"]; f.Posts != 1 {
		t.Errorf("%+v", f)
	}
}

// A program from before there were statistics may have gone on with the DB. Everything is counted anew then, and only
// then.
func TestStatisticsAfterAnOlderProgram(t *testing.T) {
	w := newWorld(7)
	w.play(300)
	db := openDB(t, vfs.NewMem())
	p, err := Open(db)
	if err != nil {
		t.Fatal(err)
	}
	w.catchUp(t, p, 50)
	check := func(what string) {
		t.Helper()
		if err := p.Close(); err != nil {
			t.Fatal(err)
		}
		if p, err = Open(db); err != nil {
			t.Fatal(err)
		}
		got, err := p.Statistics(t.Context(), time.Time{})
		if err != nil {
			t.Fatal(err)
		}
		compare(t, what, answers{"statistics": got}, answers{"statistics": w.statistics()})
	}
	check("the same program")
	for _, lost := range [][]byte{metaKey("counted"), sourceKey(kindCounted, fromPosts)} {
		if err := errors.Join(db.Delete(lost, pebble.NoSync),
			db.DeleteRange([]byte{kindDay}, []byte{kindDay + 1}, pebble.NoSync)); err != nil {
			t.Fatal(err)
		}
		check("without " + string(lost))
	}
}
