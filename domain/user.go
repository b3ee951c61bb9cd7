package domain

import (
	"context"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"
)

// Limits of a user's fields. MaxEmail is in bytes, and the others are in characters.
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

// Has reports whether the set contains every role in r.
func (rs Roles) Has(r Roles) bool { return rs&r == r }

// Moderates reports whether the set contains the moderator or operator role. Both can decide tickets and see every
// item.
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

// ParseRoles parses role names, and returns an Invalid error for an unknown one. The result always includes [RoleUser].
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
	Email     string    `cbor:"2,keyasint"` // normalized and unique; under .invalid if it is a placeholder
	Name      string    `cbor:"3,keyasint"`
	Roles     Roles     `cbor:"4,keyasint"`
	CreatedAt time.Time `cbor:"5,keyasint"`
	Verified  bool      `cbor:"6,keyasint,omitempty"` // the email address is verified
	Disabled  bool      `cbor:"7,keyasint,omitempty"` // an operator has blocked sign-in
	Removed   bool      `cbor:"8,keyasint,omitempty"` // deleted by its owner; Email is empty, and Name is RemovedName

	Suspension Suspension `cbor:"9,keyasint,omitzero"`  // the latest suspension, which may have ended
	Wish       NameWish   `cbor:"10,keyasint,omitzero"` // a requested name that awaits approval
	// Renamed is set while the user has a name that a moderator assigned. Their next name then needs approval.
	Renamed bool `cbor:"11,keyasint,omitempty"`
	// Handle is unique. It is empty until an old account gets one, and after the account was deleted.
	Handle string `cbor:"12,keyasint,omitempty"`
	// Bio is the plain text on the profile.
	Bio string `cbor:"13,keyasint,omitempty"`
	// Emails says which notifications are emailed.
	Emails EmailSettings `cbor:"26,keyasint,omitzero"`
	// Guest marks the account behind a guest's comments. It has no handle, mailbox or password.
	Guest bool `cbor:"41,keyasint,omitempty"`
	// Methods are those of AuthTOTP, AuthPasskey and AuthOIDC that the account has enrolled. If one is a second factor,
	// every sign-in must be multi-factor.
	Methods AuthMethods `cbor:"105,keyasint,omitempty"`
	// Picture is the upload that everybody sees as the profile picture.
	Picture        ID             `cbor:"250,keyasint,omitzero"`
	PendingPicture PendingPicture `cbor:"251,keyasint,omitzero"`
	// PictureRefused is set after a moderator removed or rejected a picture, so that the next one needs approval.
	PictureRefused bool            `cbor:"252,keyasint,omitempty"`
	Removals       ProfileRemovals `cbor:"230,keyasint,omitzero"`
	// BioReview is zero unless the latest bio was held.
	BioReview BioReview `cbor:"231,keyasint,omitzero"`
	Promotion Promotion `cbor:"232,keyasint,omitzero"`
	// SignUpReview is zero unless the sign-up needed approval.
	SignUpReview SignUpReview `cbor:"500,keyasint,omitzero"`
	Challenge    Answer       `cbor:"501,keyasint,omitempty"` // see [Application]
	// Erasure is the content that a background job has yet to delete. Only a deleted account has it.
	Erasure ContentErasure `cbor:"1100,keyasint,omitzero"`
	// ImagesKept says that the posts and comments of a deleted account still have their images. An account that was
	// deleted before [Format12] has lost them.
	ImagesKept bool `cbor:"1253,keyasint,omitempty"`
	// Discreet marks an account from a sign-up that did not reveal whether its address was free. See [SignUp].
	Discreet bool `cbor:"1260,keyasint,omitempty"`
	// LapsedRoles are those that an identity provider granted, and that have expired only because nobody asked it again.
	LapsedRoles Roles `cbor:"1261,keyasint,omitempty"`
}

// ProfileRemovals says when a moderator last removed each part of a profile. Its owner has a notification about each.
type ProfileRemovals struct {
	Name    time.Time `cbor:"1,keyasint,omitzero"`
	Bio     time.Time `cbor:"2,keyasint,omitzero"`
	Picture time.Time `cbor:"3,keyasint,omitzero"`

	NameRecord    *ProfileRemoval `cbor:"4,keyasint,omitempty"`
	BioRecord     *ProfileRemoval `cbor:"5,keyasint,omitempty"`
	PictureRecord *ProfileRemoval `cbor:"6,keyasint,omitempty"`
}

// NormalizeEmail trims and lowercases an email address. It returns an Invalid error unless the address is well formed:
// one @, a domain with a dot, printable ASCII without spaces, and at most [MaxEmail] bytes.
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

// CheckName returns an Invalid error unless a display name has 1 to [MaxUserName] printable characters. At least one
// must be visible, and none may be a bidirectional control.
func CheckName(name string) error {
	n := utf8.RuneCountInString(name)
	if n > MaxUserName || !Shows(name) || !printable(name, false) || strings.ContainsFunc(name, isBidiControl) {
		return InvalidField("name", "The name must have 1 to %d visible characters.", MaxUserName)
	}
	return nil
}

// placeholderName replaces an imported name that has no visible characters.
const placeholderName = "Unnamed"

// ImportedName turns an imported name into a valid display name, so that an unusual name does not prevent the import of
// its author's content. It collapses whitespace, removes control characters and truncates the name. A blank name
// becomes "Unnamed". Invalid UTF-8 is returned unchanged.
func ImportedName(name string) string {
	if !utf8.ValidString(name) {
		return name // CheckName rejects it
	}
	name = importedLine(name, MaxUserName)
	if !Shows(name) {
		return placeholderName
	}
	return name
}

// ImportedTitle sanitizes an imported title like [ImportedName], but returns "" if it has no visible characters.
func ImportedTitle(title string) string {
	if !utf8.ValidString(title) {
		return title
	}
	if title = importedLine(title, MaxTitle); !Shows(title) {
		return ""
	}
	return title
}

// importedLine removes control characters, collapses whitespace, and truncates s to limit characters with an ellipsis.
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

// ImportedText removes control characters, other than line breaks and tabs, from imported text.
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

// printable reports whether s is valid UTF-8 without control characters. lines allows line breaks and tabs.
func printable(s string, lines bool) bool {
	if !utf8.ValidString(s) {
		return false
	}
	for _, r := range s {
		if unicode.IsControl(r) && !(lines && (r == '\n' || r == '\t' || r == '\r')) {
			return false
		}
		if !lines && (r == '\u2028' || r == '\u2029') {
			return false
		}
	}
	return true
}

// SignUp creates an account. PasswordHash is a PHC string that the gateway has computed, or empty for an account
// without a password. It is not included in the reply.
type SignUp struct {
	Meta         `cbor:"1,keyasint"`
	ID           ID     `cbor:"2,keyasint"`
	Email        string `cbor:"3,keyasint"`
	Name         string `cbor:"4,keyasint"`
	PasswordHash string `cbor:"5,keyasint,omitempty"`
	Roles        Roles  `cbor:"6,keyasint"`
	Existing     bool   `cbor:"7,keyasint,omitempty"` // for imports: return an existing account instead of an error
	Verified     bool   `cbor:"8,keyasint,omitempty"` // the email address needs no verification
	// Discreet prevents account enumeration. If the address is taken, the command returns the zero User instead of
	// Conflict. It still commits a write, so that the response time reveals nothing.
	Discreet bool `cbor:"9,keyasint,omitempty"`
	// ImportID is the [Import] that creates the account. It may be zero.
	ImportID ID `cbor:"44,keyasint,omitzero"`
	// Handle is the handle that the user has chosen. If it is empty, one is derived from Name.
	Handle string `cbor:"10,keyasint,omitempty"`
	// Language is the language of the account's notification emails, a BCP 47 tag. Empty means the site's.
	Language string `cbor:"24,keyasint,omitempty"`
	// Guest creates a guest's account.
	Guest bool `cbor:"39,keyasint,omitempty"`

	Application Application `cbor:"500,keyasint,omitzero"`
}

// Credentials holds the data that sign-in needs. It never leaves the node that requested it.
type Credentials struct {
	User         User   `cbor:"1,keyasint"`
	PasswordHash string `cbor:"2,keyasint,omitempty"`
}

// SetRoles replaces a user's roles.
type SetRoles struct {
	Meta  `cbor:"1,keyasint"`
	By    Principal `cbor:"2,keyasint"`
	User  ID        `cbor:"3,keyasint"`
	Roles Roles     `cbor:"4,keyasint"`
}

// UserService owns accounts and sessions. Every call may fail with Unavailable, after which the outcome is unknown and
// the same command may be sent again.
type UserService interface {
	// UserID returns the ID for a new account with a normalized email address. Its slot is a keyed hash of the address,
	// so that a single shard enforces uniqueness.
	UserID(ctx context.Context, email string, at time.Time) (ID, error)
	// SignUp creates an account, or returns Conflict if the email address is taken. The account inherits the active
	// suspension of the previous owner of its address. With Existing and no password, an address that belonged to a
	// deleted account returns that account, with Removed set, and nothing is stored.
	SignUp(ctx context.Context, c SignUp) (User, error)
	// Credentials looks up an account by its normalized email address, or returns NotFound.
	Credentials(ctx context.Context, email string) (Credentials, error)
	// User returns an account, or NotFound.
	User(ctx context.Context, id ID) (User, error)
	SetRoles(ctx context.Context, c SetRoles) (User, error)
	SetName(ctx context.Context, c SetName) (User, error)
	SetDisabled(ctx context.Context, c SetDisabled) (User, error)
	Suspend(ctx context.Context, c Suspend) (User, error)
	GiveName(ctx context.Context, c GiveName) (User, error)
	WishName(ctx context.Context, c WishName) (User, error)
	StartHandover(ctx context.Context, c StartHandover) (User, error)
	// AccountLog returns the actions that moderators and operators took on an account, newest first.
	AccountLog(ctx context.Context, user ID) ([]AccountEntry, error)
	// RemoveUser erases an account's email address, name and password, and revokes its sessions. An active suspension
	// remains.
	RemoveUser(ctx context.Context, c RemoveUser) (User, error)

	StartSession(ctx context.Context, c StartSession) (UserSession, error)
	RenewSession(ctx context.Context, c RenewSession) (UserSession, error)
	RefreshSession(ctx context.Context, c RefreshSession) (Refreshed, error)
	EndSession(ctx context.Context, c EndSession) error
	// Session returns a live session and its user, or Unauthorized.
	Session(ctx context.Context, user, session ID) (UserSession, error)
	// Sessions lists a user's live sessions, oldest first. There are at most [MaxSessions] of each kind.
	Sessions(ctx context.Context, user ID) ([]Session, error)

	// SetPassword replaces a password that the caller has verified. It revokes every session, password link and pending
	// email change, and starts the session in the command.
	SetPassword(ctx context.Context, c SetPassword) (UserSession, error)
	// StartProof stores the hash of an emailed token, replacing any earlier token of the same kind.
	StartProof(ctx context.Context, c StartProof) (User, error)
	// Proven checks the SHA-256 hash of a password reset token without consuming it. It returns the account, or Invalid
	// if the token is not valid.
	Proven(ctx context.Context, user ID, token []byte) (User, error)
	// ResetPassword and VerifyEmail consume a token. They return Invalid if it is unknown, used or expired.
	ResetPassword(ctx context.Context, c ResetPassword) (User, error)
	VerifyEmail(ctx context.Context, c VerifyEmail) (User, error)
	// AppUser returns the account of an SSO app's user, or NotFound. foreign comes from [ForeignUser].
	AppUser(ctx context.Context, foreign string) (AppUser, error)
	EnterByApp(ctx context.Context, c EnterByApp) (User, error)
	// SetAppEmail returns Conflict if another account has the address.
	SetAppEmail(ctx context.Context, c SetAppEmail) (User, error)
	// MoveEmail starts an email address change, ChangeEmail completes it, and RestoreEmail undoes it. The change fails
	// with Conflict if another account has the address.
	MoveEmail(ctx context.Context, c MoveEmail) (User, error)
	ChangeEmail(ctx context.Context, c ChangeEmail) (EmailChanged, error)
	RestoreEmail(ctx context.Context, c RestoreEmail) (EmailChanged, error)
	// ReadNotices advances the user's read marker for notifications.
	ReadNotices(ctx context.Context, c ReadNotices) (Position, error)

	// KeepMail stores an email until it is sent.
	KeepMail(ctx context.Context, c KeepMail) error
	// Mails returns the queued emails that are due by the given time, oldest first. The service limits their number.
	Mails(ctx context.Context, by time.Time) ([]Mail, error)

	// DeleteAccount is Forbidden unless by is a server operator, and Conflict for an account of the server's staff.
	DeleteAccount(ctx context.Context, by Principal, cmd RemoveUser) (User, error)

	// NotePromotion notifies a new moderator.
	NotePromotion(ctx context.Context, c NotePromotion) (User, error)
}
