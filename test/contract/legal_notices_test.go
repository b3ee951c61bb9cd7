package contract

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"ticketing/test/testutil/mailtest"
)

// Signed-out readers of the example blog report a comment, with and without scripts. The owner decides, and publishes
// a report.
func TestLegalNoticeInBrowser(t *testing.T) {
	t.Parallel()
	mails := mailtest.New(t, mailtest.Plain)
	site := startBlog(t, "TICKETING_SMTP_URL=smtp://"+mails.Addr, "TICKETING_SMTP_FROM=noreply@example.org")
	comment := site.publish(site.signUp("ann"), "/tomatoes/", "", "My neighbor lives at the old mill.")
	emailTo := func(reader, text string) string {
		t.Helper()
		m := mails.Next()
		for !strings.HasSuffix(m.To, "@readers.example") {
			m = mails.Next()
		}
		if !strings.HasPrefix(m.To, reader) || !strings.Contains(m.Text, text) {
			t.Errorf("want %q for %s: %+v", text, reader, m)
		}
		return regexp.MustCompile(`/legal-notices/\S+`).FindString(m.Text)
	}

	b := site.open(t)
	b.run(chromedp.Navigate(site.origin + "/tomatoes/"))
	const link = `document.querySelector("ticketing-comments").shadowRoot?.querySelector("a[href*=legal-notices]")`
	b.waitFor("the link in the comment's menu", "!!"+link)
	form := strings.TrimPrefix(ask[string](b, link+".href"), site.url)
	for _, reader := range []string{"scripts", "plain"} {
		if reader == "plain" {
			b.without()
		}
		b.visit(form)
		if reader == "scripts" {
			b.inspectViews("legal-notice")
		}
		b.fill("explanation", "That is my home address.")
		b.fill("name", "A. Reader")
		b.fill("email", reader+"@readers.example")
		b.click("#f-goodFaith")
		b.goes("main form button", "/legal-notices/*")
		b.shows("main", "waiting for a moderator")
		emailTo(reader, "We received your notice")
	}

	owner := site.open(t)
	owner.signIn(operatorEmail, operatorPassword)
	owner.visit(fmt.Sprint("/queue/", site.openTicket("report", comment.str("id"))["id"]))
	owner.shows("main", "That is my home address.")
	owner.inspectViews("legal-notice-ticket")
	owner.goes(`.decide [value="reject"]`, "/queue*")
	emailTo("", "We removed the content.")
	b.visit(emailTo("", "We removed the content."))
	b.shows("main", "out-of-court")

	owner.visit("/statistics/transparency")
	owner.inspectViews("transparency-preview")
	owner.goes(`main form[method="post"] button`, "/transparency?period=*")
	owner.inspectViews("transparency")
	b.visit("/")
	b.goes(`footer a[href="/transparency"]`, "/transparency")
	b.shows("table.report td", "1–4")
	owner.calm()
}
