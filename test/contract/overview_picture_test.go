package contract

import (
	"encoding/base64"
	"fmt"
	"html"
	"os"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// The size of each window in the README's picture, in CSS pixels. Two of them fit side by side on GitHub, with legible
// text.
const windowWidth, windowHeight = 590, 572

// An overview collects captioned screenshots for a picture in the README. Its content is model-written.
type overview struct {
	*tab
	figures string // HTML
}

// add takes a screenshot from the top of the elements that match selector. area is its place in testdata/overview.css.
func (o *overview) add(area, selector, title, caption string) {
	o.t.Helper()
	top := max(0, o.bounds(selector).Y)
	if *images == "" {
		return
	}

	shot := o.capture(page.Viewport{Y: top, Width: windowWidth, Height: windowHeight, Scale: 1.5})
	o.figures += fmt.Sprintf(`<figure style="grid-area: %s"><figcaption><b>%s</b>%s</figcaption>
		<img src="data:image/png;base64,%s"></figure>`,
		area, html.EscapeString(title), html.EscapeString(caption), base64.StdEncoding.EncodeToString(shot))
}

// addForum shows a topic, the rules, and a comment that they hold.
func (o *overview) addForum(s *server, author *client) {
	o.dress(windowWidth, "light")
	post := author.must(o.t, 201, "POST", "/api/posts", map[string]string{
		"title": "Where can I find parts for an old bike?", "body": "I am restoring my father’s racer from 1984.",
	}).str("id")
	until(o.t, author, "/api/posts/"+post, "approved")
	first := publish(o.t, s.signUp("Cleo"), post, "", "The workshop by the station sells used parts.")
	publish(o.t, author, post, first, "Thanks! I will ride over on Saturday.")
	o.visit("/posts/" + post)
	o.add("forum", "body", "A forum", "Topics, threaded replies and search")

	o.visit("/plugins")
	o.fill("words", "casino, cheap-pills.example")
	o.goes("#words button", "/plugins")
	o.add("rules", "#hold", "Rules", "They also moderate your own app, through an API")

	s.signUp("Robin").must(o.t, 201, "POST", "/api/posts/"+post+"/comments",
		map[string]string{"text": "All parts are half price at bit.ly/spares"})
	wait(o.t, "the ticket has its explanation", func() bool { // a busy server only links to it
		o.openQueued("half price")
		return *images == "" || o.is(`!!document.querySelector("#explanation")`)
	})
	o.unfold("Why was this stopped?")
	o.add("queue", ".back", "A review queue", "See why a comment was held, and decide")
}

// addBlog shows the widget on the example site.
func (o *overview) addBlog(s *server) {
	o.dress(windowWidth, "light")
	site := s.hostBlog()
	site.publish(s.signUp("Jonas"), "/compost/", "", "How often did you turn the heap?")

	r := site.reader(o.t, newChromiumDriver(o.tab))
	r.visit("/compost/")
	r.sees("turn the heap")
	o.add("blog", "header a", "Comments on your blog", "Embedded with two lines of HTML")
}

// save arranges the screenshots on a blank page, and saves it as one picture. name also selects the layout.
func (o *overview) save(name string) {
	if *images == "" {
		return
	}
	styles, err := os.ReadFile("testdata/overview.css")
	if err != nil {
		o.t.Fatal(err)
	}

	sheet := o.another()
	sheet.run(chromedp.EmulateViewport(1400, 1600))
	markup := fmt.Sprintf("<style>%s</style><main class=%q>%s</main>", styles, name, o.figures)
	ask[bool](sheet, fmt.Sprintf(`document.body.innerHTML = %s,
		Promise.all([...document.images].map(image => image.decode())).then(() => true)`, quoted(markup)))
	sheet.illustrate(name, "main")
}
