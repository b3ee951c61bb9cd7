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
