package translation

import "testing"

func TestRenamedReasonsStayTranslated(t *testing.T) {
	languages, err := Languages()
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range languages {
		for stored, current := range renamedReasons {
			if got := l.Reason(stored); got == stored || got == current {
				t.Errorf("%s shows %q", l.Tag, got)
			}
		}
	}
}
