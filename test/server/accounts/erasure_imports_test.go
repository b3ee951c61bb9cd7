package accounts_test

import (
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

func TestImportDoesNotUndoErasure(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	users := s.Node.Services().Users
	imported := func(email string) domain.User {
		return must(users.SignUp(s.Ctx, domain.SignUp{
			ID:       must(users.UserID(s.Ctx, email, s.Now())),
			Email:    email,
			Name:     "Ann",
			Existing: true,
		}))
	}

	for _, addresses := range [][]string{
		{"ann@example.org"},
		{"0123@example.invalid", "b@example.org", "c@example.org"},
	} {
		first := imported(addresses[0])
		confirmReset(s, operatorResetToken(s, first.ID), testserver.Password).Want(200)
		u := s.SignIn(credentials(first.Email, testserver.Password))
		for _, email := range addresses[1:] {
			u = s.ChangeEmail(u, email)
		}

		s.DoJSON(u.Token(), "DELETE", "/api/users/me", passwordProof).Want(200)
		for _, email := range addresses {
			if again := imported(email); again.ID != first.ID || !again.Removed || again.Email != "" {
				t.Fatalf("%s is imported as %+v", email, again)
			}
			// A later owner of the address does not erase the record.
			s.ChangeEmail(s.MemberWithEmail("", email),
				"new."+strings.ReplaceAll(email, "example.invalid", "example.org"))
			if again := imported(email); again.ID != first.ID {
				t.Errorf("after another owner, %s is imported as %+v", email, again)
			}
		}
	}
}
