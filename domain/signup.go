package domain

import (
	"context"
	"slices"
	"time"
)

// SignUpMode says who may create an account.
type SignUpMode string

// The sign-up modes. A valid invitation skips the approval.
const (
	SignUpsOpen       SignUpMode = "open"
	SignUpsApproval   SignUpMode = "approval"
	SignUpsInvitation SignUpMode = "invitation"
	SignUpsClosed     SignUpMode = "closed" // also suspends the invitations that were created in another mode
)

// Restricted reports whether a sign-up without an invitation is refused.
func (m SignUpMode) Restricted() bool { return m == SignUpsInvitation || m == SignUpsClosed }

// SignUpSettings are the site's defenses against unwanted accounts. The zero value is that of an upgraded server.
type SignUpSettings struct {
	StoredMode     SignUpMode `cbor:"1,keyasint,omitempty"` // read it with Mode
	NoMailboxLinks bool       `cbor:"2,keyasint,omitempty"`
	NetworkLinks   bool       `cbor:"3,keyasint,omitempty"`
	NoLinkHolds    bool       `cbor:"4,keyasint,omitempty"`
	// OpenWhilePrivate says that an operator has chosen [SignUpsOpen] for the private forum.
	OpenWhilePrivate bool `cbor:"1260,keyasint,omitempty"`
}

// Mode returns the sign-up mode.
func (s SignUpSettings) Mode() SignUpMode {
	if s.StoredMode == "" {
		return SignUpsOpen
	}
	return s.StoredMode
}

// EffectiveSignUps returns the sign-up settings that apply. Anyone who can join a private forum can read it, so it
// needs approval unless an operator has opened it on purpose. providerDecides means that only an identity provider
// creates accounts, and that it does not admit everyone.
func (s *Site) EffectiveSignUps(providerDecides bool) SignUpSettings {
	settings := s.SignUps
	if s.Private && settings.Mode() == SignUpsOpen && !settings.OpenWhilePrivate && !providerDecides {
		settings.StoredMode = SignUpsApproval
	}
	return settings
}

// applyPrivacy changes who can read, after the sign-up settings have been applied.
func (c *ChangeSite) applyPrivacy(s *Site) {
	changes := c.Private != nil && *c.Private != s.Private
	if changes && !*c.Private && c.SignUps.Mode == nil { // a forum that becomes public keeps the mode that it showed
		s.SignUps = s.EffectiveSignUps(c.ProviderDecides)
	}

	setIfPresent(&s.Private, c.Private)
	if changes || c.SignUps.Mode != nil {
		s.SignUps.OpenWhilePrivate = s.Private && c.SignUps.Mode != nil && *c.SignUps.Mode == SignUpsOpen
	}
	if changes {
		s.SignUps = s.EffectiveSignUps(c.ProviderDecides)
	}
}

// SignUpChange changes the [SignUpSettings] whose fields are not nil.
type SignUpChange struct {
	Mode         *SignUpMode `cbor:"1,keyasint,omitempty" json:"signups,omitempty"`
	MailboxLinks *bool       `cbor:"2,keyasint,omitempty" json:"mailboxLinks,omitempty"`
	NetworkLinks *bool       `cbor:"3,keyasint,omitempty" json:"networkLinks,omitempty"`
	HoldLinked   *bool       `cbor:"4,keyasint,omitempty" json:"holdLinked,omitempty"`
}

func (c SignUpChange) apply(s *SignUpSettings) error {
	modes := []SignUpMode{SignUpsOpen, SignUpsApproval, SignUpsInvitation, SignUpsClosed}
	if c.Mode != nil && !slices.Contains(modes, *c.Mode) {
		return InvalidField("signups", "The mode must be open, approval, invitation or closed.")
	}
	setIfPresent(&s.StoredMode, c.Mode)
	setIfPresent(&s.NetworkLinks, c.NetworkLinks)
	if c.MailboxLinks != nil {
		s.NoMailboxLinks = !*c.MailboxLinks
	}
	if c.HoldLinked != nil {
		s.NoLinkHolds = !*c.HoldLinked
	}
	return nil
}

// MaxApplication is the length of a message to the moderators who approve a sign-up, in characters.
const MaxApplication = 500

// Application is how a new account enters the site.
type Application struct {
	NeedsApproval bool   `cbor:"1,keyasint,omitempty"`
	Message       string `cbor:"2,keyasint,omitempty"`
	Challenge     Answer `cbor:"3,keyasint,omitempty"` // whether the sign-up solved the challenge
	// Permanent exempts the account from [Site.SpamRetentionDays].
	Permanent bool `cbor:"4,keyasint,omitempty"`
}

// Answer is a boolean that may be unknown, which is its zero value.
type Answer uint8

// The known answers.
const (
	No Answer = iota + 1
	Yes
)

// AnswerOf converts a boolean.
func AnswerOf(yes bool) Answer {
	if yes {
		return Yes
	}
	return No
}

// Check reports what is wrong with the message, as Invalid.
func (a Application) Check() error {
	var f Fields
	checkOptionalText(&f, "message", a.Message, MaxApplication, true)
	return f.Err()
}

// Approval says why an account cannot take part yet. It is empty for members.
type Approval string

// The states of an account that needs approval.
const (
	ApprovalPending  Approval = "pending"
	ApprovalRejected Approval = "rejected"
)

// SignUpReview is the review of a sign-up. Its ticket has the kind [TicketHeld], the item [KindSignUp] and no subject.
// A background job opens the ticket and applies its outcome, as for a [BioReview].
type SignUpReview struct {
	Ticket  ID       `cbor:"1,keyasint"`
	State   Approval `cbor:"2,keyasint,omitempty"`
	Message string   `cbor:"3,keyasint,omitempty"` // until the ticket has it
	Applied uint64   `cbor:"4,keyasint,omitempty"` // the last [Ticket.Moved] that the account reflects
}

// Approval returns the state of the sign-up that a ticket with the item [KindSignUp] is about.
func (t Ticket) Approval() Approval {
	switch {
	case t.State == TicketOpen:
		return ApprovalPending
	case t.Outcome != OutcomeApprove:
		return ApprovalRejected
	}
	return ""
}

// RestoreSignUp gives the ticket about a sign-up the state that an export has. It opens the ticket if necessary.
type RestoreSignUp struct {
	Meta      `cbor:"1,keyasint"`
	Ticket    ID       `cbor:"2,keyasint"`
	Applicant Author   `cbor:"3,keyasint"`
	Message   string   `cbor:"4,keyasint,omitempty"`
	State     Approval `cbor:"5,keyasint,omitempty"`
	Reason    string   `cbor:"6,keyasint,omitempty"` // of a rejection
}

// Limits of invitations.
const (
	MaxInvitations     = 1_000 // unexpired invitations
	MaxInvitationUses  = 1_000
	MaxInvitationDays  = 365
	MaxInvitationLabel = 100 // characters
)

// An Invitation lets a number of people sign up. Its link is derived from the ID and the cluster's secret.
type Invitation struct {
	ID        ID        `cbor:"1,keyasint"`
	Label     string    `cbor:"2,keyasint,omitempty"` // reminds operators whom it is for
	ExpiresAt time.Time `cbor:"3,keyasint"`
	MaxUses   int       `cbor:"4,keyasint"`
	Uses      int       `cbor:"5,keyasint,omitempty"` // only in replies
	// WhileClosed says that it was created in the mode [SignUpsClosed], and therefore works in that mode.
	WhileClosed bool `cbor:"6,keyasint,omitempty"`
	// The invitation works only while this user is an operator in good standing.
	CreatedBy ID `cbor:"60,keyasint,omitzero"`
}

// Validate reports what is wrong with a new invitation, as Invalid.
func (i *Invitation) Validate() error {
	var f Fields
	checkOptionalText(&f, "label", i.Label, MaxInvitationLabel, false)
	if i.MaxUses < 1 || i.MaxUses > MaxInvitationUses {
		f.Add("maxUses", "The number of uses must be from 1 to %d.", MaxInvitationUses)
	}
	return f.Err()
}

// ChangeInvitation creates an invitation, or with Revoke deletes the one with that ID.
type ChangeInvitation struct {
	Meta       `cbor:"1,keyasint"`
	Invitation Invitation `cbor:"2,keyasint"`
	Revoke     bool       `cbor:"3,keyasint,omitempty"`
}

// Spend takes one use of something that the whole cluster allows only Limit times, such as an invitation or a solved
// challenge. Repeating it with the same Holder takes no further use.
type Spend struct {
	Key    string    `cbor:"1,keyasint"` // is stored only as a keyed hash
	Holder uint64    `cbor:"2,keyasint"`
	Limit  int       `cbor:"3,keyasint,omitempty"`
	Until  time.Time `cbor:"4,keyasint,omitzero"`  // when the count starts over; the first use sets it
	Refund bool      `cbor:"5,keyasint,omitempty"` // gives the holder's use back
	// Invitation replaces Key, Limit and Until.
	Invitation ID `cbor:"6,keyasint,omitzero"`
	// Lasting lets Until be up to [DeclineLife] ahead, instead of a day.
	Lasting bool `cbor:"7,keyasint,omitempty"`
}

// Spent is the result of a [Spend].
type Spent uint8

// The results.
const (
	SpendRefused Spent = iota
	SpentNow
	SpentBefore // by the same holder
)

// SignUpService owns invitations and cluster-wide limits. The caller checks permissions.
type SignUpService interface {
	// ChangeInvitation is Conflict if there are too many invitations, and NotFound for the revocation of an unknown one.
	ChangeInvitation(ctx context.Context, c ChangeInvitation) (Invitation, error)
	// Invitations returns those that have not expired, newest first.
	Invitations(ctx context.Context) ([]Invitation, error)
	// Invitation is NotFound if it was revoked or has expired.
	Invitation(ctx context.Context, id ID) (Invitation, error)
	Spend(ctx context.Context, c Spend) (Spent, error)
}
