package domain

import (
	"slices"
	"testing"
	"time"
)

func FuzzShortIDs(f *testing.F) {
	f.Add(uint64(0), "")
	f.Add(uint64(1<<64-1), "zzzzzw")
	f.Add(uint64(12345678901234567), "abc")
	f.Add(uint64(7), "00000\n")
	f.Fuzz(func(t *testing.T, entropy uint64, text string) {
		id := NewID(5, time.UnixMilli(1), entropy)
		short := id.String()[IDLen-ShortIDLen:]
		got, err := ParseShortIDs(short + short)
		if err != nil || !slices.Equal(got, []ShortID{id.Short(), id.Short()}) {
			t.Errorf("%q is parsed as %v, %v", short, got, err)
		}

		got, err = ParseShortIDs(text)
		if err == nil && len(got)*ShortIDLen != len(text) {
			t.Errorf("%q is parsed as %d IDs", text, len(got))
		}
	})
}
