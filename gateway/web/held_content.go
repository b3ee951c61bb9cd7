package web

import (
	"strings"

	"ticketing/domain"
	"ticketing/internal/text/markdown"
)

// rowTextBytes is the longest text that a row shows in full. Longer content is decided on its ticket.
const rowTextBytes = 1500

// HeldText returns the text that a row shows of held content, and the revision that Approve and Reject in that row
// decide. The revision is 0 if the text is shortened or there are images, because nobody should approve content that
// they have not seen.
func HeldText(item domain.SearchHit) (text string, revision uint32) {
	var images *domain.Images
	if p := item.Post; p != nil {
		text, revision = strings.TrimSuffix(p.Title+" — "+markdown.Readable(p.Format, p.Body), " — "), p.Rev
		images = p.Images
	} else if m := item.Comment; m != nil {
		text, revision, images = markdown.Readable(m.Format, m.Text), m.Rev, m.Images
	}
	if len(images.All()) > 0 {
		return Excerpt(strings.TrimSpace(text + images.AltText())), 0
	}
	if len(text) > rowTextBytes {
		return Excerpt(text), 0
	}
	return text, revision
}
