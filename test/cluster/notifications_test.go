package cluster

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"ticketing/test/testutil/mailtest"
)

// The node that turns events into emails is killed. The follow survives, and its successor repeats the recent events
// without repeating their emails.
func TestFollowerGetsEachEmailOnceAcrossFailover(t *testing.T) {
	parallel(t)
	mails := mailtest.New(t, mailtest.Plain)
	c := Start(t, Options{Shards: shards, Config: fmt.Sprintf(
		"smtp:\n  url: smtp://%s\n  from: noreply@example.org\npublic:\n  url: https://example.org\n", mails.Addr)})
	leader := c.Leader("users", 0)
	other := c.anyBut(leader)
	ann, author := c.SignUp(other, "ann"), c.Operator()
	token := regexp.MustCompile(`token=(\S+)`).FindStringSubmatch(mails.Next().Text)[1]
	ann.must(t, other, 200, "POST", "/api/users/verify/confirm", map[string]string{"token": token})
	ann.must(t, other, 200, "PATCH", "/api/users/me/email-settings", map[string]string{"threads": "immediate"})
	post := "/api/posts/" + author.must(t, other, 201, "POST", "/api/posts",
		map[string]string{"title": "Bicycles", "body": "Which one?"}, "Idempotency-Key", "the-post").Str("id")
	c.stands(author, post, "approved")
	followed := ann.must(t, other, 204, "PUT", post+"/follow", nil)
	for _, n := range c.Nodes() { // every read model has the follow
		ann.must(t, n, 200, "GET", post+"/follow", nil, "Position", followed.Header.Get("Position"))
	}
	comment := func(text string) {
		// must repeats a request after a 503. Without a key, that could create a second comment and a second email.
		author.must(t, other, 201, "POST", post+"/comments", map[string]string{"text": text},
			"Idempotency-Key", strings.ReplaceAll(text, " ", "-"))
		if m := mails.Next(); m.To != "ann@example.org" || !strings.Contains(m.Text, "> "+text) {
			t.Fatalf("the email for %q: %+v", text, m)
		}
	}
	comment("Before the failover.")
	leader.Kill()
	comment("After the failover.")
	leader.Start()
	leader.WaitReady()
	comment("After the restart.")
	if following := ann.must(t, leader, 200, "GET", post+"/follow", nil); following.Body["following"] != true {
		t.Errorf("the restarted node lost the follow: %v", following.Body)
	}
}
