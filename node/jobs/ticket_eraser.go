package node

import (
	"context"
	"time"

	"ticketing/actors/tickets"
	"ticketing/domain"
)

// eraseTickets removes the words of deleted accounts from their tickets until ctx ends. It runs on every node, because
// erasing a ticket twice has no effect.
func (n *Node) eraseTickets(ctx context.Context) {
	for ctx.Err() == nil {
		accounts, err := n.query.DeletedAccounts()
		if err == nil && len(accounts) > 0 {
			err = n.eraseTicketsOf(ctx, accounts)
		}
		if err != nil {
			if ctx.Err() == nil && domain.KindOf(err) != domain.Conflict { // Conflict: waiting for the cluster upgrade
				n.log.Warn("failed to erase the tickets of deleted accounts; retrying", "error", err)
			}
			n.pause(ctx, eraseRetry)
			continue
		}
		select {
		case <-n.query.AccountDeleted():
		case <-ctx.Done():
		}
	}
}

func (n *Node) eraseTicketsOf(ctx context.Context, accounts []domain.ID) error {
	if err := domain.NeedsFormat(n.Format(), domain.Format7); err != nil {
		return err
	}
	if err := n.awaitCurrent(ctx, n.query.WaitFor); err != nil { // the lists must have the accounts' last tickets
		return err
	}
	for _, account := range accounts {
		for _, filter := range []domain.TicketFilter{{Opener: account}, {Claimant: account},
			{Author: account, Kind: domain.TicketReport, State: domain.TicketOpen}} {
			if err := n.eraseListedTickets(ctx, account, filter); err != nil {
				return err
			}
		}
		if err := n.query.TicketsErased(account); err != nil {
			return err
		}
	}
	return nil
}

func (n *Node) eraseListedTickets(ctx context.Context, account domain.ID, filter domain.TicketFilter) error {
	for at := (domain.Page{Limit: domain.MaxLimit}); ; {
		page, err := n.query.Tickets(ctx, filter, at)
		for i := 0; i < len(page.Tickets) && err == nil; i++ {
			ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
			err = tickets.NewClient(n.sys).EraseAccount(ctx, page.Tickets[i].ID, account)
			cancel()
		}
		if at.After = page.Next; err != nil || at.After == "" {
			return err
		}
	}
}
