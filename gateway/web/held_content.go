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
	var f domain.PublicFields
	if p := item.Post; p != nil {
		f = markdown.ReadableFields(p.Format, p.PublicFields())
		revision = p.Rev
	} else if m := item.Comment; m != nil {
		f = markdown.ReadableFields(m.Format, m.PublicFields())
		revision = m.Rev
	}
	var parts []string
	for _, field := range domain.AllPublicFields() {
		if values := field.Values(f); len(values) > 0 && field.Name == domain.FieldTags {
			parts = append(parts, "#"+strings.Join(values, " #"))
		} else {
			parts = append(parts, values...)
		}
	}
	if text = strings.Join(parts, " — "); len(f.Images.All()) > 0 || len(text) > rowTextBytes {
		return Excerpt(text), 0
	}
	return text, revision
}

// ItemID returns the ID of a post or comment.
func ItemID(item domain.SearchHit) domain.ID {
	if item.Post != nil {
		return item.Post.ID
	}
	return item.Comment.ID
}
