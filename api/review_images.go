package api

import (
	"encoding/hex"

	"ticketing/domain"
)

// ImageHashes identify an image without its pixels. The SHA-256 hashes are 64 hexadecimal digits.
type ImageHashes struct {
	SHA256     string     `json:"sha256,omitempty"`     // of the file as it was sent
	CopySHA256 string     `json:"copySha256,omitempty"` // of the copy that the server serves
	PDQ        domain.PDQ `json:"pdq,omitzero"`
	Quality    int        `json:"quality,omitzero"` // of PDQ, from 0 to 100
	// Variants are the PDQ hashes of the other orientations.
	Variants []domain.PDQ `json:"variants,omitempty"`
}

// ImageHashesOf converts hashes to JSON.
func ImageHashesOf(h domain.ImageHashes) ImageHashes {
	digits := func(d domain.Digest) string {
		if d.IsZero() {
			return ""
		}
		return hex.EncodeToString(d[:])
	}
	return ImageHashes{digits(h.SHA256), digits(h.CopySHA256), h.PDQ, int(h.Quality), h.Variants}
}

// A ReviewImage is an image as staff see it. A restricted image has no ID, URLs or hashes.
type ReviewImage struct {
	// ID and the URLs are set if the server stores a copy. Show BlurredURL until the moderator asks for the image.
	ID         domain.ID `json:"id,omitzero"`
	URL        string    `json:"url,omitempty"`
	BlurredURL string    `json:"blurredUrl,omitempty"`
	Alt        string    `json:"alt,omitempty"`

	// These describe the file as it was sent. They are zero if a caller sent only hashes.
	Width    int    `json:"width,omitzero"`
	Height   int    `json:"height,omitzero"`
	Bytes    int    `json:"bytes,omitzero"`
	Format   string `json:"format,omitempty"`
	Animated bool   `json:"animated,omitzero"`

	Restricted bool               `json:"restricted,omitzero"`
	Hashes     *ImageHashes       `json:"hashes,omitzero"`
	Matches    []ReviewImageMatch `json:"matches,omitempty"` // when the content was written
}

type ReviewImages []ReviewImage

// All returns the images. The receiver may be nil.
func (r *ReviewImages) All() []ReviewImage {
	if r == nil {
		return nil
	}
	return *r
}

// A ReviewImageMatch is a hash list that an image matched.
type ReviewImageMatch struct {
	List     string `json:"list"`
	Exact    bool   `json:"exact"`
	Distance int    `json:"distance"` // in bits
}

// ReviewImagesOf converts images to JSON for staff.
func ReviewImagesOf(images []domain.Image) []ReviewImage {
	all := BlindImagesOf(images)
	for i := range all {
		if !all[i].Restricted {
			all[i].Hashes = new(ImageHashesOf(domain.HashesOf(&images[i])))
		}
		for _, m := range images[i].Matches {
			all[i].Matches = append(all[i].Matches, ReviewImageMatch{m.List, m.Exact, int(m.Distance)})
		}
	}
	return all
}

// BlindImagesOf leaves out the hashes and the matches, which would reveal the first decision to a second reviewer.
func BlindImagesOf(images []domain.Image) (all []ReviewImage) {
	for i := range images {
		img := &images[i]
		out := ReviewImage{
			Alt:        img.Alt,
			Width:      int(img.Width),
			Height:     int(img.Height),
			Bytes:      int(img.Bytes),
			Format:     img.Format,
			Animated:   img.Animated,
			Restricted: img.IsRestricted(),
		}
		if img.Viewable() {
			out.ID = img.Upload
			out.URL = ImagePath(img.Upload, domain.ImageFull)
			out.BlurredURL = ImagePath(img.Upload, domain.ImageBlurred)
		}
		all = append(all, out)
	}
	return all
}

// An ImageToBlock names an image, either by the ID of a stored image or by its hashes.
type ImageToBlock struct {
	ID     domain.ID    `json:"id,omitzero"`
	Hashes *ImageHashes `json:"hashes,omitzero"`
	// Everywhere selects all spaces, including future ones, instead of the request's. It needs a moderator of the whole
	// server, for whom it is the default in a request that names no space.
	Everywhere *bool `json:"everywhere,omitzero"`
}

// An ImageBlockPreview lists the content that blocking an image can remove.
type ImageBlockPreview struct {
	Copies   []ImageCopies                `json:"copies"` // closest first
	More     bool                         `json:"more"`   // there are further near matches
	Coverage domain.InvestigationCoverage `json:"coverage"`
}

// ImageCopies are the items that have one near match of an image, or all items that have the image itself.
type ImageCopies struct {
	Exact    bool `json:"exact"`
	Distance int  `json:"distance"` // in bits
	// Fingerprint confirms a near match in [NewImageBlock.Near].
	Fingerprint string                    `json:"fingerprint,omitempty"`
	Items       uint64                    `json:"items"`
	Image       ReviewImage               `json:"image"`
	Example     domain.InvestigationMatch `json:"example"`
}

// A NewImageBlock is the body of the request that blocks an image.
type NewImageBlock struct {
	ImageToBlock
	// Near has the fingerprints of the near matches to remove along with the exact copies.
	Near []string `json:"near,omitempty"`
	// Policy is the ID of the policy that the removals cite, and Reason is their message to the authors.
	Policy string `json:"policy,omitempty"`
	Reason string `json:"reason,omitempty"`
}
