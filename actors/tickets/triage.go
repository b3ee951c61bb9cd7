package tickets

import (
	"context"

	"ticketing/domain"
)

// History lists tickets from the read model.
type History interface {
	Tickets(ctx context.Context, f domain.TicketFilter, p domain.Page) (domain.TicketPage, error)
}

// Triage adds the reporter's standing to every report. A reporter's tickets are spread over all shards, so the track
// record comes from the read model. It is derived from the tickets' outcomes, so an undo corrects it.
type Triage struct {
	domain.TicketService
	History History
}

// OpenTicket implements domain.TicketService.
func (t Triage) OpenTicket(ctx context.Context, c domain.OpenTicket) (change domain.TicketChange, err error) {
	if c.Kind == domain.TicketReport {
		if c.Report.Standing, err = t.standing(ctx, &c); err != nil {
			return change, domain.Wrap("tickets.Triage", err)
		}
	}
	return t.TicketService.OpenTicket(ctx, c)
}

func (t Triage) standing(ctx context.Context, c *domain.OpenTicket) (domain.ReporterStanding, error) {
	switch {
	case c.By.ID == c.Author: // authors cannot move their own content up the queue
		return domain.ReporterUnreliable, nil
	case c.By.Moderates(c.Space):
		return domain.ReporterTrusted, nil
	}

	filter := domain.TicketFilter{
		Kind:   domain.TicketReport,
		State:  domain.TicketClosed,
		Opener: c.By.ID,
		Spaces: []string{c.Space},
	}
	recent, err := t.History.Tickets(ctx, filter, domain.Page{Limit: domain.ReporterHistory})
	if err != nil {
		return 0, err
	}

	record := domain.ReporterRecord{Age: c.At.Sub(c.By.ID.Time())}
	for i := range recent.Tickets {
		switch report := &recent.Tickets[i]; {
		case report.Outcome == domain.OutcomeReject, report.Result.Outcome == domain.LegalRemoved:
			record.Upheld++
		case report.Outcome == domain.OutcomeApprove:
			record.Dismissed++
		}
	}

	if c.Outside != nil { // the ID of an external reporter contains no time
		filter.State = 0
		filter.Oldest = true
		record.Age = 0
		var first domain.TicketPage
		if first, err = t.History.Tickets(ctx, filter, domain.Page{Limit: 1}); len(first.Tickets) > 0 {
			record.Age = c.At.Sub(first.Tickets[0].CreatedAt)
		}
	}
	return record.Standing(), err
}
