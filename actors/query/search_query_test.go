package query

import (
	"testing"

	"ticketing"
)

// What is not published is found by moderators and its author, and by nobody else.
func TestWhoMaySearchWhatIsNotPublished(t *testing.T) {
	p := openEmpty(t)
	me, other := ticketing.ID{1}, ticketing.ID{2}
	for _, tc := range []struct {
		viewer ticketing.Viewer
		author ticketing.ID
		want   ticketing.Kind
	}{
		{ticketing.Viewer{}, ticketing.ID{}, ticketing.Forbidden},
		{ticketing.Viewer{ID: me}, ticketing.ID{}, ticketing.Forbidden},
		{ticketing.Viewer{ID: me}, other, ticketing.Forbidden},
		{ticketing.Viewer{ID: me}, me, ticketing.OK},
		{ticketing.Viewer{ID: me, Moderates: true}, other, ticketing.OK},
	} {
		f := ticketing.SearchFilter{Text: "tea", Author: tc.author, Status: ticketing.Held}
		if _, err := p.Find(t.Context(), tc.viewer, f, ticketing.Page{}); ticketing.KindOf(err) != tc.want {
			t.Errorf("%+v looks for texts of %v: %v", tc.viewer, tc.author, err)
		}
	}
	pending := ticketing.SearchFilter{Text: "tea", Status: ticketing.Pending}
	_, err := p.Find(t.Context(), ticketing.Viewer{Moderates: true}, pending, ticketing.Page{})
	if ticketing.KindOf(err) != ticketing.Invalid {
		t.Errorf("what is not judged yet: %v", err)
	}
}
