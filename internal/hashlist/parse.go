package hashlist

import (
	"bufio"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"ticketing/domain"
	"ticketing/internal/textfile"
)

const (
	maxLine     = 64 << 10 // bytes
	maxProblems = 100
	maxQuoted   = 80 // characters of an invalid line
)

// A File is the result of [Parse].
type File struct {
	Hashes []domain.ImageHash // in the order of the lines, with duplicates
	// Ignored counts the valid lines that must not be listed: other signal types, PDQ hashes of low quality, and hashes
	// that ThreatExchange marks as harmless.
	Ignored  int
	Invalid  int
	Problems []Problem // of the first 100 invalid lines
}

// A Problem says why a line is invalid.
type Problem struct {
	Line      int // from 1
	Text, Why string
}

// ParseType reads the name of a hash type. The empty string is PDQ.
func ParseType(name string) (domain.HashType, error) {
	if t, ok := typeOf(name); ok || name == "" {
		return t, nil
	}
	return 0, domain.InvalidField("type", "The type must be pdq or sha256.")
}

func typeOf(name string) (domain.HashType, bool) {
	if strings.EqualFold(name, domain.HashSHA256.String()) {
		return domain.HashSHA256, true
	}
	return domain.HashPDQ, strings.EqualFold(name, domain.HashPDQ.String())
}

// otherSignals are the signal types of ThreatExchange that describe no still image.
var otherSignals = []string{"video_md5", "vpdq", "video_tmk_pdqf", "url", "url_md5", "raw_text", "trend_query", "pdq_ocr"}

// Parse reads a list in UTF-8, with one hash per line. A hash without a type has the type bare. The formats
// are:
//
//	pdq HEX, sha256 HEX, or HEX     ThreatExchange's file source and its commands; the rest of a line is ignored
//	pdq,HEX,collab,category,tags    the CSV of "threatexchange dataset", with its header
//	HEX,quality,file                pdq-photo-hasher
//
// Blank lines and lines that start with # are skipped.
func Parse(r io.Reader, bare domain.HashType) (f File, err error) {
	lines := bufio.NewScanner(textfile.UTF8(r))
	lines.Buffer(nil, maxLine)
	number := 1
	for ; lines.Scan(); number++ {
		line := strings.TrimSpace(lines.Text())
		if line == "" || line[0] == '#' || strings.HasPrefix(line, "signal_type,") {
			continue
		}
		switch h, err := parseLine(line, bare); err {
		case nil:
			f.Hashes = append(f.Hashes, h)
		case errIgnored:
			f.Ignored++
		default:
			if f.Invalid++; f.Invalid <= maxProblems {
				f.Problems = append(f.Problems, Problem{number, fmt.Sprintf("%.*s", maxQuoted, line), err.Error()})
			}
		}
	}
	if errors.Is(lines.Err(), bufio.ErrTooLong) {
		return File{}, fmt.Errorf("line %d is longer than %d KiB", number, maxLine>>10)
	}
	return f, lines.Err()
}

var (
	errIgnored = errors.New("ignored")
	errNoHash  = errors.New("expected 64 hexadecimal digits, optionally after pdq or sha256")
	errZero    = errors.New("a hash of zeros describes no image")
)

func parseLine(line string, bare domain.HashType) (h domain.ImageHash, err error) {
	digits, rest := cutField(line)
	if slices.Contains(otherSignals, digits) {
		return h, errIgnored
	}
	var typed bool
	if h.Type, typed = typeOf(digits); typed {
		digits, rest = cutField(rest)
	} else {
		h.Type = bare
	}
	if len(digits) != 2*len(h.Value) {
		return h, errNoHash
	}
	if _, err := hex.Decode(h.Value[:], []byte(digits)); err != nil {
		return h, errNoHash
	}
	switch {
	case strings.Contains(rest, "NEGATIVE_CLASS"), !typed && bare == domain.HashPDQ && hasLowQuality(rest):
		return h, errIgnored
	case h.Value == value{}:
		return h, errZero
	}
	return h, nil
}

// cutField splits off the first field of a line. The rest starts with its separator.
func cutField(s string) (field, rest string) {
	const separators = " \t,:"
	s = strings.TrimLeft(s, separators)
	if i := strings.IndexAny(s, separators); i >= 0 {
		return s[:i], s[i:]
	}
	return s, ""
}

func hasLowQuality(afterHash string) bool {
	field, _ := cutField(afterHash)
	quality, err := strconv.Atoi(field)
	return strings.HasPrefix(afterHash, ",") && err == nil && quality < domain.PDQMinQuality
}

// Check returns Invalid for a field if the file has invalid lines.
func (f *File) Check(field string) error {
	if f.Invalid == 0 {
		return nil
	}
	p, more := f.Problems[0], ""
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
