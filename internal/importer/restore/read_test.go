package restore

import (
	"bytes"
	"errors"
	"io"
	"strings"
	"testing"
)

const (
	header   = `{"type":"export","version":1}` + "\n"
	space    = `{"type":"space","space":"blog","name":"Blog"}` + "\n"
	complete = header + space + `{"type":"end","records":1}` + "\n"
)

func TestEveryTruncationIsNoticed(t *testing.T) {
	for n := range len(complete) - 1 {
		if _, err := Copy(io.Discard, strings.NewReader(complete[:n]), nil); !errors.Is(err, ErrTruncated) {
			t.Errorf("the first %d bytes: %v", n, err)
		}
	}
}

func TestDamagedExportsNameTheCause(t *testing.T) {
	for text, want := range map[string]string{
		header + `{"type":"end","records":1}`:          "line 2: the export should have 1 records, but has 0",
		complete + complete:                            "line 4: the export continues after its last line",
		space:                                          "line 1: this is not the first line",
		`{"type":"export","version":3}`:                "format version 3",
		header + `{"type":"poll"}`:                     `line 2: unknown record type "poll"`,
		header + "{oops\n" + space:                     "line 2: invalid character",
		header + `{"type":"user","id":"x"}`:            "line 2: the field id is invalid: An ID must be",
		`{"type":"export","version":1.0}`:              "line 1: the field version must be an integer",
		header + `{"type":"user","createdAt":"today"}`: "line 2: the field createdAt must be a time such as",
		header + `{"decisions":[{"at":7}]}`:            "the field decisions.0.at must be a time",
		header + `{"decisions":[{"status":1}]}`:        "the field decisions.0.status must be a string",
		header + `{"revision":-1}`:                     "the field revision must be an integer",
		header + `{"sanction":{"kind":"jail"}}`:        "the field sanction.kind is invalid: The kind must be",
		header + `{"verified":"yes"}`:                  "the field verified must be true or false",
		header + `{"embed":[]}`:                        "the field embed must be an object",
		header + `[]`:                                  "line 2: a record must be a JSON object",
		header + `{"decisions":[` + strings.Repeat("{},", maxObjects) + `{}]}`: "line 2: a record can have at most",
		header + strings.Repeat("x", 1<<20) + "\n":                             "line 2 is longer",
	} {
		if err := read(strings.NewReader(text), 1<<20, func(*Line) error { return nil }); err == nil ||
			!strings.Contains(err.Error(), want) {
			t.Errorf("%.80q: got %v, want %q", text, err, want)
		}
	}
}

// Whatever Copy accepts, it writes in a form that it accepts again, unchanged.
func FuzzCopy(f *testing.F) {
	f.Add(complete)
	f.Add(strings.ReplaceAll(complete, "\n", "\r\n\r\n"))
	f.Fuzz(func(t *testing.T, text string) {
		var first, second bytes.Buffer
		if _, err := Copy(&first, strings.NewReader(text), nil); err != nil {
			return
		}
		if _, err := Copy(&second, bytes.NewReader(first.Bytes()), nil); err != nil ||
			second.String() != first.String() {
			t.Errorf("%q became %q: %v", &first, &second, err)
		}
	})
}
