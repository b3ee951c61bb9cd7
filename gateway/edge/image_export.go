package edge

import (
	"context"

	"ticketing/api"
	"ticketing/domain"
)

// LoadRecordImage completes an exported image, of which only the ID is known. It leaves an image without data that no
// longer exists, or that matches a restricted list by now.
func (g *Edge) LoadRecordImage(ctx context.Context, img *api.RecordImage) error {
	upload, err := g.Services.Images.ImageUpload(ctx, img.ID)
	facts := []domain.Image{upload.Image}
	if err == nil {
		err = g.Services.ImageMatcher.MatchImages(ctx, upload.Space, facts)
	}
	if err == nil && !facts[0].IsRestricted() {
		img.Data, err = g.Services.Images.ReadImage(ctx, &upload, domain.ImageFull)
	}
	if img.Data != nil {
		img.SHA256 = upload.Image.SHA256
		img.MediaType = upload.Files[domain.ImageFull].MediaType
	}
	if domain.KindOf(err) == domain.NotFound {
		return nil
	}
	return err
}
