package contract

import "testing"

func TestPrivateForumOnAPhone(t *testing.T) {
	t.Parallel()
	s := serve(t, t.TempDir())
	owner := s.open(t)
	owner.dress(390, "light")
	owner.signIn(operatorEmail, operatorPassword)
	owner.goes(`header a[href="/admin"]`, "/admin")
	owner.click(".sidebar summary")
	owner.goes(`.sidebar a[href="/site"]`, "/site")

	for _, step := range []struct {
		choice string
		warns  bool
	}{{"everyone", false}, {"members", true}, {"invitation", false}} {
		owner.click("#access [value=" + step.choice + "]")
		if got := ask[bool](owner, `document.querySelector(".if-open").checkVisibility()`); got != step.warns {
			t.Errorf("after choosing %s, the warning about sign-ups is shown: %t", step.choice, got)
		}
		if step.warns {
			owner.inspect("the settings of a private forum")
			owner.picture("private-settings")
		}
	}
	owner.goes("#access button", "/site")
	owner.shows("#notice", "The forum is now private.")
	owner.calm()

	visitor := s.open(t)
	visitor.dress(390, "light")
	visitor.visit("/search")
	visitor.shows("main", "This forum is private.")
	visitor.inspect("the sign-in page of a private forum")
	visitor.picture("private-sign-in")
	visitor.fill("email", operatorEmail)
	visitor.fill("password", operatorPassword)
	visitor.goes(`form[action="/login"] button`, "/search")
	visitor.calm()
}
