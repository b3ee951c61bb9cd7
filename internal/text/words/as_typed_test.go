package words

import "testing"

func TestMixedWidthsMatchAsTyped(t *testing.T) {
	for _, tc := range []struct {
		entry, text string
		want        bool
	}{
		{"bｅ", "to bｅ sure", true},
		{"bｅ", "to BＥ sure", true},
		{"bｅ", "to be sure", false},
		{"bｅ", "to ｂe sure", false},
		{"bｅ", "to ｂｅ sure", false},
		{"bｅ", "bｅtter", false},
		{"*ｒe*", "a gｒeat one", true},
		{"*ｒe*", "a great one", false},
		{"ｖery nicｅ", "ｖery \n nicｅ", true},
		{"ｖery nicｅ", "ｖery nice", false},
		{"ｓｐａｍ", "spam", true}, // it has only one width
		{"spam", "sｐam", true},
	} {
		stored := WithWidthMark(tc.entry)
		for _, disguised := range []bool{false, true} {
			marker := NewMarker([]Entry{{Spelled: stored, Disguised: disguised}})
			if got := len(Places(tc.text, marker)) > 0; got != tc.want {
				t.Errorf("%q in %q, disguised %v: %v", tc.entry, tc.text, disguised, got)
			}
		}
		if WithWidthMark(stored) != stored || WithoutWidthMarks(stored) != tc.entry {
			t.Errorf("%q is stored as %q", tc.entry, stored)
		}
	}
}

func TestOnlyWidthMarksAreRemoved(t *testing.T) {
	const pattern = "[\u2060-\u206f]"
	if got := WithoutWidthMarks(pattern + WithWidthMark("bｅ") + pattern); got != pattern+"bｅ"+pattern {
		t.Errorf("got %+q", got)
	}
}

func TestOlderEntriesAndVersionsIgnoreWidths(t *testing.T) {
	for v, entry := range map[Version]string{V2: WithWidthMark("bｅ"), V6: WithWidthMark("bｅ"), V7: "bｅ"} {
		l := NewList(v)
		if err := l.Add(0, 0, entry, false); err != nil {
			t.Fatal(err)
		}
		f, err := l.Build(1, MaxEnding)
		if err != nil {
			t.Fatal(err)
		}
		if First(f, "to be sure", make([]Hit, 1), &Trail{}) != 1 {
			t.Errorf("with version %d, %q does not match its folded form", v, entry)
		}
	}
}
