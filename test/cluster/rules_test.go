package cluster

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"ticketing/domain"
)

// ruleSet holds the fields of GET /api/rules that the tests use.
type ruleSet struct {
	Generation uint64 `json:"generation"`
	Items      []struct {
		Name   string          `json:"name"`
		Active string          `json:"active"`
		Config json.RawMessage `json:"config"`
		Scope  json.RawMessage `json:"scope"`
		ETag   string          `json:"etag"`
	} `json:"items"`
}

func (c *Cluster) ruleSet(t *testing.T, n *Node) (s ruleSet) {
	t.Helper()
	if err := json.Unmarshal([]byte(c.Operator().must(t, n, http.StatusOK, http.MethodGet, "/api/rules", nil).Raw), &s); err != nil || len(s.Items) == 0 {
		t.Fatalf("%+v, %v", s, err)
	}
	return s
}

// haveRules returns a WaitStatus condition that every node has loaded generation g or a later one.
func haveRules(g uint64) func(domain.ClusterStatus) string {
	return func(s domain.ClusterStatus) string {
		for _, n := range s.Nodes {
			if n.Generation < g || n.RuleError != "" {
				return fmt.Sprintf("%s has generation %d of %d %s", n.Node, n.Generation, g, n.RuleError)
			}
		}
		return ""
	}
}

// push uploads a version of a rule through a node, and returns its digest.
func (c *Cluster) push(t *testing.T, n *Node, name string, module []byte) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), name+".wasm")
	if err := os.WriteFile(file, module, 0o600); err != nil {
		t.Fatal(err)
	}
	if out, err := c.command(n, "plugin", "push", name, file); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	return domain.DigestOf(module).String()
}

// decided posts a comment through a node, and returns the comment once it has a decision.
func (l *Load) decided(t *testing.T, n *Node, thread int) (comment Reply) {
	t.Helper()
	key, post := l.begin(thread)
	path := "/api/posts/" + post + "/comments"
	r := l.user.must(t, n, http.StatusCreated, http.MethodPost, path,
		map[string]string{"text": remark(key)}, "Idempotency-Key", key)
	l.answered(key, post, time.Now(), r)
	l.c.until("a comment is decided", func() bool {
		comment = l.user.must(t, n, http.StatusOK, http.MethodGet, path+"/"+r.Str("id"), nil)
		return comment.Str("status") != "pending"
	})
	return comment
}

// allDecided waits until every acknowledged comment has a decision.
func (l *Load) allDecided(t *testing.T) {
	t.Helper()
	l.mu.Lock()
	all := slices.Collect(maps.Values(l.acked))
	l.mu.Unlock()
	for _, m := range all {
		l.c.until("every comment is decided", func() bool {
			return l.user.must(t, l.c.anyLive(), http.StatusOK, http.MethodGet, "/api/posts/"+m.post+"/comments/"+m.id,
				nil).Str("status") != "pending"
		})
	}
}
