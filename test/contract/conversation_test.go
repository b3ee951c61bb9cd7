package contract

import (
	"testing"

	"github.com/chromedp/chromedp"
)

// A member quotes a selection, answers with code, bookmarks the answer, and is offered the topic for a similar title.
func TestQuoteAndCodeInBrowser(t *testing.T) {
	t.Parallel()
	s := serve(t, t.TempDir())
	_, post := thread(t, s, "ada")
	comment := "#c-" + publish(t, s.signUpAs("Bob"), post, "", "First of all, check the valve. Then the rim.")
	b := s.open(t)
	b.signIn("ada@example.org", password)
	b.visit("/posts/" + post)
	ask[bool](b, `((text) => !getSelection().setBaseAndExtent(text, 0, text, 30))(
		document.querySelector("`+comment+` .text").firstChild)`)
	b.click("#quote-selection:not([hidden])")
	b.waitFor("the quote is in the composer", `document.querySelector(".thread textarea")?.value.includes("[Bob]")`)
	b.run(chromedp.KeyEvent("Like this:\r```go\rreturn 1\r```"))
	b.goes(comment+" .buttons button", "/posts/"+post+"?comment=*")
	b.shows("li[autofocus] blockquote", "First of all, check the valve.")
	b.shows("li[autofocus] pre .k", "return")
	b.shows("li[autofocus] pre button", "Copy")
	b.inspect("the quote and the code")

	b.click(".opening .menu summary")
	b.click(".opening [data-icon=bookmark]")
	b.shows(".opening [data-icon=bookmark][aria-pressed=true]:not([data-sending])", "Bookmark")
	title := ask[string](b, `document.querySelector("h1").textContent`)
	b.visit("/bookmarks")
	b.shows(".bookmarks h2", title)
	b.inspect("the bookmarks")

	b.visit("/new")
	b.click("#f-title")
	b.run(chromedp.KeyEvent(title))
	b.shows("#similar a", title)
	b.inspect("the similar topics")
	b.calm()
}
