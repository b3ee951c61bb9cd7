package gateway

import (
	"io/fs"
	"regexp"
	"strings"
	"testing"

	"ticketing/docs"
)

var (
	manualLink  = regexp.MustCompile(`href="(/docs/manual[^"#]*)?(?:#([^"]+))?"`)
	manualImage = regexp.MustCompile(`src="(/docs/manual/[^"]+)"`)
)

// TestManual reads every page without signing in, and follows its links, anchors and images.
func TestManual(t *testing.T) {
	t.Parallel()
	c := newStatelessSite(t).anonymous()
	files, _ := fs.Glob(docs.Files, "*/*.md")
	index := string(c.do("GET", "/docs/manual", "").want(200).Body)
	pages := map[string]string{"/docs/manual": index}
	for _, file := range files {
		path := "/docs/manual/" + strings.TrimSuffix(file, ".md")
		pages[path] = string(c.do("GET", path, "").want(200).Body)
		if !strings.Contains(pages[path], `href="`+path+`" aria-current="page"`) {
			t.Errorf("docs/README.md does not list %s", file)
		}
	}
	for path, page := range pages {
		for _, link := range manualLink.FindAllStringSubmatch(page, -1) {
			target := page
			if link[1] != "" {
				target = pages[link[1]]
			}
			if target == "" || link[2] != "" && strings.Count(target, ` id="`+link[2]+`"`) != 1 {
				t.Errorf("%s has a broken or ambiguous link: %s", path, link[0])
			}
		}
		for _, image := range manualImage.FindAllStringSubmatch(page, -1) {
			if got := c.do("GET", image[1], "").Header.Get("Content-Type"); got != "image/png" {
				t.Errorf("%s is %s; is it listed in docs/docs.go?", image[1], got)
			}
		}
	}
	for _, path := range []string{"guides/nothing", "guides/forum.md", "images/nothing.png"} {
		c.do("GET", "/docs/manual/"+path, "", "Accept", "text/html").want(404)
	}
}

func TestManualSearch(t *testing.T) {
	t.Parallel()
	c := newStatelessSite(t).anonymous()
	for query, want := range map[string]string{
		"how+to+restore+a+backup": `<ol class="results">` + "\n" + `<li><h2><a href="/docs/manual/operations/backup`,
		"disqus":                  "<mark>Disqus</mark>",
		"%3Cxyzzy%3E":             "No results for “<bdi>&lt;xyzzy&gt;</bdi>”",
		"+":                       "Bloggers and site owners</h2>",
		strings.Repeat("a", 201):  "The search is too long.",
	} {
		if page := string(c.do("GET", "/docs/manual?q="+query, "").want(200).Body); !strings.Contains(page, want) {
			t.Errorf("a search for %s does not show %s", query, want)
		}
	}
}
