package cluster

import (
	"net/http"
	"testing"

	"ticketing/test/testutil/assert"
)

// A retry gets the first response from the other nodes, after the node that served the request has died.
func TestRetryOnAnotherNode(t *testing.T) {
	parallel(t)
	c := Start(t, Options{Shards: shards})
	operator := c.Operator()
	leader := c.Leader("control", 0)
	etag := operator.must(t, leader, http.StatusOK, "GET", "/api/rules/spam", nil).Str("etag")
	list := map[string]any{"kind": "words", "entries": []string{"casino"}}

	const header, key = "Idempotency-Key", "retry-0001"
	send := func(n *Node) string {
		retired := operator.must(t, n, http.StatusOK, "DELETE", "/api/rules/spam", nil, "If-Match", etag, header, key)
		created := operator.must(t, n, http.StatusCreated, "PUT", "/api/lists/words", list, header, key)
		return string(retired.Raw) + created.Str("at")
	}

	first := send(leader)
	leader.Kill()
	for _, n := range c.Live() {
		assert.Equal(t, "the responses of "+n.Name, send(n), first)
	}
}
