package contract

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"ticketing/test/testutil/mailtest"
)

// A member gets a reply and its email, and reading it clears the bell. She then follows the space without scripts, and
// opening the list clears the bell again.
func TestMemberReadsReplyAndBellClears(t *testing.T) {
	t.Parallel()
	const bell = `header a[data-icon="bell"]`
	mails := mailtest.New(t, mailtest.Plain)
	s := serveWith(t, t.TempDir(),
		append(operatorEnv(), "TICKETING_SMTP_URL=smtp://"+mails.Addr, "TICKETING_SMTP_FROM=noreply@example.org"))
	ann, other := s.open(t), s.open(t)
	nextLink := func(path string) string {
		t.Helper()
		m := mails.Next()
		found := regexp.MustCompile(regexp.QuoteMeta(s.url) + "(" + path + `\S+)`).FindStringSubmatch(m.Text)
		if found == nil || m.To != "ann@example.org" {
			t.Fatalf("no link to %s for Ann: %+v", path, m)
		}
		return found[1]
	}
	bellIsClear := func() {
		t.Helper()
		ann.waitFor("the bell has no count", `!/\d/.test(document.querySelector('`+bell+`').textContent)`)
	}
	post := func(by *tab, title, body string) string {
		by.visit("/new")
		by.fill("title", title)
		by.fill("body", body)
		by.goes("main form .buttons button", "/posts/*")
		thread, _, _ := strings.Cut(by.at(), "?")
		wait(t, "the post is published", func() bool {
			resp, err := http.Get(s.url + "/api/feed" + strings.TrimPrefix(thread, "/posts"))
			return err == nil && resp.Body.Close() == nil && resp.StatusCode == http.StatusOK
		})
		return thread
	}
	ann.visit("/signup")
	ann.fill("name", "Ann")
	ann.fill("email", "ann@example.org")
	ann.fill("password", password)
	ann.goes("main form button", "/dashboard")
	ann.visit(nextLink("/verify"))
	ann.goes("main form button", "/dashboard")
	thread := post(ann, "Which bicycle?", "Two weeks, mostly on gravel.")

	other.signIn(operatorEmail, operatorPassword)
	other.visit(thread)
	other.fill("text", "How much luggage?")
	other.run(chromedp.Click(chromedp.CSS("#reply .buttons button"), chromedp.NodeVisible))
	ann.shows("#thread", "How much luggage?")
	ann.waitFor("she has read it, and so gets no email",
		`document.querySelector(".thread").scrollIntoView(), !document.querySelector("[data-unseen]")`)
	ann.visit("/account")
	other.visit(thread)
	other.fill("text", "One with wide tires.")
	other.run(chromedp.Click(chromedp.CSS("#reply .buttons button"), chromedp.NodeVisible))
	reply := nextLink("/posts/")
	ann.visit("/dashboard")
	ann.shows(bell, "1")
	ann.visit(reply)
	ann.shows(":target", "One with wide tires.")
	bellIsClear()

	const follow = `form[action="/account/notifications/space"] button`
	plain := s.open(t)
	plain.signIn("ann@example.org", password)
	plain.without()
	plain.visit("/")
	plain.goes(follow, "/")
	plain.shows(follow, "Unfollow")
	ann.visit("/")
	ann.look("follow-space")
	post(other, "Routes for the spring", "Share the tours that you plan.")
	ann.visit("/account")
	ann.shows(bell, "1")
	ann.goes(bell, "/dashboard/notices")
	ann.shows("li.new", "Routes for the spring")
	bellIsClear()
	ann.look("notifications")
	ann.calm()
	other.calm()
}
