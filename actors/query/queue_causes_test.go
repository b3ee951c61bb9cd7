package query

import (
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
)

func TestCausesOfALongQueue(t *testing.T) {
	p := openEmpty(t)
	var events []domain.EventData
	for i := range 100 {
		created := queueNow.Add(time.Duration(i) * time.Minute)
		ticket := domain.Ticket{ID: domain.NewID(1, created, 1), Kind: domain.TicketHeld, State: domain.TicketOpen,
			CreatedAt: created, StoredCause: domain.HeldForApproval}
		if i >= 90 {
			ticket.StoredCause = domain.HeldForSwearing
		}
		events = append(events, &domain.TicketOpened{Ticket: ticket})
	}
	push(t, p, Source{"tickets", 0}, events...)

	for limit, waiting := range map[int]int{40: 30, 99: 89, 100: 90, 1_000: 90} {
		counts, partial, err := p.CountHoldCauses(t.Context(), []string{""}, limit)
		if err != nil {
			t.Fatal(err)
		}
		want := map[domain.HoldCause]int{domain.HeldForApproval: waiting, domain.HeldForSwearing: 10}
		assert.Equal(t, "the causes", counts, want)
		assert.Equal(t, "the counts are partial", partial, limit < len(events))
	}
}
