package domain

import "encoding/hex"

// A RuleImage is an image as rules read it in the field images, and as their tests describe it.
type RuleImage struct {
	SHA256   RuleImageDigest  `json:"sha256,omitzero"`
	PDQ      PDQ              `json:"pdq,omitzero"`
	Quality  uint8            `json:"quality"`
	Width    uint32           `json:"width"`
	Height   uint32           `json:"height"`
	Bytes    uint32           `json:"bytes"`
	Format   string           `json:"format,omitzero"`
	Animated bool             `json:"animated"`
	Matches  []RuleImageMatch `json:"matches"`
}

// A RuleImageDigest is a SHA-256 digest that is written like an entry of a hash list, without the prefix of a [Digest].
type RuleImageDigest Digest

// MarshalText returns 64 hexadecimal digits.
func (d RuleImageDigest) MarshalText() ([]byte, error) { return hex.AppendEncode(nil, d[:]), nil }

// UnmarshalText reads 64 hexadecimal digits. Anything else is Invalid.
func (d *RuleImageDigest) UnmarshalText(text []byte) error {
	if (*PDQ)(d).UnmarshalText(text) != nil {
		return Errorf(Invalid, "A SHA-256 digest must be 64 hexadecimal digits.")
	}
	return nil
}

// A RuleImageMatch is an [ImageMatch] as rules read it.
type RuleImageMatch struct {
	List     string `json:"list"`
	Exact    bool   `json:"exact"`
	Distance uint8  `json:"distance"` // 0 for an exact match
}

// RuleImagesOf returns what rules may know about some images.
func RuleImagesOf(images []Image) (all []RuleImage) {
	for i := range images {
		img := &images[i]
		r := RuleImage{
			SHA256:   RuleImageDigest(img.SHA256),
			PDQ:      img.PDQ,
			Quality:  img.Quality,
			Width:    img.Width,
			Height:   img.Height,
			Bytes:    img.Bytes,
			Format:   img.Format,
			Animated: img.Animated,
			Matches:  []RuleImageMatch{},
		}
		for _, m := range img.Matches {
			r.Matches = append(r.Matches, RuleImageMatch{m.List, m.Exact, m.Distance})
		}
		all = append(all, r)
	}
	return all
}

// ImagesOf reverses [RuleImagesOf].
func ImagesOf(images []RuleImage) (all []Image) {
	for _, r := range images {
		img := Image{
			SHA256:   Digest(r.SHA256),
			PDQ:      r.PDQ,
			Quality:  r.Quality,
			Width:    r.Width,
			Height:   r.Height,
			Bytes:    r.Bytes,
			Format:   r.Format,
			Animated: r.Animated,
		}
		for _, m := range r.Matches {
			img.Matches = append(img.Matches, ImageMatch{List: m.List, Exact: m.Exact, Distance: m.Distance})
		}
		all = append(all, img)
	}
	return all
}
