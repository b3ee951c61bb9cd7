package accounts_test

import (
	"fmt"
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// importBesideInvitations imports one account into slot 0, which also holds the invitations.
func importBesideInvitations(s *testserver.Site) {
	email := "reader@example.org"
	for i := 0; must(s.Node.Services().Users.UserID(s.Ctx, email, s.Now())).Slot() != 0; i++ {
		email = fmt.Sprintf("reader%d@example.org", i)
	}

	id := must(s.Operator.StartImport(s.Ctx, client.NewImport{Name: "blog.csv"})).ID
	must(s.Operator.ImportInto(s.Ctx, id, []client.Row{{Type: "user", Key: "robin", Name: "Robin", Email: email}}))
	must(s.Operator.FinishImport(s.Ctx, id))
}

func TestInvitationsWorkAfterAnImport(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	before := s.DoJSON(s.Operator.Token(), "POST", "/api/invitations", map[string]any{}).Want(201).Field("id")
	importBesideInvitations(s)
	after := s.DoJSON(s.Operator.Token(), "POST", "/api/invitations", map[string]any{}).Want(201).Field("id")
	s.Get(s.Operator.Token(), "/api/invitations").Want(200, before, after)
}

func TestRestoreWithoutKeysKeepsTheImportLog(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	s.DoJSON(s.Operator.Token(), "POST", "/api/invitations", map[string]any{}).Want(201)
	importBesideInvitations(s)

	s = s.Restore("", testserver.WithShards(2))

	id := must(s.Operator.Imports(s.Ctx))[0].ID
	assert.Equal(t, "accounts that an undo deletes", must(s.Operator.PlanImportUndo(s.Ctx, id)).Remove.Users, 1)
	s.Get(s.Operator.Token(), "/api/invitations").Want(200, `"items":[]`)
}
