package api

import (
	"encoding/hex"

	"ticketing/domain"
)

// JudgedImage is an image of a Moderation API item: either a file, or hashes that the caller has computed.
type JudgedImage struct {
	Data    []byte `json:"data,omitempty"`   // a JPEG, PNG, GIF or WebP file
	PDQ     string `json:"pdq,omitempty"`    // 64 hexadecimal digits
	Quality *int   `json:"quality,omitzero"` // from 0 to 100; required with PDQ
	SHA256  string `json:"sha256,omitempty"` // 64 hexadecimal digits
	Alt     string `json:"alt,omitempty"`    // a description, which rules read after the text
}

// ItemImage holds the facts about an item's image. It never has pixels or a URL.
type ItemImage struct {
	SHA256  string `json:"sha256,omitempty"`
	PDQ     string `json:"pdq,omitempty"`
	Quality int    `json:"quality"`
	Alt     string `json:"alt,omitempty"`

	// These are missing if the caller sent only hashes.
	Width    int    `json:"width,omitzero"`
	Height   int    `json:"height,omitzero"`
	Bytes    int    `json:"bytes,omitzero"`
	Format   string `json:"format,omitempty"`
	Animated bool   `json:"animated,omitzero"` // only the first frame was checked

	Matches []ItemImageMatch `json:"matches,omitempty"`
	// Stored means that moderators can see a copy. StorageError says why a copy that was due is missing.
	Stored       bool   `json:"stored,omitzero"`
	StorageError string `json:"storageError,omitempty"`
}

// ItemImageMatch says that an image is in a hash list. A match in a restricted list has no other field than Restricted.
type ItemImageMatch struct {
	List       string `json:"list,omitempty"`
	Exact      bool   `json:"exact,omitzero"`    // the SHA-256 is listed
	Distance   *int   `json:"distance,omitzero"` // of a near match, in bits
	Restricted bool   `json:"restricted,omitzero"`
}

// ItemImagesOf describes the images of external content, which may be nil.
func ItemImagesOf(images *domain.Images) (all []ItemImage) {
	for _, image := range images.All() {
		out := ItemImage{
			Quality:  int(image.Quality),
			Alt:      image.Alt,
			Width:    int(image.Width),
			Height:   int(image.Height),
			Bytes:    int(image.Bytes),
			Format:   image.Format,
			Animated: image.Animated,
			Stored:   !image.Upload.IsZero(),
		}
		if !image.SHA256.IsZero() {
			out.SHA256 = hex.EncodeToString(image.SHA256[:])
		}
		if !image.PDQ.IsZero() || image.Format != "" || out.SHA256 == "" {
			out.PDQ = image.PDQ.String()
		}
		for _, m := range image.Matches {
			match := ItemImageMatch{List: m.List, Exact: m.Exact}
			if m.Restricted {
				match = ItemImageMatch{Restricted: true}
			} else if !m.Exact {
				match.Distance = new(int(m.Distance))
			}
			out.Matches = append(out.Matches, match)
		}
		all = append(all, out)
	}
	return all
}
