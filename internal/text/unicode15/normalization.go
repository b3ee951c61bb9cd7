package unicode15

import (
	"iter"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/cases"
	"golang.org/x/text/unicode/norm"
)

// A Form is a [norm.Form].
type Form norm.Form

// The normalization forms.
const (
	NFC  = Form(norm.NFC)
	NFD  = Form(norm.NFD)
	NFKC = Form(norm.NFKC)
	NFKD = Form(norm.NFKD)
)

// Runs divides a text into single later characters, for which it yields true, and the runs between them. An unassigned
// character neither changes nor combines, so each run can be normalized on its own.
func Runs(s string) iter.Seq2[string, bool] {
	return func(yield func(run string, later bool) bool) {
		for s != "" {
			end := strings.IndexFunc(s, isLater)
			later := end == 0
			if later {
				_, end = utf8.DecodeRuneInString(s)
			} else if end < 0 {
				end = len(s)
			}

			if !yield(s[:end], later) {
				return
			}
			s = s[end:]
		}
	}
}

// mapRuns applies a function to a text, except to its later characters.
func mapRuns(s string, apply func(string) string) string {
	if !strings.ContainsFunc(s, isLater) {
		return apply(s)
	}

	var b strings.Builder
	for run, later := range Runs(s) {
		if !later {
			run = apply(run)
		}
		b.WriteString(run)
	}
	return b.String()
}

// String is [norm.Form.String].
func (f Form) String(s string) string { return mapRuns(s, norm.Form(f).String) }

// Bytes is [norm.Form.Bytes].
func (f Form) Bytes(b []byte) []byte {
	if norm.Form(f).IsNormal(b) { // a text that is normal today was normal then
		return b
	}
	return []byte(f.String(string(b)))
}

// PropertiesString is [norm.Form.PropertiesString].
func (f Form) PropertiesString(s string) norm.Properties {
	if r, size := utf8.DecodeRuneInString(s); isLater(r) {
		s = "\ufdd0" // noncharacters have the properties of unassigned characters
		if size == utf8.UTFMax {
			s = "\U0010ffff"
		}
	}
	return norm.Form(f).PropertiesString(s)
}

// Fold applies full case folding.
func Fold(b []byte) []byte { return []byte(mapRuns(string(b), cases.Fold().String)) }
