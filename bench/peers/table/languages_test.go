package main

import (
	"strings"
	"testing"
)

func TestLanguagesAreComparedWithC(t *testing.T) {
	r, err := read(strings.NewReader(`
BenchmarkLanguage/loop/c-2     1000  900 ns/op  200 cpu-ns/op  50 fuel/op  2000 module-bytes
BenchmarkLanguage/loop/rust-2  1000  900 ns/op  300 cpu-ns/op  70 fuel/op  30000 module-bytes
`))
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	writeLanguages(&b, r)
	if got := b.String(); !strings.HasSuffix(got, "| Rust | 30000 | 70 | 300 | 1.50 |\n") ||
		strings.Contains(got, "A word search") {
		t.Error(got)
	}
}
