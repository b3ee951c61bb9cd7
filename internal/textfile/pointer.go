package textfile

import (
	"bytes"
	"encoding/json/jsontext"
)

// Pointer returns the line and column of the JSON value at a path of member names and array indexes, or "" if there is
// no such value. For an object member, it returns the position of the name.
func Pointer(text []byte, path ...string) string {
	want := jsontext.Pointer("")
	for _, name := range path {
		want = want.AppendToken(name)
	}
	d := jsontext.NewDecoder(bytes.NewReader(text), jsontext.AllowDuplicateNames(true))
	for {
		from := int(d.InputOffset())
		if _, err := d.ReadToken(); err != nil {
			return ""
		}
		if d.StackPointer() == want {
			from += len(text[from:]) - len(bytes.TrimLeft(text[from:], " \t\r\n,:"))
			return Place(text, from)
		}
	}
}
