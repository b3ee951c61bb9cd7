package contract

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/topics"
)

// longTopic has 300 comments from before Ada joined.
type longTopic struct {
	*tab
	server   *server
	ada      *client
	op       *client
	post     string
	comments []string
}

func openLongTopic(t *testing.T) *longTopic {
	s := serve(t, t.TempDir())
	l := &longTopic{tab: s.open(t), server: s, ada: s.signUp("ada"), op: s.operator()}
	retireBuiltins(t, l.op)
	push(t, l.op, "approver", hosttest.ApproveAll, nil)
	rows := topics.TreeRows(300, time.Now().Add(-time.Hour))
	results := l.op.must(t, 200, "POST", "/api/import", rows, "Content-Type", "application/x-ndjson").items()
	l.post = fmt.Sprint(results[1]["id"])
	for _, result := range results[2:] {
		l.comments = append(l.comments, fmt.Sprint(result["id"]))
	}
	l.awaitListed(`"commentCount":300`)

	l.dress(390, "light")
	l.signIn("ada@example.org", password)
	return l
}

func (l *longTopic) listing() string { return l.ada.must(l.t, 200, "GET", "/api/topics", nil).raw }

func (l *longTopic) awaitListed(text string) {
	l.t.Helper()
	wait(l.t, "the topic list has "+text, func() bool { return strings.Contains(l.listing(), text) })
}

func (l *longTopic) answer(parent, text string) string {
	body := map[string]string{"text": text, "parentId": parent}
	return l.op.must(l.t, 201, "POST", "/api/posts/"+l.post+"/comments", body).str("id")
}

// press clicks an element without scrolling to it, and without depending on where it is while comments load.
func (l *longTopic) press(selector string) {
	l.t.Helper()
	l.waitFor("the page has "+selector,
		fmt.Sprintf(`(e => (e.focus({preventScroll: true}), e.click(), true))(document.querySelector(%q))`, selector))
}

func topOf(selector string) string {
	return fmt.Sprintf(`document.querySelector(%q).getBoundingClientRect().top`, selector)
}

// staysPut requires that an action neither moves an element nor loads a page.
func (l *longTopic) staysPut(what, selector string, action func()) {
	l.t.Helper()
	ask[bool](l.tab, `window.samePage = true`)
	before := ask[float64](l.tab, topOf(selector))
	action()
	if after := ask[float64](l.tab, topOf(selector)); math.Abs(after-before) > 3 || !ask[bool](l.tab, `!!window.samePage`) {
		l.t.Errorf("%s loaded a page, or moved it from %.0f to %.0f px", what, before, after)
	}
}

// leave runs a script that navigates. The timer lets the browser answer first, because the navigation could lose that.
func (l *longTopic) leave(script string) {
	l.t.Helper()
	ask[bool](l.tab, `setTimeout(() => `+script+`), true`)
}

func TestNextUnreadReachesEveryReply(t *testing.T) {
	t.Parallel()
	l := openLongTopic(t)
	for i := range 28 {
		l.answer(l.comments[20+i*10], fmt.Sprint("New reply ", i))
	}
	l.awaitListed(`"unread":{"comments":28`)

	l.visit("/posts/" + l.post)
	l.shows("#next-unread b", "28")
	l.awaitListed(`"unread":{"comments":28`) // none is on screen
	ask[bool](l.tab, `document.querySelectorAll(".branch").forEach(b => b.open = false), window.samePage = true`)

	const remaining = `Number(document.querySelector("#next-unread b").textContent)`
	for left := 28; left > 0; left = ask[int](l.tab, remaining) {
		l.run(chromedp.KeyEvent("n"))
		l.waitFor("another reply is read", fmt.Sprintf(`%s < %d && !document.querySelector("[aria-busy]")`, remaining, left))
		const onScreen = `(a => a.checkVisibility() && a.textContent.includes("New reply") &&
			a.getBoundingClientRect().top > 0 && a.getBoundingClientRect().top < innerHeight)
			(document.querySelector("li[autofocus] > article"))`
		if !ask[bool](l.tab, onScreen+` && !!window.samePage`) {
			t.Fatalf("with %d unread replies, the key did not show one in place", left)
		}
	}
	wait(t, "nothing is unread", func() bool { return !strings.Contains(l.listing(), `"unread"`) })
	l.calm()
}

func TestUnreadWithoutScripts(t *testing.T) {
	t.Parallel()
	l := openLongTopic(t)
	l.answer(l.comments[0], "Near the start.")
	last := l.answer(l.comments[299], "Near the end.")
	l.awaitListed(`"unread":{"comments":2`)

	l.without()
	l.visit("/posts/" + l.post)
	l.awaitListed(`"unread":{"comments":1`)
	l.goes("#next-unread", "/posts/"+l.post+"?comment="+last)
	wait(t, "nothing is unread", func() bool { return !strings.Contains(l.listing(), `"unread"`) })
}

func TestLongTopicKeepsThePlace(t *testing.T) {
	t.Parallel()
	l := openLongTopic(t)
	id := l.comments[299]
	comment := "#c-" + id
	l.visit("/posts/" + l.post + "?comment=" + id + comment)
	l.waitFor("the page listens", `document.body.dataset.live === "leads" && document.activeElement.autofocus`)
	l.inspect("a comment in its surroundings")

	l.staysPut("loading earlier comments", comment, func() {
		l.press(".thread > .more > [data-earlier]")
		l.waitFor("they are loaded", `document.querySelectorAll(".thread article").length > 60 &&
			!document.querySelector("[aria-busy]")`)
	})

	l.press(comment + " > article [data-icon=reply]")
	l.run(chromedp.KeyEvent("A draft"))
	top := ask[float64](l.tab, topOf(comment))
	restored := fmt.Sprintf(`document.activeElement.value === "A draft" && Math.abs(%s - %f) < 3`, topOf(comment), top)
	l.leave(`location.reload()`)
	l.waitFor("a reload restores the place and the draft", `!window.samePage && `+restored)
	l.visit("/")
	l.leave(`history.back()`)
	l.waitFor("Back restores the place and the draft", restored)

	// The server stores the first attempt, but its response is lost.
	ask[bool](l.tab, `const send = fetch; window.fetch = async (url, options) => {
		const response = await send(url, options);
		if (!url.endsWith("/comments")) return response;
		window.fetch = send;
		throw new TypeError();
	}; true`)
	l.press(".thread .composer .buttons button")
	l.shows(".thread .composer [role=alert]", "cannot be reached")
	l.submit("replying", comment)
	own := "#" + ask[string](l.tab, `document.activeElement.id`)
	l.shows(own, "A draft")
	l.awaitListed(`"commentCount":301`)

	l.press(own + " [data-icon=edit]")
	l.waitFor("the editor has the focus", `document.activeElement.value === "A draft"`)
	l.run(chromedp.KeyEvent(", revised"))
	l.inspect("editing in place")
	l.submit("editing", comment)
	l.shows(own+" > article", "A draft, revised")
	l.waitFor("the edit is published", `!document.querySelector(".badge.pending")`)

	l.press(own + " [data-icon=trash]")
	l.shows(own+" .composer", "Delete your comment?")
	// The page learns of the deletion from its event stream before the response arrives.
	ask[bool](l.tab, fmt.Sprintf(`const relay = fetch; window.fetch = async (url, options) => {
		const response = await relay(url, options);
		if (options?.method !== "POST" || !url.includes("delete")) return response;
		window.fetch = relay;
		while (document.querySelector(%q)?.textContent.includes("A draft")) await new Promise(requestAnimationFrame);
		return response;
	}; true`, own+" > article"))
	l.submit("deleting", comment)
	l.waitFor("the reply is gone", fmt.Sprintf(`!document.querySelector(%q)`, own))
	l.awaitListed(`"commentCount":300`)
	l.calm()
}

func TestDraftsSurviveBackAndARemovedParent(t *testing.T) {
	t.Parallel()
	l := openLongTopic(t)
	parent := l.answer(l.comments[0], "This will be removed.")
	l.awaitListed(`"commentCount":301`)
	l.visit("/posts/" + l.post + "?comment=" + parent)
	l.press("#reply textarea")
	l.run(chromedp.KeyEvent("A new comment"))
	l.press("#c-" + parent + " > article [data-icon=reply]")
	l.run(chromedp.KeyEvent("A reply"))

	const drafts = `[...document.querySelectorAll(".composer textarea")].map(f => f.value).join("|")`
	l.visit("/")
	l.leave(`history.back()`)
	l.waitFor("Back restores each draft in its own form", drafts+` === "A reply|A new comment"`)

	l.op.must(t, 204, "DELETE", "/api/posts/"+l.post+"/comments/"+parent+"?reason=Off+topic", nil, "If-Match", "*")
	l.awaitListed(`"commentCount":300`)
	l.leave(`location.reload()`)
	l.waitFor("the reply's draft moves to the remaining form", drafts+` === "A new comment\n\nA reply"`)
	l.shows("#notice", "Show your draft")
}

func TestReplyWarnsWhenItsBranchIsRemoved(t *testing.T) {
	t.Parallel()
	l := openLongTopic(t)
	top := l.answer(l.comments[0], "This branch will be removed.")
	l.awaitListed(`"commentCount":301`)
	parent := l.answer(top, "So will this reply.")
	l.awaitListed(`"commentCount":302`)
	l.visit("/posts/" + l.post + "?comment=" + parent)
	l.press("#c-" + parent + " > article [data-icon=reply]")
	l.run(chromedp.KeyEvent("A reply"))

	for _, id := range []string{parent, top} {
		l.op.must(t, 204, "DELETE", "/api/posts/"+l.post+"/comments/"+id+"?reason=Off+topic", nil, "If-Match", "*")
	}
	l.shows("#c-"+parent+" > .composer .faults", "The comment you are replying to no longer exists.")
	l.waitFor("the removed branch has no button to collapse it",
		`!document.querySelector("#c-`+top+` > .branch > summary").checkVisibility()`)
	l.waitFor("the draft keeps the focus", `document.activeElement.value === "A reply"`)
}

// submit sends the open form of a comment.
func (l *longTopic) submit(what, comment string) {
	l.t.Helper()
	// A page that gets shorter cannot stay scrolled to its end.
	ask[bool](l.tab, fmt.Sprintf(`scrollBy(0, %s - 400), true`, topOf(comment)))
	l.staysPut(what, comment, func() {
		l.press(".thread .composer .buttons button")
		l.waitFor("the form closes", `!document.querySelector(".thread .composer")`)
	})
}

func TestLongTopicReachesBothEndsAndDecidesInPlace(t *testing.T) {
	t.Parallel()
	l := openLongTopic(t)
	l.visit("/posts/" + l.post + "?comment=" + l.comments[270])
	l.run(chromedp.KeyEvent(kb.End))
	l.shows("#position", "300 of 300")
	l.press("#topic-bar a")
	l.waitFor("the first comment is loaded", topOf("#c-"+l.comments[0])+" < innerHeight")

	push(t, l.op, "holder", hosttest.HoldAll, nil)
	body := map[string]string{"text": "Please review this.", "parentId": l.comments[150]}
	held := l.ada.must(t, 201, "POST", "/api/posts/"+l.post+"/comments", body).str("id")
	openTicket(t, l.op, held)
	l.tab = l.server.open(t)
	l.signIn(operatorEmail, operatorPassword)
	l.visit("/posts/" + l.post + "?comment=" + held + "#c-" + held)
	l.waitFor("the comment has the focus", `document.activeElement.autofocus`)
	l.staysPut("approving and undoing", "#c-"+held, func() {
		l.press("#c-" + held + " [value=approve]")
		l.waitFor("it is approved", `!document.querySelector(".verdict")`)
		l.press("#notice button")
		l.shows("#c-"+held+" .verdict", "Approve")
	})
	l.calm()
}
