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
	Verified  bool      `json:"verified"`          // whether the email address is verified
	Disabled  bool      `json:"disabled,omitzero"` // only in responses to Disable and Enable
	Tokens    *Token    `json:"tokens,omitempty"`  // only in the response to a sign-up that requested tokens
	// Suspension is set while the user is suspended.
	Suspension *Suspension `json:"suspension,omitempty"`
	// WantedName is a requested name that awaits a moderator's approval. Until then, the user keeps Name.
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

// Suspension temporarily prevents a user from posting.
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
	Removed    bool            `json:"removed,omitzero"`   // deleted by its owner
	Suspension *Suspension     `json:"suspension,omitempty"`
	WantedName string          `json:"wantedName,omitempty"`
	Approval   domain.Approval `json:"approval,omitempty"` // as in [User]
	// Picture and PendingPicture are as in [User].
	Picture        domain.ID `json:"picture,omitzero"`
	PendingPicture domain.ID `json:"pendingPicture,omitzero"`
	// Erasure is set while the server deletes the content of a deleted account. It is for operators only.
	Erasure *domain.ErasureProgress `json:"erasure,omitempty"`
	// Log lists the actions that moderators and operators took on the account, newest first. It is omitted in lists.
	Log []domain.AccountEntry `json:"log,omitempty"`
}

// PasswordLink is a link with which an account's owner can set a new password.
type PasswordLink struct {
	Link      string    `json:"link"`
	ExpiresAt time.Time `json:"expiresAt"`
}

// Session is an active sign-in.
type Session struct {
	ID        domain.ID `json:"id"`
	StartedAt time.Time `json:"startedAt"`
	SeenAt    time.Time `json:"seenAt"`            // the last use, accurate to 15 minutes
	Current   bool      `json:"current"`           // whether this session made the request
	Agent     string    `json:"agent,omitempty"`   // the User-Agent at sign-in
	Address   string    `json:"address,omitempty"` // the IP address at sign-in
	// Origin is the site whose comment widget holds the session. Space is the space to which it is restricted.
	Origin string `json:"origin,omitempty"`
	Space  string `json:"space,omitempty"`
	// Methods are those with which the session authenticated, separated by spaces, as in a token's amr claim.
	Methods string `json:"methods,omitempty"`
}

// Token holds the tokens with which an API client authenticates as a user.
type Token struct {
	AccessToken  string `json:"accessToken"`
	RefreshToken string `json:"refreshToken"` // can be exchanged once for a new pair of tokens
	ExpiresIn    int    `json:"expiresIn"`    // the access token's lifetime, in seconds
}
