package lists

import (
	"math/rand/v2"
	"strings"
	"testing"
)

func checkPlainName(t *testing.T, text string) {
	t.Helper()
	if !isPlainName(text) {
		return
	}
	if a, err := normalize(text); err != nil || a != (address{host: text}) {
		t.Errorf("%q is normalized to %+v, %v", text, a, err)
	}

	all := Spellings(text)
	if n, size := MeasureSpellings(text); n != len(all) || size != len(strings.Join(all, "")) {
		t.Errorf("%q has %d spellings of %d bytes, but they are %q", text, n, size, all)
	}
}

func TestPlainNamesNeedNoNormalization(t *testing.T) {
	pieces := []string{"a", "com", "xn", "www", "0", "127", "-", ".", ".", ".", "_", "A", strings.Repeat("b", 61)}
	r := rand.New(rand.NewPCG(1, 6))
	plain := 0
	for range 50_000 {
		var text strings.Builder
		for range 1 + r.IntN(9) {
			text.WriteString(pieces[r.IntN(len(pieces))])
		}
		checkPlainName(t, text.String())
		if isPlainName(text.String()) {
			plain++
		}
	}
	if plain < 1_000 {
		t.Errorf("only %d names took the shortcut", plain)
	}
}

func FuzzPlainName(f *testing.F) {
	for _, text := range []string{"a.example", "0-mail.com", "1.2.3.4", "xn--a.example", "a.0x1"} {
		f.Add(text)
	}
	f.Fuzz(checkPlainName)
}
