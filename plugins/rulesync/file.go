package rulesync

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	jsonv2 "encoding/json/v2"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/internal/textfile"
)

// Limits of a file.
const (
	maxFile    = 2 * domain.MaxList // bytes
	maxNesting = 32                 // levels of JSON, as in the API
)

// A file is a text file in UTF-8.
type file struct {
	path string
	text []byte
}

func readFile(path string) (f file, err error) {
	f.path = path
	if info, err := os.Stat(path); err == nil && (!info.Mode().IsRegular() || info.Size() > maxFile) {
		return f, fmt.Errorf("%s: not a file of at most %d MiB", path, maxFile>>20)
	}
	if f.text, err = textfile.Read(path); err != nil {
		return f, fmt.Errorf("%s: %w", path, err)
	}

	// In a list, the markers would be valid entries.
	if at := bytes.Index(append([]byte("\n"), f.text...), []byte("\n<<<<<<< ")); at >= 0 {
		return f, fmt.Errorf("%s: %s: resolve this merge conflict", path, textfile.Place(f.text, at))
	}
	return f, nil
}

// errorAt returns an error with the position of a JSON member, or else of its closest ancestor that the file has.
func (f file) errorAt(member []string, message string) error {
	for ; len(member) > 0; member = member[:len(member)-1] {
		if place := textfile.Pointer(f.text, member...); place != "" {
			return fmt.Errorf("%s: %s: %s", f.path, place, message)
		}
	}
	return fmt.Errorf("%s: %s", f.path, message)
}

// locate adds the file and the position of the first invalid field to a validation error.
func (f file) locate(err error) error {
	if e, ok := errors.AsType[*domain.Error](err); ok && len(e.Fields) > 0 {
		return f.errorAt(splitPath(e.Fields[0].Field), e.Fields[0].Message)
	}
	return f.errorAt(nil, message(err))
}

// message returns the part of an error that is meant for users.
func message(err error) string {
	e, ok := errors.AsType[*domain.Error](err)
	switch {
	case ok && len(e.Fields) > 0:
		return e.Fields[0].Message
	case ok && e.Msg != "":
		return e.Msg
	}
	return err.Error()
}

// splitPath splits a path such as when.all[1].field.
func splitPath(path string) []string {
	return strings.FieldsFunc(path, func(r rune) bool { return strings.ContainsRune(".[]", r) })
}

// decode reads a JSON object strictly: unknown and repeated members are errors.
func (f file) decode(v any) error {
	if depth, _ := textfile.JSONShape(f.text); depth > maxNesting {
		return f.errorAt(nil, fmt.Sprintf("the JSON is nested more than %d levels deep", maxNesting))
	}
	var members map[string]json.RawMessage
	if err := textfile.JSON(f.text, &members); err != nil {
		return f.locate(err)
	}
	if members == nil {
		return f.errorAt(nil, "expected an object, found null")
	}

	err := jsonv2.Unmarshal(f.text, v, jsonv2.RejectUnknownMembers(true))
	if e, ok := errors.AsType[*jsontext.SyntacticError](err); ok {
		return fmt.Errorf("%s: %s: %w", f.path, textfile.Place(f.text, int(e.ByteOffset)), e.Err)
	}
	e, ok := errors.AsType[*jsonv2.SemanticError](err)
	if !ok {
		return err
	}

	member := slices.Collect(e.JSONPointer.Tokens())
	switch {
	case errors.Is(err, jsonv2.ErrUnknownName):
		return f.errorAt(member, fmt.Sprintf("unknown field %.40q", e.JSONPointer.LastToken()))
	case domain.KindOf(err) == domain.Invalid:
		return f.errorAt(member, message(err))
	}
	if plain := textfile.JSON(f.text, v); plain != nil {
		return f.locate(plain)
	}
	return f.errorAt(member, "this value has the wrong type")
}

// inPlace returns a value from the file, indented so that its lines and columns are those of the file.
func (f file) inPlace(value []byte) []byte {
	before, _, found := bytes.Cut(f.text, value)
	if !found {
		return value
	}
	blank := bytes.Map(func(r rune) rune {
		if r == '\n' {
			return r
		}
		return ' '
	}, before)
	return append(blank, value...)
}

// indented returns the text of a JSON file. Each array element has its own line, which keeps diffs small.
func indented(value any) []byte {
	var b bytes.Buffer
	_ = json.Indent(&b, encode(value), "", "  ") // it was just encoded
	return append(b.Bytes(), '\n')
}

// writeFile replaces a file atomically, unless it already has the content.
func writeFile(path string, content []byte) error {
	if old, err := os.ReadFile(path); err == nil && bytes.Equal(old, content) {
		return nil
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	return textfile.WriteAtomically(path, content)
}

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}
