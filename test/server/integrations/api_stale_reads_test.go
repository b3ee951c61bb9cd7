package integrations_test

import (
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"ticketing/gateway"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/checkout"
	"ticketing/test/testutil/testserver"
)

// laggingNode lets a test decide whether the read model counts as behind.
type laggingNode struct {
	gateway.Health
	behind atomic.Bool
}

func (n *laggingNode) Behind() bool { return n.behind.Load() }

// readModelRoutes returns the patterns of the GET routes that the read model serves.
func readModelRoutes() []string {
	var patterns []string
	for row := range strings.Lines(string(must(os.ReadFile(checkout.Path("gateway/testdata/routes.txt"))))) {
		if fields := strings.Fields(row); fields[1] == "GET" && slices.Contains(fields, "ReadModel") {
			patterns = append(patterns, fields[0])
		}
	}
	return patterns
}

// While a node is behind, every response from its read model is marked as stale, and pages show a warning.
func TestBehind(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	health := &laggingNode{Health: s.Node}
	s = s.OtherGateway(s.Node.Services(), health)
	mia := s.Moderator("mia")
	written := s.Do(mia.Token(), "POST", "/api/posts", `{"title":"One","body":"A body."}`).Want(201)
	post := written.Field("id")
	s.Do(mia.Token(), "PUT", "/api/users/me/handle", `{"handle":"marta"}`).Want(200)
	s.Do(s.Operator.Token(), "PUT", "/api/embed/settings", `{"origins":["https://blog.example"]}`).Want(200)

	routes := readModelRoutes()
	if len(routes) < 10 {
		t.Errorf("only %d routes use the read model", len(routes))
	}
	fill := strings.NewReplacer("{post}", post, "{id}", mia.ID.String(), "{handle}", "marta")
	queries := map[string]string{
		"/api/search":         "?q=one",
		"/api/embed/thread":   "?url=https://blog.example/hello",
		"/api/embed/counts":   "?url=https://blog.example/hello",
		"/api/embed/fragment": "?url=https://blog.example/hello",
		"/api/users/names":    "?ids=" + mia.ID.String(),
	}
	wantStale := func(path, want string) (body string) {
		t.Helper()
		response := s.Get(mia.Token(), path, "Position", written.Header.Get("Position")).Want(200)
		assert.Equal(t, "the Stale header of "+path, response.Header.Get("Stale"), want)
		return response.Body
	}

	for _, stale := range []string{"", "1"} {
		behind := stale != ""
		health.behind.Store(behind)
		for _, pattern := range routes {
			wantStale(fill.Replace(pattern)+queries[pattern], stale)
		}
		wantStale("/api/posts/"+post, "") // from the post's shard
		for _, path := range []string{"/", "/posts/" + post, "/dashboard", "/search?q=one", "/queue"} {
			warns := strings.Contains(wantStale(path, stale), "This server is catching up")
			assert.Equal(t, "the warning on "+path, warns, behind)
		}
	}
}
