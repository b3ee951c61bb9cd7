package contract

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/golang-jwt/jwt/v5"

	"ticketing/test/testutil/firefox"
)

// All comments in these tests were written for them. Every page has the example's Content-Security-Policy.

func TestWidgetInFirefox(t *testing.T) {
	t.Parallel()
	b := startBlog(t)
	b.importDisqus()
	b.signUp("ann")
	r := b.reader(t, firefox.Start(t))
	if r.thirdPartyCookies() {
		t.Fatal("third-party cookies are not blocked")
	}
	r.step("imported comments", readsImportedComments)
	r.step("sign in, reply and reload", signsInAndReplies)
	r.step("user text", showsUserTextAsText)
	r.step("live updates", updatesLive)
	r.step("client-side navigation", followsNavigation)
	r.step("hash routes", followsHashRoutes)
	r.step("toolbar and preview", formatsAndPreviews)
}

func TestWidgetInChromium(t *testing.T) {
	t.Parallel()
	b := startBlog(t)
	b.importDisqus()
	ann := b.signUp("ann")
	d := newChromiumDriver(b.open(t))
	r := b.reader(t, d)
	if !r.thirdPartyCookies() {
		t.Fatal("the control is ineffective: it finds no third-party cookie even where they are allowed")
	}
	if d.blockThirdPartyCookies(); r.thirdPartyCookies() {
		t.Fatal("third-party cookies are not blocked")
	}
	r.step("imported comments", readsImportedComments)
	r.step("sign in, reply and reload", signsInAndReplies)
	r.step("like, report, edit and delete", usesCommentActions)
	r.step("moderator", linksModeratorsToTheThread)
	r.step("hold and appeal", appealsInPlace)
	r.step("keyboard, themes and axe", func(r *reader) { isAccessible(r, d.tab) })
	r.step("user text", showsUserTextAsText)
	r.step("live updates", updatesLive)
	r.step("read markers", func(r *reader) { marksVisibleCommentsRead(r, ann) })
	r.step("paging, branches and permalinks", pagesThroughThread)
	r.step("client-side navigation", followsNavigation)
	r.step("hash routes", followsHashRoutes)
	r.step("toolbar and preview", formatsAndPreviews)
	r.step("canonical links", ignoresStaleCanonicalLinks)
	r.step("expired token", refreshesToken)
	r.step("redirect fallback", signsInByRedirect)
	r.step("sign-in on a hash route", signsInOnHashRoute)
	r.step("single sign-on", followsSiteSignIn)
	r.step("lock, private space and other origin", explainsRefusals)
	r.step("the attribute site", readsDotsAsHyphens)
	r.step("guest", func(r *reader) { commentsAsGuest(r, d.tab) })
	r.step("server down", keepsDraftWhileDown)
}

// marksVisibleCommentsRead checks the read marker, which decides whether an email about a reply is still sent.
func marksVisibleCommentsRead(r *reader, ann *client) {
	b := r.blog
	first := b.publish(b.staff, "/reading/", "", "Sow in March.")
	b.publish(b.staff, "/reading/", "", "A calendar:\n\n"+strings.Repeat("* Weed the beds.\n", 150))
	last := b.publish(b.staff, "/reading/", "", "Harvest in August.")
	firstUnread := func(want any) {
		wait(r.t, fmt.Sprint("the first unread comment is ", want), func() bool {
			tree := ann.must(r.t, 200, "GET", "/api/feed/"+first.str("postId")+"/tree", nil)
			unread, _ := tree.body["unread"].(map[string]any)
			return unread["firstCommentId"] == want
		})
	}
	r.visit("/reading/")
	r.sees("Sign out")
	r.eval(`(article("Sow in").scrollIntoView(), true)`)
	firstUnread(last.str("id"))
	r.eval(`(article("Harvest in").scrollIntoView(), true)`)
	firstUnread(nil)
}

func readsImportedComments(r *reader) {
	r.visit("/")
	r.until(`[...document.querySelectorAll("ticketing-count")].map(c => c.shadowRoot.textContent).join() ===
		"5 comments,1 comment"`)
	r.until(`apiCalls() === 1`)

	// Far below the fold, the widget opens no event stream, so the count of requests is final.
	r.eval(`(document.querySelector("main").style.paddingBottom = "300vh", history.pushState(0, "", "/compost/"),
		performance.clearResourceTimings(), document.body.append(Object.assign(
			document.createElement("ticketing-comments"), {lang: "de"})),
		document.querySelector("ticketing-comments").setAttribute("space", "blog"))`)
	r.sees("How often did you turn the heap?")
	r.sees("1 Kommentar\n")
	r.until(`apiCalls() === 1`)

	r.visit("/tomatoes/?utm_source=newsletter")
	r.sees("5 comments")
	r.expect(`article("Which variety").parentNode.contains(article("Sungold")) && !article("turn the heap")`)
	r.expect(`getComputedStyle(article("Sungold")).fontFamily === getComputedStyle(document.body).fontFamily`)
}

func signsInAndReplies(r *reader) {
	r.click("A white wall", "Reply")
	r.write("Reply to Jonas", "We painted the **shed** for that reason.")
	r.signInWithPopup("Sign in to comment", "ann")
	r.hasDraft("We painted the **shed** for that reason.")
	r.click("A white wall", "Reply")
	r.seesPublished("We painted the shed")
	r.reload()
	r.sees("6 comments")
	r.sees("Sign out")
	r.expect(`article("A white wall").parentNode.querySelector("ol strong").textContent === "shed"`)
	r.expect(`all("textarea").every(f => !f.value)`)
}

func usesCommentActions(r *reader) {
	r.click("A white wall", "Like")
	r.until(`article("A white wall").querySelector(".like").textContent === "Like1"`)
	wall := r.eval(`article("A white wall").parentNode.dataset.id`)
	r.choose("A white wall", "Report")
	r.eval(`all("select")[0].selectedIndex = 1`)
	r.write("Additional details", "It was my wall.")
	r.click("A white wall", "Report")
	r.sees("A moderator will review your report.")
	if text, _ := r.blog.openTicket("report", wall)["text"].(string); !strings.HasSuffix(text, "\n\nIt was my wall.") {
		r.t.Errorf("the report says %q", text)
	}
	wait(r.t, "the like is stored", func() bool {
		path := "/api/embed/thread?space=blog&url=" + escaped(r.blog.origin+"/tomatoes/")
		return strings.Contains(r.blog.staff.must(r.t, 200, "GET", path, nil).raw, `"likes":1`)
	})
	r.click("", "Top")
	r.until(`texts().startsWith("A white wall") && all(".like")[0].ariaPressed === "true"`)

	r.choose("We painted", "Edit")
	r.hasDraft("We painted the **shed** for that reason.")
	r.write("Edit", "We painted the fence instead.")
	r.click("We painted", "Save")
	r.seesPublished("the fence instead")
	r.sees("edited")

	r.write("Write a comment", "Does anyone have spare seeds?")
	r.click("", "Comment")
	r.seesPublished("spare seeds")
	r.choose("spare seeds", "Delete")
	r.click("spare seeds", "Delete")
	r.seesNo("spare seeds")
	r.sees("6 comments")
}

func linksModeratorsToTheThread(r *reader) {
	const link = `article("A white wall")?.querySelector('.menu a[href*="/admin/pages/"]')`
	becomes := func(role string) {
		r.blog.staff.must(r.t, 200, "POST", "/api/spaces/blog/members", map[string]string{"email": "ann@example.org", "role": role})
		r.reload()
	}
	r.expect(`!` + link)
	becomes("moderator")
	r.until(link + `?.textContent === "Moderate"`)
	r.expect(`/\/admin\/pages\/\w+\?comment=\w+/.test(` + link + `.href)`)
	becomes("member")
	r.until(`article("A white wall") && all(".account .name").length > 0 && !` + link)
}

func appealsInPlace(r *reader) {
	r.write("Write a comment", "My notes are at bit.ly/abc")
	r.click("", "Comment")
	r.sees("Reason: It contains a link whose target cannot be seen.")
	id := r.eval(`article("My notes").parentNode.dataset.id`)
	r.blog.decide("held", id, "reject")
	r.sees("Reason: Off topic.")
	r.click("My notes", "Appeal")
	r.write("Why should", "The link leads to my own planting calendar.")
	r.click("My notes", "Send appeal")
	r.sees("Your appeal is waiting for a moderator.")
	r.blog.openTicket("appeal", id)
}

func isAccessible(r *reader, page *tab) {
	const focused = `widget.shadowRoot.activeElement`
	r.eval(`article("Sungold").querySelector(".like").focus()`)
	page.run(chromedp.KeyEvent(kb.Tab + kb.Tab + kb.Enter + kb.Tab))
	r.until(focused + `.textContent === "Copy link"`)
	page.run(chromedp.KeyEvent(kb.Escape))
	r.expect(focused + `.ariaLabel === "More actions" && !all("details[open]").length`)
	r.eval(`article("Sungold").querySelector(".like").focus()`)
	page.run(chromedp.KeyEvent(kb.Tab + kb.Enter + "Noted"))
	r.expect(focused + `.value === "Noted"`)

	for i, view := range []view{{"dark", 390}, {"light", 1280}, {"light", 390}, {"dark", 1280}} {
		name := fmt.Sprintf("widget-%s-%d", view.theme, view.width)
		page.dress(view.width, view.theme)
		r.until(`all(".root")[0].classList.contains("dark") === (%s === "dark")`, view.theme)
		if page.picture(name); i < 2 {
			page.inspect(name)
		}
	}
	page.dress(1280, "light")
	r.until(`!all(".root.dark").length`)

	// An open menu covers parts of the next comment's controls, which axe would report as too small.
	r.click("Green ones", "More actions")
	r.eval(`all("article").forEach((a) => { a.inert = a !== article("Green ones") })`)
	page.picture("widget-menu")
	page.inspect("widget-menu")
	r.eval(`all("article").forEach((a) => { a.inert = false })`)
	r.click("Sungold", "Cancel")

	// A site's own theme switch overrides the system setting.
	r.eval(`document.body.style.color = "oklch(.9 .02 120)"`)
	r.until(`all(".root.dark").length`)
}

func showsUserTextAsText(r *reader) {
	const text = `<img src=x onerror="document.title='x'"> <b>bold</b> & "quotes" </div>`
	r.blog.publish(r.blog.staff, "/markup/", "",
		text+"\n\n[label](javascript:void(0)) `<i>&lt;` [site](https://a.example/?a&b)")
	r.visit("/markup/")
	r.sees(text)
	r.expect(`all(".text *").map(e => e.localName).join() === "p,p,code,a"`)
	r.expect(`all(".text a")[0].href === "https://a.example/?a&b" && all(".text code")[0].textContent === "<i>&lt;"`)
}

func formatsAndPreviews(r *reader) {
	r.visit("/formatting/")
	r.write("Write a comment", "Loud")
	r.eval(`(all("textarea")[0].select(), all("[aria-label=Bold]")[0].click())`)
	r.expect(`all("textarea")[0].value === "**Loud**"`)
	r.click("", "Preview")
	r.until(`all(".preview strong")[0]?.textContent === "Loud"`)
}

func updatesLive(r *reader) {
	b := r.blog
	first := b.publish(b.staff, "/live/", "", "Frost is forecast.")
	second := b.publish(b.staff, "/live/", "", "Cover the beans.")
	b.publish(b.staff, "/live/", "", "Water in the morning.")
	r.visit("/live/")
	r.click("Water in", "Reply")
	r.write("Reply to", "Half a sente")
	// Without the browser's own scroll anchoring, as in Safari.
	r.eval(`(document.body.style.cssText = "overflow-anchor: none; padding-block: 100vh",
		window.field = widget.shadowRoot.activeElement, field.scrollIntoView({block: "center"}),
		window.place = field.getBoundingClientRect().top)`)
	const undisturbed = `widget.shadowRoot.activeElement === field && field.value === "Half a sente" &&
		Math.abs(field.getBoundingClientRect().top - place) < 2`

	b.comment(b.staff, "/live/", first.str("id"), "Fleece works well.")
	r.sees("Show 1 new comment")
	r.expect(undisturbed + `&& !article("Fleece")`)
	b.staff.must(r.t, 200, "PATCH", commentPath(first),
		map[string]string{"text": "Frost is forecast\n\nfor Monday\n\nand Tuesday."}, "If-Match", "*")
	r.sees("and Tuesday.")
	r.expect(undisturbed)
	b.staff.must(r.t, 204, "DELETE", commentPath(second), nil, "If-Match", "*")
	r.seesNo("Cover the beans.")
	r.expect(undisturbed)
	r.click("", "Show 1 new comment")
	r.sees("Fleece works well.")
	r.reload()
	r.hasDraft("Half a sente")
}

func pagesThroughThread(r *reader) {
	b := r.blog
	var ids []string
	for _, text := range strings.Fields("Apples Beets Carrots Dill Endive") {
		ids = append(ids, b.publish(b.staff, "/long/", "", text).str("id"))
	}
	deepest := ids[0]
	for _, text := range strings.Fields("one two three four five six seven eight nine ten") {
		deepest = b.publish(b.staff, "/long/", deepest, "Level "+text).str("id")
	}
	r.visit("/")
	r.eval(`(history.pushState(0, "", "/long/"), (w => {
		w.setAttribute("space", "blog"); w.setAttribute("page-size", 2); document.body.append(w);
	})(document.createElement("ticketing-comments")))`)
	r.click("", "2 more replies")
	r.until(`article("Level nine").parentNode.contains(article("Level ten")) && !article("Carrots")`)
	r.click("", "Show more comments")
	r.sees("Dill")
	r.click("", "Show more comments")
	r.until(`texts().endsWith("Level ten|Beets|Carrots|Dill|Endive") && !all("footer button").length`)
	r.click("Apples", "Hide replies")
	r.seesNo("Level one")

	r.click("", "Newest")
	r.until(`texts() === "Endive|Dill"`)
	r.eval(`location.hash = "ticketing-comment-" + %s`, ids[1])
	r.until(`widget.shadowRoot.activeElement === article("Beets") && !article("Endive")`)
	r.click("", "Show previous comments")
	r.until(`/Dill\|Carrots\|Beets/.test(texts())`)

	r.visit("/long/?again#ticketing-comment-" + deepest)
	r.eval(`widget.setAttribute("page-url", "/long/")`)
	r.until(`widget.shadowRoot.activeElement === article("Level ten") && !article("Apples")`)
	r.click("", "Show all comments")
	r.sees("Apples")
}

func followsNavigation(r *reader) {
	r.visit("/tomatoes/")
	r.write("Write a comment", "A draft about tomatoes")
	r.eval(`(history.pushState(0, "", "/compost/"), document.title = "Compost")`)
	r.until(`texts() === "How often did you turn the heap?" && !all("textarea")[0].value`)
	r.eval(`history.back()`)
	r.hasDraft("A draft about tomatoes")

	// A router replaces the element, and a second widget shares the session.
	r.eval(`(w => {
		widget.replaceWith(widget.cloneNode(), w); w.setAttribute("page-url", "/compost/");
	})(widget.cloneNode())`)
	r.until(`article("Sungold") && article("turn the heap") && all(".account .name").length === 2`)
	r.write("Write a comment", "")
}

func refreshesToken(r *reader) {
	const key = `Object.keys(localStorage).find(k => k.endsWith("session blog"))`
	old := r.eval(`(s => (localStorage[` + key + `] = JSON.stringify({...s, refreshAt: 0}), s.refreshToken))(
		JSON.parse(localStorage[` + key + `]))`)
	r.reload()
	r.sees("Your appeal is waiting")
	r.expect(`JSON.parse(localStorage[`+key+`]).refreshToken !== %s`, old)
	r.click("", "Sign out")
	r.seesNo("My notes") // only its author sees a rejected comment
	r.expect(`!` + key)
}

func signsInByRedirect(r *reader) {
	r.eval(`window.open = () => null`) // what a pop-up blocker does
	r.write("Write a comment", "Written before the redirect.")
	r.click("", "Sign in to comment")
	r.until(`document.readyState === "complete" && document.querySelector("[name=allow]")`)
	r.leave(`document.querySelector("[name=allow]").click()`)
	r.sees("Sign out")
	r.hasDraft("Written before the redirect.")
	r.expect(`location.href === %s`, r.blog.origin+"/tomatoes/")
	r.click("", "Sign out")
	r.sees("Sign in to comment")
}

func followsSiteSignIn(r *reader) {
	app := r.blog.staff.must(r.t, 201, "POST", "/api/apps", map[string]string{"name": "Club", "space": "blog"})
	for _, name := range []string{"Kim", "Lee"} {
		now := time.Now().Unix()
		claims := jwt.MapClaims{"iss": app.str("id"), "sub": name, "name": name, "aud": r.blog.url + "/embed",
			"iat": now, "exp": now + 300}
		token, err := jwt.NewWithClaims(jwt.SigningMethodHS256, claims).SignedString([]byte(app.str("secret")))
		if err != nil {
			r.t.Fatal(err)
		}
		r.eval(`widget.setAttribute("sso-token", %s)`, token)
		r.until(`all(".account")[0].textContent === %s`, name)
	}
	r.write("Write a comment", "Signed in by the site.")
	r.click("", "Comment")
	r.until(`article("Signed in by the site").querySelector(".name").textContent === "Lee"`)
	r.reload() // the page has no sso-token: the reader has signed out of the site
	r.sees("Sign in to comment")
}

func explainsRefusals(r *reader) {
	b := r.blog
	thread := b.publish(b.staff, "/locked/", "", "That is all for this year.").str("postId")
	r.visit("/locked/")
	r.write("Write a comment", "One more thing")
	b.staff.must(r.t, 200, "PUT", "/api/posts/"+thread+"/lock", nil)
	r.until(`all(".note").length && !within("That is all", "button").some(b => b.textContent === "Reply")`)
	r.hasDraft("One more thing")

	b.staff.must(r.t, 201, "POST", "/api/spaces", map[string]string{"slug": "club", "name": "Club"})
	b.staff.must(r.t, 200, "PUT", "/api/embed/settings?space=club", map[string]any{"origins": []string{b.origin}})
	r.eval(`(widget.textContent = "Fallback", widget.setAttribute("space", "club"))`)
	r.sees("These comments are private or do not exist.")
	r.expect(`widget.innerText === "Fallback"`)

	r.leave(`location.assign(%s)`, strings.Replace(b.origin, "localhost", "127.0.0.1", 1)+"/tomatoes/")
	r.sees("This site is not allowed to embed these comments")
	r.expect(`!all("article, form").length`)
}

func readsDotsAsHyphens(r *reader) {
	staff := r.blog.staff
	staff.must(r.t, 201, "POST", "/api/spaces", map[string]any{"slug": "my-shop-example", "name": "Shop", "public": true})
	staff.must(r.t, 200, "PUT", "/api/embed/settings?space=my-shop-example",
		map[string]any{"origins": []string{r.blog.origin}, "guests": "held"})
	r.visit("/shop/")
	r.eval(`(widget.setAttribute("site", "my.shop.example"), widget.removeAttribute("space"))`)
	r.until(`all("button.primary").some(b => b.textContent === "Comment as guest")`)
}

func commentsAsGuest(r *reader, page *tab) {
	r.blog.allowGuests("held")
	r.visit("/guests/")
	r.sees("No comments yet")
	r.write("Write a comment", "Just passing by.")
	r.write("Your name", "Robin")
	page.dress(390, "light")
	page.picture("widget-guest-light-390")
	page.inspect("the widget for guests")
	r.click("", "Comment as guest")
	r.sees("Thanks! Others will see this")
	r.reload()
	r.until(`article("Just passing").querySelector(".badge").textContent === "Guest"`)
	r.blog.decide("held", r.eval(`article("Just passing").parentNode.dataset.id`), "approve")
	r.seesPublished("Just passing")
}

func keepsDraftWhileDown(r *reader) {
	b := r.blog
	b.kill()
	r.write("Write a comment", "Is anybody there?")
	r.click("", "Comment")
	r.sees("Comments are unavailable right now.")
	r.hasDraft("Is anybody there?")
	r.eval(`widget.replaceWith(widget.cloneNode())`)
	r.sees("Try again")

	path, _ := binary() // serve has checked the error
	start(r.t, b.dir, http.DefaultClient, nil,
		path, "serve", "--dev", "--data", b.dir, "--http", strings.TrimPrefix(b.url, "http://"))
	r.click("", "Try again")
	r.hasDraft("Is anybody there?")
	r.click("", "Comment")
	r.until(`article("Is anybody there?")`)
}
