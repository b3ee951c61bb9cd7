package textfile

import (
	"bytes"
	"compress/gzip"
	"errors"
	"io"
	"strings"
	"testing"
	"testing/iotest"
	"time"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
)

const accents = "name,text\nBéa,für €5 \U0001f331\n"

func encoded(t *testing.T, e encoding.Encoding, text string) []byte {
	t.Helper()
	b, err := e.NewEncoder().Bytes([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// The same text comes out of whatever editors, spreadsheets and Windows make of it.
func TestOpen(t *testing.T) {
	var packed bytes.Buffer
	z := gzip.NewWriter(&packed)
	_, _ = z.Write([]byte("\xef\xbb\xbf" + accents))
	_ = z.Close()
	for name, b := range map[string][]byte{
		"UTF-8":            []byte(accents),
		"with a mark":      []byte("\xef\xbb\xbf" + accents),
		"gzip":             packed.Bytes(),
		"of an old Mac":    []byte(strings.ReplaceAll(accents, "\n", "\r")),
		"UTF-16":           encoded(t, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), accents),
		"UTF-16 BE":        encoded(t, unicode.UTF16(unicode.BigEndian, unicode.UseBOM), accents),
		"UTF-16, unmarked": encoded(t, unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM), accents),
	} {
		r, err := Open(bytes.NewReader(b), "")
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		got, err := io.ReadAll(UTF8(iotest.OneByteReader(r)))
		if string(got) != accents || err != nil {
			t.Errorf("%s: %q, %v", name, got, err)
		}
	}
	xml := `<?xml version="1.0" encoding="windows-1252"?><a>é</a>`
	if r, err := Open(bytes.NewReader(encoded(t, charmap.Windows1252, xml)), ""); err != nil {
		t.Error(err)
	} else if got, _ := io.ReadAll(r); string(got) != xml {
		t.Errorf("%q", got)
	}
	old := strings.ReplaceAll(accents, " \U0001f331", "")
	r, err := Open(bytes.NewReader(encoded(t, charmap.Windows1252, old)), "windows-1252")
	if err != nil {
		t.Fatal(err)
	}
	if got, _ := io.ReadAll(r); string(got) != old {
		t.Errorf("%q", got)
	}
	if _, err := Open(strings.NewReader("x"), "cp-nonsense"); err == nil {
		t.Error("an encoding that there is not")
	}
}

func TestNotUTF8(t *testing.T) {
	text := strings.Repeat("a line\n", 20_000) + "caf\xe9\n"
	got, err := io.ReadAll(UTF8(strings.NewReader(text)))
	if len(got) != len(text)-2 || err == nil || !strings.Contains(err.Error(), "line 20001: invalid UTF-8: this looks like Windows-1252") {
		t.Errorf("%d bytes, %v", len(got), err)
	}
	if err := NotUTF8([]byte("\xcf\xf0\xe8\xe2\xe5\xf2")); err == nil || !strings.Contains(err.Error(), "windows-1251") {
		t.Errorf("Cyrillic: %v", err)
	}
}

func TestTable(t *testing.T) {
	for _, text := range []string{
		"id,created at,text\n1,2020,\"a, b\"\n",
		"\n\"Text\";\"ID\";\"Created_At\"\r\n;;\r\n\"a, b\";1;2020\r\n;;\r\n",
		"TEXT\tId\tcreatedAt\na, b\t1\t2020",
		"sep=;\r\ntext;id;created at\r\na, b;1;2020\r\n",
		"text|id|created-at|more\na, b|1|2020|x\n",
		"Comments of 2020;;\n\nText;ID;Created_At\na, b;1;2020\n",
		"# Exported: 2020-02-10\ntext,id,created at\n\"a, b\",1,2020\n",
	} {
		table, err := NewTable(strings.NewReader(text))
		if err != nil {
			t.Errorf("%q: %v", text, err)
			continue
		}
		id, at, body := table.Column("key", "id"), table.Column("created_at"), table.Column("text")
		err = table.Next()
		if err != nil || table.Value(id) != "1" || table.Value(at) != "2020" || table.Value(body) != "a, b" {
			t.Errorf("%q: %q, %v", text, table.row, err)
		}
		if err := table.Next(); !errors.Is(err, io.EOF) {
			t.Errorf("%q: another row, %v", text, err)
		}
	}
}

func TestTime(t *testing.T) {
	want := time.Date(2020, 1, 22, 10, 0, 0, 0, time.UTC)
	for _, s := range []string{"2020-01-22T10:00:00Z", "2020-01-22T10:00:00", "2020-01-22 10:00:00", "2020-01-22 10:00:00.000000",
		"2020-01-22 12:00:00+02", "2020-01-22T12:00:00+0200", "2020-01-22 10:00:00 UTC", "2020-01-22 10:00", "1579687200",
		"1579687200000", "1579687200.0", "Wed, 22 Jan 2020 10:00:00 GMT", "Wed, 22 Jan 2020 11:00:00 +0100", "22.01.2020 10:00",
		"22/01/2020 10:00", "22 Jan 2020 10:00", "1/22/2020 10:00", "1/22/2020 10:00:00 AM", " 2020/01/22 10:00 "} {
		if got, err := Time(s); err != nil || !got.Equal(want) {
			t.Errorf("%q: %v, %v", s, got, err)
		}
	}
	for _, s := range []string{"", "0000-00-00 00:00:00", "NULL"} {
		if got, err := Time(s); err != nil || !got.IsZero() {
			t.Errorf("%q: %v, %v", s, got, err)
		}
	}
	for _, s := range []string{"yesterday", "01/02/2020", "12", "2020-01-22 10:00:00 EST", "2020-13-01"} {
		if got, err := Time(s); err == nil {
			t.Errorf("%q: %v", s, got)
		}
	}
}
