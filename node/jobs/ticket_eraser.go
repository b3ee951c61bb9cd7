package jobs

import (
	"context"
	"time"

	"ticketing/actors/tickets"
	"ticketing/domain"
)

// TicketErasure erases deleted accounts from tickets, and completes a deletion whose request was interrupted. It is
// idempotent.
func (r *Runner) TicketErasure() Job {
	return Job{Name: "ticket erasure", Wake: r.Query.AccountDeleted(), Retry: eraseRetry, Step: r.eraseTickets}
}

// eraseTickets removes the text that deleted accounts wrote from their tickets.
func (r *Runner) eraseTickets(ctx context.Context) (more bool, err error) {
	accounts, err := r.Query.DeletedAccounts()
	if err != nil || len(accounts) == 0 {
		return false, err
	}
	return false, r.eraseTicketsOf(ctx, accounts)
}

func (r *Runner) eraseTicketsOf(ctx context.Context, accounts []domain.ID) error {
	if err := r.AwaitCurrent(ctx, r.Query.WaitFor); err != nil { // the lists must have the accounts' last tickets
		return err
	}
	for _, account := range accounts {
		for _, filter := range []domain.TicketFilter{{Opener: account}, {Claimant: account},
			{Author: account, Kind: domain.TicketReport}} {
			if err := r.eraseListedTickets(ctx, account, filter); err != nil {
				return err
			}
		}
		complete := func(ctx context.Context) error { return r.completeDeletion(ctx, account) }
		if err := eraseCall(ctx, complete); err != nil {
			return err
		}
		if err := r.Query.TicketsErased(account); err != nil {
			return err
		}
	}
	return nil
}

func (r *Runner) eraseListedTickets(ctx context.Context, account domain.ID, filter domain.TicketFilter) error {
	for at := (domain.Page{Limit: domain.MaxLimit}); ; {
		page, err := r.Query.Tickets(ctx, filter, at)
		for i := 0; i < len(page.Tickets) && err == nil; i++ {
			ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
			err = tickets.NewClient(r.System).EraseAccount(ctx, page.Tickets[i].ID, account)
			cancel()
		}
		if at.After = page.Next; err != nil || at.After == "" {
			return err
		}
	}
}
