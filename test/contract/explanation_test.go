package contract

import (
	"fmt"
	"testing"
)

// A moderator reads why a comment was held, approves it, and makes an exception after seeing its preview.
func TestExplanationInBrowser(t *testing.T) {
	t.Parallel()
	s := serve(t, t.TempDir())
	ada, post := thread(t, s, "ada")
	comments := "/api/posts/" + post + "/comments"
	say := func(text, status string) string {
		t.Helper()
		id := ada.must(t, 201, "POST", comments, map[string]string{"text": text}).str("id")
		until(t, ada, comments+"/"+id, status)
		return id
	}
	held := say("The minutes of the last meeting are at https://bit.ly/minutes if anyone missed it.", "held")
	b := s.open(t)
	b.signIn(operatorEmail, operatorPassword)
	b.visit(fmt.Sprint("/queue/", openTicket(t, s.operator(), held)["id"]))
	b.shows("#explanation", "Held only because of the link")
	b.review("explanation-ticket")
	b.goes(`form.decide [value=approve]`, "/queue*")
	until(t, ada, comments+"/"+held, "approved")

	b.visit("/moderation/quality")
	b.shows("main", "bit.ly")
	b.press("details.examples summary")
	b.review("overturned")
	b.goes(`main a[href*="/exception"]`, "/moderation/rules/exception?*")
	b.shows("#preview-result", "Moderators approved 1 of those.")
	b.review("exception")
}
