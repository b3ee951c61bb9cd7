package hashlist

import (
	"bufio"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/internal/textfile"
)

const (
	maxProblems = 100
	maxQuoted   = 80 // characters of an invalid line
)

// A File is the result of [Parse].
type File struct {
	Hashes []domain.ImageHash // in the order of the lines and with duplicates, unless they exceed [Options.Max]
	// Ignored counts the valid lines that must not be listed: other signal types, PDQ hashes of low quality, hashes that
	// ThreatExchange marks as harmless, and those that Unconfirmed counts.
	Ignored     int
	Unconfirmed int // see [Options]
	Invalid     int
	Problems    []Problem // of the first 100 invalid lines
}

// A Problem says why a line is invalid.
type Problem struct {
	Line      int // from 1
	Text, Why string
}

// ParseType reads the name of a hash type. It returns nil for the empty string.
func ParseType(name string) (*domain.HashType, error) {
	if t, ok := typeOf(name); ok {
		return &t, nil
	} else if name == "" {
		return nil, nil
	}
	return nil, domain.InvalidField("type", "The type must be pdq or sha256.")
}

// Options say how [Parse] reads a list.
type Options struct {
	// Bare is the type of the hashes that have none. Nil is SHA-256 for the lines of sha256sum, and PDQ for others.
	Bare *domain.HashType
	// Unconfirmed includes the hashes of ThreatExchange's categories INVESTIGATION_SEED and DISPUTED.
	Unconfirmed bool
	// Max, if set, bounds the memory: Parse stops with [ErrTooMany] soon after it has seen more different hashes.
	Max int
}

// ErrTooMany reports that a file has more hashes than [Options.Max].
var ErrTooMany = errors.New("too many hashes")

// Parse reads a list with one hash per line, in UTF-8 or any encoding that extends ASCII. The formats are:
//
//	pdq HEX, sha256 HEX, or HEX     ThreatExchange's file source and its commands
//	pdq,HEX,collab,category,tags    the CSV of "threatexchange dataset"
//	HEX,quality,file                pdq-photo-hasher, also with its detailed output
//	HEX  file, HEX *file            sha256sum and shasum
//	SHA256 (file) = HEX             the same with --tag, BSD's sha256, and OpenSSL
//
// A table can have commas, semicolons, tabs or bars, quoted fields, a title and a header. If the header names a column
// of hashes, the columns can be in any order. Empty rows and lines that start with # are skipped.
func Parse(r io.Reader, o Options) (File, error) {
	p := parser{options: o}
	records := textfile.NewMixedRecords(r, p.chooseSeparator)
	for {
		p.text = ""
		cells, line, err := records.Read()
		switch {
		case errors.Is(err, io.EOF):
			return p.File, nil
		case errors.Is(err, textfile.ErrQuote), errors.Is(err, textfile.ErrLarge):
			p.started = true
			p.refuse(line, err)
		case err != nil:
			return File{}, err
		default:
			p.readRow(cells, line)
		}

		if o.Max > 0 && len(p.Hashes) > o.Max+o.Max/4 {
			if p.Hashes = Distinct(p.Hashes); len(p.Hashes) > o.Max {
				return File{}, ErrTooMany
			}
		}
	}
}

type parser struct {
	File
	options Options
	header  *header
	// started says that the file has left its preamble: the lines before the first hash, which are invalid unless they
	// turn out to be the title or the header of a table.
	started bool
	isTable bool // there was a header, or a row with several cells

	text, separator string // of the current record's first line
	checksum        *entry // if that line is from a checksum tool
}

// chooseSeparator returns "" for a line that is no table row.
func (p *parser) chooseSeparator(line string) string {
	p.text = strings.TrimSpace(line)
	p.separator = ""
	if p.checksum = checksumEntry(p.text); p.checksum != nil { // a file's name can contain any separator
		return ""
	}
	rest := p.text
	if strings.HasPrefix(rest, `"`) { // a quoted cell can contain any separator
		_, rest, _ = strings.Cut(rest[1:], `"`)
	}
	first := strings.IndexAny(rest, ",;\t|")
	switch {
	case strings.HasPrefix(p.text, "#"):
	case p.header != nil && p.header.separator != "" && strings.Contains(line, p.header.separator):
		p.separator = p.header.separator
	case first >= 0 && !isSignalText(rest[:first]):
		p.separator = rest[first : first+1]
	case len(rest) < len(p.text):
		p.separator = ","
	}
	return p.separator
}

// isSignalText reports whether a line starts like "url https://…" or "HEX file", whose remainder is free text.
func isSignalText(start string) bool {
	first, _, spaced := strings.Cut(strings.TrimSpace(start), " ")
	return spaced && (len(first) == hexDigits || otherType.MatchString(first))
}

func (p *parser) readRow(cells []string, line int) {
	filled := false
	for i := range cells {
		cells[i] = unquoted(cells[i])
		filled = filled || cells[i] != ""
	}
	if !filled || (strings.HasPrefix(cells[0], "#") && (p.separator == "" || !hexRun.MatchString(p.text))) {
		return
	}
	p.isTable = p.isTable || len(cells) > 1
	entries := []entry{positionalEntry(cells)}
	if p.checksum != nil {
		entries[0] = *p.checksum
	}
	if p.header != nil && p.header.separator == p.separator && p.separator != "" {
		entries = p.header.entries(cells)
	} else if p.header != nil && entries[0].kind == "" {
		entries[0].kind = p.header.hashes[0].kind
	}
	for i := range entries {
		h, err := entries[i].hash(p.options)
		if (err == errNoHash || err == errIgnored) && p.readHeading(cells, line, err) {
			return
		}
		p.endPreamble()
		p.count(h, line, err)
	}
}

// readHeading reports whether a row without a usable hash is a header, or may be a title.
func (p *parser) readHeading(cells []string, line int, err error) bool {
	_, typed := typeOf(cells[0])
	if (p.started && (typed || err == errIgnored)) || hexRun.MatchString(p.text) {
		return false
	}
	if h := readHeader(cells, p.separator); h != nil {
		p.header = h
		p.isTable = true
		p.endPreamble()
		return true
	}
	if hasQuality := len(cells) > 1 && qualityOf(cells[1]) <= 100; p.started || typed || hasQuality || err == errIgnored {
		return false
	}
	p.refuse(line, err)
	return true
}

// endPreamble forgives the lines so far if a table follows them.
func (p *parser) endPreamble() {
	if !p.started && p.isTable {
		p.Invalid = 0
		p.Problems = nil
	}
	p.started = true
}

func (p *parser) count(h domain.ImageHash, line int, err error) {
	switch err {
	case nil:
		p.Hashes = append(p.Hashes, h)
	case errUnconfirmed:
		p.Ignored++
		p.Unconfirmed++
	case errIgnored:
		p.Ignored++
	default:
		p.refuse(line, err)
	}
}

func (p *parser) refuse(line int, why error) {
	p.Invalid++
	if p.Invalid <= maxProblems {
		text := strings.ToValidUTF8(fmt.Sprintf("%.*s", maxQuoted, p.text), "\ufffd")
		p.Problems = append(p.Problems, Problem{line, text, why.Error()})
	}
}

// Check returns Invalid for a field if the file has invalid lines.
func (f *File) Check(field string) error {
	if f.Invalid == 0 {
		return nil
	}
	p := f.Problems[0]
	more := ""
	if f.Invalid > 1 {
		more = fmt.Sprintf(" In total, %d lines are invalid.", f.Invalid)
	}
	return domain.InvalidField(field, "Nothing was saved. Line %d (%q) is invalid: %s.%s", p.Line, p.Text, p.Why, more)
}

// Write writes hashes as ThreatExchange's file source and [Parse] read them.
func Write(w io.Writer, hashes []domain.ImageHash) error {
	out := bufio.NewWriter(w)
	var line []byte
	for i := range hashes {
		line = append(append(line[:0], hashes[i].Type.String()...), ' ')
		line = append(hex.AppendEncode(line, hashes[i].Value[:]), '\n')
		if _, err := out.Write(line); err != nil {
			return err
		}
	}
	return out.Flush()
}

// SniffLength is how many bytes of a file [IsImage] needs.
const SniffLength = 12

// IsImage reports whether a file starts like an image, and so is not a list. That includes HEIC and AVIF, for which the
// decoder has a better error than Parse.
func IsImage(file []byte) bool {
	start := string(file[:min(len(file), SniffLength)])
	return len(start) == SniffLength && (start[4:8] == "ftyp" || slices.ContainsFunc(
		[]string{"\xff\xd8\xff", "\x89PNG", "GIF8", "RIFF"}, func(s string) bool { return strings.HasPrefix(start, s) }))
}
