package web

import (
	"strings"
	"testing"

	"ticketing/internal/pages/manual"
)

func TestEveryAdminPageHasAGuide(t *testing.T) {
	m, err := loadManual()
	if err != nil {
		t.Fatal(err)
	}
	for i := range adminSections {
		for _, pattern := range adminSections[i].allPages() {
			guide, anchor, _ := strings.Cut(adminGuides[pattern], "#")
			page := m.Page(manual.Root + "/" + guide)
			if page == nil || anchor != "" && !strings.Contains(string(page.HTML), ` id="`+anchor+`"`) {
				t.Errorf("adminGuides[%q] is %q, which is not in the manual", pattern, adminGuides[pattern])
			}
		}
	}
}
