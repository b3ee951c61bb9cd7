package cluster

import (
	"bytes"
	"fmt"
	"maps"
	"net/http"
	"sync"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/internal/auditlog"
)

// staffRequest is a staff action that a client retries with its idempotency key.
type staffRequest struct {
	action, method, path string
	body                 any
}

// retry sends a request to whichever node is alive, until it succeeds.
func (c *Cluster) retry(t *testing.T, user *Client, key string, q staffRequest) {
	for end := time.Now().Add(2 * time.Minute); ; pause() {
		r, err := user.Do(t.Context(), c.anyLive(), q.method, q.path, q.body, "Idempotency-Key", key)
		if err == nil && r.Status < http.StatusMultipleChoices {
			return
		}
		if err == nil && r.Status != http.StatusServiceUnavailable || time.Now().After(end) {
			t.Errorf("%s %s: status %d: %s %v", q.method, q.path, r.Status, r.Raw, err)
			return
		}
	}
}

// Staff actions in four services, one of them with two commands, continue while the audit log's leader is killed. Every
// request is also sent a second time.
func TestAuditLogSurvivesAKill(t *testing.T) {
	parallel(t)
	c := Start(t, Options{})
	op, ada := c.Operator(), c.SignUp(c.anyLive(), "ada")
	created := func(path string, body any) string {
		return ada.must(t, c.anyLive(), http.StatusCreated, "POST", path, body, "Idempotency-Key", "for"+path).Str("id")
	}
	ticket := created("/api/tickets", map[string]string{"kind": "support", "text": "Can you help?"})
	user := ada.must(t, c.anyLive(), http.StatusOK, "GET", "/api/users/me", nil).Str("id")
	const rounds = 16
	actions := []func(i int) staffRequest{
		func(int) staffRequest {
			return staffRequest{"key.create", "POST", "/api/keys", api.NewKey{Name: "Bot", Scopes: []string{"read"}}}
		},
		func(int) staffRequest {
			return staffRequest{"ticket.note", "POST", "/api/tickets/" + ticket + "/notes",
				map[string]string{"text": "Noted."}}
		},
		func(i int) staffRequest {
			until := map[string]any{"until": time.Now().Add(time.Duration(i+1) * time.Hour), "reason": "Spam"}
			return staffRequest{"user.suspend", "POST", "/api/users/" + user + "/suspend", until}
		},
		func(int) staffRequest {
			return staffRequest{"webhook.create", "POST", "/api/webhooks", struct{}{}}
		},
	}
	earlier, err := auditlog.ParseCheckpoint(
		op.must(t, c.anyLive(), http.StatusOK, "GET", "/api/audit/checkpoint", nil).Str("checkpoint"))
	if err != nil {
		t.Fatal(err)
	}
	victim, want := c.Leader("audit", 0), map[string]int{"node.drain": 1, "node.undrain": 1}
	var clients sync.WaitGroup
	done := make(chan struct{}, len(actions)*rounds)
	for _, action := range actions {
		want[action(0).action] = rounds
		clients.Go(func() {
			for i := range rounds {
				q := action(i)
				c.retry(t, op, fmt.Sprintf("staff-action-%d", i), q)
				c.retry(t, op, fmt.Sprintf("staff-action-%d", i), q)
				done <- struct{}{}
			}
		})
	}
	for range rounds { // a quarter of the actions
		<-done
	}
	victim.Kill()
	clients.Wait()
	victim.Start()
	victim.WaitReady()
	c.WaitSettled()
	for _, verb := range []string{"drain", "undrain"} {
		c.retry(t, op, "maintenance",
			staffRequest{method: "POST", path: "/api/cluster/nodes/" + victim.Name + "/" + verb})
	}
	c.wantAudit(t, op, earlier, want)
}

// wantAudit checks that every node exports a log that extends a checkpoint and has exactly the wanted actions.
func (c *Cluster) wantAudit(t *testing.T, op *Client, earlier auditlog.Checkpoint, want map[string]int) {
	for _, n := range c.Live() {
		var export []byte
		got := map[string]int{}
		for try := 0; try < 60 && !maps.Equal(got, want); try++ { // each export waits a while for late records
			export = []byte(op.must(t, n, http.StatusOK, "GET", "/api/audit/export", nil).Raw)
			for action := range want {
				got[action] = bytes.Count(export, []byte(`"action":"`+action+`"`))
			}
		}
		report, err := auditlog.Verify(bytes.NewReader(export), auditlog.Trust{Earlier: &earlier})
		if err != nil || report.Origin != earlier.Origin || !maps.Equal(got, want) {
			t.Errorf("%s: actions %v, want %v; origin %s, was %s; %v",
				n.Name, got, want, report.Origin, earlier.Origin, err)
		}
	}
}
