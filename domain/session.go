package domain

import (
	"strings"
	"time"
	"unicode"
)

// Session timeouts, and the limit on sessions per user. MaxSessions applies separately to browser and API client
// sessions, and to those with and without a [SessionScope]. At the limit, a sign-in revokes the least recently used
// session of the same kind, preferring one with the same user agent.
const (
	SessionIdle     = 12 * time.Hour
	SessionAbsolute = 30 * 24 * time.Hour
	MaxSessions     = 50
)

// ProgramIdle is the default idle timeout of an API client's session. Such a session has no absolute timeout.
const ProgramIdle = 30 * 24 * time.Hour

// GuestIdle is the idle timeout of a guest's session, which is the guest's only credential.
const GuestIdle = 366 * 24 * time.Hour

// RefreshAgain is the grace period in which a used refresh token gets the same response again. It allows for concurrent
// requests and lost responses.
const RefreshAgain = 30 * time.Second

// MaxAgent limits the stored User-Agent of a session, in bytes.
const MaxAgent = 200

// Session represents one sign-in. Revoking it emits [SessionEnded].
type Session struct {
	ID        ID        `cbor:"1,keyasint"`
	User      ID        `cbor:"2,keyasint"`
	StartedAt time.Time `cbor:"3,keyasint"`
	SeenAt    time.Time `cbor:"4,keyasint"`           // updated when the session is renewed
	ProvenAt  time.Time `cbor:"5,keyasint,omitzero"`  // when the user last authenticated; zero in older sessions
	Agent     string    `cbor:"6,keyasint,omitempty"` // the User-Agent at sign-in, at most MaxAgent bytes
	Address   string    `cbor:"7,keyasint,omitempty"` // the client's IP address at sign-in
	// Refreshes is the number of the current refresh token, starting at 1. It is 0 if the session has no refresh token.
	Refreshes uint64 `cbor:"8,keyasint,omitempty"`
	// Idle, if set, is the session's idle timeout and its only time limit. Otherwise [SessionIdle] and
	// [SessionAbsolute] apply.
	Idle time.Duration `cbor:"9,keyasint,omitempty"`
	App  ID            `cbor:"10,keyasint,omitzero"` // the SSO app that signed the user in, if any

	Scope SessionScope `cbor:"40,keyasint,omitzero"`
	// Methods are those with which the user authenticated. The users service stores the refresh token's hash under key
	// 100.
	Methods AuthMethods `cbor:"101,keyasint,omitempty"`
	// Reauthenticated means that the session replaced another when the user confirmed their identity for a sensitive
	// action.
	Reauthenticated bool `cbor:"110,keyasint,omitempty"`
	// ProviderSession names the session at an identity provider that this one began with; see [ProviderSessionOf].
	ProviderSession string `cbor:"1260,keyasint,omitempty"`
}

// A SessionScope restricts a session to one space and to a member's rights. The zero value is an unrestricted session.
type SessionScope struct {
	Space string `cbor:"1,keyasint,omitempty"`
	// Origin is the site whose comment widget holds the session. If it is set, an empty Space is the default space.
	Origin string `cbor:"2,keyasint,omitempty"`
}

// IsZero reports whether the session is unrestricted.
func (s SessionScope) IsZero() bool { return s == SessionScope{} }

// A SignInCode is a one-time code with which a signed-in user starts a session for a comment widget or a device.
type SignInCode struct {
	Hash    []byte    `cbor:"1,keyasint"`
	Session ID        `cbor:"2,keyasint"` // the session that confirmed the sign-in; the code is void once it ends
	Until   time.Time `cbor:"3,keyasint"` // how long the use of the code is remembered
}

// Alive reports whether the session may still be used at the given time.
func (s Session) Alive(at time.Time) bool { return at.Before(s.ExpiresAt()) }

// ExpiresAt returns when the session expires unless it is used again.
func (s Session) ExpiresAt() time.Time {
	if s.Idle > 0 {
		return s.SeenAt.Add(s.Idle)
	}
	return s.SeenAt.Add(min(SessionIdle, s.StartedAt.Add(SessionAbsolute).Sub(s.SeenAt)))
}

// Proven returns when the user last authenticated: ProvenAt if it is set, and otherwise StartedAt.
func (s Session) Proven() time.Time {
	if s.ProvenAt.IsZero() {
		return s.StartedAt
	}
	return s.ProvenAt
}

// UserSession is a session together with its user.
type UserSession struct {
	Session Session `cbor:"1,keyasint"`
	User    User    `cbor:"2,keyasint"`
	// ClockResets increases whenever the clock is set back. Access tokens that were issued with a lower value count as
	// expired, because their age is unknown.
	ClockResets uint32 `cbor:"800,keyasint,omitempty"`
}

// StartSession creates a session for a user who has just authenticated.
type StartSession struct {
	Meta `cbor:"1,keyasint"`
	User ID `cbor:"2,keyasint"`
	ID   ID `cbor:"3,keyasint"`
	// PasswordHash is the hash that the password was checked against, or empty if no password was checked. If the
	// stored hash has changed since then, the command fails with Unauthorized.
	PasswordHash string `cbor:"4,keyasint,omitempty"`
	Agent        string `cbor:"5,keyasint,omitempty"`
	Address      string `cbor:"6,keyasint,omitempty"`
	Refresh      []byte `cbor:"7,keyasint,omitempty"` // the SHA-256 hash of the first refresh token, if any

	Idle time.Duration `cbor:"8,keyasint,omitempty"` // see [Session.Idle]
	App  ID            `cbor:"9,keyasint,omitzero"`  // the SSO app that signs the user in, if any

	Scope SessionScope `cbor:"39,keyasint,omitzero"`
	// AuthTime is when an identity provider last saw the user's credentials, if that was before this sign-in.
	AuthTime time.Time `cbor:"120,keyasint,omitzero"`
	// ProviderSession is as in [Session]. It is inherited from Parent, or from the session that confirmed Code.
	ProviderSession string `cbor:"1260,keyasint,omitempty"`
	// Code is used up. A used or void code is Unauthorized.
	Code *SignInCode `cbor:"40,keyasint,omitempty"`
	// Reauthenticated sets [Session.Reauthenticated].
	Reauthenticated bool `cbor:"110,keyasint,omitempty"`
	// IssuedAt is when App signed its JWT. A time before [EndSession.IssuedAt] is Unauthorized; zero is not checked.
	IssuedAt time.Time `cbor:"41,keyasint,omitzero"`

	// An account with a second factor needs one from Methods, Parent or SecondFactor. Otherwise the command fails with
	// [CodeSecondFactorRequired].

	// Methods are those that the gateway has verified. PasswordHash implies AuthPassword. Codes are ignored here.
	Methods AuthMethods `cbor:"100,keyasint,omitempty"`
	// Parent is a live session of the user that this one replaces or was approved by. Its methods are inherited.
	Parent ID `cbor:"101,keyasint,omitzero"`
	// SecondFactor is checked and used up, as [FactorService] describes.
	SecondFactor *FactorCode `cbor:"102,keyasint,omitempty"`
}

// RenewSession updates SeenAt, and returns the session and its user. It fails with Unauthorized if the session has
// ended.
type RenewSession struct {
	Meta    `cbor:"1,keyasint"`
	User    ID `cbor:"2,keyasint"`
	Session ID `cbor:"3,keyasint"`
}

// RefreshSession rotates a refresh token and updates SeenAt. Old and New are the SHA-256 hashes of the tokens. The
// command fails with Unauthorized if the session has ended or has no refresh token. Repeating the same rotation within
// [RefreshAgain] has no further effect.
type RefreshSession struct {
	Meta    `cbor:"1,keyasint"`
	User    ID     `cbor:"2,keyasint"`
	Session ID     `cbor:"3,keyasint"`
	Old     []byte `cbor:"4,keyasint"`
	New     []byte `cbor:"5,keyasint"`

	Idle time.Duration `cbor:"6,keyasint,omitempty"` // the new idle timeout; 0 keeps the current one
}

// Refreshed is the result of [RefreshSession]. Reused means that the token was not the current one. This indicates a
// stolen token, so the session has been revoked.
type Refreshed struct {
	UserSession `cbor:"1,keyasint"`
	Reused      bool `cbor:"2,keyasint,omitempty"`
}

// EndSession revokes one of a user's sessions or, if Session is zero, all of them other than Except. Revoking a session
// that has already ended is not an error.
type EndSession struct {
	Meta    `cbor:"1,keyasint"`
	User    ID `cbor:"2,keyasint"`
	Session ID `cbor:"3,keyasint"`
	Except  ID `cbor:"4,keyasint,omitzero"`
	// By is the operator who revokes another user's sessions. It is zero if users revoke their own.
	By Principal `cbor:"5,keyasint,omitzero"`
	// App selects the widget sessions that this app has started. IssuedAt is the time of the sign-out by the app's
	// clock.
	App      ID        `cbor:"35,keyasint,omitzero"`
	IssuedAt time.Time `cbor:"36,keyasint,omitzero"`
}

// CleanAgent sanitizes a User-Agent for storage and display. It removes unprintable characters, and truncates the
// result to [MaxAgent] bytes.
func CleanAgent(agent string) string {
	agent = strings.Map(func(r rune) rune {
		if !unicode.IsPrint(r) || r == unicode.ReplacementChar {
			return -1
		}
		return r
	}, agent)
	if len(agent) > MaxAgent {
		agent = strings.ToValidUTF8(agent[:MaxAgent], "")
	}
	return agent
}
