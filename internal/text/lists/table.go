package lists

import (
	"encoding/csv"
	"regexp"
	"slices"
	"strings"
)

const columnSeparators = ",;\t"

var preamble = regexp.MustCompile(`^\s*(?:$|#\s|sep=.\s*$)`)

// domainTable reads the domain column of a table. It reports false if the text does not start with such a header,
// apart from comments and Excel's "sep=" line.
func domainTable(text string) (*List, bool) {
	first, skipped := "", 0
	for first = range strings.Lines(text) {
		if !preamble.MatchString(first) {
			break
		}
		text, skipped = text[len(first):], skipped+1
	}
	first = strings.TrimSpace(first)
	r := csv.NewReader(strings.NewReader(text))
	r.LazyQuotes, r.FieldsPerRecord = true, -1
	if i := strings.IndexAny(first, columnSeparators); i >= 0 {
		r.Comma = rune(first[i])
	}
	header, _ := r.Read() // without a header there is no domain column
	domain, severity := columnIndex(header, "domain"), columnIndex(header, "severity")
	if domain < 0 {
		return nil, false
	}
	l := &List{}
	for row, err := r.Read(); err == nil; row, err = r.Read() { // with these settings the only error is io.EOF
		line, _ := r.FieldPos(0)
		switch line += skipped; {
		case strings.HasPrefix(row[0], "# "):
		case len(row) <= domain:
			l.addDomains(line, strings.Join(row, string(r.Comma)))
		case severity >= 0 && severity < len(row) && row[severity] == "noop":
			l.Warned = append(l.Warned, Note{line, row[domain], "skipped because its severity is noop"})
		default:
			l.addDomains(line, row[domain])
		}
	}
	return l, true
}

// columnIndex finds a column by name. Mastodon starts its column names with #.
func columnIndex(header []string, name string) int {
	return slices.IndexFunc(header, func(h string) bool {
		return strings.EqualFold(strings.TrimPrefix(strings.TrimSpace(h), "#"), name)
	})
}
