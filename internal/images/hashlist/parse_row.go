package hashlist

import (
	"cmp"
	"encoding/hex"
	"errors"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"ticketing/domain"
)

// An entry is the text that a row has about one hash. Only digits is required.
type entry struct {
	kind, digits, quality string
	category              category
	declared              bool            // the row has a column of signal types, so an unknown kind is no typo
	likely                domain.HashType // if neither the file nor the caller names a type
}

// A category is ThreatExchange's opinion of a signal. If a row seems to have several, the highest counts.
type category int

const (
	noCategory  category = iota
	unconfirmed          // unverified, or contested among the members
	positive
	negative
)

func categoryOf(cells ...string) (c category) {
	for _, cell := range cells {
		switch fold(cell) {
		case "investigationseed", "disputed":
			c = max(c, unconfirmed)
		case "positiveclass":
			c = max(c, positive)
		case "negativeclass":
			c = negative
		}
	}
	return c
}

// fold makes "Signal Type", "signal_type" and "signalType" equal. It returns "" for text that is too long for a name.
func fold(name string) string {
	if len(name) > 40 {
		return ""
	}
	return strings.Map(func(r rune) rune {
		if unicode.IsSpace(r) || r == '_' || r == '-' {
			return -1
		}
		return unicode.ToLower(r)
	}, name)
}

func typeOf(name string) (domain.HashType, bool) {
	if name = strings.TrimPrefix(fold(name), "hash"); name == domain.HashSHA256.String() {
		return domain.HashSHA256, true
	}
	return domain.HashPDQ, name == domain.HashPDQ.String()
}

var (
	// otherType matches the signal types of ThreatExchange that describe no still image, and other common hashes.
	otherType = regexp.MustCompile(
		`^(?i:vpdq|url|raw_text|trend_query|pdq_ocr|md5|sha-?(1|512)|photodna|(video|text|url|hash)_[a-z]\w*)$`)
	typeName = regexp.MustCompile(`^[a-z][a-z0-9_]*$`)
	hexRun   = regexp.MustCompile(`[0-9a-fA-F]{16}`)
)

// isOtherSignal reports whether an entry of an unknown kind is valid. A misspelled pdq or sha256 is not.
func (e *entry) isOtherSignal() bool {
	if e.declared || otherType.MatchString(e.kind) {
		return true
	}
	return typeName.MatchString(e.kind) && !hexRun.MatchString(e.kind) &&
		(e.category != noCategory || (len(e.digits) != hexDigits && hexRun.MatchString(e.digits)))
}

const hexDigits = 2 * len(value{})

var (
	errIgnored     = errors.New("ignored")
	errUnconfirmed = errors.New("unconfirmed")
	errNoHash      = errors.New("expected 64 hexadecimal digits, optionally after pdq or sha256")
	errZero        = errors.New("a hash of zeros describes no image")
)

func (e *entry) hash(o Options) (h domain.ImageHash, err error) {
	h.Type = *cmp.Or(o.Bare, &e.likely)
	if e.kind != "" {
		var known bool
		if h.Type, known = typeOf(e.kind); !known && e.isOtherSignal() {
			return h, errIgnored
		} else if !known {
			return h, errNoHash
		}
	}
	if len(e.digits) != hexDigits {
		return h, errNoHash
	} else if _, err := hex.Decode(h.Value[:], []byte(e.digits)); err != nil {
		return h, errNoHash
	}
	switch {
	case e.category == negative, h.Type == domain.HashPDQ && qualityOf(e.quality) < domain.PDQMinQuality:
		return h, errIgnored
	case h.Value == value{}:
		return h, errZero
	case e.category == unconfirmed && !o.Unconfirmed:
		return h, errUnconfirmed
	}
	return h, nil
}

// qualityOf reads a number such as 30, 30.0 or 30,0. It returns infinity for any other text.
func qualityOf(cell string) float64 {
	if cell != "" {
		number := strings.Replace(strings.TrimRight(cell, " %"), ",", ".", 1)
		if quality, err := strconv.ParseFloat(number, 64); err == nil {
			return quality
		}
	}
	return math.Inf(1)
}

// splitWords splits a cell such as "pdq HEX", or a line that is no table row.
func splitWords(text string) (all []string) {
	const maxWords = 64
	for word := range strings.FieldsFuncSeq(text, func(r rune) bool {
		return r == ':' || r == ',' || r == ';' || unicode.IsSpace(r)
	}) {
		if all = append(all, unquoted(word)); len(all) == maxWords {
			break
		}
	}
	return all
}

// unquoted removes what keeps a spreadsheet from reading a cell as a number, as in 'HEX and ="HEX".
func unquoted(cell string) string {
	return strings.TrimFunc(cell, func(r rune) bool { return r == '=' || r == '"' || r == '\'' || unicode.IsSpace(r) })
}

var (
	// untaggedChecksum matches a line of sha256sum, which starts with a backslash if the file's name has escapes.
	untaggedChecksum = regexp.MustCompile(`^\\?([[:xdigit:]]{64}) [ *]`)
	taggedChecksum   = regexp.MustCompile(`^\\?SHA(?:2?-)?256 ?\(.*\) ?= ([[:xdigit:]]{64})$`)
	// annotation matches what is no file name after a hash: a comment, or a padded table's separator or quality.
	annotation = regexp.MustCompile(`^(?:#\s|[\s,;|]|\d{1,3}\s\s)`)
)

// checksumEntry returns nil unless a line is the output of a tool that computes SHA-256 digests.
func checksumEntry(line string) *entry {
	if len(line) <= hexDigits+2 || (!strings.Contains(line[hexDigits:hexDigits+2], " ") && !strings.Contains(line, "= ")) {
		return nil // spares most lines of a long list the patterns
	}
	if m := taggedChecksum.FindStringSubmatch(line); m != nil {
		return &entry{kind: domain.HashSHA256.String(), digits: m[1]}
	}
	if m := untaggedChecksum.FindStringSubmatch(line); m != nil {
		if name := line[len(m[0]):]; !annotation.MatchString(name) && categoryOf(name) == noCategory {
			return &entry{digits: m[1], quality: name, likely: domain.HashSHA256} // only PDQ hashes have a quality
		}
	}
	return nil
}

// positionalEntry reads a row without a header: an optional type, the hash, and then a quality or a category.
func positionalEntry(cells []string) (e entry) {
	cells = slices.DeleteFunc(slices.Clone(cells), func(cell string) bool { return cell == "" })
	if len(cells) > 0 {
		cells = append(splitWords(cells[0]), cells[1:]...)
	}
	if len(cells) > 1 && len(cells[0]) < hexDigits {
		e.kind = cells[0]
		cells = cells[1:]
	}
	if len(cells) == 0 {
		return e
	}
	e.digits, e.category = strings.TrimPrefix(cells[0], "hash="), categoryOf(cells[1:]...)
	for i, cell := range cells[1:] {
		if quality, named := strings.CutPrefix(cell, "quality="); named || (i == 0 && e.category == noCategory) {
			e.quality = quality
		}
	}
	return e
}

// A header says in which columns the rows have their values. A missing column is -1.
type header struct {
	separator               string
	hashes                  []hashColumn
	kind, quality, category int
	declared                bool
}

// A hashColumn has a kind if its name says which.
type hashColumn struct {
	index int
	kind  string
}

// hashName matches the folded name of a column of hashes.
var hashName = regexp.MustCompile(
	`^(?:image|photo|file)?(?:(?:hash)?(pdq|sha256))?(hash|hashes|signal|digest|checksum|indicator)?(str|hex|value)?$`)

// readHeader returns nil unless a row names a column of hashes.
func readHeader(cells []string, separator string) *header {
	h := &header{separator: separator, kind: -1, quality: -1, category: -1}
	var unnamed []hashColumn
	for i, cell := range cells {
		name := fold(cell)
		switch m := hashName.FindStringSubmatch(name); {
		case m != nil && m[1] != "":
			h.hashes = append(h.hashes, hashColumn{i, m[1]})
		case m != nil && m[2] != "":
			unnamed = slices.Insert(unnamed, 0, hashColumn{index: i})
		case m != nil && m[3] != "":
			unnamed = append(unnamed, hashColumn{index: i})
		case slices.Contains([]string{"signaltype", "hashtype", "indicatortype", "algorithm"}, name):
			h.kind = i
			h.declared = true
		case name == "type" && h.kind < 0:
			h.kind = i
		case strings.Contains(name, "qualit"):
			h.quality = i
		case name == "category":
			h.category = i
		}
	}
	if h.hashes == nil {
		h.hashes = unnamed[:min(len(unnamed), 1)]
	}
	if len(h.hashes) == 0 {
		return nil
	}
	return h
}

// entries returns at least one entry.
func (h *header) entries(cells []string) (all []entry) {
	cell := func(i int) string {
		if i < 0 || i >= len(cells) {
			return ""
		}
		return cells[i]
	}
	for _, column := range h.hashes {
		e := entry{
			kind:     cmp.Or(column.kind, cell(h.kind)),
			digits:   cell(column.index),
			quality:  cell(h.quality),
			category: categoryOf(cell(h.category)),
			declared: h.declared,
		}
		if h.category < 0 {
			e.category = categoryOf(cells...)
		}
		if typed := splitWords(e.digits); len(typed) == 2 && len(typed[1]) == hexDigits && !h.declared {
			e.kind = typed[0]
			e.digits = typed[1]
		}
		if e.digits != "" {
			all = append(all, e)
		}
	}
	if all == nil {
		return []entry{{kind: cell(h.kind), declared: h.declared}}
	}
	return all
}
