package node

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/moderation"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/runtime/peer"
	"ticketing/test/testutil/browser"
)

func TestReadYourWritesOnThreeNodes(t *testing.T) {
	t.Parallel()
	ca, opts := orPanic(peer.NewAuthority("testcluster", time.Now())), withLag(quietOptions(t, vfs.Default), slowDisk)
	nodes := []*Node{memberOf(t, ca, "n1", nil, opts, withPositionOperator)}
	for _, name := range []string{"n2", "n3"} {
		nodes = append(nodes, memberOf(t, ca, name, nodes[0], opts, withPositionOperator))
	}
	eventually(t, "every shard has three voters", func() bool { return allVote(nodes[0]) })
	var servers []string
	for _, n := range nodes {
		servers = append(servers, serveForPositions(t, n))
	}
	s := newPositionStory(t, roundRobin(t, servers...))
	s.run()

	// A write waits too, and a position covers API keys, which nodes otherwise cache for seconds.
	key := orPanic(s.operator.CreateKey(t.Context(), client.NewKey{Name: "Bot", Scopes: []string{"write"}}))
	direct := &http.Client{Transport: insecureTransport()}
	write := func(server, position string) browser.Response {
		return browser.Send(t, direct, "POST", server+"/api/posts", `{}`, "Content-Type", "application/json",
			"Authorization", "Bearer "+key.Key, "Position", position)
	}
	write(servers[2], "malformed").Want(400, "Enter a title.")
	revoked := browser.Send(t, direct, "DELETE", servers[0]+"/api/keys/"+key.ID.String(), "",
		"Authorization", "Bearer "+s.operator.Token()).Want(204)
	write(servers[2], revoked.Header.Get("Position")).Want(401)

	// The effects are followed through a new leader.
	post := orPanic(s.operator.Feed(t.Context(), client.Page{})).Items[0].ID
	report := orPanic(s.operator.Report(t.Context(), domain.KindPost, post, "Off topic."))
	decided := orPanic(s.operator.Decide(t.Context(), report.ID, "*", domain.OutcomeReject, "Off topic."))
	leader := max(0, slices.IndexFunc(nodes, func(n *Node) bool {
		return n.sys.Shard(moderation.Name, s.authorID.Slot().Shard(n.cfg.Shards)).Local().Leading()
	}))
	closeNode(t, nodes[leader])
	visitor := orPanic(client.New(roundRobin(t, slices.Delete(servers, leader, leader+1)...), client.Options{}))
	for range servers {
		feed := orPanic(visitor.Feed(t.Context(), client.Page{IDs: []domain.ID{post}, Position: decided.Position}))
		if len(feed.Items) != 0 {
			t.Errorf("after a failover: the feed lists %+v", feed.Items)
		}
	}
}
