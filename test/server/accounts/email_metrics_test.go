package accounts_test

import (
	"net/http/httptest"
	"strings"
	"testing"

	"ticketing/test/testutil/testserver"
)

func TestMailDeliveriesAreCounted(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	s.SMTP.Fail("ann@example.org", 550)
	s.Member("Ann")
	s.Member("Bob")
	s.Until("one email is sent and one has failed", func() bool {
		page := httptest.NewRecorder()
		s.Node.Metrics().ServeHTTP(page, httptest.NewRequest("GET", "/metrics", nil))
		return strings.Contains(page.Body.String(), `ticketing_mail_deliveries_total{result="sent"} 1`) &&
			strings.Contains(page.Body.String(), `ticketing_mail_deliveries_total{result="failed"} 1`)
	})
}
