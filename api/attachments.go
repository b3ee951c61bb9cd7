package api

import (
	"strings"

	"ticketing/domain"
)

// An Attachment is an uploaded image. Its hashes and list matches are never included.
type Attachment struct {
	ID  domain.ID `json:"id"`
	Alt string    `json:"alt,omitempty"`
	// Width and Height are those of the file at URL, in pixels.
	Width  int `json:"width"`
	Height int `json:"height"`
	// URL and ThumbnailURL are relative to the server, except in an [EmbedThread].
	URL          string `json:"url"`
	ThumbnailURL string `json:"thumbnailUrl"`
	// Animated reports that the uploaded file had more frames than the first, which is the only one that was kept.
	Animated bool `json:"animated,omitzero"`
}

// Attachments are the images of a post or comment.
type Attachments []Attachment

// All returns the images. The receiver may be nil.
func (a *Attachments) All() []Attachment {
	if a == nil {
		return nil
	}
	return *a
}

// An AttachmentRef attaches an upload to a post or comment.
type AttachmentRef struct {
	ID  domain.ID `json:"id"`
	Alt string    `json:"alt,omitempty"`
}

// AttachmentRefs are used by pointer. In an edit, nil keeps the current images and an empty list removes them.
type AttachmentRefs []AttachmentRef

// All returns the references. The receiver may be nil.
func (r *AttachmentRefs) All() []AttachmentRef {
	if r == nil {
		return nil
	}
	return *r
}

// Images returns the uploads and their trimmed alt texts, without any facts. It returns nil if there are none.
func (r *AttachmentRefs) Images() *domain.Images {
	var images []domain.Image
	for _, ref := range r.All() {
		images = append(images, domain.Image{Upload: ref.ID, Alt: strings.TrimSpace(ref.Alt)})
	}
	return domain.NewImages(images)
}

// ImageSizeNames are the last segments of [ImagePath], by [domain.ImageSize].
func ImageSizeNames() [domain.ImageSizes]string { return [...]string{"full", "thumbnail", "blurred"} }

// ImagePath returns the path of one of an upload's files. It serves the callers who may see the image's post, comment
// or profile.
func ImagePath(upload domain.ID, size domain.ImageSize) string {
	return "/images/" + upload.String() + "/" + ImageSizeNames()[size]
}

// AttachmentOf describes an upload.
func AttachmentOf(image *domain.Image) Attachment {
	width := int(image.CopyWidth)
	height := int(image.CopyHeight)
	if width == 0 {
		width, height = FitImage(int(image.Width), int(image.Height), FullImageSide)
	}
	return Attachment{
		ID:           image.Upload,
		Alt:          image.Alt,
		Width:        width,
		Height:       height,
		Animated:     image.Animated,
		URL:          ImagePath(image.Upload, domain.ImageFull),
		ThumbnailURL: ImagePath(image.Upload, domain.ImageThumbnail),
	}
}

// AttachmentsOf describes the images of a revision. It returns nil if there are none.
func AttachmentsOf(images *domain.Images) *Attachments {
	if len(images.All()) == 0 {
		return nil
	}
	out := make(Attachments, len(images.List))
	for i := range out {
		out[i] = AttachmentOf(&images.List[i])
	}
	return &out
}

// The longest sides of the files that the server stores, in pixels.
const (
	FullImageSide = 2048 // in earlier releases; now the limit is the area of a square of this size
	ThumbnailSide = 640
)

// FitImage returns the size of an image after the server has scaled it down to a longest side.
func FitImage(width, height, side int) (int, int) {
	longest := max(width, height)
	if longest <= side {
		return width, height
	}
	return max(1, (width*side+longest/2)/longest), max(1, (height*side+longest/2)/longest)
}
