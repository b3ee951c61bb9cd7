package contract

import (
	"testing"

	"github.com/chromedp/cdproto/page"
)

// Both pages are rendered before a comment is published, and run their scripts only after it.
func TestPagesShowChangesFromBeforeTheirStream(t *testing.T) {
	t.Parallel()
	s := serve(t, t.TempDir())
	_, post := thread(t, s, "ada")
	bob := s.signUpAs("Bob")
	first := s.open(t)
	first.signIn("ada@example.org", password)

	openLate := func(b *tab, text, role string) {
		b.run(command(page.SetBypassCSP, page.SetBypassCSPParams{Enabled: true}))
		b.visit("/healthz") // has no scripts
		ask[bool](b, `(() => {
			const request = new XMLHttpRequest();
			request.open("GET", "/posts/`+post+`", false);
			request.send();
			window.rendered = request.responseText;
			return true;
		})()`)
		publish(t, bob, post, "", text)
		if b != first {
			first.shows("#thread", text) // so it has relayed the change
		}

		ask[bool](b, `history.replaceState(null, "", "/posts/`+post+`"), true`)
		ask[bool](b, `document.write(rendered), document.close(), true`)
		b.shows("#thread", text)
		b.waitFor("the page "+role, `document.body.dataset.live === "`+role+`"`)
	}
	openLate(first, "Studded tires are worth it.", "leads")
	openLate(first.another(), "Mudguards help, too.", "follows")
}
