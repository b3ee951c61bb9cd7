package contract

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// waitFor waits until a condition holds in the page.
func (b *tab) waitFor(what, script string) {
	b.t.Helper()
	wait(b.t, what, func() bool { return b.is(script) })
}

// publish writes a comment, and returns its ID once the read model has it as published.
func publish(t *testing.T, c *client, post, parent, text string) string {
	t.Helper()
	path := "/api/posts/" + post + "/comments"
	id := c.must(t, 201, "POST", path, map[string]string{"text": text, "parentId": parent}).str("id")
	wait(t, "the comment is listed as approved", func() bool {
		return slices.ContainsFunc(c.must(t, 200, "GET", path, nil).items(),
			func(m map[string]any) bool { return m["id"] == id && m["status"] == "approved" })
	})
	return id
}

// A member likes a comment and replies to it in place, while the thread changes around the draft.
func TestComposerInBrowser(t *testing.T) {
	t.Parallel()
	s := serve(t, t.TempDir())
	ada, post := thread(t, s, "ada")
	bob := s.signUpAs("Bob")
	first := publish(t, bob, post, "", "A long list:\n"+strings.Repeat("\n- one more item", 40))
	second := publish(t, bob, post, "", "Studded tires are worth it.")
	b, comment := s.open(t), "#c-"+second
	b.signIn("ada@example.org", password)
	b.visit("/posts/" + post)
	b.waitFor("the page listens", `document.body.dataset.live === "leads"`)
	ask[bool](b, `window.samePage = true`)

	b.click(comment + " [data-icon=heart]")
	b.shows(comment+" [data-icon=heart][aria-pressed=true]:not([data-sending])", "1")
	if got := ada.must(t, 200, "GET", "/api/posts/"+post+"/comments/"+second, nil).body["likes"]; got != 1.0 {
		t.Errorf("the comment has %v likes", got)
	}

	b.click(comment + " [data-icon=reply]")
	b.run(chromedp.KeyEvent("Thanks, @bo"))
	b.shows(comment+" [role=option][aria-selected=true]", "@bob")
	b.inspect("the composer with suggestions")
	b.run(chromedp.KeyEvent(kb.Tab))
	b.click(comment + " [data-icon=bold]")
	b.run(chromedp.KeyEvent("good"))
	const draft = `document.querySelector(".thread textarea")?.value === "Thanks, @bob **good**"`
	if !b.is(draft) {
		t.Fatalf("the draft is %q", ask[string](b, `document.querySelector(".thread textarea").value`))
	}

	// A reply above the viewport arrives while a menu is open.
	b.click(comment + " .menu summary")
	position := fmt.Sprintf(`Math.round(document.querySelector(%q).getBoundingClientRect().top)`, comment)
	before := ask[int](b, position)
	publish(t, bob, post, first, "An afterthought.")
	b.shows("#c-"+first+" .branch", "An afterthought.")
	if after := ask[int](b, position); after < before-1 || after > before+1 {
		t.Errorf("the update moved the comment from %d to %d px", before, after)
	}
	if !b.is(draft + ` && window.samePage && !!document.querySelector(".thread .menu[open]")`) {
		t.Error("the update lost the draft, closed the menu or loaded the page")
	}
	b.inspect("the open menu")
	b.run(chromedp.KeyEvent(kb.Escape))
	b.waitFor("Escape closes the menu", `!document.querySelector(".menu[open]")`)

	b.visit("/posts/" + post)
	b.click(comment + " [data-icon=reply]")
	b.waitFor("the draft survives a reload", draft)
	b.click(comment + " .toolbar [aria-pressed]")
	b.shows(comment+" .preview strong", "good")
	b.goes(comment+" .buttons button", "/posts/"+post+"?comment=*")
	b.shows(comment+` .branch li[autofocus] a.mention[href="/u/bob"]`, "@bob")
	b.calm()
}

// Likes, follows, pins, locks and collapsing are plain forms and elements.
func TestThreadActionsWithoutScripts(t *testing.T) {
	t.Parallel()
	s := serve(t, t.TempDir())
	ada, post := thread(t, s, "ada")
	comment := publish(t, ada, post, "", "A comment.")
	publish(t, ada, post, comment, "A reply.")
	b, path := s.open(t), "/posts/"+post
	b.without()
	b.signIn(operatorEmail, operatorPassword)
	b.visit(path)
	b.click(".branch > summary")
	b.shows(".branch:not([open]) > summary", "1 reply")
	b.goes("#c-"+comment+" > article [data-icon=heart]", path+"?comment="+comment)
	b.shows("li:target > article [aria-pressed=true]", "1")
	b.goes("aside [data-icon=star]", path)
	b.shows("aside [aria-pressed=true]", "Follow")
	for _, action := range []string{"pin", "lock"} {
		b.click(".opening .menu summary")
		b.goes(".opening [data-icon="+action+"]", path)
	}
	b.shows(".thread-title", "Pinned Locked")
	b.calm()
}
