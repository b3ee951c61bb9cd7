package integrations_test

import (
	"strings"
	"testing"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

func TestDeletingASpaceNeedsConfirmation(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("blog"))
	op := s.Operator.Token()
	const page = "/spaces/blog/settings/export"
	b := s.SignedInBrowser(testserver.OperatorEmail, testserver.OperatorPassword)
	submit := func(form string) browser.Response {
		form += "&csrf_token=" + b.Get("/api/csrf").Want(200).Field("csrfToken")
		return b.Do("POST", page, form, "Content-Type", "application/x-www-form-urlencoded")
	}

	warnings := strings.Count(b.Get(page).Want(200).Body, "does not contain Moderation API items")
	assert.Equal(t, "warnings, at the export and at the confirmation", warnings, 2)

	s.Do(op, "DELETE", "/api/spaces/blog?confirm=other", "").Want(400)
	submit("confirm=blgo").Want(400, `value="blgo"`)
	s.Get(op, "/api/spaces/blog").Want(200)

	s.Get(op, "/api/export?space=blog").Want(200) // a space must be exported first
	submit("confirm=The+blog+club").Want(200)
	s.Until("the space is deleted", func() bool { return s.Get(op, "/api/spaces/blog").Status == 404 })
}
