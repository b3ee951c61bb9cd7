package images

import (
	"slices"
	"strings"

	"ticketing/domain"
)

// MaxFileBytes is above the size of an incompressible PNG of 2,048 × 2,048 pixels.
const MaxFileBytes = 24 << 20

var sizeNames = [domain.ImageSizes]string{"full", "thumbnail", "blurred"}

// A File is one size of an upload.
type File struct {
	Upload domain.ID
	Size   domain.ImageSize
}

// String returns the file's name.
func (f File) String() string { return f.Upload.String() + "." + sizeNames[f.Size] }

// ParseFile reverses [File.String].
func ParseFile(name string) (f File, ok bool) {
	id, size, _ := strings.Cut(name, ".")
	upload, err := domain.ParseID(id)
	i := slices.Index(sizeNames[:], size)
	if err != nil || i < 0 {
		return f, false
	}
	return File{upload, domain.ImageSize(i)}, true
}
