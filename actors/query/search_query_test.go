package query

import (
	"testing"

	"ticketing/domain"
)

// What is not published is found by moderators and its author, and by nobody else.
func TestWhoMaySearchWhatIsNotPublished(t *testing.T) {
	p := openEmpty(t)
	me, other := domain.ID{1}, domain.ID{2}
	for _, tc := range []struct {
		viewer domain.Viewer
		author domain.ID
		want   domain.Kind
	}{
		{domain.Viewer{}, domain.ID{}, domain.Forbidden},
		{domain.Viewer{ID: me}, domain.ID{}, domain.Forbidden},
		{domain.Viewer{ID: me}, other, domain.Forbidden},
		{domain.Viewer{ID: me}, me, domain.OK},
		{domain.Viewer{ID: me, Moderates: true}, other, domain.OK},
	} {
		f := domain.SearchFilter{Text: "tea", Author: tc.author, Status: domain.Held}
		if _, err := p.Find(t.Context(), tc.viewer, f, domain.Page{}); domain.KindOf(err) != tc.want {
			t.Errorf("%+v looks for texts of %v: %v", tc.viewer, tc.author, err)
		}
	}
	pending := domain.SearchFilter{Text: "tea", Status: domain.Pending}
	_, err := p.Find(t.Context(), domain.Viewer{Moderates: true}, pending, domain.Page{})
	if domain.KindOf(err) != domain.Invalid {
		t.Errorf("what is not judged yet: %v", err)
	}
}
