//go:build chaos

package cluster

import (
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"
)

// settingsLife is the documented time for which a node trusts settings that it cannot confirm.
const settingsLife = 8 * time.Second

// A node that loses only its link to the control leader still receives content, but no changes of access.
func TestOldSettingsRevealNothingNewer(t *testing.T) {
	parallel(t)
	c := Start(t, Options{Shards: 4})
	leader := c.Leader("control", 0)
	outdated := c.anyBut(leader)
	connected := c.Node(c.Names(leader.Name, outdated.Name)[0])
	operator := c.Operator()
	member := c.SignUp(connected, "ada")
	sent := 0
	send := func(want int, method, path string, body map[string]any) Reply {
		sent++
		return operator.must(t, connected, want, method, path, body,
			"Idempotency-Key", fmt.Sprint("command-", sent), "If-Match", "*")
	}

	send(201, "POST", "/api/spaces", map[string]any{"slug": "chess", "name": "Chess", "public": true})
	key := send(201, "POST", "/api/keys", map[string]any{"name": "Bot", "scopes": []string{"read"}})
	c.WaitLevel(outdated)

	c.Net.Split(Hold, []string{leader.Name}, []string{outdated.Name})
	send(200, "PATCH", "/api/site", map[string]any{"private": true})
	send(200, "PATCH", "/api/spaces/chess", map[string]any{"public": false})
	operator.must(t, connected, 204, "DELETE", "/api/keys/"+key.Str("id"), nil, "Idempotency-Key", "revoke-the-key")
	changed := time.Now()
	c.until("the old settings have expired", func() bool { return time.Since(changed) > settingsLife })

	paths := []string{"/", "/api/feed", "/api/topics", "/api/search?q=recipe", "/search?q=recipe", "/feed.atom",
		"/spaces/chess", "/api/feed?space=chess", "/spaces/chess/feed.atom"}
	for i := range 16 {
		space := []string{"", "chess"}[i%2]
		post := map[string]any{"title": "Quince " + space, "body": fmt.Sprint("A recipe for ", i), "space": space}
		id := send(201, "POST", "/api/posts", post).Str("id")
		paths = append(paths, "/posts/"+id, "/api/posts/"+id)
	}

	wantHidden := func(when string) {
		var reads sync.WaitGroup
		for _, reader := range []struct{ name, token, secret string }{
			{"a visitor", "", "Quince"},
			{"the revoked key", key.Str("key"), "Quince"},
			{"a member of the forum", member.Token(), "Quince chess"},
		} {
			for _, path := range paths {
				reads.Go(func() {
					r, err := newClient(time.Minute).send(t.Context(), outdated, reader.token, "GET", path, nil,
						"Allow-Stale", "1")
					if err != nil || strings.Contains(r.Raw, reader.secret) {
						t.Errorf("%s, %s reads %s: status %d, %v", when, reader.name, path, r.Status, err)
					}
				})
			}
		}
		reads.Wait()
	}
	wantHidden("with one link down")

	c.Net.Split(Hold, []string{connected.Name}, []string{outdated.Name})
	outdated.Stop()
	outdated.Start()
	newClient(time.Minute).must(t, outdated, 200, "GET", "/openapi.json", nil) // it may serve without being ready
	wantHidden("after an isolated restart")

	c.Net.Heal()
	newClient(time.Minute).must(t, outdated, 200, "GET", "/quorumz", nil)
	newClient(time.Minute).must(t, outdated, 401, "GET", "/api/feed", nil)
}

// Visitors keep reading on both sides when the control leader is cut off, and only its own check fails.
func TestVisitorsReadThroughAnElection(t *testing.T) {
	parallel(t)
	c := Start(t, Options{})
	leader := c.Leader("control", 0)
	c.Operator().must(t, leader, 201, "POST", "/api/spaces",
		map[string]any{"slug": "blog", "name": "Blog", "public": true}, "Idempotency-Key", "create-the-space")
	c.Operator().must(t, leader, 200, "PUT", "/api/embed/settings?space=blog",
		map[string]any{"origins": []string{"https://blog.example"}})
	key := c.Operator().must(t, leader, 201, "POST", "/api/keys",
		map[string]any{"name": "Bot", "scopes": []string{"read"}}, "Idempotency-Key", "create-the-key").Str("key")
	visitor := newClient(time.Minute)
	paths := []string{"/", "/feed.atom", "/api/topics", "/api/embed/thread?space=blog&url=https://blog.example/a"}
	for _, n := range c.Nodes() {
		c.WaitLevel(n)
		visitor.must(t, n, 200, "GET", "/feed.atom", nil)
	}

	c.Net.Split(Hold, []string{leader.Name}, c.Names(leader.Name))
	cut := time.Now()
	var readers sync.WaitGroup
	read := func(n *Node, path string) {
		for ; time.Since(cut) < 2*settingsLife; pause() {
			if r, err := visitor.Do(t.Context(), n, "GET", path, nil); err != nil || r.Status != 200 {
				t.Errorf("%s: GET %s after %v: status %d, %v", n.Name, path, time.Since(cut), r.Status, err)
				return
			}
		}
	}
	for _, n := range c.Nodes() {
		for _, path := range paths {
			readers.Go(func() { read(n, path) })
		}
		if n != leader {
			readers.Go(func() { read(n, "/quorumz") })
		}
	}
	readers.Wait()

	visitor.must(t, leader, 503, "GET", "/quorumz", nil)
	visitor.must(t, leader, 200, "GET", "/readyz", nil)
	visitor.must(t, leader, 200, "GET", "/api/feed", nil, "Authorization", "Bearer "+key, "Allow-Stale", "1")

	// A node that got no CPU for longer than its lease delays visitors, and does not refuse them.
	c.Net.Heal()
	c.WaitSettled()
	visitor.must(t, leader, 200, "GET", "/quorumz", nil)
	leader.Suspend()
	resume := time.AfterFunc(settingsLife+time.Second, leader.Resume)
	defer resume.Stop()
	if r, err := visitor.Do(t.Context(), leader, "GET", "/", nil); err != nil || r.Status != 200 {
		t.Errorf("after a pause: status %d, %v", r.Status, err)
	}
}
