package domain

import (
	"context"
	"encoding/hex"
	"slices"
	"strconv"
	"time"
)

// Limits of hash lists. Their number, versions and descriptions are limited like named lists.
const (
	MaxSpaceHashes  = 2_000_000 // in all lists of a space
	MaxServerHashes = 5_000_000 // in all server-wide lists
)

// BlockList is the name of the hash list to which [HashListService.BlockImage] adds. It applies only to its own space,
// even if that is the default space, whose other lists are server-wide.
const BlockList = "blocked-images"

// ServerBlockList is the name of the server-wide hash list of the images that are blocked in all spaces.
const ServerBlockList = "blocked-images-everywhere"

// IsBlockList reports whether blocking an image adds to the hash list with this name.
func IsBlockList(name string) bool { return name == BlockList || name == ServerBlockList }

// A HashType is the algorithm of an [ImageHash].
type HashType uint8

const (
	HashPDQ    HashType = iota // finds near matches
	HashSHA256                 // finds exact matches
)

func (t HashType) String() string { return [...]string{"pdq", "sha256"}[t&1] }

// An ImageHash is an entry of a hash list.
type ImageHash struct {
	Type  HashType `cbor:"1,keyasint,omitempty"`
	Value [32]byte `cbor:"2,keyasint"`
}

// String returns the hash as a line of ThreatExchange's text format, such as "pdq f8f8…".
func (h ImageHash) String() string { return h.Type.String() + " " + hex.EncodeToString(h.Value[:]) }

// Hashes returns the entries that make a list match the image. A PDQ hash of low quality is left out.
func (img *Image) Hashes() (all []ImageHash) {
	if !img.PDQ.IsZero() && img.Quality >= PDQMinQuality {
		all = append(all, ImageHash{HashPDQ, img.PDQ})
	}
	for _, d := range [...]Digest{img.SHA256, img.CopySHA256} {
		if h := (ImageHash{HashSHA256, d}); !d.IsZero() && !slices.Contains(all, h) {
			all = append(all, h)
		}
	}
	return all
}

// A HashListAction says what a match in a list does without any rule. Rules see the match in every case.
type HashListAction uint8

const (
	HashListReject HashListAction = iota // an exact match rejects, and a near match holds
	HashListHold                         // every match holds
	HashListNone                         // only rules act on a match
)

var hashListActionNames = [...]string{"reject", "hold", "none"}

func (a HashListAction) String() string { return hashListActionNames[min(a, HashListNone)] }

// MarshalText returns the action's name.
func (a HashListAction) MarshalText() ([]byte, error) { return []byte(a.String()), nil }

// UnmarshalText reads an action's name. Anything else is Invalid.
func (a *HashListAction) UnmarshalText(text []byte) error {
	i := slices.Index(hashListActionNames[:], string(text))
	if i < 0 {
		return InvalidField("action", "The action must be reject, hold or none.")
	}
	*a = HashListAction(i)
	return nil
}

// HashListSettings are what staff choose about a hash list besides its entries.
type HashListSettings struct {
	Description string         `cbor:"1,keyasint,omitempty"`
	Action      HashListAction `cbor:"2,keyasint,omitempty"`
	// Restricted makes the server refuse every match. Only operators can change such a list, and nobody can read its
	// entries. It is set when the list is created.
	Restricted bool `cbor:"3,keyasint,omitempty"`
}

// A HashList is a set of image hashes.
type HashList struct {
	ID               ID     `cbor:"1,keyasint"` // differs from that of a deleted list with the same name
	Name             string `cbor:"2,keyasint"`
	Space            string `cbor:"3,keyasint,omitempty"` // empty for a server-wide list
	HashListSettings `cbor:"4,keyasint"`
	HashListVersion  `cbor:"5,keyasint"`

	Versions []HashListVersion `cbor:"6,keyasint,omitempty"` // newest first, including the current one
}

// CheckChange returns Forbidden unless a principal who acts in a space may change or delete the list.
func (l *HashList) CheckChange(by Principal, space string) error {
	switch {
	case !by.Moderates(space):
		return Errorf(Forbidden, "Only a moderator can change lists.")
	case l.Space != space:
		return Errorf(Forbidden, "A server-wide list cannot be changed from a space.")
	case l.Restricted && !by.Operates(space):
		return Errorf(Forbidden, "Only an operator can change a restricted list.")
	}
	return nil
}

// A HashListVersion describes one change of a hash list. It names neither an image's author nor its item.
type HashListVersion struct {
	Version uint64    `cbor:"1,keyasint"` // from 1; the list's ETag
	Count   int       `cbor:"2,keyasint,omitempty"`
	Added   int       `cbor:"3,keyasint,omitempty"`
	Removed int       `cbor:"4,keyasint,omitempty"`
	By      ID        `cbor:"5,keyasint,omitzero"` // the moderator
	At      time.Time `cbor:"6,keyasint"`
}

// SaveHashList creates an empty hash list, or changes the settings of one.
type SaveHashList struct {
	Meta             `cbor:"1,keyasint"`
	By               Principal `cbor:"2,keyasint"`
	Space            string    `cbor:"3,keyasint,omitempty"`
	Name             string    `cbor:"4,keyasint"`
	HashListSettings `cbor:"5,keyasint"`
	IfMatch          uint64 `cbor:"6,keyasint"` // the current version, 0 for a new list, or AnyMatch
}

// Validate returns Invalid with every bad field.
func (c *SaveHashList) Validate() error {
	var f Fields
	if !ValidPluginName(c.Name) {
		f.Add("name", "Use up to 40 lowercase letters, digits and hyphens, starting with a letter, such as scam-images.")
	}
	if c.Description != "" {
		checkText(&f, "description", c.Description, MaxListDescription, false)
	}
	if c.Restricted && c.Action != HashListReject {
		f.Add("action", "A restricted list refuses every match, so its action must be reject.")
	}
	if c.Restricted && IsBlockList(c.Name) {
		f.Add("restricted", "Moderators add to the list %s, so it cannot be restricted.", c.Name)
	}
	return f.Err()
}

// HashMode says what [ChangeHashes] does with its hashes.
type HashMode string

const (
	AddHashes     HashMode = "add"
	RemoveHashes  HashMode = "remove"
	ReplaceHashes HashMode = "replace"
)

// ChangeHashes changes the entries of a hash list atomically.
type ChangeHashes struct {
	Meta
	By      Principal
	Space   string
	Name    string
	Mode    HashMode
	Hashes  []ImageHash
	Restore uint64 // if set, the entries of this version replace the current ones, and Mode and Hashes are ignored
	IfMatch uint64 // the current version, or AnyMatch
}

// ChangedHashes is the result of [ChangeHashes]. A change without effect makes no new version.
type ChangedHashes struct {
	List           HashList
	Added, Removed int
}

// DeleteHashList deletes a hash list with all its versions.
type DeleteHashList struct {
	Meta    `cbor:"1,keyasint"`
	By      Principal `cbor:"2,keyasint"`
	Space   string    `cbor:"3,keyasint,omitempty"`
	Name    string    `cbor:"4,keyasint"`
	IfMatch uint64    `cbor:"5,keyasint"` // the current version, or AnyMatch
}

// BlockImage adds an image's [Image.Hashes] to a space's [BlockList], or takes that addition back.
type BlockImage struct {
	Meta   // without an ID, the change carries no audit record
	By     Principal
	Space  string
	Action ID    // identifies the addition
	Image  Image // not needed to take it back
	// Everywhere selects the [ServerBlockList]. Space must be the default space.
	Everywhere bool
}

// HashListService manages hash lists. When a change has returned, the next [ImageMatcher.MatchImages] on any node sees
// it.
type HashListService interface {
	// HashLists returns the lists that apply to a space, its own and the server's, by name and without Versions.
	HashLists(ctx context.Context, space string) ([]HashList, error)
	// HashList returns one of those lists, or NotFound. If two have the name, it returns the space's own.
	HashList(ctx context.Context, space, name string) (HashList, error)
	// HashListCapacity returns how many hashes a list can have, given the other lists and this node's memory.
	HashListCapacity(list *HashList) int
	// Hashes returns the sorted entries of one of a list's Versions. It is Forbidden for a restricted list.
	Hashes(ctx context.Context, list *HashList, version uint64) ([]ImageHash, error)
	SaveHashList(ctx context.Context, c SaveHashList) (HashList, error)
	ChangeHashes(ctx context.Context, c ChangeHashes) (ChangedHashes, error)
	DeleteHashList(ctx context.Context, c DeleteHashList) error
	// BlockImage creates the block list on first use. Repeating an action changes nothing.
	BlockImage(ctx context.Context, c BlockImage) error
	// UnblockImage removes what an action added, except hashes that another action or an import has listed too. It
	// ignores an action that the list does not have.
	UnblockImage(ctx context.Context, c BlockImage) error
}

func (c *SaveHashList) auditFacts(ID) auditFacts {
	return auditFacts{
		noun:    "hash_list",
		verb:    "save",
		target:  c.Name,
		details: []string{"action", c.Action.String(), "restricted", auditValue(c.Restricted)},
	}
}

func (c *DeleteHashList) auditFacts(ID) auditFacts {
	return auditFacts{noun: "hash_list", verb: "delete", target: c.Name}
}

func (l HashList) auditFacts(ID) auditFacts {
	return auditFacts{
		noun:   "hash_list",
		target: l.Name,
		details: []string{"version", strconv.FormatUint(l.Version, 10),
			"added", auditValue(l.Added), "removed", auditValue(l.Removed)},
	}
}
