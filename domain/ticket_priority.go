package domain

import (
	"slices"
	"strings"
	"time"
)

// TicketPriority is a ticket's priority band, which determines its due time. Zero means that none is set.
type TicketPriority uint8

// The priority bands.
const (
	PriorityLow TicketPriority = iota + 1
	PriorityNormal
	PriorityUrgent
)

var priorityNames = [...]string{"", "low", "normal", "urgent"}

func (p TicketPriority) String() string {
	if int(p) < len(priorityNames) {
		return priorityNames[p]
	}
	return ""
}

// MarshalText returns the band's name.
func (p TicketPriority) MarshalText() ([]byte, error) { return []byte(p.String()), nil }

// UnmarshalText parses a band's name. Any other text is Invalid.
func (p *TicketPriority) UnmarshalText(text []byte) error {
	i := slices.Index(priorityNames[:], string(text))
	if i <= 0 {
		return Errorf(Invalid, "Unknown priority %q. Valid priorities are urgent, normal and low.", text)
	}
	*p = TicketPriority(i)
	return nil
}

// Lead is subtracted from a ticket's due time to get its position in the queue. For urgent tickets it exceeds the age
// of any backlog, so that they come first.
func (p TicketPriority) Lead() time.Duration {
	if p == PriorityUrgent {
		return 100 * 365 * 24 * time.Hour
	}
	return 0
}

// PriorityLabelPrefix begins the label with which a rule sets a band, such as "priority:urgent".
const PriorityLabelPrefix = "priority:"

// RulePriority returns the highest band that a rule has set with a label, or zero.
func (d *Decision) RulePriority() (highest TicketPriority) {
	for i := range d.Rules {
		o := &d.Rules[i]
		if o.Abstain || o.Exempt || o.Failure != "" {
			continue
		}
		for _, label := range o.Labels {
			var p TicketPriority
			if name, ok := strings.CutPrefix(label, PriorityLabelPrefix); ok && p.UnmarshalText([]byte(name)) == nil {
				highest = max(highest, p)
			}
		}
	}
	return highest
}

// A PriorityCause says why a ticket is not in the default band of its kind.
type PriorityCause string

// The causes of a priority.
const (
	CausePrivateInformation PriorityCause = "private_information" // according to the text of a report
	CauseDanger             PriorityCause = "danger"              // likewise
	CausePolicy             PriorityCause = "policy"              // the severity of the reported policy
	CauseReporters          PriorityCause = "reporters"           // their number or their track record
	CauseRule               PriorityCause = "rule"
	CauseEscalated          PriorityCause = "escalated"
	CauseCrisis             PriorityCause = "crisis" // see [LabelSelfHarmIntent]
)

// A TicketRank determines a ticket's position in the queue. It has no due time of its own, so that a change of the
// [QueueSettings] applies to the open tickets too.
type TicketRank struct {
	Priority TicketPriority `cbor:"1,keyasint"`
	// Unverified marks an urgent ticket that only new accounts have reported. It is due later than other urgent ones.
	Unverified bool          `cbor:"2,keyasint,omitempty"`
	Cause      PriorityCause `cbor:"3,keyasint,omitempty"`
	Since      time.Time     `cbor:"4,keyasint"` // the due time counts from here
}

// Outranks reports whether r allows less time for a review than other does.
func (r TicketRank) Outranks(other TicketRank) bool {
	return r.Priority > other.Priority || (r.Priority == other.Priority && other.Unverified && !r.Unverified)
}

// Rank returns the ticket's rank. For a ticket from before format 6, it is derived from the other fields. The read
// model indexes the result, so a change to this derivation needs a new read model format.
func (t Ticket) Rank() TicketRank {
	r := TicketRank{Priority: PriorityNormal, Since: t.CreatedAt}
	switch {
	case t.Ranked.Priority != 0:
		return t.Ranked
	case t.LearnedPolicy() != "":
		r.Priority = PriorityLow
	case t.Kind == TicketRule:
		r.Priority = PriorityUrgent
	case t.Kind == TicketHeld:
		r.Priority = PriorityLow
	case t.Kind == TicketReport && !t.Automatic:
		report := ReportFacts{Standing: ReporterRecord{Age: t.CreatedAt.Sub(t.Opener.Time())}.Standing()}
		r = report.Rank(t.Policy.Severity, t.Text, t.CreatedAt)
	}

	escalated := TicketRank{Priority: PriorityUrgent, Cause: CauseEscalated, Since: t.EscalatedAt}
	if !t.EscalatedAt.IsZero() && escalated.Outranks(r) {
		return escalated
	}
	return r
}

// EvReportPrioritized is the type of [ReportPrioritized].
const EvReportPrioritized EventType = 64

// ReportPrioritized says that a rule asks for a priority because of the reports in a ticket.
type ReportPrioritized struct {
	Ticket   ID             `cbor:"1,keyasint"`
	Priority TicketPriority `cbor:"2,keyasint"`
	Rule     string         `cbor:"3,keyasint"` // the name of the builder rule, or else of the plugin
}

// Header routes the event to the ticket's slot.
func (e ReportPrioritized) Header() (EventType, ID, ID, uint32) {
	return EvReportPrioritized, e.Ticket, e.Ticket, 0
}
