package web

import (
	"cmp"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/translation"
)

// maxShownHeight keeps a tall image from filling the screen, in CSS pixels.
const maxShownHeight = 480

// Thumbnails describes a revision's images for a page, with the width and height at which it shows their thumbnails.
func Thumbnails(author domain.Author, images *domain.Images) []api.Attachment {
	all := edge.AttachmentsOf(&author, images).All()
	for i := range all {
		width, height := api.FitImage(all[i].Width, all[i].Height, api.ThumbnailSide)
		if height > maxShownHeight {
			width = max(1, width*maxShownHeight/height)
			height = maxShownHeight
		}
		all[i].Width, all[i].Height = width, height
	}
	return all
}

// withAltText appends the alt texts to an item's plain text, for lists that show no images. The result is never empty if
// there is an image.
func withAltText(l *translation.Language, images *domain.Images, text string) string {
	if images == nil {
		return text
	}
	return cmp.Or(strings.TrimSpace(text+images.AltText()), l.Say("An image without a description."))
}
