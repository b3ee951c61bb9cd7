package domain

import (
	"context"
	"io"
	"time"
)

// ImageSize selects one of the stored files of an upload.
type ImageSize uint8

const (
	ImageFull      ImageSize = iota // at most the area of 2,048 × 2,048 pixels
	ImageThumbnail                  // for threads and profile pictures
	ImageBlurred                    // a few pixels, for the review queue
)

// ImageSizes is the number of files that an upload has.
const ImageSizes = 3

// An ImageFile is an image that the server has encoded. It has no metadata except a color profile.
type ImageFile struct {
	MediaType string `cbor:"1,keyasint"` // image/jpeg or image/png
	Width     uint32 `cbor:"2,keyasint"`
	Height    uint32 `cbor:"3,keyasint"`
	Bytes     uint32 `cbor:"4,keyasint"`
	SHA256    Digest `cbor:"5,keyasint"`
	// Data never travels through Raft.
	Data []byte `cbor:"-"`
}

// ImageFiles are the files of an upload, by [ImageSize].
type ImageFiles [ImageSizes]ImageFile

// Bytes returns the size of all files.
func (f *ImageFiles) Bytes() (n int64) {
	for i := range f {
		n += int64(f[i].Bytes)
	}
	return n
}

// ImageDecoder decodes images in a pool that is bounded by pixels. A file that cannot be decoded, or that exceeds a
// limit, is Invalid or TooLarge, with a message that names the cause. A full pool is Unavailable.
type ImageDecoder interface {
	// InspectImage computes the facts about a file.
	InspectImage(ctx context.Context, file []byte) (Image, error)
	// ConvertImage also encodes the files to store.
	ConvertImage(ctx context.Context, file []byte) (Image, ImageFiles, error)
}

// An ImageUse is the one item or profile to which an upload belongs.
type ImageUse struct {
	Kind    ItemKind `cbor:"1,keyasint,omitempty"` // KindPost, KindComment or KindText
	Subject ID       `cbor:"2,keyasint,omitzero"`
	Post    ID       `cbor:"3,keyasint,omitzero"`  // a comment's post
	Profile bool     `cbor:"4,keyasint,omitempty"` // the owner's profile picture; the other fields are zero
}

// An ImageUpload is the replicated record of a stored image. No two uploads share a file, so deleting one never affects
// another.
type ImageUpload struct {
	Image     Image      `cbor:"1,keyasint"` // Image.Upload is its random ID, in the owner's slot
	Owner     ID         `cbor:"2,keyasint"` // an account or an external author
	Space     string     `cbor:"3,keyasint,omitempty"`
	CreatedAt time.Time  `cbor:"4,keyasint"`
	Files     ImageFiles `cbor:"5,keyasint"`          // without their data
	Use       ImageUse   `cbor:"6,keyasint,omitzero"` // zero until it is attached
}

// Limits of uploads.
const (
	UnattachedImageLife = 24 * time.Hour // after which an upload that belongs to nothing is deleted
	DailyImageUploads   = 100            // for each owner
	DailyImageBytes     = 100 << 20      // of an owner's stored files
	// MaxUnpublishedImageBytes limits the stored files of an owner's unattached, held and rejected uploads.
	MaxUnpublishedImageBytes = 50 << 20
)

// SaveImage stores an image.
type SaveImage struct {
	Meta  `cbor:"1,keyasint"`
	Owner ID         `cbor:"2,keyasint"`
	Space string     `cbor:"3,keyasint,omitempty"`
	Image Image      `cbor:"4,keyasint"` // the service sets Image.Upload
	Files ImageFiles `cbor:"5,keyasint"`
	Use   ImageUse   `cbor:"6,keyasint,omitzero"` // attaches it at once
	// Import exempts the upload from the owner's limits.
	Import bool `cbor:"7,keyasint,omitempty"`
	// Deduplicate commits only the first upload with the command's ID, whose [StoredReply] has the upload's ID as its
	// note. Otherwise the command's ID is ignored.
	Deduplicate bool `cbor:"-"`
}

// AttachImages assigns uploads to an item or a profile. The caller then stores the item with the references.
type AttachImages struct {
	Meta    `cbor:"1,keyasint"`
	Owner   ID       `cbor:"2,keyasint"`
	Space   string   `cbor:"3,keyasint,omitempty"`
	Use     ImageUse `cbor:"4,keyasint"`
	Uploads []ID     `cbor:"5,keyasint"`
}

// DeleteImages deletes uploads of one owner, with their files.
type DeleteImages struct {
	Meta    `cbor:"1,keyasint"`
	Owner   ID   `cbor:"2,keyasint"`
	Uploads []ID `cbor:"3,keyasint"`
}

// ImageService stores images. It checks no visibility: that is the caller's job. An upload is deleted with its item,
// its owner or its space. If the file store cannot be reached, the methods that need it return Unavailable.
type ImageService interface {
	// CanStoreImages returns an error that tells the operator what is missing, such as a cluster's bucket.
	CanStoreImages() error
	// SaveImage writes the files durably, and then commits the record. It is Limited past one of the
	// owner's limits, and Unavailable with [CodeFull] if the files would leave too little disk space.
	SaveImage(ctx context.Context, c SaveImage) (ImageUpload, error)
	// AttachImages attaches all uploads or none, and returns them in order. Repeating it for the same use changes
	// nothing. An upload that is gone, is another owner's or has another use is Invalid.
	AttachImages(ctx context.Context, c AttachImages) ([]ImageUpload, error)
	// DeleteImages ignores uploads that are gone.
	DeleteImages(ctx context.Context, c DeleteImages) error
	// ImageUpload returns a record, or NotFound.
	ImageUpload(ctx context.Context, id ID) (ImageUpload, error)
	// ReadImage returns the data of one of an upload's files.
	ReadImage(ctx context.Context, upload *ImageUpload, size ImageSize) ([]byte, error)

	// LocalImage returns nil if the file is elsewhere. The reader verifies nothing, and need not be closed.
	LocalImage(upload *ImageUpload, size ImageSize) io.ReaderAt
}
