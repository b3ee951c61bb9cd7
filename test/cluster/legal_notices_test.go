package cluster

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"ticketing/test/testutil/mailtest"
)

// The node that took a decision is killed before the email is sent. The sender gets the answer from another, and the
// totals are exact.
func TestNoticeIsAnsweredAcrossFailover(t *testing.T) {
	parallel(t)
	mails := mailtest.New(t, mailtest.Plain)
	c := Start(t, Options{Shards: 1, Config: fmt.Sprintf(
		"smtp:\n  url: smtp://%s\n  from: noreply@example.org\npublic:\n  url: https://example.org\n", mails.Addr)})
	operator, leader := c.Operator(), c.Leader("tickets", 0)
	other := c.anyBut(leader)
	awaitEmail := func(text string) {
		for m := mails.Next(); m.To != "kim@example.org" || !strings.Contains(m.Text, text); m = mails.Next() {
			if m.To == "kim@example.org" {
				t.Fatalf("want %q in %s", text, m.Text)
			}
		}
	}
	operator.must(t, other, http.StatusAccepted, "POST", "/api/legal-notices",
		map[string]any{"urls": []string{"https://blog.example/"},
			"explanation": "Libel.", "name": "Kim", "email": "kim@example.org", "goodFaith": true})
	awaitEmail("We received your notice")
	var items []any
	c.until("the ticket is listed", func() bool {
		items, _ = operator.must(t, leader, http.StatusOK, "GET", "/api/tickets", nil).Body["items"].([]any)
		return len(items) == 1
	})
	mails.Fail("kim@example.org", 451) // an email whose node dies during the handover is not sent again
	operator.must(t, leader, http.StatusOK, "POST", fmt.Sprintf("/api/tickets/%s/decide", items[0].(map[string]any)["id"]),
		map[string]string{"outcome": "answered"})
	c.until("the first attempt fails", func() bool {
		return slices.ContainsFunc(c.Nodes(), func(n *Node) bool {
			return strings.Contains(n.Log(),
				"email delivery failed")
		})
	})
	leader.Kill()
	awaitEmail("We closed your notice")
	totals := operator.must(t, other, http.StatusOK, "GET", "/api/transparency", nil).Body["totals"].(map[string]any)
	if notices := totals["notices"].(map[string]any); notices["received"] != 1.0 || notices["closed"] != 1.0 {
		t.Errorf("the totals are %v", notices)
	}
}
