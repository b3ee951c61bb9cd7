package node

import (
	"net/http"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/cleanup"
	"ticketing/test/testutil/widgetauth"
)

// A node that was down when the forum became private must not serve visitors from its outdated settings.
func TestPrivateForumOnANodeThatMissedTheChange(t *testing.T) {
	t.Parallel()
	nodes := three(t)
	reopen := func(old *Node) *Node {
		opts := old.opts
		opts.patience = time.Millisecond
		n := orPanic(Open(t.Context(), old.cfg, opts))
		cleanup.Add(t, func() { closeNode(t, n) })
		return n
	}

	closeNode(t, nodes[0])
	eventually(t, "the forum is private", func() bool {
		_, err := nodes[2].site.ChangeSite(t.Context(), domain.ChangeSite{Private: new(true), IfMatch: domain.AnyMatch,
			By: domain.Principal{ID: domain.ID{1}, Roles: domain.RoleOperator}})
		return err == nil
	})
	closeNode(t, nodes[1])
	closeNode(t, nodes[2])

	server := serveForPositions(t, reopen(nodes[0]))
	get := func(path string) widgetauth.Response {
		return widgetauth.Send(t, http.DefaultClient, "GET", server+path, "")
	}
	for _, path := range []string{"/", "/api/feed", "/feed.atom", "/robots.txt"} {
		get(path).Want(http.StatusServiceUnavailable)
	}
	get("/healthz").Want(http.StatusOK)

	reopen(nodes[2])
	eventually(t, "the node asks visitors to sign in", func() bool {
		return get("/api/feed").Status == http.StatusUnauthorized
	})
}
