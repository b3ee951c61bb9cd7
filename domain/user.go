package domain

import (
	"context"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"
)

// Bounds of a user's fields, in bytes for the e-mail and in characters for the rest.
const (
	MaxEmail    = 254
	MaxUserName = 60
	MinPassword = 8
	MaxPassword = 256
)

// Roles is a set of roles. Every account is at least a [RoleUser].
type Roles uint8

const (
	RoleUser Roles = 1 << iota
	RoleModerator
	RoleOperator
)

var roleNames = [...]string{"user", "moderator", "operator"}

// Has reports whether the set holds every role of r.
func (rs Roles) Has(r Roles) bool { return rs&r == r }

// Moderates reports whether the holder decides tickets and sees every item: moderators and operators do.
func (rs Roles) Moderates() bool { return rs&(RoleModerator|RoleOperator) != 0 }

// Names returns the roles' names.
func (rs Roles) Names() []string {
	names := []string{}
	for i, n := range roleNames {
		if rs&(1<<i) != 0 {
			names = append(names, n)
		}
	}
	return names
}

// ParseRoles reads role names; an unknown one is Invalid. The result always holds RoleUser.
func ParseRoles(names []string) (Roles, error) {
	rs := RoleUser
next:
	for _, n := range names {
		for i, known := range roleNames {
			if n == known {
				rs |= 1 << i
				continue next
			}
		}
		return 0, InvalidField("roles", "Unknown role %q. Valid roles are user, moderator and operator.", n)
	}
	return rs, nil
}

// User is an account. The password hash and the sessions stay in the users service.
type User struct {
	ID        ID        `cbor:"1,keyasint"`
	Email     string    `cbor:"2,keyasint"` // normalized, unique; imported authors have one under .invalid
	Name      string    `cbor:"3,keyasint"`
	Roles     Roles     `cbor:"4,keyasint"`
	CreatedAt time.Time `cbor:"5,keyasint"`
	Verified  bool      `cbor:"6,keyasint,omitempty"` // somebody who reads the e-mail's mailbox has said so
	Disabled  bool      `cbor:"7,keyasint,omitempty"` // an operator lets nobody sign in
	Removed   bool      `cbor:"8,keyasint,omitempty"` // by its owner: it has no e-mail any more, and its name is RemovedName

	Suspension Suspension `cbor:"9,keyasint,omitzero"`  // the last one, which may be over
	Wish       NameWish   `cbor:"10,keyasint,omitzero"` // another name, which waits for a moderator
	// Renamed is set while they have a name that a moderator gave in the place of theirs. The next one waits for one.
	Renamed bool `cbor:"11,keyasint,omitempty"`
	// Handle is unique. It is empty before [Format6], and after the account was deleted.
	Handle string `cbor:"12,keyasint,omitempty"`
	// Bio is the plain text on the profile, from [Format7] on.
	Bio string `cbor:"13,keyasint,omitempty"`
	// Emails says which notifications are emailed, from [Format6] on.
	Emails EmailSettings `cbor:"26,keyasint,omitzero"`
	// Guest marks the account behind a guest's comments. It has no handle, mailbox or password.
	Guest bool `cbor:"41,keyasint,omitempty"`
	// Methods are those of AuthTOTP, AuthPasskey and AuthOIDC that the account has enrolled, from [Format6] on. If one is
	// a second factor, every sign-in must be multi-factor.
	Methods AuthMethods `cbor:"105,keyasint,omitempty"`
	// Picture is the upload that everybody sees as the profile picture. It and the next two fields need [Format7].
	Picture        ID             `cbor:"250,keyasint,omitzero"`
	PendingPicture PendingPicture `cbor:"251,keyasint,omitzero"`
	// PictureRefused is set after a moderator removed or rejected a picture, so that the next one needs approval.
	PictureRefused bool `cbor:"252,keyasint,omitempty"`
	// Removals is set from [Format8] on.
	Removals ProfileRemovals `cbor:"230,keyasint,omitzero"`
	// BioReview is zero unless the latest bio was held.
	BioReview BioReview `cbor:"231,keyasint,omitzero"`
	Promotion Promotion `cbor:"232,keyasint,omitzero"`
	// SignUpReview is zero unless the sign-up needed approval. It and Challenge are set from [Format8] on.
	SignUpReview SignUpReview `cbor:"500,keyasint,omitzero"`
	Challenge    Answer       `cbor:"501,keyasint,omitempty"` // see [Application]
}

// ProfileRemovals says when a moderator last removed each part of a profile. Its owner has a notification about each.
type ProfileRemovals struct {
	Name    time.Time `cbor:"1,keyasint,omitzero"`
	Bio     time.Time `cbor:"2,keyasint,omitzero"`
	Picture time.Time `cbor:"3,keyasint,omitzero"`
}

// NormalizeEmail lower-cases and trims an address and checks its shape (one @, a dotted domain, printable ASCII without
// spaces, at most [MaxEmail] bytes). Faults are Invalid.
func NormalizeEmail(email string) (string, error) {
	e := strings.ToLower(strings.TrimSpace(email))
	fault := InvalidField("email", "Enter an email address such as name@example.org.")
	local, domain, ok := strings.Cut(e, "@")
	if !ok || local == "" || len(local) > 64 || len(e) > MaxEmail || strings.Contains(domain, "@") {
		return "", fault
	}

	for i := 0; i < len(e); i++ {
		if e[i] <= ' ' || e[i] >= 0x7f || strings.IndexByte("\"(),:;<>[]\\", e[i]) >= 0 {
			return "", fault
		}
	}

	labels := strings.Split(domain, ".")
	if len(labels) < 2 || strings.Contains(local, "..") || local[0] == '.' || local[len(local)-1] == '.' {
		return "", fault
	}

	for _, l := range labels {
		if l == "" || len(l) > 63 || l[0] == '-' || l[len(l)-1] == '-' {
			return "", fault
		}
		for i := 0; i < len(l); i++ {
			if c := l[i]; c != '-' && !(c >= 'a' && c <= 'z') && !(c >= '0' && c <= '9') {
				return "", fault
			}
		}
	}
	return e, nil
}

// CheckName reports an Invalid error unless the display name is 1 to [MaxUserName] printable characters, of which one shows something and none
// turns the direction of what follows.
func CheckName(name string) error {
	n := utf8.RuneCountInString(name)
	if n > MaxUserName || !Shows(name) || !printable(name, false) || strings.ContainsFunc(name, isBidiControl) {
		return InvalidField("name", "The name must have 1 to %d visible characters.", MaxUserName)
	}
	return nil
}

// nameless is what somebody is called whose name elsewhere shows nothing.
const nameless = "Unnamed"

// ImportedName is a name from elsewhere as it can be here: on one line, not too long, without marks that turn the
// direction of what follows, and with something to see. What people were called there must not cost them their texts.
func ImportedName(name string) string {
	if !utf8.ValidString(name) {
		return name // for CheckName to refuse
	}
	name = importedLine(name, MaxUserName)
	if !Shows(name) {
		return nameless
	}
	return name
}

// ImportedTitle is a title from elsewhere as it can be here. It is empty if nothing of it shows.
func ImportedTitle(title string) string {
	if !utf8.ValidString(title) {
		return title
	}
	if title = importedLine(title, MaxTitle); !Shows(title) {
		return ""
	}
	return title
}

// importedLine puts a text on one line, and ends what is too long with an ellipsis.
func importedLine(s string, limit int) string {
	s = strings.Map(func(r rune) rune {
		switch {
		case isBidiControl(r):
			return -1
		case unicode.IsControl(r) || r == '\u2028' || r == '\u2029':
			return ' '
		}
		return r
	}, s)
	s = strings.Join(strings.Fields(s), " ")
	if utf8.RuneCountInString(s) > limit {
		s = strings.TrimRight(string([]rune(s)[:limit-1]), " ") + "…"
	}
	return s
}

// ImportedText is a text from elsewhere without the control characters that none may have here.
func ImportedText(text string) string {
	if !utf8.ValidString(text) {
		return text
	}
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) && r != '\n' && r != '\t' && r != '\r' {
			return -1
		}
		return r
	}, text)
}

// printable reports whether s is valid UTF-8 without control characters; line breaks and tabs pass if asked for.
func printable(s string, lines bool) bool {
	if !utf8.ValidString(s) {
		return false
	}
	for _, r := range s {
		if (unicode.IsControl(r) && !(lines && (r == '\n' || r == '\t' || r == '\r'))) || (!lines && (r == '\u2028' || r == '\u2029')) {
			return false
		}
	}
	return true
}

// SignUp asks for a new account. The password was hashed by the gateway (the hash is the PHC string, empty for accounts
// that cannot sign in); it is never part of a reply.
type SignUp struct {
	Meta         `cbor:"1,keyasint"`
	ID           ID     `cbor:"2,keyasint"`
	Email        string `cbor:"3,keyasint"`
	Name         string `cbor:"4,keyasint"`
	PasswordHash string `cbor:"5,keyasint,omitempty"`
	Roles        Roles  `cbor:"6,keyasint"`
	Existing     bool   `cbor:"7,keyasint,omitempty"` // an account of that e-mail is the answer, not a fault (bulk import)
	Verified     bool   `cbor:"8,keyasint,omitempty"` // the e-mail needs no proof
	// Discreet makes a taken e-mail cost what a free one costs, a committed write, and answers it with the zero User instead of Conflict:
	// not even the time tells them apart.
	Discreet bool `cbor:"9,keyasint,omitempty"`
	// ImportID is the [Import] that creates the account, from Format6 on. It may be zero.
	ImportID ID `cbor:"44,keyasint,omitzero"`
	// Handle is the handle that the user has chosen, from [Format6] on. If it is empty, one is derived from Name.
	Handle string `cbor:"10,keyasint,omitempty"`
	// Language is the language of the account's notification emails, a BCP 47 tag. Empty means the site's.
	Language string `cbor:"24,keyasint,omitempty"`
	// Guest creates a guest's account, from [Format6] on.
	Guest bool `cbor:"39,keyasint,omitempty"`

	Application Application `cbor:"500,keyasint,omitzero"`
}

// Credentials is what sign-in needs; it never leaves the node that asked.
type Credentials struct {
	User         User   `cbor:"1,keyasint"`
	PasswordHash string `cbor:"2,keyasint,omitempty"`
}

// SetRoles gives a user exactly these roles.
type SetRoles struct {
	Meta  `cbor:"1,keyasint"`
	By    Principal `cbor:"2,keyasint"`
	User  ID        `cbor:"3,keyasint"`
	Roles Roles     `cbor:"4,keyasint"`
}

// UserService owns accounts and sessions. Every call may fail with Unavailable, after which the outcome is unknown and
// the same command may be sent again.
type UserService interface {
	// UserID returns the ID that a new account of this normalized e-mail gets: its slot is a keyed hash of the e-mail, so
	// that one shard decides uniqueness.
	UserID(ctx context.Context, email string, at time.Time) (ID, error)
	// SignUp creates an account. A taken e-mail is Conflict. The account inherits the active suspension of the previous
	// owner of its address. With Existing and no password, an address that belonged to a deleted account returns that
	// account, with Removed set, and nothing is stored.
	SignUp(ctx context.Context, c SignUp) (User, error)
	// Credentials finds an account by normalized e-mail; NotFound if there is none.
	Credentials(ctx context.Context, email string) (Credentials, error)
	// User returns an account; NotFound if there is none.
	User(ctx context.Context, id ID) (User, error)
	SetRoles(ctx context.Context, c SetRoles) (User, error)
	SetName(ctx context.Context, c SetName) (User, error)
	SetDisabled(ctx context.Context, c SetDisabled) (User, error)
	// Suspend, GiveName, WishName and StartHandover are Conflict as long as the cluster's format does not know them.
	Suspend(ctx context.Context, c Suspend) (User, error)
	GiveName(ctx context.Context, c GiveName) (User, error)
	WishName(ctx context.Context, c WishName) (User, error)
	StartHandover(ctx context.Context, c StartHandover) (User, error)
	// AccountLog returns what moderators and operators did to an account, newest first.
	AccountLog(ctx context.Context, user ID) ([]AccountEntry, error)
	// RemoveUser takes an account's e-mail, name and password away, and ends its sessions. An active suspension stays.
	RemoveUser(ctx context.Context, c RemoveUser) (User, error)

	StartSession(ctx context.Context, c StartSession) (UserSession, error)
	RenewSession(ctx context.Context, c RenewSession) (UserSession, error)
	RefreshSession(ctx context.Context, c RefreshSession) (Refreshed, error)
	EndSession(ctx context.Context, c EndSession) error
	// Session returns a live session and its user, or Unauthorized.
	Session(ctx context.Context, user, session ID) (UserSession, error)
	// Sessions lists a user's live sessions, at most [MaxSessions] of each kind, in the order in which they began.
	Sessions(ctx context.Context, user ID) ([]Session, error)

	// SetPassword replaces a password that the caller has proved, revokes every session, password link and pending email
	// change, and opens the session that it carries.
	SetPassword(ctx context.Context, c SetPassword) (UserSession, error)
	// StartProof remembers the hash of a token that goes out by mail. A second one of a kind replaces the first.
	StartProof(ctx context.Context, c StartProof) (User, error)
	// Proven returns the account whose password a token's SHA-256 may set, and does not use it up; Invalid if there is
	// none.
	Proven(ctx context.Context, user ID, token []byte) (User, error)
	// ResetPassword and VerifyEmail use up a token; one that is unknown, used or too old is Invalid.
	ResetPassword(ctx context.Context, c ResetPassword) (User, error)
	VerifyEmail(ctx context.Context, c VerifyEmail) (User, error)
	// AppUser finds the account of an app's user; NotFound if there is none.
	AppUser(ctx context.Context, foreign string) (AppUser, error)
	EnterByApp(ctx context.Context, c EnterByApp) (User, error)
	// SetAppEmail is Conflict if somebody else has the address.
	SetAppEmail(ctx context.Context, c SetAppEmail) (User, error)
	// MoveEmail begins a change of the address, which ChangeEmail makes and RestoreEmail takes back. An address that another account has is Conflict.
	MoveEmail(ctx context.Context, c MoveEmail) (User, error)
	ChangeEmail(ctx context.Context, c ChangeEmail) (EmailChanged, error)
	RestoreEmail(ctx context.Context, c RestoreEmail) (EmailChanged, error)
	// ReadNotices moves the mark up to which a user has read their notices.
	ReadNotices(ctx context.Context, c ReadNotices) (Position, error)

	// KeepMail stores a mail until it is sent. It is Conflict as long as the cluster's format does not know it.
	KeepMail(ctx context.Context, c KeepMail) error
	// Mails returns mails that somebody may try to send by a time, the oldest first, up to a number that the service
	// chooses.
	Mails(ctx context.Context, by time.Time) ([]Mail, error)
}
