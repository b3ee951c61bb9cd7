package accounts_test

import (
	"net/http"
	"strings"

	"ticketing/test/testutil/browser"
)

// accessStatus returns a response's status, and counts a redirect to the sign-in page as 401.
func accessStatus(r browser.Response) int {
	if strings.HasPrefix(r.Location(), "/login") {
		return http.StatusUnauthorized
	}
	return r.Status
}
