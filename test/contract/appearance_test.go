package contract

import (
	"os"
	"path/filepath"
	"testing"
)

const wordmarkFile = "testdata/wordmark.png"

// brandRed gives a site a red wordmark in place of its name, a red accent and links in the footer.
func brandRed(t *testing.T, op *client) {
	t.Helper()
	wordmark, err := os.ReadFile(wordmarkFile)
	if err != nil {
		t.Fatal(err)
	}

	op.must(t, 200, "PATCH", "/api/site", map[string]string{"name": "Workbench", "description": "Make and mend things."})
	op.must(t, 200, "PUT", "/api/branding/logo", wordmark, "Content-Type", "image/png")
	op.must(t, 200, "PATCH", "/api/branding", map[string]any{
		"accent":   "#d9281e",
		"hideName": true,
		"links": []map[string]string{
			{"label": "Our website", "url": "https://example.org/"},
			{"label": "Contact", "url": "mailto:hello@example.org"},
		},
	})
}

func TestAppearanceInBrowser(t *testing.T) {
	t.Parallel()
	wordmark, err := filepath.Abs(wordmarkFile)
	if err != nil {
		t.Fatal(err)
	}
	s := serve(t, t.TempDir())
	b := s.open(t)
	b.signIn(operatorEmail, operatorPassword)

	b.visit("/appearance")
	b.choose("#f-file", wordmark)
	b.click(`[name="name"][value="hidden"]`)
	b.waitFor("the preview has the logo in place of the name", `!document.querySelector(".sample .brand bdi") &&
		document.querySelector(".sample.dark .brand img")?.naturalWidth > 0`)

	b.fill("accent", "#d9281e")
	b.fill("links.0.label", "<b>Shop</b>")
	b.typeInto(`[name="links.0.url"]`, "shop")
	b.shows("#preview-status", "Enter an address")
	b.fill("links.0.url", "")
	b.typeInto(`[name="links.0.url"]`, "/shop")
	b.shows(".sample .foot", "<b>Shop</b>")
	b.waitFor("the preview has the color",
		`getComputedStyle(document.querySelector(".sample .action")).backgroundColor === "rgb(217, 40, 30)"`)
	b.inspectViews("appearance-draft")
	if saved := s.operator().must(t, 200, "GET", "/api/branding", nil).body; len(saved) > 0 {
		t.Errorf("the preview has saved %v", saved)
	}

	b.without()
	b.goes("#appearance > button", "/appearance")
	b.shows(`footer a[href="/shop"]`, "<b>Shop</b>")
	b.waitFor("the header has the logo", `document.querySelector("header .brand img")?.naturalWidth > 0`)
}
