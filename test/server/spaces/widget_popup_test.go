package spaces_test

import (
	"net/url"
	"strings"
	"testing"

	"ticketing/domain"
)

func TestWidgetPopUpShowsOnlyTheSite(t *testing.T) {
	t.Parallel()
	b := newSite(t).embedding("chess", domain.GuestsOff)
	start := url.Values{"space": {"chess"}, "return": {"https://chess.example/a"},
		"challenge": {"E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM"}}
	for _, path := range []string{"/embed/signin?" + start.Encode(), "/signup?next=/embed/authorize"} {
		page := b.Do("GET", path, "").Body
		if !strings.Contains(page, "to comment on <bdi>chess.example</bdi></h1>") {
			t.Errorf("%s does not name the site: %s", path, page)
		}
		for _, unwanted := range []string{"<nav", `href="/docs"`, `name="handle"`} {
			if strings.Contains(page, unwanted) {
				t.Errorf("%s has %s", path, unwanted)
			}
		}
	}
	if page := b.Do("GET", "/login", "").Body; !strings.Contains(page, "<h1>Sign in</h1>") {
		t.Errorf("an unfinished pop-up has changed the ordinary sign-in page: %s", page)
	}
}
