package gateway

import (
	"strings"
	"testing"
)

const (
	marked = "A **bold** word, and [https://bank.example](https://bad.example)"
	shown  = `<p>A <strong>bold</strong> word, and <a href="https://bad.example" rel="nofollow ugc noopener">` +
		"https://bank.example</a></p>"
)

// The pages write Markdown. Programs write plain text, as always, unless they say otherwise; an edit keeps the format.
func TestTextsHaveAFormat(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann := s.signedIn("ann", 0)
	post := "/api/posts/" + ann.post("one").String()
	for _, c := range []struct{ said, format, page string }{
		{"", "", "A **bold** word"},
		{`,"format":"text"`, "", "A **bold** word"},
		{`,"format":"markdown"`, "markdown", shown},
	} {
		made := ann.do("POST", post+"/comments", `{"text":`+quote(marked)+c.said+`}`).want(201)
		item := post + "/comments/" + made.id("id").String()
		got := ann.do("GET", item, "").want(200)
		if got.str("format") != c.format || made.str("format") != c.format || got.str("text") != marked {
			t.Errorf("%q: %s, %s", c.said, made.Body, got.Body)
		}
		page := string(ann.do("GET", strings.TrimPrefix(post, "/api")+"?comment="+made.id("id").String(), "").Body)
		if !strings.Contains(page, c.page) {
			t.Errorf("%q: the page has no %s", c.said, c.page)
		}
		edited := ann.do("PATCH", item, `{"text":"*New*"}`, "If-Match", "*").want(200)
		if edited.str("format") != c.format {
			t.Errorf("%q: after an edit it is %s", c.said, edited.Body)
		}
	}
	ann.do("POST", post+"/comments", `{"text":"a","format":"html"}`).want(400)

	b := s.browser()
	b.cookies["session"] = ann.cookie
	form := encoded(csrfField, b.token("/new"), "title", "By hand", "body", marked)
	page := string(b.send("POST", "/new", form+"&preview=1").want(200).Body)
	if !strings.Contains(page, shown) || len(s.node.posts()) != 1 {
		t.Errorf("%d posts, and the preview is %s", len(s.node.posts()), page)
	}
	to := b.send("POST", "/new", form).want(303).Header.Get("Location")
	if page := string(b.send("GET", to, "").want(200).Body); !strings.Contains(page, shown) {
		t.Errorf("the post is %s", page)
	}
}
