package contract

import (
	"fmt"
	"testing"
)

// On a phone, Content starts with the comments, and the queue stays in place after a decision.
func TestContentAndQueueOnAPhone(t *testing.T) {
	t.Parallel()
	s := serveWith(t, t.TempDir(), append(operatorEnv(), "TICKETING_LIMITS=0"))
	ada, post := thread(t, s, "ada")
	decided(t, ada, post, "Thanks for the advice.")
	for i := range 4 {
		author := s.signUp(fmt.Sprint("rider", i))
		for k := range 3 {
			decided(t, author, post, fmt.Sprintf("Route %d: https://bit.ly/r%[1]d", 3*i+k))
		}
	}

	b := s.open(t)
	b.signIn(operatorEmail, operatorPassword)
	b.dress(390, "light")
	b.visit("/moderation/investigate")
	b.inView("#matches > li")
	b.goes(`[data-days-ago="1"]`, "/moderation/investigate?*")
	b.shows("#results [aria-current]", "Yesterday")
	b.goes("#results .filters a", "/moderation/investigate?*")
	b.click(`#matches [aria-label*="Thanks for"]`)
	b.review("phone-content")
	b.goes("#bulk-remove", "/moderation/investigate?*")
	b.shows("#bulk", "Items that will change: 1")

	b.dress(390, "light")
	b.visit("/queue")
	const top = `document.getElementById("row-6").getBoundingClientRect().top`
	before := ask[float64](b, `document.getElementById("row-6").scrollIntoView({block: "center"}), `+top)
	b.goes("#row-6 [value=reject]", "/queue*")
	b.waitFor("the next row takes the place", fmt.Sprintf("Math.abs(%s - %f) < 2", top, before))
	b.inView("#notice button")
	b.calm()

	b.without()
	b.visit("/queue")
	b.goes("#row-8 [value=reject]", "/queue*")
	b.inView("#row-8 [value=reject]")
	b.inView("#notice button")
}
