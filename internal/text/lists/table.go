package lists

import (
	"errors"
	"io"
	"regexp"
	"slices"
	"strings"

	"ticketing/internal/textfile"
)

const columnSeparators = ",;\t"

var preamble = regexp.MustCompile(`^\s*(?:#\s|sep=.\s*$)`)

// addTable adds the domain column of a table. It reports false if the text does not start with such a header, apart
// from comments and Excel's "sep=" line.
func (r *domainReader) addTable(text string) bool {
	first := ""
	skipped := 0
	comma := ","
	for first = range strings.Lines(text) {
		if first = first[:min(len(first), maxLine)]; strings.TrimSpace(first) != "" && !preamble.MatchString(first) {
			break
		}
		_, text, _ = strings.Cut(text, "\n")
		skipped++
	}
	first = strings.TrimSpace(first)
	if i := strings.IndexAny(first, columnSeparators); i >= 0 {
		comma = first[i : i+1]
	}
	records := textfile.NewRecords(strings.NewReader(text), rune(comma[0]))
	header, _, _ := records.Read() // without a header there is no domain column
	domain := columnIndex(header, "domain")
	severity := columnIndex(header, "severity")
	for domain >= 0 && !r.TooLong {
		row, line, err := records.Read()
		line += skipped
		switch {
		case errors.Is(err, io.EOF):
			return true
		case err != nil:
			r.refuse(line, "", err.Error())
			r.TooLong = !errors.Is(err, textfile.ErrQuote) && !errors.Is(err, textfile.ErrLarge)
		case strings.HasPrefix(row[0], "# "), len(row) == 1 && row[0] == "":
		case len(row) <= domain:
			r.addDomains(line, strings.Join(row, comma))
		case severity >= 0 && severity < len(row) && strings.TrimSpace(row[severity]) == "noop":
			r.warn(line, row[domain], "skipped because its severity is noop")
		default:
			r.addDomains(line, row[domain])
		}
	}
	return domain >= 0
}

// columnIndex finds a column by name. Mastodon starts its column names with #.
func columnIndex(header []string, name string) int {
	return slices.IndexFunc(header, func(h string) bool {
		return strings.EqualFold(strings.TrimPrefix(strings.TrimSpace(h), "#"), name)
	})
}
