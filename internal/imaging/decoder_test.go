package imaging

import (
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/testimage"
)

func inspect(t testing.TB, file []byte) domain.Image {
	t.Helper()
	facts, err := NewDecoder().InspectImage(t.Context(), file)
	if err != nil {
		t.Fatal(err)
	}
	return facts
}

func convert(t testing.TB, file []byte) (domain.Image, domain.ImageFiles) {
	t.Helper()
	facts, files, err := NewDecoder().ConvertImage(t.Context(), file)
	if err != nil {
		t.Fatal(err)
	}
	return facts, files
}

// distance returns the distance from a hash to the closest orientation of an image.
func distance(hash domain.PDQ, facts domain.Image) int {
	closest := hash.Distance(&facts.PDQ)
	for _, variant := range facts.Variants {
		closest = min(closest, hash.Distance(&variant))
	}
	return closest
}

func TestEditedCopiesMatchAndOtherPhotosDoNot(t *testing.T) {
	var previous domain.PDQ
	for seed := range uint64(24) {
		photo := testimage.Photo(seed, 640, 480)
		original, _ := convert(t, testimage.PhonePhoto(photo))
		edited := inspect(t, testimage.JPEG(testimage.Stored(testimage.Shrink(photo, 320), int(seed%8+1))))
		near, far := distance(original.PDQ, edited), distance(previous, edited)
		if near > domain.PDQMatchDistance || far < 80 || min(original.Quality, edited.Quality) < domain.PDQMinQuality {
			t.Errorf("seed %d: distances %d and %d, qualities %d and %d", seed, near, far, original.Quality, edited.Quality)
		}
		previous = original.PDQ
	}
}
