package accounts_test

import (
	"testing"

	"ticketing/config"
	"ticketing/test/testutil/testserver"
)

// A position advances only if the address was free.
func TestStrictSignUpReturnsNoPosition(t *testing.T) {
	t.Parallel()
	for _, strict := range []bool{false, true} {
		s := testserver.Start(t, testserver.WithEmail(), testserver.WithConfig(func(c *config.Config) {
			c.SignUpStrict = strict
		}))
		for path, body := range map[string]string{
			"/api/users/signup":   `{"email":"ann@example.org","password":"` + testserver.Password + `","name":"Ann"}`,
			"/api/users/me/email": `{"email":"new@example.org","password":"` + testserver.OperatorPassword + `"}`,
		} {
			r := s.Do(s.Operator.Token(), "POST", path, body)
			if position := r.Header.Get("Position"); r.Status > 299 || (position == "") != strict {
				t.Errorf("%s, strict %t: status %d, position %q", path, strict, r.Status, position)
			}
		}
	}
}
