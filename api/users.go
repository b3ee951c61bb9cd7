package api

import (
	"time"

	"ticketing/domain"
)

// User is an account.
type User struct {
	ID        domain.ID `json:"id"`
	Email     string    `json:"email"`
	Name      string    `json:"name"`
	Handle    string    `json:"handle,omitempty"`
	Roles     []string  `json:"roles"`
	CreatedAt time.Time `json:"createdAt"`
	Verified  bool      `json:"verified"`          // the address is theirs
	Disabled  bool      `json:"disabled,omitzero"` // only in answers to Disable and Enable
	Tokens    *Token    `json:"tokens,omitempty"`  // only in answers to a sign-up that asked for them
	// Suspension keeps the user from writing at the moment.
	Suspension *Suspension `json:"suspension,omitempty"`
	// WantedName waits for a moderator; until then the user has the name before.
	WantedName string `json:"wantedName,omitempty"`
	// Approval is pending or rejected while the user's sign-up is not approved.
	Approval domain.Approval `json:"approval,omitempty"`
	// Bio is the text on the user's profile.
	Bio string `json:"bio,omitempty"`
	// PendingBio is held for review. Until a moderator approves it, the profile shows Bio.
	PendingBio string `json:"pendingBio,omitempty"`
	// Picture is the upload that everyone sees, and PendingPicture the one that waits for a moderator. See [ImagePath].
	Picture        domain.ID `json:"picture,omitzero"`
	PendingPicture domain.ID `json:"pendingPicture,omitzero"`
	// StaffRightsWithheld means that the user has staff roles that this session cannot use without a second factor.
	// Only GET /api/users/me sets it.
	StaffRightsWithheld bool `json:"staffRightsWithheld,omitzero"`
}

// Suspension keeps a user from writing for a while.
type Suspension struct {
	Until  time.Time `json:"until"`
	Reason string    `json:"reason,omitempty"`
}

// Person is an account as moderators see it.
type Person struct {
	ID         domain.ID       `json:"id"`
	Email      string          `json:"email,omitempty"` // for operators only
	Name       string          `json:"name"`
	Handle     string          `json:"handle,omitempty"`
	Roles      []string        `json:"roles"`
	CreatedAt  time.Time       `json:"createdAt"`
	Verified   bool            `json:"verified"`
	Disabled   bool            `json:"disabled,omitzero"`
	TwoFactor  bool            `json:"twoFactor,omitzero"` // for operators only
	Removed    bool            `json:"removed,omitzero"`   // by its owner
	Suspension *Suspension     `json:"suspension,omitempty"`
	WantedName string          `json:"wantedName,omitempty"`
	Approval   domain.Approval `json:"approval,omitempty"` // as in [User]
	// Picture and PendingPicture are as in [User].
	Picture        domain.ID `json:"picture,omitzero"`
	PendingPicture domain.ID `json:"pendingPicture,omitzero"`
	// Log is what moderators and operators did to the account, newest first; only where one person is asked for.
	Log []domain.AccountEntry `json:"log,omitempty"`
}

// PasswordLink lets somebody set a new password.
type PasswordLink struct {
	Link      string    `json:"link"`
	ExpiresAt time.Time `json:"expiresAt"`
}

// Session is a sign-in that holds.
type Session struct {
	ID        domain.ID `json:"id"`
	StartedAt time.Time `json:"startedAt"`
	SeenAt    time.Time `json:"seenAt"`            // to a quarter of an hour
	Current   bool      `json:"current"`           // the one that asks
	Agent     string    `json:"agent,omitempty"`   // what the program called itself when the session began
	Address   string    `json:"address,omitempty"` // where it was then
	// Origin is the site whose comment widget holds the session. Space is the space to which it is restricted.
	Origin string `json:"origin,omitempty"`
	Space  string `json:"space,omitempty"`
	// Methods are those with which the session authenticated, separated by spaces, as in a token's amr claim.
	Methods string `json:"methods,omitempty"`
}

// Token is what a program proves with who asks.
type Token struct {
	AccessToken  string `json:"accessToken"`
	RefreshToken string `json:"refreshToken"` // for the next ones; it works once
	ExpiresIn    int    `json:"expiresIn"`    // seconds, of the access token
}
