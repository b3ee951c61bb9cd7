package domain

import (
	"cmp"
	"time"
)

// Values of [Statement.Restriction] for content. A sanction's restriction is its kind.
const (
	RestrictionRejected = "rejected" // never published
	RestrictionRemoved  = "removed"  // taken down after publication
	RestrictionHeld     = "held"     // not published until a moderator has reviewed it
	RestrictionHidden   = "hidden"   // taken down until a moderator has reviewed it
)

// Values of [Statement.Source]. It is empty for decisions from before format 6, which did not record it.
const (
	SourceReport        = "report"         // somebody reported the content
	SourceNotice        = "notice"         // somebody sent a notice of illegal content
	SourceOwnInitiative = "own_initiative" // a rule or a moderator found it
	SourceStrikes       = "strikes"        // the author's strikes reached a threshold
	SourceSanction      = "sanction"       // the author is muted or banned
)

// DecisionBasis records how a hold, a rejection, a removal or a sanction came about.
type DecisionBasis struct {
	Source string `cbor:"1,keyasint,omitempty"`
	// Published reports that readers could see the revision before the decision.
	Published bool `cbor:"2,keyasint,omitempty"`
	// Detected reports that a rule, a model or raid detection found the content.
	Detected bool `cbor:"3,keyasint,omitempty"`
	// Strike reports that the decision counts as a strike for as long as it stands.
	Strike bool   `cbor:"4,keyasint,omitempty"`
	Locale string `cbor:"5,keyasint,omitempty"` // the author's language

	// Unseen reports that the server applied a moderator's decision to content that arrived after it.
	Unseen bool `cbor:"6,keyasint,omitempty"`
	// RaidMatch is set on an automatic decision about a copy of a raid that the raid has not held.
	RaidMatch RaidMatch `cbor:"7,keyasint,omitempty"`
	// Restorable reports that the revision was taken down after its author had deleted their account. Other content of
	// a deleted account can no longer be published.
	Restorable bool `cbor:"8,keyasint,omitempty"`
	// Bulk reports that a [BulkAction] made the decision. It earns no strike and is no label for any rule.
	Bulk bool `cbor:"9,keyasint,omitempty"`
}

// A Statement is the statement of reasons for one restriction, with the facts that Article 17 of the EU Digital
// Services Act lists. It is for the author, so it names no reporter, no moderator and no rule configuration.
type Statement struct {
	ID          ID        `cbor:"1,keyasint,omitzero"` // of the decision or the sanction
	Restriction string    `cbor:"2,keyasint"`
	Author      ID        `cbor:"3,keyasint"`
	Space       string    `cbor:"4,keyasint,omitempty"`
	ServerWide  bool      `cbor:"5,keyasint,omitempty"` // an account's restriction applies in every space
	Kind        ItemKind  `cbor:"6,keyasint,omitempty"` // 0 if the account is restricted, and not content
	Subject     ID        `cbor:"7,keyasint,omitzero"`
	Post        ID        `cbor:"8,keyasint,omitzero"` // a comment's post
	Rev         uint32    `cbor:"9,keyasint,omitempty"`
	At          time.Time `cbor:"10,keyasint,omitzero"`
	Until       time.Time `cbor:"11,keyasint,omitzero"` // zero: no end is set
	Source      string    `cbor:"12,keyasint,omitempty"`
	Reason      string    `cbor:"13,keyasint,omitempty"`
	Policy      PolicyRef `cbor:"14,keyasint,omitzero"`
	Points      int       `cbor:"15,keyasint,omitempty"` // the decision's strike points
	Locale      string    `cbor:"16,keyasint,omitempty"` // of the author, if it is known

	AutomatedDetection bool `cbor:"17,keyasint,omitempty"`
	AutomatedDecision  bool `cbor:"18,keyasint,omitempty"`
	AppealDenied       bool `cbor:"19,keyasint,omitempty"`
	External           bool `cbor:"21,keyasint,omitempty"` // the author has no account here
	// Reversed reports that the restriction no longer applies, because of a later decision or because it was lifted.
	Reversed bool `cbor:"20,keyasint,omitempty"`
	// Bulk reports that a moderator applied the decision to all results of a search.
	Bulk bool `cbor:"22,keyasint,omitempty"`
	// Part is set if a part of the author's profile was removed. Kind is then 0.
	Part OutcomeDetail `cbor:"40,keyasint,omitempty"`
}

// Statement returns the statement of reasons for a decision, or nil if the decision restricts nothing.
func (d *Decision) Statement() *Statement {
	if (d.Status != Rejected && d.Status != Held) || d.InTrial() {
		return nil
	}

	automatic := d.Automated()
	s := &Statement{
		ID:                 d.ID,
		Restriction:        d.restriction(),
		Author:             d.Author,
		Space:              d.Space,
		Kind:               d.Kind,
		Subject:            d.Subject,
		Post:               d.Post,
		Rev:                d.Rev,
		At:                 d.At,
		Source:             d.Basis.Source,
		Reason:             d.Reason,
		Policy:             d.Policy,
		Locale:             d.Basis.Locale,
		AutomatedDecision:  automatic,
		AppealDenied:       d.AppealDenied(),
		AutomatedDetection: d.Basis.Detected || (automatic && d.Reports == 0),
		External:           d.Kind == KindText,
		Bulk:               d.Origin() == OriginBulk,
	}
	switch {
	case d.AboutAuthor():
		s.Source = SourceSanction
		s.AutomatedDetection = false
	case d.Reports > 0 && s.Source != SourceNotice:
		s.Source = SourceReport
	case automatic && s.Source == "":
		s.Source = SourceOwnInitiative
	}

	if d.Status == Held && d.ReasonCode().premoderates() && !d.Raid { // nothing was found in the content
		s.AutomatedDetection = false
	}
	if d.Basis.Strike {
		s.Points = d.Policy.Weight
	}
	return s
}

func (d *Decision) restriction() string {
	switch published := d.Basis.Published || d.Reports > 0; {
	case d.Status == Held && published:
		return RestrictionHidden
	case d.Status == Held:
		return RestrictionHeld
	case published:
		return RestrictionRemoved
	}
	return RestrictionRejected
}

// StatementPath is the page on which a member reads the statement for a decision or a sanction.
func StatementPath(id ID) string { return "/statements/" + id.String() }

// Statement returns the statement of reasons for a sanction.
func (s *Sanction) Statement() *Statement {
	return &Statement{
		ID:                 s.ID,
		Restriction:        s.Kind.String(),
		Author:             s.Author,
		External:           s.External,
		Space:              s.Space,
		ServerWide:         s.ServerWide,
		At:                 s.CreatedAt,
		Until:              s.Until,
		Source:             cmp.Or(s.Basis.Source, SourceOwnInitiative),
		Reason:             s.Reason,
		Policy:             s.Policy,
		Locale:             s.Basis.Locale,
		AutomatedDetection: s.Basis.Detected,
		AutomatedDecision:  s.Automatic,
		Reversed:           !s.LiftedAt.IsZero(),
	}
}
