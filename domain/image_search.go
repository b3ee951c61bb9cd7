package domain

import "slices"

// MaxImageCopies is the number of distinct files that a search for an image reports.
const MaxImageCopies = 100

// Viewable reports whether the server has a copy that it may show to staff and send to a model.
func (img *Image) Viewable() bool { return !img.Upload.IsZero() && !img.IsRestricted() }

// Fingerprint identifies an image's file. It is the PDQ hash if the caller sent no SHA-256.
func (img *Image) Fingerprint() Digest {
	if img.SHA256.IsZero() {
		return Digest(img.PDQ)
	}
	return img.SHA256
}

// ImageHashes describe an image without its pixels, its author or its alt text. The fields are those of [Image].
type ImageHashes struct {
	SHA256     Digest `cbor:"1,keyasint,omitzero" json:"sha256,omitzero"`
	CopySHA256 Digest `cbor:"2,keyasint,omitzero" json:"copySha256,omitzero"`
	PDQ        PDQ    `cbor:"3,keyasint,omitzero" json:"pdq,omitzero"`
	Quality    uint8  `cbor:"4,keyasint,omitempty" json:"quality"`
	Variants   []PDQ  `cbor:"5,keyasint,omitempty" json:"variants,omitempty"`
}

// HashesOf returns an image's hashes.
func HashesOf(im *Image) ImageHashes {
	return ImageHashes{im.SHA256, im.CopySHA256, im.PDQ, im.Quality, im.Variants}
}

// Image returns an image that has only the hashes.
func (h *ImageHashes) Image() Image {
	return Image{SHA256: h.SHA256, CopySHA256: h.CopySHA256, PDQ: h.PDQ, Quality: h.Quality, Variants: h.Variants}
}

// Compare reports whether an image is the same file, or else a near match in any orientation.
func (h *ImageHashes) Compare(im *Image) (exact bool, distance int, ok bool) {
	for _, sum := range [...]Digest{h.SHA256, h.CopySHA256} {
		if !sum.IsZero() && (sum == im.SHA256 || sum == im.CopySHA256) {
			return true, 0, true
		}
	}

	if min(h.Quality, im.Quality) < PDQMinQuality || h.PDQ.IsZero() || im.PDQ.IsZero() {
		return false, 0, false
	}

	distance = h.PDQ.Distance(&im.PDQ)
	for i := range im.Variants {
		distance = min(distance, h.PDQ.Distance(&im.Variants[i]))
	}

	for i := range h.Variants { // an image that was sent as a hash has no variants of its own
		distance = min(distance, im.PDQ.Distance(&h.Variants[i]))
	}
	return false, distance, distance <= PDQMatchDistance
}

// An ImageSearch selects content that has a copy of an image.
type ImageSearch struct {
	ImageHashes `cbor:"1,keyasint"`
	// Different images can be near matches, so a search selects only those whose [Image.Fingerprint] a moderator has
	// confirmed in Near. A preview sets AnyNear instead.
	Near    []Digest `cbor:"2,keyasint,omitempty" json:"-"`
	AnyNear bool     `cbor:"3,keyasint,omitempty" json:"-"`
}

// Selects reports whether the search selects one of the images.
func (s *ImageSearch) Selects(images []Image) bool {
	for i := range images {
		exact, _, ok := s.Compare(&images[i])
		if exact || (ok && (s.AnyNear || slices.Contains(s.Near, images[i].Fingerprint()))) {
			return true
		}
	}
	return false
}

// ImageCopies are the matches of an [ImageSearch] that have the same file. All exact matches form one group.
type ImageCopies struct {
	Image    Image
	Exact    bool
	Distance int
	Items    uint64 // the number of items that a removal would change
	Example  InvestigationMatch
}
