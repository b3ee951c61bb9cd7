package export

import (
	"context"
	"slices"
	"strings"

	"ticketing/api"
)

// loadImages reads a record's images just before it is written, so that a page of records holds no files.
func (e *exporter) loadImages(r *api.Record) error {
	refs := r.ImageRefs()
	for i, img := range refs {
		if j := slices.IndexFunc(refs[:i], func(other *api.RecordImage) bool { return other.ID == img.ID }); j >= 0 {
			img.SHA256 = refs[j].SHA256
			img.MediaType = refs[j].MediaType
			continue
		}
		_, err := step(func(ctx context.Context) (any, error) { return nil, e.g.LoadRecordImage(ctx, img) })
		if err != nil {
			return err
		}
	}
	if r.Picture != nil && r.Picture.Data == nil {
		r.Picture = nil
	}
	return nil
}

// textWithout returns the text for a revision that loses its images. Content needs a text or an image, and leaving it
// out would lose its replies.
func textWithout(images []api.RecordImage, text string) string {
	if len(images) > 0 && strings.TrimSpace(text) == "" {
		return "[image]"
	}
	return text
}
