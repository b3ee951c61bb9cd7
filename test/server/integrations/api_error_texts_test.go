package integrations_test

import (
	"strings"
	"testing"

	"ticketing/test/testutil/testserver"
)

func TestErrorsSayWhatIsExpected(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	s.Do(s.Operator.Token(), "POST", "/api/spaces/chess/judge",
		`{"id":"a","text":"Hello","author":{"id":"a","createdAt":"2024-05-06 10:00:00"}}`).
		Want(400, "author.createdAt", "2026-01-31T12:00:00Z")

	s.Do(s.Operator.Token(), "POST", "/api/images?lang=de", strings.Repeat("x", 11<<20),
		"Content-Type", "application/octet-stream", "Expect", "100-continue").Want(413, "Bild", "10 MB")
}
