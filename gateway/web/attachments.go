package web

import (
	"cmp"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/translation"
	"ticketing/internal/text/markdown"
)

// maxShownHeight keeps a tall image from filling the screen, in CSS pixels.
const maxShownHeight = 480

// Thumbnails describes a revision's images for a page, with the width and height at which it shows their thumbnails.
func Thumbnails(author domain.Author, images *domain.Images) []api.Attachment {
	all := edge.AttachmentsOf(&author, images).All()
	for i := range all {
		width, height := api.FitImage(all[i].Width, all[i].Height, api.ThumbnailSide)
		if height > maxShownHeight {
			width, height = max(1, width*maxShownHeight/height), maxShownHeight
		}
		all[i].Width, all[i].Height = width, height
	}
	return all
}

// summary returns an item's plain text and alt texts, for lists that show no images. It is never empty if there is an
// image.
func summary(l *translation.Language, item *domain.Content, text string) string {
	text = markdown.Plain(item.Format, text)
	if item.Images == nil {
		return text
	}
	return cmp.Or(strings.TrimSpace(text+item.Images.AltText()), l.Say("An image without a description."))
}
