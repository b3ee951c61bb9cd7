// Package goldenfile adds tests to the text of a golden.json.
package goldenfile

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf16"

	"ticketing/domain"
	"ticketing/internal/textfile"
)

// maxLine is the most bytes of a test that format puts on one line.
const maxLine = 200

// format returns a test as an element of a golden.json.
func format(test *domain.GoldenTest) (string, error) {
	var line bytes.Buffer
	encoder := json.NewEncoder(&line)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(test); err != nil {
		return "", err
	}
	if line.Len() <= maxLine {
		return "  " + line.String(), nil
	}

	var lines bytes.Buffer
	err := json.Indent(&lines, line.Bytes(), "  ", "  ")
	return "  " + lines.String(), err
}

// escapeInvisible escapes the characters in JSON that could control a terminal, or hide text from a reviewer.
func escapeInvisible(text string) string {
	var out strings.Builder
	for _, r := range text {
		if r == '\n' || !unicode.In(r, unicode.Cc, unicode.Cf) {
			out.WriteRune(r)
			continue
		}
		for _, unit := range utf16.AppendRune(nil, r) {
			fmt.Fprintf(&out, `\u%04x`, unit)
		}
	}
	return out.String()
}

// Append adds a test to the text of a golden.json, which may be blank. The other tests keep their formatting, and the
// file its line endings. If the test's name is taken, Append numbers it.
func Append(file string, test *domain.GoldenTest) (string, error) {
	const space = " \t\r\n"
	text := cmp.Or(strings.TrimRight(file, space), "[]")
	var existing []struct{ Name string }
	if err := textfile.JSON([]byte(text), &existing); err != nil {
		return "", err
	}
	open, isList := strings.CutSuffix(text, "]")
	if !isList {
		return "", errors.New("the value must be a list, found null")
	}

	name := test.Name
	for n := 2; slices.Contains(existing, struct{ Name string }{test.Name}); n++ {
		test.Name = fmt.Sprintf("%s (%d)", name, n)
	}
	added, err := format(test)
	if err != nil {
		return "", err
	}

	added = "\n" + escapeInvisible(added) + "]\n"
	if len(existing) > 0 {
		added = "," + added
	}
	if strings.Contains(file, "\r\n") {
		added = strings.ReplaceAll(added, "\n", "\r\n")
	}
	return strings.TrimRight(open, space) + added, nil
}
