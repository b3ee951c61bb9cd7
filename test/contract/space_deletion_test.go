package contract

import "testing"

// The confirmation opens although its own required field is still empty.
func TestSiteDeletionDialogInBrowser(t *testing.T) {
	t.Parallel()
	s := serve(t, t.TempDir())
	s.operator().must(t, 201, "POST", "/api/spaces", map[string]string{"slug": "blog", "name": "Blog"})
	b := s.open(t)
	b.signIn(operatorEmail, operatorPassword)
	b.visit("/spaces/blog/settings/export")
	b.click("summary.danger")
	b.shows("dialog[open]", "Only a backup keeps")
}
