package web

import (
	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// thumbnails describes a revision's images for a page, with the width and height of their thumbnails.
func thumbnails(author domain.Author, images *domain.Images) []api.Attachment {
	all := edge.AttachmentsOf(&author, images).All()
	for i := range all {
		all[i].Width, all[i].Height = api.FitImage(all[i].Width, all[i].Height, api.ThumbnailSide)
	}
	return all
}
