package rulesync

import (
	"strings"
	"testing"
	"unicode/utf8"

	"ticketing/domain"
)

// An error names the file, and a file that is accepted means the same after it has been written again.
func FuzzFiles(f *testing.F) {
	f.Add(`{"name": "A", "bodyOnly": false, "when": {"field": "length", "op": "lt", "value": 3.0}}`)
	f.Add(`{"name": " No jobs ", "weight": 0, "rules": []}`)
	f.Add(`{"name": "A"}, {"name": "B"}`)
	f.Add(`null`)
	f.Fuzz(func(t *testing.T, text string) {
		for _, read := range []func(*directory, string, file) error{(*directory).readCondition, (*directory).readPolicy} {
			d := &directory{objects: objects{}, files: map[Key]file{}, order: map[string]int{}}
			if err := read(d, "x", file{"x.json", []byte(text)}); err != nil && !strings.HasPrefix(err.Error(), "x.json: ") {
				t.Fatal(err)
			}

			for key, value := range d.objects {
				again := &directory{objects: objects{}, files: map[Key]file{}, order: map[string]int{}}
				err := read(again, "x", file{"x.json", indented(value)})
				if err != nil || fingerprint(again.objects[key]) != fingerprint(value) {
					t.Fatalf("%s became %s, %v", encode(value), encode(again.objects[key]), err)
				}
			}
		}
	})
}

// The comments that a pull keeps never change a list's entries.
func FuzzListComments(f *testing.F) {
	f.Add("# Description: Old\r\n# one\r\nmint\r\n\r\n# two\r\nsage\r\n# end", "# Description: New\nsage\n\\# dill\n")
	f.Add("\n# one\n# Description: not the first line\n", "")
	f.Fuzz(func(t *testing.T, old, next string) {
		if _, read := parseList(domain.ListWords, old, nil); read.Invalid > 0 || !utf8.ValidString(old+next) {
			return
		}
		pulled, _ := parseList(domain.ListWords, next, nil)
		want, _ := parseList(domain.ListWords, pulled.text(), nil)
		got, _ := parseList(domain.ListWords, pulled.textKeepingComments(old), nil)
		if fingerprint(got) != fingerprint(want) {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}
