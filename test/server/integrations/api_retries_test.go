package integrations_test

import (
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"ticketing/gateway/openapi"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/shortrun"
)

const keyHeader = "Idempotency-Key"

// Every route that accepts an idempotency key gives a retry the first response. A new route is covered through its
// example in the API description, and fails here if that example does not succeed.
func TestEveryRouteRepeatsItsResponse(t *testing.T) {
	t.Parallel()
	shortrun.Skip(t, "sends every write several times")
	writes := slices.DeleteFunc(slices.Clone(apiDescription().Operations), func(op openapi.Operation) bool {
		_, needsCluster := standaloneRefusals[op.ID]
		return op.Method == http.MethodGet || needsCluster
	})
	forEachExample(t, writes, checkRetries)
}

// lenientOperations use edge.Call.RetryMeta. They accept any key, so their descriptions have no such parameter.
var lenientOperations = []string{
	"deleteExternalItem", "endSessionsOf", "eraseExternalAuthor", "forgetSuggestions", "startImport",
}

func checkRetries(f *exampleFixture, op openapi.Operation, body exampleBody) {
	t := f.site.T
	if op.ID == "applyPreset" {
		f.replace("forum", "strict") // a new space has the example's preset already
	}

	r := newRepeatedRequest(f, op, body)
	if slices.Contains(lenientOperations, op.ID) {
		r.header.Set(keyHeader, f.unique(retryKey))
	}
	if r.header.Get(keyHeader) == "" {
		r.header.Set(keyHeader, "short")
		if strings.Contains(r.send().Body, keyHeader) {
			t.Error("the route reads an idempotency key, so its description needs the parameter IdempotencyKey")
		}
		return
	}

	first := r.sendWithCurrentVersion()
	if first.Status >= http.StatusMultipleChoices {
		t.Fatalf("status %d: %s%s", first.Status, first.Body, refusedExampleHint)
	}
	wantSameResponse(t, first, r.send())

	// The example may have created its resource. With a new key, it now updates the resource.
	r.header.Set(keyHeader, r.header.Get(keyHeader)+"-update")
	if update := r.sendWithCurrentVersion(); update.Status < http.StatusMultipleChoices {
		wantSameResponse(t, update, r.send())
	}
}

type repeatedRequest struct {
	fixture              *exampleFixture
	method, target, body string
	header               http.Header
	conditional          bool
}

func newRepeatedRequest(f *exampleFixture, op openapi.Operation, body exampleBody) *repeatedRequest {
	target, pairs := exampleTarget(op, f.query, f.resolve)
	if !body.binary {
		body.content = f.resolve(body.content)
	}

	header := http.Header{"Content-Type": {body.mediaType}}
	for pair := range slices.Chunk(pairs, 2) {
		header.Set(pair[0], pair[1])
	}
	return &repeatedRequest{
		fixture:     f,
		method:      op.Method,
		target:      target,
		body:        body.content,
		header:      header,
		conditional: header.Get("If-Match") != "",
	}
}

func (r *repeatedRequest) send() browser.Response {
	var pairs []string
	for name := range r.header {
		pairs = append(pairs, name, r.header.Get(name))
	}
	return r.fixture.site.Do(r.fixture.token(), r.method, r.target, r.body, pairs...)
}

// sendWithCurrentVersion searches for the If-Match that the server accepts, because only an exact version is outdated
// for the retry. A resource that does not exist yet gets none.
func (r *repeatedRequest) sendWithCurrentVersion() browser.Response {
	const maxVersion = 100
	for version := 1; r.conditional && version <= maxVersion; version++ {
		r.header.Set("If-Match", fmt.Sprintf(`"%d"`, version))
		if response := r.send(); response.Status != http.StatusPreconditionFailed {
			return response
		}
	}
	r.header.Del("If-Match")
	return r.send()
}

func wantSameResponse(t testing.TB, first, retry browser.Response) {
	t.Helper()
	if want, got := describeResponse(first), describeResponse(retry); got != want {
		t.Errorf("the retry got another response; see edge.Route.Replay\nfirst: %s\nretry: %s", want, got)
	}
}

// signedAgain matches access tokens and the tokens of image URLs, which are not stored.
var signedAgain = regexp.MustCompile(`("accessToken":"|\?token=)[^"]+`)

func describeResponse(r browser.Response) string {
	return fmt.Sprintf("%d, ETag %s, Location %q, %s", r.Status, r.Header.Get("ETag"), r.Header.Get("Location"),
		signedAgain.ReplaceAllString(r.Body, "$1"))
}
