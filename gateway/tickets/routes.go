package tickets

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route { return append(g.apiRoutes(), g.pageRoutes()...) }

func (g *Handlers) apiRoutes() []edge.Route {
	return []edge.Route{
		// Identity.CheckTicketKind limits what widget tokens can open.
		{Method: "POST", Pattern: "/api/tickets", Handler: g.OpenTicket, Access: edge.User, Where: edge.Anywhere,
			Scope: domain.ScopeWrite, Widget: edge.WidgetGuests, NonMembers: true, WhilePaused: true},
		{Method: "GET", Pattern: "/api/tickets", Handler: g.ListTickets, Access: edge.User, Where: edge.Anywhere,
			Scope: domain.ScopeModerate, ReadModel: true, NonMembers: true},
		{Method: "GET", Pattern: "/api/tickets/counts", Handler: g.CountTickets, Access: edge.Moderator,
			Where: edge.Anywhere, Scope: domain.ScopeModerate, ReadModel: true},
		{Method: "GET", Pattern: "/api/tickets/{id}", Handler: g.GetTicket, Access: edge.User, Where: edge.OfTicket,
			Scope: domain.ScopeModerate, NonMembers: true},
		{Method: "POST", Pattern: "/api/tickets/decide", Handler: g.DecideTickets, Access: edge.Moderator,
			Where: edge.Anywhere, Scope: domain.ScopeModerate, Audit: "ticket.decide"},
		{Method: "POST", Pattern: "/api/tickets/{id}/decide", Handler: g.DecideTicket, Access: edge.Moderator,
			Where: edge.OfTicket, Scope: domain.ScopeModerate, Audit: "ticket.decide"},
		{Method: "POST", Pattern: "/api/tickets/{id}/undo", Handler: g.UndoTicket, Access: edge.Moderator,
			Where: edge.OfTicket, Scope: domain.ScopeModerate, Audit: "ticket.undo"},
		{Method: "POST", Pattern: "/api/allowed-texts", Handler: g.AllowText, Access: edge.Moderator,
			Where: edge.InQuery, Scope: domain.ScopeModerate, Audit: "text.allow", Replay: g.replayAllowText},
		{Method: "POST", Pattern: "/api/tickets/{id}/claim", Handler: g.ClaimTicket, Access: edge.Moderator,
			Where: edge.OfTicket, Scope: domain.ScopeModerate, Audit: "ticket.claim"},
		{Method: "POST", Pattern: "/api/tickets/{id}/release", Handler: g.ReleaseTicket, Access: edge.Moderator,
			Where: edge.OfTicket, Scope: domain.ScopeModerate, Audit: "ticket.release"},
		{Method: "POST", Pattern: "/api/tickets/{id}/notes", Handler: g.NoteTicket, Access: edge.User,
			Where: edge.OfTicket, Scope: domain.ScopeModerate, Audit: "ticket.note", NonMembers: true},
		{Method: "POST", Pattern: "/api/tickets/{id}/escalate", Handler: g.EscalateTicket, Access: edge.Moderator,
			Where: edge.OfTicket, Scope: domain.ScopeModerate, Audit: "ticket.escalate"},
		{Method: "GET", Pattern: "/api/users/{id}/history", Handler: g.AuthorHistory, Access: edge.Moderator,
			Scope: domain.ScopeModerate, ReadModel: true},
	}
}

func (g *Handlers) pageRoutes() []edge.Route {
	return []edge.Route{
		{Method: "GET", Pattern: "/report", Handler: g.ReportPage, Page: true, Access: edge.Anyone, StrictCookie: true,
			NonMembers: true},
		{Method: "POST", Pattern: "/report", Handler: g.ReportForm, Page: true, Access: edge.User},
		{Method: "GET", Pattern: "/appeal", Handler: g.AppealPage, Page: true, Access: edge.User, NonMembers: true},
		{Method: "POST", Pattern: "/appeal", Handler: g.AppealForm, Page: true, Access: edge.User, NonMembers: true},
		{Method: "GET", Pattern: "/ask", Handler: g.SupportPage, Page: true, Access: edge.User, Where: edge.InQuery,
			NonMembers: true},
		{Method: "POST", Pattern: "/ask", Handler: g.SupportForm, Page: true, Access: edge.User, Where: edge.InQuery,
			NonMembers: true},
		{Method: "GET", Pattern: "/tickets", Handler: g.TicketsPage, Page: true, Access: edge.User, NonMembers: true},
		{Method: "GET", Pattern: "/tickets/{id}", Handler: g.TicketPage, Page: true, Access: edge.User,
			Where: edge.OfTicket, NonMembers: true},
		{Method: "POST", Pattern: "/tickets/{id}/messages", Handler: g.MessageForm, Page: true, Access: edge.User,
			Where: edge.OfTicket, Audit: "ticket.note", NonMembers: true},
		{Method: "GET", Pattern: "/queue", Handler: g.QueuePage, Page: true, Access: edge.Moderator,
			Where: edge.Anywhere},
		{Method: "GET", Pattern: "/queue/next", Handler: g.NextTicket, Page: true, Access: edge.Moderator,
			Where: edge.Anywhere},
		{Method: "GET", Pattern: "/queue/bulk", Handler: g.BulkPage, Page: true, Access: edge.Moderator,
			Where: edge.Anywhere},
		{Method: "POST", Pattern: "/queue/bulk", Handler: g.BulkForm, Page: true, Access: edge.Moderator,
			Where: edge.Anywhere, Audit: "ticket.decide"},
		{Method: "POST", Pattern: "/queue/undo", Handler: g.UndoAllForm, Page: true, Access: edge.Moderator,
			Where: edge.Anywhere, Audit: "ticket.undo"},
		{Method: "GET", Pattern: "/queue/images/{id}", Handler: g.ImagePage, Page: true, Access: edge.Moderator,
			Where: edge.Anywhere},
		{Method: "GET", Pattern: "/queue/{id}", Handler: g.ReviewPage, Page: true, Access: edge.Moderator,
			Where: edge.OfTicket},
		{Method: "POST", Pattern: "/queue/{id}/claim", Handler: g.ClaimForm, Page: true, Access: edge.Moderator,
			Where: edge.OfTicket, Audit: "ticket.claim"},
		{Method: "POST", Pattern: "/queue/{id}/release", Handler: g.ReleaseForm, Page: true, Access: edge.Moderator,
			Where: edge.OfTicket, Audit: "ticket.release"},
		{Method: "POST", Pattern: "/queue/{id}/decide", Handler: g.DecideForm, Page: true, Access: edge.Moderator,
			Where: edge.OfTicket, Audit: "ticket.decide"},
		{Method: "POST", Pattern: "/queue/{id}/separate", Handler: g.SeparateCopyForm, Page: true,
			Access: edge.Moderator, Where: edge.OfTicket, Audit: "ticket.separate"},
		{Method: "POST", Pattern: "/queue/{id}/allow", Handler: g.AllowTextForm, Page: true, Access: edge.Moderator,
			Where: edge.OfTicket, Audit: "text.allow"},
		{Method: "POST", Pattern: "/queue/{id}/undo", Handler: g.UndoForm, Page: true, Access: edge.Moderator,
			Where: edge.OfTicket, Audit: "ticket.undo"},
		{Method: "POST", Pattern: "/queue/{id}/escalate", Handler: g.EscalateForm, Page: true, Access: edge.Moderator,
			Where: edge.OfTicket, Audit: "ticket.escalate"},
		{Method: "POST", Pattern: "/queue/{id}/notes", Handler: g.NoteForm, Page: true, Access: edge.Moderator,
			Where: edge.OfTicket, Audit: "ticket.note"},
	}
}
