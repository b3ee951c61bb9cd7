package textfile

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"reflect"
	"strings"
	"unicode/utf8"
)

// Read returns the text of a file, in UTF-8 and without a byte-order mark. The error does not name the file.
func Read(path string) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		var p *fs.PathError
		if errors.As(err, &p) {
			err = p.Err
		}
		return nil, err
	}
	defer f.Close()
	return All(f)
}

// All is like [Read] for a reader. It holds the whole input in memory.
func All(r io.Reader) ([]byte, error) {
	text, err := Open(r, "")
	if err != nil {
		return nil, err
	}
	return io.ReadAll(UTF8(text))
}

// Object reads a file that contains a JSON object, such as a rule's configuration. Errors start with the file name and
// the position.
func Object(path string) ([]byte, error) {
	b, err := Read(path)
	if err == nil {
		var all map[string]json.RawMessage
		if err = JSON(b, &all); err == nil && all == nil {
			err = errors.New("expected an object, found null")
		}
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return b, nil
}

// Given reads a command-line argument that is either an inline JSON object or the name of a file with one.
func Given(arg string) ([]byte, error) {
	if !strings.HasPrefix(arg, "{") {
		return Object(arg)
	}
	if err := JSON([]byte(arg), new(map[string]json.RawMessage)); err != nil {
		return nil, fmt.Errorf("%s: not a JSON object: %w", arg, err)
	}
	return []byte(arg), nil
}

// JSON is like json.Unmarshal, but its errors include the line and column.
func JSON(text []byte, v any) error {
	err := json.Unmarshal(text, v)
	var syntax *json.SyntaxError
	var kind *json.UnmarshalTypeError
	switch {
	case len(bytes.TrimSpace(text)) == 0:
		return errors.New("the input is empty")
	case errors.As(err, &syntax) && syntax.Offset > 0:
		at := int(syntax.Offset) - 1 // the last byte read caused the error
		if bytes.HasSuffix(bytes.TrimSpace(text[:at]), []byte{','}) {
			return fmt.Errorf("%s: remove the trailing comma before this position", Place(text, at))
		}
		return fmt.Errorf("%s: not valid JSON: %w", Place(text, at), err)
	case errors.As(err, &kind) && kind.Field == "":
		return errors.New(Mismatch(kind))
	case errors.As(err, &kind):
		return fmt.Errorf("%s: %s", Place(text, int(kind.Offset)-1), Mismatch(kind))
	}
	return err
}

// Place formats a byte offset as a line and column, as editors count them.
func Place(text []byte, at int) string {
	before := text[:min(max(at, 0), len(text))]
	line := bytes.Count(before, []byte{'\n'}) + 1
	column := utf8.RuneCount(before[bytes.LastIndexByte(before, '\n')+1:]) + 1
	return fmt.Sprintf("line %d, column %d", line, column)
}

// Mismatch describes a JSON type error without naming Go types.
func Mismatch(e *json.UnmarshalTypeError) string {
	must := "a number"
	switch k := e.Type.Kind(); {
	case k == reflect.Map || k == reflect.Struct:
		must = "an object"
	case k == reflect.Slice || k == reflect.Array:
		must = "a list"
	case k == reflect.String:
		must = "a string"
	case k == reflect.Bool:
		must = "true or false"
	case k <= reflect.Uint64:
		must = "an integer"
	}
	return fmt.Sprintf("%s must be %s, found %s", cmp.Or(e.Field, "the value"), must, e.Value)
}
