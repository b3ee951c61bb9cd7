package domain

import (
	"context"
	"crypto/sha256"
	"time"
)

// LinkKind says what two authors have in common.
type LinkKind string

// The kinds of links.
const (
	LinkMailbox LinkKind = "mailbox"
	LinkNetwork LinkKind = "network"
	LinkKey     LinkKind = "key" // one of a Moderation API caller's own
)

// Limits of links.
const (
	// LinkLife is how long a link lasts after its last use. A mailbox link also lasts as long as its author's ban.
	LinkLife = 30 * 24 * time.Hour
	// MaxHouseholdAuthors is the most authors on a network that is not considered shared, as a school's is.
	MaxHouseholdAuthors = 20
	MaxLinkCount        = 64 // where counting stops
	MaxLinkKeys         = 4  // in one item of the Moderation API
	MaxLinkKey          = 200
)

// An AuthorLink is a keyed hash of something that authors can share.
type AuthorLink struct {
	Kind  LinkKind  `cbor:"1,keyasint"`
	Hash  [16]byte  `cbor:"2,keyasint"`
	Space string    `cbor:"3,keyasint,omitempty"` // where it was used
	At    time.Time `cbor:"4,keyasint"`           // of the last use, to within a day
	// Unlisted marks a link by which the author finds others, but is not found.
	Unlisted bool `cbor:"5,keyasint,omitempty"`
}

// CurrentMailboxLink returns the link under which the read model indexes an account's current address. It is not keyed,
// so it must not be stored elsewhere. The read model has the address itself.
func CurrentMailboxLink(mailbox string) AuthorLink {
	sum := sha256.Sum256([]byte(mailbox))
	return AuthorLink{Kind: LinkMailbox, Hash: [16]byte(sum[:])}
}

// AuthorLinks are an author's stored links. They are in the author's slot of the tickets service.
type AuthorLinks struct {
	Author ID `cbor:"1,keyasint"`
	// Since is when the author joined, or was first seen. It is backdated for staff and established external authors.
	Since    time.Time        `cbor:"2,keyasint,omitzero"`
	Links    []AuthorLink     `cbor:"3,keyasint,omitempty"`
	Distinct []DistinctAuthor `cbor:"4,keyasint,omitempty"`
	// ExternalID is the caller's ID of an external author. Events do not have it.
	ExternalID string `cbor:"5,keyasint,omitempty"`
	// Deleted says that the account is deleted, so its links count only during a ban or mute.
	Deleted bool `cbor:"6,keyasint,omitempty"`
}

// A DistinctAuthor is a linked author whom a moderator has marked as another person.
type DistinctAuthor struct {
	Author ID     `cbor:"1,keyasint"`
	Space  string `cbor:"2,keyasint,omitempty"` // where the mark applies; empty means everywhere
}

// IsDistinct reports whether another author is marked as another person in a space.
func (a *AuthorLinks) IsDistinct(other ID, space string) bool {
	for _, d := range a.Distinct {
		if d.Author == other && (d.Space == FirstSpace || d.Space == space) {
			return true
		}
	}
	return false
}

// EvAuthorLinksChanged is emitted by the tickets service.
const EvAuthorLinksChanged EventType = 500

// AuthorLinksChanged carries all of an author's links after a change.
type AuthorLinksChanged struct {
	Links AuthorLinks `cbor:"1,keyasint"`
}

// Header implements [EventData].
func (e AuthorLinksChanged) Header() (EventType, ID, ID, uint32) {
	return EvAuthorLinksChanged, e.Links.Author, e.Links.Author, 0
}

// LinkCounts are what rules know about the other authors who share a newcomer's links. The network counts describe
// one of the newcomer's networks.
type LinkCounts struct {
	Counted bool `cbor:"1,keyasint,omitempty"` // false for established authors
	// Household says that the network is known and not shared. Otherwise NetworkBanned is unknown.
	Household    bool `cbor:"2,keyasint,omitempty"`
	NetworkKnown bool `cbor:"3,keyasint,omitempty"`
	// The next three count authors with an active ban or mute.
	MailboxBanned uint8 `cbor:"4,keyasint,omitempty"`
	NetworkBanned uint8 `cbor:"5,keyasint,omitempty"`
	KeyBanned     uint8 `cbor:"6,keyasint,omitempty"`

	NetworkNewcomers   uint8 `cbor:"7,keyasint,omitempty"` // in the last 24 hours
	NetworkEstablished uint8 `cbor:"8,keyasint,omitempty"` // without a ban or mute
	// Hold says that the site's settings hold the item because of these links.
	Hold bool `cbor:"9,keyasint,omitempty"`
}

// HeldByLinks reports whether the item's author is a newcomer who is linked to an active ban. It needs the item's
// Counts.
func (it *Item) HeldByLinks() bool {
	return it.Signals != nil && it.Signals.Links.Hold && it.Counts.Approved < EstablishedAfter
}

// A LinkMatch is one author's use of a link. At is zero for an account's current mailbox.
type LinkMatch struct {
	Author    ID
	Kind      LinkKind
	Space     string
	At, Since time.Time
	Deleted   bool // see [AuthorLinks.Deleted]
}

// MarkDistinct marks another author as another person, or with Undo removes that mark.
type MarkDistinct struct {
	Meta   `cbor:"1,keyasint"`
	Author ID             `cbor:"2,keyasint"`
	Other  DistinctAuthor `cbor:"3,keyasint"`
	Undo   bool           `cbor:"4,keyasint,omitempty"`
}

// AuthorLinkService stores links. The caller checks permissions.
type AuthorLinkService interface {
	// RecordLinks adds links to those that the authors have, or renews them.
	RecordLinks(ctx context.Context, authors []AuthorLinks) error
	// AuthorLinks returns the zero value for an author without any.
	AuthorLinks(ctx context.Context, author ID) (AuthorLinks, error)
	MarkDistinct(ctx context.Context, c MarkDistinct) error
}

// AuthorLinkQuery reads links from this node's read model.
type AuthorLinkQuery interface {
	// LinkMatches returns a bounded number of the uses of each link, including expired ones.
	LinkMatches(ctx context.Context, links []AuthorLink) ([]LinkMatch, error)
	// LinksOf is [AuthorLinkService.AuthorLinks] without the external ID. The caller must not modify the result.
	LinksOf(ctx context.Context, author ID) (AuthorLinks, error)
}

// NetworkKeySource provides the keys with which networks are hashed.
type NetworkKeySource interface {
	// NetworkKeys returns the current key, and then the previous one if links under it may still exist.
	NetworkKeys(ctx context.Context) ([][]byte, error)
}
