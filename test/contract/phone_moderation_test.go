package contract

import (
	"fmt"
	"strings"
	"testing"
)

// inView waits until an element can be tapped without scrolling.
func (b *tab) inView(selector string) {
	b.t.Helper()
	b.waitFor(selector+" is in view", fmt.Sprintf(`(e => { const r = e.getBoundingClientRect();
		return e.contains(document.elementFromPoint(r.x + r.width / 2, r.y + r.height / 2)) })(document.querySelector(%s))`,
		quoted(selector)))
}

// On a phone, the cause, the decision and Undo need no scrolling, and a bulk removal needs no scripts.
func TestModerateOnAPhone(t *testing.T) {
	t.Parallel()
	s := serveWith(t, t.TempDir(), append(operatorEnv(), "TICKETING_LIMITS=0"))
	ada, post := thread(t, s, "ada")
	comments := "/api/posts/" + post + "/comments"
	say := func(by *client, text, status string) string {
		id := by.must(t, 201, "POST", comments, map[string]string{"text": text}).str("id")
		until(t, by, comments+"/"+id, status)
		return id
	}
	long := say(ada, "The route is at https://bit.ly/route"+strings.Repeat("\n\nThen turn left.", 20), "held")
	innocent := say(ada, "Beware, glimmercoin is a scam.", "approved")
	say(s.signUp("sid"), "I did well with glimmercoin this year.", "approved")
	say(s.signUp("sue"), "My cousin swears by glimmercoin.", "approved")
	held := say(s.signUp("bob"), "Check out my ride from yesterday: https://rides.example/1", "held")
	b := s.open(t)
	b.signIn(operatorEmail, operatorPassword)
	look := func(name string) {
		b.review("phone-" + name)
		b.dress(390, "light")
	}
	b.dress(390, "light")
	b.visit(fmt.Sprint("/queue/", openTicket(t, s.operator(), long)["id"]))
	b.inView(".cause")
	b.inView(".decide [value=approve]")

	ticket := fmt.Sprint("/queue/", openTicket(t, s.operator(), held)["id"])
	b.visit("/queue")
	look("queue")
	b.goes(`#waiting a[href="`+ticket+`"]`, ticket)
	b.shows(".cause", "The spam filter found “Check out my")
	look("ticket")
	b.goes(".decide [value=approve]", "/queue/*")
	b.inView("#notice button")
	b.goes("#notice button", ticket)
	for _, fold := range []string{"#why", "#author", "#activity", "#message"} {
		b.press(fold + " > summary")
	}
	look("ticket-expanded")

	until(t, s.operator(), comments+"/"+held, "held")
	b.visit("/posts/" + post)
	b.shows("#c-"+held+" .cause", "The spam filter found")
	b.click("#c-" + held + " [value=reject]")
	b.shows("#c-"+held+" .muted:not([open]) > summary", "Show comment")
	b.inView("#notice button")
	look("thread")
	b.visit(fmt.Sprint("/queue/", openTicket(t, s.operator(), long)["id"]))
	b.confirms("#ban-spammer summary", "/moderation/sanctions/*")
	b.inView("#undo summary")
	b.confirms("#undo summary", "/moderation/sanctions/*")
	until(t, ada, comments+"/"+innocent, "approved")
	b.calm()

	b.without()
	b.visit("/moderation/investigate?words=glimmercoin&full=1")
	b.click(`#matches [aria-label*=Beware]`)
	b.goes("#bulk-remove", "/moderation/investigate?*")
	b.click("#f-ban")
	b.goes("#bulk button", "/moderation/investigate/actions/*")
	wait(t, "two authors are banned", func() bool {
		b.visit(b.at())
		return b.is(`document.querySelector("#banned").textContent === "2"`)
	})
	until(t, ada, comments+"/"+innocent, "approved")
}
