package lists

import (
	"errors"
	"slices"
	"strings"
	"testing"
)

// A name that is far too long is refused before it is converted, even if the conversion would shorten it.
func TestLongNamesAreNotConverted(t *testing.T) {
	if _, err := Domain("bad" + strings.Repeat("\u00ad", maxNameBytes) + ".example"); !errors.Is(err, errTooLong) {
		t.Errorf("got %v, want %v", err, errTooLong)
	}
}

func TestTableAfterAPreamble(t *testing.T) {
	l := Domains("sep=;\r\n# Exported on Monday\r\n\r\ndomain;comment\r\nbad.example;spam\r\nnone;x\r\n")
	if !slices.Equal(l.Entries, []string{"bad.example"}) || len(l.Refused) != 1 || l.Refused[0].Line != 6 {
		t.Errorf("got %v, refused %v", l.Entries, l.Refused)
	}
}
