package contract

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"ticketing/test/testutil/mailtest"
)

// Two browsers and a mailbox: one member replies, and the other gets the email, follows its link to the comment, likes
// it, and unsubscribes in one click.
func TestReplyEmailInBrowser(t *testing.T) {
	t.Parallel()
	mails := mailtest.New(t, mailtest.Plain)
	s := serveWith(t, t.TempDir(),
		append(operatorEnv(), "TICKETING_SMTP_URL=smtp://"+mails.Addr, "TICKETING_SMTP_FROM=noreply@example.org"))
	link := func(m mailtest.Mail, path string) string {
		t.Helper()
		found := regexp.MustCompile(regexp.QuoteMeta(s.url) + "(" + path + `\S+)`).FindStringSubmatch(m.Text)
		if found == nil || m.To != "ann@example.org" {
			t.Fatalf("no link to %s for Ann: %+v", path, m)
		}
		return found[1]
	}
	ann, other := s.open(t), s.open(t)
	ann.visit("/signup")
	ann.fill("name", "Ann")
	ann.fill("email", "ann@example.org")
	ann.fill("password", password)
	ann.goes("main form button", "/dashboard")
	ann.visit(link(mails.Next(), "/verify"))
	ann.goes("main form button", "/dashboard")
	ann.visit("/new")
	ann.fill("title", "Which bicycle?")
	ann.fill("body", "Two weeks, mostly on gravel.")
	ann.goes("main form .buttons button", "/posts/*")
	thread, _, _ := strings.Cut(ann.at(), "?")
	ann.visit("/account") // a reply that she reads is not emailed

	other.signIn(operatorEmail, operatorPassword)
	wait(t, "the post is published", func() bool {
		resp, err := http.Get(s.url + "/api/feed" + strings.TrimPrefix(thread, "/posts"))
		return err == nil && resp.Body.Close() == nil && resp.StatusCode == http.StatusOK
	})
	other.visit(thread)
	other.fill("text", "One with wide tires.")
	other.run(chromedp.Click(chromedp.CSS("#reply .buttons button"), chromedp.NodeVisible))

	email := mails.Next()
	ann.visit(link(email, "/posts/"))
	ann.shows(":target", "One with wide tires.")
	ann.run(chromedp.Click(chromedp.CSS(`:target [formaction$="/like"]`), chromedp.NodeVisible))
	ann.shows(`[id^="c-"] [formaction$="/like"][aria-pressed="true"]:not([data-sending])`, "1")

	unsubscribe := link(email, "/unsubscribe")
	ann.visit(unsubscribe)
	ann.look("unsubscribe")
	ann.run(chromedp.Click(chromedp.CSS("main form button"), chromedp.NodeVisible))
	ann.shows("h1", "You are unsubscribed")
	ann.visit(thread)
	ann.run(chromedp.Click(chromedp.CSS(`[formaction$="/follow"]`), chromedp.NodeVisible))
	ann.shows(`[formaction$="/follow"][aria-pressed="true"]:not([data-sending])`, "Follow")
	ann.visit("/account/notifications")
	ann.shows(`[name="replies"] :checked`, "Never")
	ann.shows(".rows a", "Which bicycle?")
	ann.look("notification-settings")
	ann.fill("mentions", "daily")
	ann.goes(`form[action="/account/notifications"] button`, "/account/notifications")
	ann.shows(`[name="mentions"] [selected]`, "Daily digest")
	ann.goes(".rows button", "/account/notifications")
	ann.shows("main", "Follow a topic to be notified")
	ann.calm()
	other.calm()
}

// look checks the current page with axe, narrow and dark and then wide and light.
func (b *tab) look(name string) {
	b.t.Helper()
	for _, v := range []view{{"dark", 390}, {"light", 1280}} {
		b.dress(v.width, v.theme)
		b.inspect(name + " (" + v.theme + ")")
		b.picture(name + "-" + v.theme)
	}
}
