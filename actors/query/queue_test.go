package query

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"ticketing/domain"
)

var queueNow = time.UnixMilli(1_800_000_000_000).UTC()

func queuePerson(n int) domain.ID { return domain.NewID(1, queueNow, uint64(n)+1) }

// randomTicket returns the n-th ticket in a random state. Many tickets share a due time.
func randomTicket(r *rand.Rand, n int, moved uint64) domain.Ticket {
	created := queueNow.Add(-time.Duration(n%100) * time.Hour)
	t := domain.Ticket{ID: domain.NewID(domain.Slot(n%7), created, uint64(n)), Kind: domain.TicketKinds[n%5],
		State: domain.TicketOpen, CreatedAt: created, Moved: moved, Space: []string{"", "a", "ab"}[n%3],
		Author: queuePerson(n % 4), Opener: queuePerson(n % 11), Automatic: n%2 == 0}
	if r.IntN(5) > 0 {
		t.Ranked = queueLanes()[r.IntN(4)]
		t.Ranked.Since = created.Add(time.Duration(r.IntN(3)) * time.Hour)
	}
	if r.IntN(4) == 0 {
		t.State = domain.TicketClosed
	} else if r.IntN(8) == 0 {
		t.EscalatedAt = queueNow
	}
	return t
}

func loadTickets(t *testing.T, p *Projection, seed, moved uint64) (all []domain.Ticket) {
	r := rand.New(rand.NewPCG(seed, 0))
	var events []domain.Event
	for n := range 300 {
		all = append(all, randomTicket(r, n, moved))
		events = append(events, domain.Event{Type: domain.EvTicketOpened, Data: &domain.TicketOpened{Ticket: all[n]}})
	}
	if err := p.Load(Source{"tickets", 0}, events); err != nil {
		t.Fatal(err)
	}
	return all
}

// checkQueue compares all pages of a filter with a plain sort.
func checkQueue(t *testing.T, p *Projection, all []domain.Ticket, f domain.TicketFilter) {
	t.Helper()
	due := func(t *domain.Ticket) place { return placeOf(f.PlaceOf(t).At, t.ID) }
	var want, got []place
	for i := range all {
		from := due(&all[i]).compare(placeOf(f.From.At, f.From.ID))
		if all[i].State == domain.TicketOpen && matchesTicketFilter(&f, &all[i]) &&
			(f.From.ID.IsZero() || from == 0 || from > 0 == f.Oldest) {
			want = append(want, due(&all[i]))
		}
	}
	if slices.SortFunc(want, place.compare); !f.Oldest {
		slices.Reverse(want)
	}
	for pg, more := (domain.Page{Limit: 17}), true; more; more = pg.After != "" {
		page, err := p.Tickets(t.Context(), f, pg)
		if err != nil {
			t.Fatal(err)
		}
		for i := range page.Tickets {
			got = append(got, due(&page.Tickets[i]))
		}
		pg.After = page.Next
	}
	if !slices.Equal(got, want) {
		t.Errorf("%+v: got %d tickets, want %d, or their order differs", f, len(got), len(want))
	}
}

func TestQueueOrder(t *testing.T) {
	p := openEmpty(t)
	loadTickets(t, p, 1, 1)
	all := loadTickets(t, p, 2, 2) // closes, reopens and moves them
	for _, due := range []domain.QueueSettings{new(domain.Site).QueueSettings(),
		{UrgentMinutes: 60, NormalMinutes: 60, LowMinutes: 120}} {
		for _, f := range []domain.TicketFilter{{}, {NoRules: true}, {Kind: domain.TicketReport}, {Escalated: true},
			{Spaces: []string{""}}, {Spaces: []string{"a"}}, {Spaces: []string{"a", "ab"}, Own: queuePerson(3)},
			{Spaces: []string{}}, {Author: queuePerson(1)}, {Opener: queuePerson(2), Spaces: []string{"ab"}},
			{Priority: domain.PriorityUrgent}, {State: domain.TicketClosed}} {
			f.Due = due
			for _, f.Oldest = range []bool{true, false} {
				for _, f.From = range []domain.TicketPlace{{}, f.PlaceOf(&all[130]), f.PlaceOf(&all[131])} {
					checkQueue(t, p, all, f)
				}
			}
		}
	}
}

func TestQueueCounts(t *testing.T) {
	p := openEmpty(t)
	all := loadTickets(t, p, 3, 1)
	f := domain.TicketFilter{State: domain.TicketOpen, At: queueNow, Due: new(domain.Site).QueueSettings(),
		Spaces: []string{"", "a"}, NoRules: true}
	var want domain.QueueCounts
	for i := range all {
		for _, band := range []domain.TicketPriority{0, all[i].Rank().Priority} {
			if matchesTicketFilter(&f, &all[i]) {
				if want.Open[band]++; f.Due.Due(all[i].Rank()).Before(queueNow) {
					want.Overdue[band]++
				}
			}
		}
	}
	if got, err := p.CountQueue(t.Context(), f, len(all)); err != nil || got != want {
		t.Errorf("got %+v, %v, want %+v", got, err, want)
	}
	got, err := p.CountQueue(t.Context(), f, 5)
	for band := range got.Open {
		if err != nil || got.Open[band] < 5 || got.Overdue[band] < min(5, want.Overdue[band]) {
			t.Errorf("with a limit of 5: got %+v, %v of %+v", got, err, want)
		}
	}
}
