package tickets

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/system"
)

// Client sends each request to the leader of the responsible tickets shard.
type Client struct{ sys *system.System }

var _ domain.TicketService = Client{}

// NewClient returns a client for the tickets service.
func NewClient(sys *system.System) Client { return Client{sys} }

// OpenTicket implements domain.TicketService.
func (c Client) OpenTicket(ctx context.Context, cmd domain.OpenTicket) (domain.TicketChange, error) {
	r, pos, err := system.Command[domain.TicketChange](ctx, c.sys, Name, cmd.ID.Slot(), opOpen, &cmd)
	r.Position = pos
	return r, err
}

// DecideTicket implements domain.TicketService.
func (c Client) DecideTicket(ctx context.Context, cmd domain.DecideTicket) (domain.TicketChange, error) {
	r, pos, err := system.Command[domain.TicketChange](ctx, c.sys, Name, cmd.ID.Slot(), opDecide, &cmd)
	r.Position = pos
	return r, err
}

// UndoTicket implements domain.TicketService.
func (c Client) UndoTicket(ctx context.Context, cmd domain.UndoTicket) (domain.TicketChange, error) {
	r, pos, err := system.Command[domain.TicketChange](ctx, c.sys, Name, cmd.ID.Slot(), opUndo, &cmd)
	r.Position = pos
	return r, err
}

// Ticket implements domain.TicketService.
func (c Client) Ticket(ctx context.Context, id domain.ID) (domain.Ticket, error) {
	return system.Query[domain.Ticket](ctx, c.sys, Name, id.Slot(), opTicket, &byID{id})
}

// ClaimTicket implements domain.TicketService.
func (c Client) ClaimTicket(ctx context.Context, cmd domain.ClaimTicket) (domain.TicketChange, error) {
	r, pos, err := system.Command[domain.TicketChange](ctx, c.sys, Name, cmd.ID.Slot(), opClaim, &cmd)
	r.Position = pos
	return r, err
}

// ReleaseTicket implements domain.TicketService.
func (c Client) ReleaseTicket(ctx context.Context, cmd domain.ReleaseTicket) (domain.TicketChange, error) {
	r, pos, err := system.Command[domain.TicketChange](ctx, c.sys, Name, cmd.ID.Slot(), opRelease, &cmd)
	r.Position = pos
	return r, err
}

// NoteTicket implements domain.TicketService.
func (c Client) NoteTicket(ctx context.Context, cmd domain.NoteTicket) (domain.TicketChange, error) {
	r, pos, err := system.Command[domain.TicketChange](ctx, c.sys, Name, cmd.ID.Slot(), opNote, &cmd)
	r.Position = pos
	return r, err
}

// EscalateTicket implements domain.TicketService.
func (c Client) EscalateTicket(ctx context.Context, cmd domain.EscalateTicket) (domain.TicketChange, error) {
	r, pos, err := system.Command[domain.TicketChange](ctx, c.sys, Name, cmd.ID.Slot(), opEscalate, &cmd)
	r.Position = pos
	return r, err
}

// Case implements domain.TicketService.
func (c Client) Case(ctx context.Context, id domain.ID) (domain.TicketCase, error) {
	return system.Query[domain.TicketCase](ctx, c.sys, Name, id.Slot(), opCase, &byID{id})
}
