package contract

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"

	"ticketing/test/testutil/mailtest"
)

// A blogger goes from the first sign-in to old Disqus comments on their page, and approves a held comment from its
// email, using only the browser.
func TestBloggersFirstWeek(t *testing.T) {
	t.Parallel()
	mails := mailtest.New(t, mailtest.Plain)
	site := &blog{server: serveWith(t, t.TempDir(),
		append(operatorEnv(), "TICKETING_SMTP_URL=smtp://"+mails.Addr, "TICKETING_SMTP_FROM=noreply@example.org"))}
	var snippet atomic.Value
	snippet.Store("")
	pages := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = fmt.Fprintf(w, `<!doctype html><html lang="en"><title>Tomatoes</title><link rel="icon" href="data:,">
			<body style="max-width: 44rem; margin: auto; font-family: sans-serif"><main><h1>Tomatoes</h1>%s</main>`, snippet.Load())
	}))
	t.Cleanup(pages.Close)
	site.origin = strings.Replace(pages.URL, "127.0.0.1", "localhost", 1)
	export, err := site.exampleFile("disqus.xml")
	file := filepath.Join(t.TempDir(), "disqus.xml")
	if err == nil {
		err = os.WriteFile(file, []byte(export), 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}

	b := site.open(t)
	b.signIn(operatorEmail, operatorPassword)
	b.goes(`header a[href="/admin"]`, "/admin")
	b.click(`[name="purpose"][value="comments"]`)
	b.goes(`[aria-labelledby="o-purpose"] button`, "/admin")
	b.shows(".setup", "0 of 5 steps")
	b.click(`#health button`)
	if got := mails.Next(); got.To != operatorEmail {
		t.Fatalf("the test email: %+v", got)
	}
	b.shows(".setup", "1 of 5 steps")
	b.illustrate("comments-checklist", ".setup")

	b.goes(`.setup a[href="/admin/embed"]`, "/admin/embed")
	b.fill("site", site.origin)
	b.goes(`[aria-labelledby="l-sites"] button`, "/admin/embed?space=*")
	if b.is(`!!document.querySelector(".sidebar .scope")`) {
		t.Error("the only site has a space switcher")
	}
	snippet.Store(ask[string](b, `document.querySelector("#f-snippet").value`))

	b.goes(`[aria-labelledby="l-import"] a`, "/admin/imports?space=*")
	b.choose("#f-file", file)
	b.fill("format", "disqus")
	b.goes(`[aria-labelledby="i-upload"] button`, "/admin/imports/*")
	b.goes(`button[value="confirm"]`, "/admin/imports/*")
	b.goes(`#progress a[rel="noopener"]`, site.origin+"/*")
	wait(t, "the page shows imported comments", func() bool {
		return b.is(`!!document.querySelector("ticketing-comments").shadowRoot?.querySelector("article")`)
	})
	b.illustrate("imported-comments", "main")

	b.visit("/admin")
	b.goes(`.setup a[href^="/site#f-name"]`, "/site*")
	b.fill("name", "Garden notes")
	b.click(`form[action="/site"] > button`)
	b.shows(".brand", "Garden notes")
	b.visit("/admin")
	b.shows("h1", "Comments")
	if b.is(`!!document.querySelector(".setup")`) {
		t.Error("the checklist is not complete")
	}

	const held = "Tomatoes like the sun."
	site.staff = site.operator()
	guestTab := site.open(t)
	guest := site.reader(t, newChromiumDriver(guestTab))
	guest.visit("/tomatoes/")
	guest.until(`!!document.querySelector("ticketing-comments").shadowRoot?.querySelector("article")`)
	guest.write("Write a comment", held)
	guest.write("Your name", "Robin")
	guest.write("Email for replies (optional)", "robin@example.org")
	guest.click("", "Comment as guest")
	guest.sees("Thanks! Others will see this")

	mail := mails.Next()
	link := regexp.MustCompile(regexp.QuoteMeta(site.url) + `(/queue/\S+)`).FindStringSubmatch(mail.Text)
	if link == nil || mail.To != operatorEmail {
		t.Fatalf("no link to the ticket for the blogger: %+v", mail)
	}
	if !strings.Contains(mail.Text, "· Robin ·") || !strings.Contains(mail.Text, "> "+held) {
		t.Errorf("the email does not say what it is about: %s", mail.Text)
	}

	owner := site.reader(t, newChromiumDriver(b))
	owner.visit("/tomatoes/")
	owner.eval(`window.open = () => null`) // signs in by a redirect
	owner.click("", "Sign in")
	owner.until(`document.readyState === "complete" && document.querySelector("[name=allow]")`)
	b.shows("h1", "Garden notes")
	owner.leave(`document.querySelector("[name=allow]").click()`)
	owner.sees("Review 1 comment waiting")
	owner.seesNo(held)
	b.look("widget-waiting")
	owner.leave(`location.assign(all("[role=status] a")[0].href)`)
	b.shows("main", held)

	b.visit(link[1])
	b.visit(link[1]) // opening the link decides nothing
	b.shows("main", held)
	b.look("held-comment")
	const answer = "They do, for six hours a day."
	b.fill("reply", answer)
	b.goes(`button[value="reply"]`, "/queue*")
	guest.seesPublished(held)

	for mail.To != "robin@example.org" {
		mail = mails.Next()
	}
	guestTab.visit(regexp.MustCompile(`/verify\?token=\S+`).FindString(mail.Text))
	guestTab.look("guest-confirmation")
	guestTab.goes("main button", guest.blog.origin+"/tomatoes/")
	guest.seesPublished(answer)
}
