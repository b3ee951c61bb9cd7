package domain

import (
	"strings"
	"time"
	"unicode"
)

// How long a session lives, and how many of browsers and as many of programs a user has at most: the next sign-in ends one of its own kind,
// the one that was used least recently, if possible by the same program or browser.
const (
	SessionIdle     = 12 * time.Hour
	SessionAbsolute = 30 * 24 * time.Hour
	MaxSessions     = 50
)

// ProgramIdle is how long a program's session lives without use, where the settings say nothing else; with use it has no end.
const ProgramIdle = 30 * 24 * time.Hour

// RefreshAgain is how long after a refresh the same token gets the same answer: two parts of a program may ask at once, or the answer be lost.
const RefreshAgain = 30 * time.Second

// MaxAgent bounds what a session remembers of its user agent, in bytes.
const MaxAgent = 200

// Session is one sign-in. Ended sessions are announced by SessionEnded.
type Session struct {
	ID        ID        `cbor:"1,keyasint"`
	User      ID        `cbor:"2,keyasint"`
	StartedAt time.Time `cbor:"3,keyasint"`
	SeenAt    time.Time `cbor:"4,keyasint"`           // moved when the session is renewed
	ProvenAt  time.Time `cbor:"5,keyasint,omitzero"`  // when the user last gave the password; zero in sessions of before there was this field
	Agent     string    `cbor:"6,keyasint,omitempty"` // User-Agent of the request that began it, at most MaxAgent bytes
	Address   string    `cbor:"7,keyasint,omitempty"` // the client's address in that request
	// Refreshes is the number of the refresh token that is good, the first one being 1; 0: the session has none.
	Refreshes uint64 `cbor:"8,keyasint,omitempty"`
	// Idle is how long the session lives without use, and the only limit then; 0: SessionIdle, and SessionAbsolute in all.
	Idle time.Duration `cbor:"9,keyasint,omitempty"`
	App  ID            `cbor:"10,keyasint,omitzero"` // that has signed its user in

	Scope SessionScope `cbor:"40,keyasint,omitzero"`
	// Methods are those with which the user authenticated, from [Format6] on.
	// The users service stores the refresh token's hash under key 100.
	Methods AuthMethods `cbor:"101,keyasint,omitempty"`
	// Reauthenticated means that the session replaced another when the user confirmed their identity for a sensitive
	// action, from [Format6] on.
	Reauthenticated bool `cbor:"110,keyasint,omitempty"`
}

// A SessionScope restricts a session to one space and to a member's rights, from [Format6] on. The zero value is an
// unrestricted session.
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
	Session ID        `cbor:"2,keyasint"` // that confirmed the sign-in; the code is void once it has ended
	Until   time.Time `cbor:"3,keyasint"` // how long the use of the code is remembered
}

// Alive reports whether the session may still be used at the given time.
func (s Session) Alive(at time.Time) bool {
	if s.Idle > 0 {
		return at.Sub(s.SeenAt) < s.Idle
	}
	return at.Sub(s.SeenAt) < SessionIdle && at.Sub(s.StartedAt) < SessionAbsolute
}

// Proven returns when the user last gave the password.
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
}

// StartSession opens a session for a user who has just proved who they are.
type StartSession struct {
	Meta `cbor:"1,keyasint"`
	User ID `cbor:"2,keyasint"`
	ID   ID `cbor:"3,keyasint"`
	// PasswordHash is what the password was checked against. If the account has another one by now the session is
	// Unauthorized; empty: no password was checked.
	PasswordHash string `cbor:"4,keyasint,omitempty"`
	Agent        string `cbor:"5,keyasint,omitempty"`
	Address      string `cbor:"6,keyasint,omitempty"`
	Refresh      []byte `cbor:"7,keyasint,omitempty"` // SHA-256 of the first refresh token; empty: a session without

	Idle time.Duration `cbor:"8,keyasint,omitempty"` // becomes the session's
	App  ID            `cbor:"9,keyasint,omitzero"`  // that signs its user in

	Scope SessionScope `cbor:"39,keyasint,omitzero"`
	// AuthTime is when an identity provider last saw the user's credentials, if that was before this sign-in.
	AuthTime time.Time `cbor:"120,keyasint,omitzero"`
	// Code is used up. A used or void code is Unauthorized.
	Code *SignInCode `cbor:"40,keyasint,omitempty"`
	// Reauthenticated becomes the session's.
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

// RenewSession moves SeenAt, and returns the session and its user; a session that is over is Unauthorized.
type RenewSession struct {
	Meta    `cbor:"1,keyasint"`
	User    ID `cbor:"2,keyasint"`
	Session ID `cbor:"3,keyasint"`
}

// RefreshSession trades a refresh token for the next one, by their SHA-256, and moves SeenAt. A session that is over, or
// that has no refresh tokens, is Unauthorized. The same trade within [RefreshAgain] changes nothing more.
type RefreshSession struct {
	Meta    `cbor:"1,keyasint"`
	User    ID     `cbor:"2,keyasint"`
	Session ID     `cbor:"3,keyasint"`
	Old     []byte `cbor:"4,keyasint"`
	New     []byte `cbor:"5,keyasint"`

	Idle time.Duration `cbor:"6,keyasint,omitempty"` // becomes the session's; 0: as it is
}

// Refreshed is what became of a refresh. Reused says that the token was not the session's present one: two hold a copy, one
// of them a thief, so that the session has been ended for both.
type Refreshed struct {
	UserSession `cbor:"1,keyasint"`
	Reused      bool `cbor:"2,keyasint,omitempty"`
}

// EndSession ends one session of a user, or all of them but Except when Session is zero. Ending what is over is no fault.
type EndSession struct {
	Meta    `cbor:"1,keyasint"`
	User    ID `cbor:"2,keyasint"`
	Session ID `cbor:"3,keyasint"`
	Except  ID `cbor:"4,keyasint,omitzero"`
	// By is the operator who ends another user's sessions; zero: the user.
	By Principal `cbor:"5,keyasint,omitzero"`
	// App, from [Format6] on, selects the widget sessions that this app has started. IssuedAt is the time of the
	// sign-out by the app's clock.
	App      ID        `cbor:"35,keyasint,omitzero"`
	IssuedAt time.Time `cbor:"36,keyasint,omitzero"`
}

// CleanAgent makes a User-Agent fit to be kept and shown: printable characters, at most [MaxAgent] bytes.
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
