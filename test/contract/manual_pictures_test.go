package contract

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// boundsScript returns the smallest rectangle around the visible elements that match a selector, plus a margin.
const boundsScript = `(selector => {
	const margin = 12;
	const boxes = [...document.querySelectorAll(selector)].filter(e => e.checkVisibility())
		.map(e => e.getBoundingClientRect());
	if (!boxes.length) throw new Error("nothing visible matches " + selector);
	const edge = (pick, side) => Math.round(pick(...boxes.map(box => box[side])));
	const left = edge(Math.min, "left") - margin, top = edge(Math.min, "top") - margin;
	return {x: left + scrollX, y: top + scrollY, scale: 1.5,
		width: edge(Math.max, "right") + margin - left, height: edge(Math.max, "bottom") + margin - top};
})(%s)`

// illustrate saves a picture for the manual, cropped to the elements that match selector. Without -images, it only
// checks that they are visible.
func (b *tab) illustrate(name, selector string) {
	b.t.Helper()
	clip := b.bounds(selector)
	if *images == "" {
		return
	}
	if err := os.WriteFile(filepath.Join(*images, name+".png"), b.capture(clip), 0o644); err != nil {
		b.t.Fatal(err)
	}
}

func (b *tab) bounds(selector string) page.Viewport {
	b.t.Helper()
	return ask[page.Viewport](b, fmt.Sprintf(boundsScript, quoted(selector)))
}

// capture takes a screenshot of a part of the page.
func (b *tab) capture(clip page.Viewport) (png []byte) {
	b.t.Helper()
	b.run(chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		shot, err := cdp.Call(ctx, target, page.CaptureScreenshot,
			page.CaptureScreenshotParams{Clip: &clip, CaptureBeyondViewport: new(true)})
		if err != nil {
			return err
		}
		png = shot.Data
		return nil
	}))
	return png
}

// TestManualPictures reaches the pages that the guides show, with model-written content.
func TestManualPictures(t *testing.T) {
	t.Parallel()
	s := serve(t, t.TempDir())
	staff := s.open(t)
	staff.dress(1400, "light")
	staff.signIn(operatorEmail, operatorPassword)
	staff.visit("/")
	staff.goes(`form[action="/sample"] button`, "/")
	staff.shows("#feed", "Which tires for commuting in winter?")

	ann := s.signUp("Ann")
	post := ann.must(t, 201, "POST", "/api/posts",
		map[string]string{"title": "Where do you buy spare parts?", "body": "My local shop has closed."}).str("id")
	until(t, ann, "/api/posts/"+post, "approved")
	illustrateForum(t, s, post)
	illustrateModeration(s, staff, post)
	staff.calm()
}

func illustrateForum(t *testing.T, s *server, post string) {
	comment := "#c-" + publish(t, s.signUp("Ben"), post, "", "The workshop by the station sells used parts.")
	b := s.open(t)
	b.dress(800, "light")
	b.signIn("ann@example.org", password)
	b.visit("/")
	b.illustrate("topics", "main h1, #feed li:nth-child(-n+5)")
	b.visit("/dashboard/notices")
	b.shows("li.new", "Ben")
	b.illustrate("notifications", "main h1, main .panel")
	b.visit("/posts/" + post)
	b.click(comment + " [data-icon=reply]")
	b.run(chromedp.KeyEvent("Thanks! Is it open on **Saturdays**?"))
	b.illustrate("reply", ".thread")
	b.calm()
}

func illustrateModeration(s *server, b *tab, post string) {
	t := b.t
	var spam string
	for _, c := range [][2]string{
		{"rider2207", "I got my frame from ExampleBikes for half the price."},
		{"Cleo", "Careful, ExampleBikes took my money and never sent the wheels."},
		{"rider8841", "ExampleBikes has every part in stock, and it ships overnight."},
		{"bestparts", "All my friends order at ExampleBikes now."},
	} {
		spam = "#c-" + publish(t, s.signUp(c[0]), post, "", c[1])
	}
	b.visit("/posts/" + post)
	b.click(spam + " .menu summary")
	b.shows(spam+" .menu", "Ban as spammer")
	b.illustrate("moderate-in-thread", ".thread li[id^=c-]:nth-last-child(-n+3), "+spam+" .menu[open] > *")

	b.visit("/moderation/investigate")
	b.fill("words", "ExampleBikes")
	b.goes("#search", "/moderation/investigate?*")
	b.shows("#coverage", "Searched the whole history")
	b.shows("#matched", "4 matches")
	b.press(`#matches input[aria-label^="Cleo"]`)
	b.illustrate("investigate", "#selection > *")

	s.signUp("Robin").must(t, 201, "POST", "/api/posts/"+post+"/comments",
		map[string]string{"text": "I keep a list of shops at bit.ly/spares"})
	op := s.operator()
	var ticket map[string]any
	wait(t, "the comment has a ticket", func() bool {
		ticket = op.must(t, 200, "GET", "/api/tickets?state=open", nil).items()[0]
		return ticket["authorName"] == "Robin"
	})
	b.visit(fmt.Sprint("/queue/", ticket["id"]))
	b.shows("#why", "Why was this stopped?")
	b.illustrate("ticket", `[aria-label="Ticket"] h1, #why`)
}
