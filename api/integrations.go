package api

import (
	"time"

	"ticketing/domain"
)

// Key is a program's key, without the text that opens something.
type Key struct {
	ID        domain.ID `json:"id"` // of the account, too, that what the program writes belongs to
	Name      string    `json:"name"`
	Scopes    []string  `json:"scopes"`
	Space     string    `json:"space,omitempty"` // the slug of the one that it is for
	Start     string    `json:"start"`           // what the key begins with, so that people know it again
	CreatedAt time.Time `json:"createdAt"`
	CreatedBy domain.ID `json:"createdBy"`
	ExpiresAt time.Time `json:"expiresAt,omitzero"` // left out: never
	UsedAt    time.Time `json:"usedAt,omitzero"`    // to the minute; left out: never
	// FormerEndsAt is until when the text is good that the key had before it was rotated.
	FormerEndsAt time.Time `json:"formerEndsAt,omitzero"`
	// Key is the text itself: only in the answer that makes it.
	Key string `json:"key,omitempty"`
}

// NewKey is what a key is made from.
type NewKey struct {
	Name      string    `json:"name"`
	Space     string    `json:"space,omitempty"`
	Scopes    []string  `json:"scopes"`
	ExpiresAt time.Time `json:"expiresAt,omitzero"`
}

// App is a site or a program with users of its own, whom its server signs in here.
type App struct {
	ID        domain.ID `json:"id"` // the iss of its assertions
	Name      string    `json:"name"`
	PublicKey string    `json:"publicKey,omitempty"` // PEM; left out: it has a secret
	Claims    []string  `json:"claims"`              // what it may say about its users: name, email
	CreatedAt time.Time `json:"createdAt"`
	CreatedBy domain.ID `json:"createdBy"`
	// Secret is what an app without a public key signs with, by HS256: only in the answer that makes it.
	Secret string `json:"secret,omitempty"`
	Space  string `json:"space,omitempty"`
}

// NewApp is what an app is made from.
type NewApp struct {
	Name      string   `json:"name"`
	PublicKey string   `json:"publicKey,omitempty"` // PEM; left out: the answer has a secret
	Claims    []string `json:"claims,omitempty"`    // left out: name and email
	// Space is the slug of the space that the app belongs to. Such an app can claim only names.
	Space string `json:"space,omitempty"`
}
