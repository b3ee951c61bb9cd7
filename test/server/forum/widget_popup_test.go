package forum_test

import (
	"net/url"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

func TestWidgetPopUpShowsOnlyTheSite(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	b := s.Embed("chess", domain.GuestsOff)
	start := url.Values{
		"space":     {"chess"},
		"return":    {"https://chess.example/a"},
		"challenge": {"E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM"},
	}

	for _, path := range []string{"/embed/signin?" + start.Encode(), "/signup?next=/embed/authorize"} {
		b.Get(path).Want(200, "to comment on <bdi>chess.example</bdi></h1>").
			Lacks("<nav", `href="/docs"`, `name="handle"`)
	}

	// An unfinished pop-up does not change the ordinary sign-in page.
	b.Get("/login").Want(200, "<h1>Sign in</h1>")
}
