package rule

import "encoding/json"

// An Image holds the facts about one of an item's images. Rules never see pixels.
type Image struct {
	SHA256  string // of the file, in hexadecimal; empty if unknown
	PDQ     string // the perceptual hash, in hexadecimal; empty if unknown
	Quality int    // of PDQ, from 0 to 100

	// These are zero if a Moderation API call sent only hashes.
	Width, Height, Bytes int
	Format               string // jpeg, png, gif or webp
	Animated             bool   // only the first frame was hashed

	Matches []ImageMatch // the closest entry of each hash list that matched
}

// An ImageMatch says that an image is in a hash list.
type ImageMatch struct {
	List     string
	Exact    bool // the SHA-256 digest is equal; otherwise this is a near match
	Distance int  // of the PDQ hashes, from 0 to 31 bits; 0 for an exact match
}

// Images returns the item's images. It requires the field "images".
func Images() (all []Image) {
	_ = json.Unmarshal(grow(func(buf []byte) int32 { return hostField(images, buf) }), &all)
	return all
}
