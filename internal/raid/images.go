package raid

import (
	"slices"

	"ticketing/domain"
	"ticketing/internal/images/hashlist"
)

// maxImageScan is how many of a space's latest entries with images a lookup compares.
const maxImageScan = 2_048

// imageHashes returns the hashes of an item's images in every orientation. It leaves out images of low quality, which
// resemble each other without being copies.
func imageHashes(item *domain.Item) (all [][]domain.PDQ) {
	images := item.Images()
	for i := range images {
		if hashes := hashlist.Orientations(&images[i]); len(hashes) > 0 {
			all = append(all, hashes)
		}
	}
	return all
}

// linkImages adds the entry that is being inserted to its space's chain of entries with images.
func (x *index) linkImages(e *entry) {
	if x.newestImages == nil {
		x.newestImages = map[string]uint32{}
	}
	previous, ok := x.newestImages[e.Space]
	e.previousImages = previous
	if !ok {
		e.previousImages = x.first - 1
	}
	x.newestImages[e.Space] = x.first + uint32(len(x.entries))
}

// withSameImage returns the older entries that have a near match of one of an entry's images. Of several images, it
// takes the one with the most other authors.
func (x *index) withSameImage(e *entry) (copies []*entry) {
	for _, orientations := range e.Images {
		var found []*entry
		o := x.entry(e.previousImages)
		for n := 0; o != nil && n < maxImageScan && len(found) < maxMatches; o, n = x.entry(o.previousImages), n+1 {
			if comparableTo(e, o) && o.hasImage(orientations) {
				found = append(found, o)
			}
		}
		if otherAuthors(e, found) > otherAuthors(e, copies) {
			copies = found
		}
	}
	return copies
}

func (e *entry) hasImage(orientations []domain.PDQ) bool {
	return slices.ContainsFunc(e.Images, func(own []domain.PDQ) bool {
		for i := range orientations {
			if own[0].Distance(&orientations[i]) <= domain.PDQMatchDistance {
				return true
			}
		}
		return false
	})
}
