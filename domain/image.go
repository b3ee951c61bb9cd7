package domain

import (
	"context"
	"encoding/binary"
	"encoding/hex"
	"math/bits"
)

// Limits of images.
const (
	MaxImages      = 4          // for one post, comment or Moderation API item
	MaxImageBytes  = 10 << 20   // of a file
	MaxImagePixels = 25_000_000 // width times height
	MaxImageSide   = 16_384     // pixels
	MaxImageAlt    = 1_000      // characters
)

// The thresholds that the README of Meta's PDQ recommends.
const (
	PDQMatchDistance = 31 // hashes that differ in at most this many bits are a near match
	PDQMinQuality    = 50 // a hash of a lower quality describes a featureless image, and never matches
)

// PDQ is Meta's 256-bit perceptual image hash. The first byte holds bits 255 to 248, so that the hexadecimal form is
// that of ThreatExchange.
type PDQ [32]byte

func (h PDQ) String() string { return hex.EncodeToString(h[:]) }

// IsZero reports whether there is no hash.
func (h PDQ) IsZero() bool { return h == PDQ{} }

// MarshalText returns 64 hexadecimal digits.
func (h PDQ) MarshalText() ([]byte, error) { return []byte(h.String()), nil }

// UnmarshalText reads 64 hexadecimal digits in either case. Anything else is Invalid.
func (h *PDQ) UnmarshalText(text []byte) error {
	var raw PDQ
	if len(text) == 2*len(raw) {
		if _, err := hex.Decode(raw[:], text); err == nil {
			*h = raw
			return nil
		}
	}
	return Errorf(Invalid, "A PDQ hash must be 64 hexadecimal digits.")
}

// Distance returns the Hamming distance of two hashes.
func (h *PDQ) Distance(other *PDQ) (n int) {
	for i := 0; i < len(h); i += 8 {
		n += bits.OnesCount64(binary.LittleEndian.Uint64(h[i:]) ^ binary.LittleEndian.Uint64(other[i:]))
	}
	return n
}

// An Image holds the facts about an image, without its pixels. Rules see these facts, and the evidence stores them, so
// that a replay needs no file. The hashes and the matches are for staff and API callers, never for members.
type Image struct {
	Upload ID     `cbor:"1,keyasint,omitzero"` // zero if the server stores no copy
	Alt    string `cbor:"2,keyasint,omitempty"`

	SHA256     Digest `cbor:"3,keyasint,omitzero"`  // of the file as it was sent; zero if a caller sent only a PDQ hash
	CopySHA256 Digest `cbor:"4,keyasint,omitzero"`  // of the copy that the server serves
	PDQ        PDQ    `cbor:"5,keyasint,omitzero"`  // of the upright image
	Quality    uint8  `cbor:"6,keyasint,omitempty"` // of PDQ, from 0 to 100
	// Variants are the hashes of the seven other rotations and mirror images, of a transparent image on black and
	// without its alpha channel, and of the palette indexes or inks that ThreatExchange hashes.
	Variants []PDQ `cbor:"7,keyasint,omitempty"`

	// These describe the file as it was sent, turned upright. They are zero if a caller sent only hashes.
	Width    uint32 `cbor:"8,keyasint,omitempty"`
	Height   uint32 `cbor:"9,keyasint,omitempty"`
	Bytes    uint32 `cbor:"10,keyasint,omitempty"`
	Format   string `cbor:"11,keyasint,omitempty"` // jpeg, png, gif or webp
	Animated bool   `cbor:"12,keyasint,omitempty"` // only the first frame was hashed

	// These are the size of the copy that the server serves. They are zero for an upload from before format 8.
	CopyWidth  uint32 `cbor:"140,keyasint,omitempty"`
	CopyHeight uint32 `cbor:"141,keyasint,omitempty"`

	// Matches has the closest entry of each hash list that matched when the item was written.
	Matches []ImageMatch `cbor:"13,keyasint,omitempty"`
}

// Images are the images of one revision, in the author's order. A value is never modified after it was stored.
type Images struct {
	List []Image `cbor:"1,keyasint,omitempty"`
}

// NewImages returns nil for an empty list.
func NewImages(list []Image) *Images {
	if len(list) == 0 {
		return nil
	}
	return &Images{List: list}
}

// All returns the images. The receiver may be nil.
func (s *Images) All() []Image {
	if s == nil {
		return nil
	}
	return s.List
}

// Images returns the facts about the item's images.
func (it *Item) Images() []Image {
	if it.Signals == nil {
		return nil
	}
	return it.Signals.Images
}

// An ImageMatch says that an image is in a hash list.
type ImageMatch struct {
	List     string `cbor:"1,keyasint"`
	Space    string `cbor:"2,keyasint,omitempty"` // of the list; empty for a server-wide list
	Version  uint64 `cbor:"3,keyasint,omitempty"` // of the list
	Exact    bool   `cbor:"4,keyasint,omitempty"` // a SHA-256 is equal; otherwise this is a near match
	Distance uint8  `cbor:"5,keyasint,omitempty"` // of the PDQ hashes, in bits
	// Restricted says that the image must never be stored, shown, exported or sent to a model.
	Restricted bool           `cbor:"6,keyasint,omitempty"`
	Action     HashListAction `cbor:"230,keyasint,omitempty"` // of the list; see [ImageMatch.Effect]
}

// ImageMatcher looks images up in this node's copy of the hash lists.
type ImageMatcher interface {
	// MatchImages replaces the Matches of each image with those in the server-wide lists and in the space's lists.
	MatchImages(ctx context.Context, space string, images []Image) error
	// MatchRestrictedNow adds the matches in those restricted lists that this node can read without waiting. It
	// reports whether a restricted list may apply in the space.
	MatchRestrictedNow(space string, images []Image) bool
}
