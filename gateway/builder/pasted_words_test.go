package builder

import (
	"slices"
	"testing"
)

func TestPastedBlockedWords(t *testing.T) {
	want := []string{"kumquat", "don't buy"}
	for _, pasted := range []string{`"kumquat", "don't buy"`, "\ufeffkumquat;don't buy;\r\n", "- kumquat\n•\t„don't buy“"} {
		added, _, err := wordChanges("", pasted)
		if err != nil || !slices.Equal(added, want) {
			t.Errorf("%q adds %q, %v", pasted, added, err)
		}
	}
}

func TestPastedAddressesBlockEverySpelling(t *testing.T) {
	pasted := "https://junk.example/\nWww.evil.example\nhttp://www.bad.example/x/\nwww.example\nhttps://www.com\nhttp://\n" +
		"https://video.example/watch?v=1,2\nhttps://a.example/x,https://b.example/y\nc.example/w?v=3,4"
	want := []string{"junk.example", "evil.example", "bad.example/x", "www.example", "www.com", "http://",
		"video.example/watch?v=1,2", "a.example/x", "b.example/y", "c.example/w?v=3,4"}
	if added, _, err := wordChanges("", pasted); err != nil || !slices.Equal(added, want) {
		t.Errorf("got %q, %v", added, err)
	}
}
