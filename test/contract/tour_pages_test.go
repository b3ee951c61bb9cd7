package contract

import (
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
)

// The tour must visit every page in the gateway's table of routes.
func TestTourLacksNoPage(t *testing.T) {
	const id = "1"
	toured := append(tour(&world{
		sample: id, post: id, comment: id, own: id, spam: id, held: id, help: id, backtest: id, decision: id, person: id,
		hook: id, appeal: "/appeals/" + id, raid: id, recall: id, imported: id, bulk: id, page: id, sanction: id,
		longTopic: id,
	}), setupVisitor(id))

	table, err := os.ReadFile("../../gateway/testdata/access.txt")
	if err != nil {
		t.Fatal(err)
	}
	missing := map[string]bool{}
	for row := range strings.Lines(string(table)) {
		// files, a way to a page, and a part of every page
		parts := []string{"/assets/{file}", "/plugins/{name}/lists/file", "/moderation/lists/{name}/file",
			"/moderation/hash-lists/{name}/file",
			"/oidc/{provider}/login", "/oidc/{provider}/callback", "/oidc/{provider}/reauthenticate",
			"/oidc/{provider}/link", // TestOIDCInChromium inspects these with a provider
			"/feed.atom", "/spaces/{space}/feed.atom", "/posts/{post}/feed.atom", "/robots.txt", "/sitemap.xml",
			"/sitemap-{part}", "/logos/{file}", "/accents/{file}", "/embed.js", "/avatars/{file}",
			"/manifest.webmanifest", "/app-icon.png", "/favicon.ico", "/branding/{file}",
			"/admin/audit/export", "/docs/manual/images/{file}", "/admin/wordpress/plugin.zip",
			"/login/verify", // TestTwoFactorInBrowser inspects it in the middle of a sign-in
			"/admin/quality", "/moderation/overturned", "/spaces/{space}/checklist", "/queue/next", "/tally"}
		if f := strings.Fields(row); f[0] == "page" && f[1] == "GET" && !slices.Contains(parts, f[2]) {
			missing[f[2]] = true
		}
	}
	patterns := slices.Collect(maps.Keys(missing))
	for _, who := range toured {
		for _, p := range who.pages {
			delete(missing, patternOf(patterns, p[1]))
		}
	}
	for pattern := range missing {
		t.Errorf("the tour in tour_test.go lacks the page %s", pattern)
	}
}

// patternOf finds the pattern of a path: the one with the fewest variables that fits.
func patternOf(patterns []string, path string) (best string) {
	path, _, _ = strings.Cut(path, "?")
	fits := func(want, have string) bool { return want == have || strings.HasPrefix(want, "{") && have != "" }
	for _, p := range patterns {
		if slices.EqualFunc(strings.Split(p, "/"), strings.Split(path, "/"), fits) && (best == "" ||
			strings.Count(p, "{") < strings.Count(best, "{")) {
			best = p
		}
	}
	return best
}
