package api

import "ticketing/domain"

// RecordImage is an image in an export.
type RecordImage struct {
	ID  domain.ID `json:"id,omitzero"` // of the upload
	Alt string    `json:"alt,omitempty"`
	// SHA256 is that of the file as it was uploaded, which the server has discarded.
	SHA256    domain.Digest `json:"sha256,omitzero"`
	MediaType string        `json:"mediaType,omitempty"`
	// Data is the server's full-size copy. It is omitted if the record has had the image before, if the image was
	// deleted with its account, or if it matches a restricted list.
	Data []byte `json:"data,omitempty"`
}

// RecordImagesOf returns references to images, without their data.
func RecordImagesOf(images *domain.Images) (all []RecordImage) {
	for _, img := range images.All() {
		all = append(all, RecordImage{ID: img.Upload, Alt: img.Alt})
	}
	return all
}

// ImageRefs returns all images of a record, those of the current revision first.
func (r *Record) ImageRefs() (refs []*RecordImage) {
	for _, list := range [][]RecordImage{r.Images, r.PublishedImages} {
		for i := range list {
			refs = append(refs, &list[i])
		}
	}
	if r.Picture != nil {
		refs = append(refs, r.Picture)
	}
	return refs
}
