package contract

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/test/testutil/hosttest"
)

// A report is about what everybody sees. Who rejects it takes that away, whatever the author has written since.
func TestReportOutlivesEdits(t *testing.T) {
	t.Parallel()
	s := serve(t, t.TempDir())
	ada, thread := thread(t, s, "ada")
	bob, op := s.signUp("bob"), s.operator()
	retireBuiltins(t, op)
	for _, rule := range []struct {
		edit   string // what becomes of it
		module []byte
	}{{"approved", hosttest.ApproveAll}, {"held", hosttest.HoldAll}} {
		rude := "You are wrong about what is " + rule.edit // never the same twice: a copy of removed content is held
		for _, item := range []struct {
			kind, path string
			body, edit map[string]string
		}{
			{"post", "/api/posts", map[string]string{"title": "Rude", "body": rude + " in posts."},
				map[string]string{"body": rude + " in posts!"}},
			{"comment", "/api/posts/" + thread + "/comments", map[string]string{"text": rude + "."},
				map[string]string{"text": rude + "!"}},
		} {
			t.Run(item.kind+", the edit is "+rule.edit, func(t *testing.T) {
				push(t, op, "judge", hosttest.ApproveAll, map[string]any{"allowOlder": true})
				id := ada.must(t, 201, "POST", item.path, item.body).str("id")
				path := item.path + "/" + id
				etag := until(t, ada, path, "approved").header.Get("ETag")
				ticket := bob.must(t, 201, "POST", "/api/tickets",
					map[string]string{"kind": "report", "subjectKind": item.kind, "subject": id, "text": "This is rude."}).str("id")

				push(t, op, "judge", rule.module, map[string]any{"allowOlder": true})
				ada.must(t, 200, "PATCH", path, item.edit, "If-Match", etag)
				until(t, ada, path, rule.edit)
				bob.must(t, 200, "GET", path, nil) // one of the two texts is there

				op.must(t, 200, "POST", "/api/tickets/"+ticket+"/decide",
					map[string]string{"outcome": "reject", "note": "It is rude."})
				wait(t, "nobody else sees it", func() bool {
					r, err := bob.do(t.Context(), "GET", path, nil)
					return err == nil && r.status == 404
				})
				wait(t, "it is in no list", func() bool {
					feed, comments := bob.must(t, 200, "GET", "/api/feed", nil), bob.must(t, 200, "GET", "/api/feed/"+thread, nil)
					return !strings.Contains(feed.raw+comments.raw, id)
				})
				if n := len(op.must(t, 200, "GET", "/api/decisions?subject="+id+"&kind="+item.kind, nil).items()); n < 3 {
					t.Errorf("%d decisions", n)
				}
				if rule.edit == "held" { // and waits for a decision of its own
					op.must(t, 200, "POST", "/api/tickets/"+fmt.Sprint(openTicket(t, op, id)["id"])+"/decide",
						map[string]string{"outcome": "approve"})
					until(t, bob, path, "approved")
				}
			})
		}
	}
}
