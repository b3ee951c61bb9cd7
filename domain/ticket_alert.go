package domain

// EvTicketAlert is emitted by the tickets service. The moderation service forwards it to hooks.
const EvTicketAlert EventType = 510

// A TicketAlert says that a ticket has opened or has become urgent. It is sent to systems that erasure cannot reach, so
// it has no content, identifies no user, and does not say why a ticket is urgent.
type TicketAlert struct {
	Ticket   ID             `cbor:"1,keyasint"`
	Kind     TicketKind     `cbor:"2,keyasint"`
	Priority TicketPriority `cbor:"3,keyasint"`
	Space    string         `cbor:"4,keyasint,omitempty"`
	// Opened is false if the ticket was already open, and has become urgent or was escalated.
	Opened      bool `cbor:"5,keyasint,omitempty"`
	Reports     int  `cbor:"6,keyasint,omitempty"` // the number of reporters
	Raid        bool `cbor:"7,keyasint,omitempty"`
	SignUp      bool `cbor:"8,keyasint,omitempty"`
	LegalNotice bool `cbor:"9,keyasint,omitempty"`
	Escalated   bool `cbor:"10,keyasint,omitempty"`
}

// Header implements EventData.
func (e TicketAlert) Header() (EventType, ID, ID, uint32) {
	return EvTicketAlert, e.Ticket, e.Ticket, 0
}

// Urgent reports whether the ticket is urgent.
func (e TicketAlert) Urgent() bool { return e.Priority == PriorityUrgent }

// Path returns the URL path of the page on which moderators review the ticket.
func (e TicketAlert) Path() string { return "/queue/" + e.Ticket.String() }
