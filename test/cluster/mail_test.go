package cluster

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/test/testutil/mailtest"
)

// A mail that the mail server does not take at once reaches its reader, once, although the node that was asked for it
// is killed.
func TestMailOutlivesItsNode(t *testing.T) {
	parallel(t)
	mails := mailtest.New(t, mailtest.Plain)
	c := Start(t, Options{Shards: shards, Config: fmt.Sprintf("smtp:\n  url: smtp://%s\n  from: noreply@example.org\n", mails.Addr) +
		"public:\n  url: https://example.org\n"})
	mails.Fail("ann@example.org", 450)
	asked := c.Leader("users", 0)
	c.SignUp(asked, "ann")
	c.until("the mail waits", func() bool { return strings.Contains(asked.Log(), "email delivery failed; will retry") })
	asked.Kill()
	if m := mails.Next(); !strings.Contains(m.Text, "https://example.org/verify?token=") {
		t.Errorf("%+v", m)
	}
	asked.Start()
	asked.WaitReady()
	if mails.Waiting() != 0 {
		t.Error("there is a second one")
	}
}
