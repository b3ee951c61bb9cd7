package domain

import "time"

// CredentialGrace is how long a credential keeps working if its holder had left before holders were recorded.
const CredentialGrace = 30 * 24 * time.Hour

// A Departure says why a person can no longer hold a credential. It is empty while they can.
type Departure string

// The departures. The values are stored.
const (
	HolderDisabled Departure = "disabled"
	HolderDeleted  Departure = "deleted"
	HolderBanned   Departure = "banned"
	HolderDemoted  Departure = "demoted" // not an operator of the credential's space or of the server
)

// Custody says who answers for the secret of an API key, a webhook or an app. The credential is paused while that person
// has a [Departure]. The pause itself is not stored, so lifting a ban or restoring a role ends it.
type Custody struct {
	// Holder last saw the secret, or has adopted the credential. A credential without one is never paused.
	Holder ID `cbor:"1,keyasint,omitzero"`
	// AddressedBy last changed the URL of a webhook, and so decides where its events go.
	AddressedBy ID `cbor:"2,keyasint,omitzero"`
	// Excused is a departure that does not pause the credential before ExcusedUntil; see [CredentialGrace].
	Excused      Departure `cbor:"3,keyasint,omitempty"`
	ExcusedUntil time.Time `cbor:"4,keyasint,omitzero"`
}

// HeldBy reports whether the credential depends on a person.
func (c Custody) HeldBy(user ID) bool { return c.Holder == user || c.AddressedBy == user }

// A Pause is the effect of a holder's departure. The zero value means that there is none.
type Pause struct {
	Holder    ID
	Departure Departure
	// Starts is zero if the credential is paused now.
	Starts time.Time
}

// InEffect reports whether the credential is paused now.
func (p Pause) InEffect() bool { return p.Departure != "" && p.Starts.IsZero() }

// A CredentialKind is also the noun of the credential's actions in the audit log.
type CredentialKind string

// The kinds of credentials.
const (
	CredentialKey     CredentialKind = "key"
	CredentialWebhook CredentialKind = "webhook"
	CredentialApp     CredentialKind = "app"
)

// A Credential describes an API key, a webhook with a URL, or an app.
type Credential struct {
	Kind CredentialKind
	ID   ID
	// Name is only the host for a webhook, because the rest of a URL can be a secret.
	Name      string
	Space     string
	Rotatable bool // the server can issue a new secret
	Custody
	Pause Pause
}

// A CredentialAction is what a [ChangeCredential] does.
type CredentialAction uint8

// The actions.
const (
	// AdoptCredential makes the operator the holder, and keeps the secret. It needs [Format12].
	AdoptCredential CredentialAction = iota + 1
	// EndPreviousSecret ends the overlap of a rotation at once.
	EndPreviousSecret
)

// ChangeCredential changes an API key, a webhook or an app. It is Forbidden for non-operators.
type ChangeCredential struct {
	Meta   `cbor:"1,keyasint"`
	By     Principal        `cbor:"2,keyasint"`
	ID     ID               `cbor:"3,keyasint"`
	Action CredentialAction `cbor:"4,keyasint"`
}

// Format returns the cluster format that the command needs. An earlier release would forget an adoption.
func (c *ChangeCredential) Format() int {
	if c.Action == AdoptCredential {
		return Format12
	}
	return FloorFormat
}

// RecordCustody replaces the custody of an API key or an app, unless its holder is no longer Replaces.
type RecordCustody struct {
	Meta     `cbor:"1,keyasint"`
	ID       ID      `cbor:"2,keyasint"`
	Replaces ID      `cbor:"3,keyasint,omitzero"`
	Custody  Custody `cbor:"4,keyasint"`
}
