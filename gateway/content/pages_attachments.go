package content

import (
	"cmp"
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// imageFields is the data of a composer's images.
type imageFields struct {
	List      []api.AttachmentRef
	CanUpload bool
	Blurred   bool   // a moderator edits someone else's content
	Space     string // of the uploads, unless the form has a field for it
}

// Shown reports whether the composer has the fields, in which case its text is optional.
func (f imageFields) Shown() bool { return f.CanUpload || len(f.List) > 0 }

// Empty returns the fields of another composer on the same page.
func (f imageFields) Empty() imageFields { return imageFields{CanUpload: f.CanUpload, Space: f.Space} }

func newImageFields(c *edge.Call, refs *api.AttachmentRefs) imageFields {
	return imageFields{
		List:      refs.All(),
		CanUpload: c.OffersImageUploads(c.Space),
		Space:     cmp.Or(c.Slug(), edge.FirstSpaceName),
	}
}

// assets adds what the fields need to a page's assets.
func (f imageFields) assets(others []string) []string {
	if f.Shown() {
		return append(others, "attachments.css", "attachments.js")
	}
	return others
}

// anyOffersUploads reports whether the caller can upload images in one of a picker's spaces.
func anyOffersUploads(c *edge.Call) (bool, error) {
	picker, err := pickSpaces(c, func(s *domain.Space) bool { return c.MayStartThread(s) && c.OffersImageUploads(s) })
	return err == nil && len(picker.Options) > 0, err
}

func refsOf(images *domain.Images) *api.AttachmentRefs {
	var refs api.AttachmentRefs
	for _, image := range images.All() {
		refs = append(refs, api.AttachmentRef{ID: image.Upload, Alt: image.Alt})
	}
	return &refs
}

// formImages returns the images that a composer lists, followed by the files that it sent, which it stores. The list is
// valid despite an error, so that the form can be shown again with every image that was accepted. It is nil if the
// form has no fields for images.
func formImages(c *edge.Call, f *edge.Form) (*api.AttachmentRefs, error) {
	if !f.Values.Has("images") {
		return nil, nil
	}
	var refs api.AttachmentRefs
	for _, text := range f.Values["image"] {
		if id, err := domain.ParseID(text); err == nil && !slices.Contains(f.Values["remove"], text) {
			refs = append(refs, api.AttachmentRef{ID: id, Alt: f.Get("alt." + text)})
		}
	}

	// Continue after a failed upload, so that the form keeps the other images when it is shown again.
	var failure error
	for _, file := range f.Images {
		if len(refs) >= domain.MaxImages {
			return &refs, domain.InvalidField("images", "You can attach at most %d images.", domain.MaxImages)
		}
		image, err := c.StoreImage(c.FreshMeta(), file, domain.ImageUse{})
		failure = cmp.Or(failure, edge.ImageFault("images", err))
		if err == nil {
			refs = append(refs, api.AttachmentRef{ID: image.Upload})
		}
	}
	return &refs, failure
}

// onlyUploads reports whether a composer was sent with its Upload button, and is to be shown again. The browser keeps
// its draft.
func onlyUploads(c *edge.Call, f *edge.Form) bool {
	if f.Get("upload") == "" {
		return false
	}
	c.Sent = nil
	return true
}
