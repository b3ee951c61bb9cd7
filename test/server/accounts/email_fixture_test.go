package accounts_test

import (
	"strings"

	"ticketing/test/testutil/mailtest"
	"ticketing/test/testutil/testserver"
)

// awaitEmail waits for an email to an address that contains a text, and returns the emails that arrived before it.
func awaitEmail(s *testserver.Site, to, text string) (earlier []mailtest.Mail) {
	s.T.Helper()
	for {
		m := s.SMTP.Next()
		if m.To == to && strings.Contains(m.Text, text) {
			return earlier
		}
		earlier = append(earlier, m)
	}
}
