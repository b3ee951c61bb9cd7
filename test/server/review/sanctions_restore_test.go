package review_test

import (
	"io"
	"regexp"
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/shortrun"
	"ticketing/test/testutil/testserver"
)

func TestRestoreKeepsLinksAndEndsInvitations(t *testing.T) {
	t.Parallel()
	shortrun.Skip(t, "starts three servers")
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	spaceIDs := func() []string {
		export := must(s.Operator.ExportContent(s.Ctx, client.ExportOptions{}))
		defer export.Close()
		return regexp.MustCompile(`"type":"space".*?"id":"\w+"`).FindAllString(string(must(io.ReadAll(export))), -1)
	}

	before := spaceIDs()
	assert.Equal(t, "exported spaces", len(before), 3)
	actionFor(s, "1", client.Writer{ID: "sam", Email: "sam@example.org", IP: "192.0.2.1", LinkKeys: []string{"device"}})
	banExternal(s, "sam")
	s.Do(s.Operator.Token(), "POST", "/api/invitations", "{}").Want(201)

	s = s.Restore(testserver.Password)
	assert.Equal(t, "the network", actionFor(s, "1", client.Writer{ID: "n", IP: "192.0.2.1"}), "hold")
	s.Get(s.Operator.Token(), "/api/invitations").Want(200, "?invitation=")

	s = s.Restore("")
	assert.Equal(t, "the mailbox", actionFor(s, "1", client.Writer{ID: "a", Email: "sam@example.org"}), "hold")
	assert.Equal(t, "the link key", actionFor(s, "1", client.Writer{ID: "b", LinkKeys: []string{"device"}}), "hold")
	assert.Equal(t, "the IDs of exported spaces", spaceIDs(), before)
	s.Get(s.Operator.Token(), "/api/invitations").Want(200, `"items":[]`)
}
