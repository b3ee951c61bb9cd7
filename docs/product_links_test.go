package docs

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	manualURL = regexp.MustCompile(`/docs/manual/(\w+/[\w-]+)(?:#([\w-]+))?`)
	// healthLink matches the start of a link in node/health, which has the URL's prefix in a constant.
	healthLink = regexp.MustCompile(`\bmanual ?\+ ?"`)
)

// TestProductLinksToCurrentPages checks the manual's URLs in templates, messages and the API description.
func TestProductLinksToCurrentPages(t *testing.T) {
	for _, path := range files(t, ".go", ".html", ".templ", ".yaml", ".php") {
		if strings.HasSuffix(path, "_test.go") {
			continue
		}

		source := healthLink.ReplaceAllString(read(t, path), "/docs/manual/operations/")
		for _, m := range manualURL.FindAllStringSubmatch(source, -1) {
			page, err := Files.ReadFile(m[1] + ".md")
			if err != nil || (m[2] != "" && !slices.Contains(anchors(string(page)), m[2])) {
				t.Errorf("%s links to %s, which is not in the manual", path, m[0])
			}
		}
	}
}
