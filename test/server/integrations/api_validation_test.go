package integrations_test

import (
	"bytes"
	"fmt"
	"testing"

	"ticketing/gateway"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// errorRecorder collects the failures that a server reports, instead of failing the test.
type errorRecorder struct {
	testing.TB
	errors *string
}

func (r errorRecorder) Error(args ...any) { *r.errors += fmt.Sprintln(args...) }

func TestUndescribedFieldFailsAServerTest(t *testing.T) {
	t.Parallel()
	description := bytes.ReplaceAll(must(gateway.OpenAPI()), []byte(`"handle":`), []byte(`"nickname":`))

	var failures string
	t.Run("a test that reads a post", func(t *testing.T) {
		s := testserver.Start(errorRecorder{t, &failures}, testserver.WithDescription(description))
		s.Post(s.Member("Ann"), "", "A quiet opening")
	})

	assert.Contains(t, "the failure", failures, "GET /api/feed", "the field /items/0/author/handle is not described")
}
