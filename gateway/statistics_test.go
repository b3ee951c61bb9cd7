package gateway

import (
	"strings"
	"testing"

	"ticketing/domain"
)

// Moderators see what happened, as a page, as JSON and as a table that no spreadsheet takes for formulas.
func TestStatisticsStory(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	mod := s.signedIn("=HYPERLINK(1)", domain.RoleModerator)
	all := mod.do("GET", "/api/statistics?by=day", "").want(200)
	if !strings.Contains(string(all.Body), `"appealsWon":1`) || !strings.Contains(string(all.Body), `"halfWithin":3600`) {
		t.Errorf("%s", all.Body)
	}
	mod.do("GET", "/api/statistics?by=month", "").want(400)
	mod.do("GET", "/api/statistics?format=xml", "").want(400)
	csv := mod.do("GET", "/api/statistics?by=week&format=moderators.csv", "").want(200)
	if kind := csv.Header.Get("Content-Type"); !strings.HasPrefix(kind, "text/csv") ||
		!strings.Contains(string(csv.Body), `,'=HYPERLINK(1),`) {
		t.Errorf("%s: %s", kind, csv.Body)
	}
	for _, path := range []string{"/statistics", "/statistics?by=week"} {
		page := string(mod.do("GET", path, "").want(200).Body)
		if !strings.Contains(page, "1 of 1") || !strings.Contains(page, "5 comments, 2 posts") {
			t.Errorf("%s: %s", path, page)
		}
	}
	s.signedIn("eve", 0).do("GET", "/api/statistics", "").want(403)
}
