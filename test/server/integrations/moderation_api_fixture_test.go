package integrations_test

import (
	"strings"

	"ticketing/test/testutil/testimage"
	"ticketing/test/testutil/testserver"
)

// batchJSON returns the body of a request to /judge/batch.
func batchJSON(items ...string) string { return `{"items":[` + strings.Join(items, ",") + `]}` }

// imageCheck returns the body of a stateless check that has images and no text.
func imageCheck(images ...string) string {
	return testserver.StatelessJSON(testserver.ImagesJSON(images...))
}

// photoJSON returns a generated photo as one of an item's images.
func photoJSON(seed uint64) string { return testserver.FileJSON(testimage.PhotoFile(seed)) }
