package builder

import (
	"slices"
	"strings"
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

func TestBlockedWordsKeepTheirCommas(t *testing.T) {
	want := []string{"1,000 dollars", "hello, dear", `6"`, ";)", "jackpot"}
	added, _, err := wordChanges("", "1,000 dollars, \"hello, dear\"\n6\"\n;)\njackpot  # seen in May, June")
	if err != nil || !slices.Equal(added, want) {
		t.Fatalf("got %q, %v", added, err)
	}

	shown := boxText(want)
	if copied, _, err := wordChanges("", shown); err != nil || !slices.Equal(copied, want) {
		t.Errorf("a copy of the box adds %q, %v", copied, err)
	}

	added, removed, err := wordChanges(shown, strings.Replace(shown, "dear", "friend", 1))
	if err != nil || !slices.Equal(added, []string{"hello, friend"}) || len(removed) != 1 || !removed["hello, dear"] {
		t.Errorf("an edit adds %q and removes %v, %v", added, removed, err)
	}
}
