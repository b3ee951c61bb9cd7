package web

import (
	"cmp"
	"net/url"
	"strconv"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// BlockImagePath is the page that blocks an image.
const BlockImagePath = "/moderation/investigate/image"

// A StaffImage is an image in the template "staffimages". The page has only its blurred preview. The image itself is
// loaded by staff_images.js, or without JavaScript by a page of its own.
type StaffImage struct {
	api.ReviewImage
	Number   int    // its position in the item, from 1
	BlockURL string // empty if the page does not offer to block it
	// MarkedAlt is Alt with the matches of rules, on pages that know them.
	MarkedAlt []Piece
}

// IsLong reports whether the image is taller than a phone's screen, and so unreadable if it must fit into the window.
func (s StaffImage) IsLong() bool { return 2*s.Height > 5*s.Width }

// Size returns the size of the file as it was sent.
func (s StaffImage) Size() string {
	if s.Bytes < 1_000_000 {
		return strconv.Itoa(max(s.Bytes/1000, 1)) + " kB"
	}
	return strconv.FormatFloat(float64(s.Bytes)/1e6, 'f', 1, 64) + " MB"
}

// StaffImages prepares the images of an item in a space.
func StaffImages(space string, images []domain.Image) []StaffImage {
	return staffImagesOf(space, api.ReviewImagesOf(images))
}

func staffImagesOf(space string, images []api.ReviewImage) (all []StaffImage) {
	for i, img := range images {
		one := StaffImage{ReviewImage: img, Number: i + 1}
		if h := img.Hashes; h != nil && (h.SHA256 != "" || h.Quality >= domain.PDQMinQuality) {
			one.BlockURL = BlockImageURL(space, h)
		}
		all = append(all, one)
	}
	return all
}

// TicketImages returns the images of the revision that a ticket is about. A report is about what readers see.
func TicketImages(t *domain.Ticket, item domain.SearchHit) []domain.Image {
	var content domain.Content
	switch {
	case item.Post != nil:
		content = item.Post.Content
		content.HideErased(item.Post.Author)
	case item.Comment != nil:
		content = item.Comment.Content
		content.HideErased(item.Comment.Author)
	default:
		return nil
	}
	if t.Kind == domain.TicketReport && content.Visible() && content.ShownRev != content.Rev {
		return content.ShownImages.All()
	}
	return content.Images.All()
}

// BlockImageURL returns the page that blocks an image in a space. The URL has the hashes, so it also works for an image
// that the server does not store.
func BlockImageURL(space string, h *api.ImageHashes) string {
	q := url.Values{}
	add := func(name, value string) {
		if value != "" {
			q.Set(name, value)
		}
	}
	add("space", space)
	add("sha256", h.SHA256)
	add("copy", h.CopySHA256)
	if !h.PDQ.IsZero() {
		hashes := []string{h.PDQ.String()}
		for _, variant := range h.Variants {
			hashes = append(hashes, variant.String())
		}
		add("pdq", strings.Join(hashes, "."))
		add("quality", strconv.Itoa(h.Quality))
	}
	return BlockImagePath + "?" + q.Encode()
}

// ImageHashesIn reads the hashes in a URL from [BlockImageURL]. It checks only the syntax of the PDQ hashes.
func ImageHashesIn(c *edge.Call) (h *api.ImageHashes, err error) {
	get := func(name string) string {
		value, bad := c.Query(name)
		err = cmp.Or(err, bad)
		return value
	}
	h = &api.ImageHashes{SHA256: get("sha256"), CopySHA256: get("copy")}
	h.Quality, _ = strconv.Atoi(get("quality")) // without a quality, the PDQ hash does not count
	for i, digits := range strings.FieldsFunc(get("pdq"), func(r rune) bool { return r == '.' }) {
		var hash domain.PDQ
		err = cmp.Or(err, hash.UnmarshalText([]byte(digits)))
		if i == 0 {
			h.PDQ = hash
		} else {
			h.Variants = append(h.Variants, hash)
		}
	}
	return h, err
}
