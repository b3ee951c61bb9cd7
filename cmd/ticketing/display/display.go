// Package display prepares errors and user text for a terminal.
package display

import (
	"errors"
	"os"
	"strings"
	"unicode"

	"ticketing/domain"
)

// OneLine formats an error as a single line for the user.
func OneLine(err error) string {
	text := err.Error()
	var e *domain.Error
	if errors.As(err, &e) && e.Msg != "" {
		text = e.Msg
		for _, f := range e.Fields {
			text += " " + f.Message
		}
	}
	lines := strings.FieldsFunc(text, func(r rune) bool { return r == '\n' || r == '\r' })
	for i := range lines {
		lines[i] = strings.TrimSpace(lines[i])
	}
	return strings.Join(lines, "; ")
}

// Cause unwraps an os.PathError, for callers that print the path themselves.
func Cause(err error) error {
	var p *os.PathError
	if errors.As(err, &p) {
		return p.Err
	}
	return err
}

// Printable replaces control and format characters with spaces.
func Printable(s string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) || unicode.Is(unicode.Cf, r) {
			return ' '
		}
		return r
	}, s)
}
