package domain

import (
	"context"
	"time"
)

// ExportedAccount identifies an account of this server, and the user of an export that it stands for.
type ExportedAccount struct {
	User       ID        `cbor:"1,keyasint"`
	Source     ID        `cbor:"2,keyasint"` // the user's ID in the export
	ExportedAt time.Time `cbor:"3,keyasint"`
}

// AccountRestrictions are what operators and moderators have decided about an account, apart from sanctions.
type AccountRestrictions struct {
	Disabled bool `cbor:"1,keyasint,omitempty" json:"disabled,omitzero"`
	Renamed  bool `cbor:"2,keyasint,omitempty" json:"renamed,omitzero"` // see [User]
	// Unapproved marks a sign-up that is pending or was rejected. An import opens a new ticket for it.
	Unapproved bool `cbor:"-" json:"unapproved,omitzero"`
}

// RestoreAccount merges an exported user into the account that an import has created for them. It changes no other
// account.
type RestoreAccount struct {
	Meta    `cbor:"1,keyasint"`
	By      Principal       `cbor:"2,keyasint"`
	Account ExportedAccount `cbor:"3,keyasint"`
	// CreatedAt is the exported time. An unclaimed account with this time counts as created by an import.
	CreatedAt time.Time `cbor:"4,keyasint"`
	Name      string    `cbor:"5,keyasint,omitempty"` // empty for a deleted account
	// Email replaces the address of an unclaimed account. It is normalized, or empty if the export has none.
	Email        string               `cbor:"6,keyasint,omitempty"`
	Verified     bool                 `cbor:"7,keyasint,omitempty"`
	Restrictions *AccountRestrictions `cbor:"8,keyasint,omitempty"` // nil: the export does not say
	Bio          *string              `cbor:"9,keyasint,omitempty"` // nil: the export does not say
}

// RestorePreferences merges the choices of an exported user. An account that no import has created keeps its own,
// except that the caller gets their follows and mutes.
type RestorePreferences struct {
	Meta    `cbor:"1,keyasint"`
	By      Principal       `cbor:"2,keyasint"`
	Account ExportedAccount `cbor:"3,keyasint"`
	Emails  EmailSettings   `cbor:"4,keyasint"`
	Follows []Follow        `cbor:"5,keyasint,omitempty"`
	Mutes   Mutes           `cbor:"6,keyasint,omitempty"`
	// Scope is the exported space for which Follows and Mutes are complete, or [AllSpaces].
	Scope string `cbor:"7,keyasint,omitempty"`
	// Bookmarks are complete for Scope too.
	Bookmarks Bookmarks `cbor:"490,keyasint,omitempty"`
}

// AllSpaces is the scope of an export of a whole server. It is no valid slug.
const AllSpaces = "*"

// AccountOrigin says how an account relates to exports.
type AccountOrigin struct {
	User   User   `cbor:"1,keyasint"`
	Source ID     `cbor:"2,keyasint,omitzero"`  // the exported user for whom an import has created it, or zero
	Email  string `cbor:"3,keyasint,omitempty"` // the address in the last import
	// Claimed says that somebody can sign in to the account.
	Claimed bool `cbor:"4,keyasint,omitempty"`
}

// AccountRestorer imports the accounts of an export. The caller must be an operator.
type AccountRestorer interface {
	ImportBaselineService
	// AccountOrigin is NotFound for an unknown account.
	AccountOrigin(ctx context.Context, user ID) (AccountOrigin, error)
	// HandleTaken reports whether a new account would be refused a handle.
	HandleTaken(ctx context.Context, handle string) (bool, error)
	// RestoreAccount returns [RestoreKept] if a restriction, name or address from the export was not applied.
	RestoreAccount(ctx context.Context, c RestoreAccount) (RestoreOutcome, error)
	// RestorePreferences leaves out the follows and mutes that exceed the account's limits.
	RestorePreferences(ctx context.Context, c RestorePreferences) (RestoreOutcome, error)
	// RestoreDeletion deletes an account that an import has created. It returns [RestoreKept] for any other account,
	// and for one that was claimed, disabled or given a role on this server.
	RestoreDeletion(ctx context.Context, m Meta, a ExportedAccount) (RestoreOutcome, error)
}

// RestoreSanction stores an exported sanction with its original times, or merges it into the one that an earlier import
// has stored. It notifies nobody and removes no content: the export's content has its status already.
type RestoreSanction struct {
	Meta     `cbor:"1,keyasint"`
	Sanction Sanction `cbor:"2,keyasint"` // with ExportedAt
	// Points and Days describe the threshold behind an automatic sanction. Overturning its strikes lifts it.
	Points int `cbor:"3,keyasint,omitempty"`
	Days   int `cbor:"4,keyasint,omitempty"`
}

// RestoreStrike stores the decision behind a strike whose content is deleted, and therefore not exported.
type RestoreStrike struct {
	Meta     `cbor:"1,keyasint"`
	Decision Decision `cbor:"2,keyasint"`
}
