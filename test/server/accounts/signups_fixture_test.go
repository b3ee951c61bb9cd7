package accounts_test

import (
	"context"
	"strings"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/importer/restore"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func setSignUpMode(s *testserver.Site, mode domain.SignUpMode) {
	must(s.Operator.ChangeSite(s.Ctx, client.AnyVersion, client.SiteChange{SignUps: &mode}))
}

func accountOf(s *testserver.Site, name string) domain.User {
	return must(s.Node.Services().Users.Credentials(s.Ctx, name+"@example.org")).User
}

// setServerRole returns the member with a new session.
func setServerRole(s *testserver.Site, u testserver.Member, role string) testserver.Member {
	must(s.Operator.SetRoles(s.Ctx, u.ID, role))
	return s.SignIn(credentials(u.Email, testserver.Password))
}

// importExportOf imports into s what a token can export from another server.
func importExportOf(s, from *testserver.Site, token string) {
	s.T.Helper()
	file := from.Get(token, "/api/export").Want(200).Body
	store := func(ctx context.Context, records []api.Record) ([]api.RecordResult, error) {
		return s.Operator.ImportRecords(ctx, domain.ID{}, records)
	}
	result := must(restore.Send(s.Ctx, store, strings.NewReader(file), restore.Options{}))
	assert.Equal(s.T, "the faults of the import", result.Faults, nil)
}
