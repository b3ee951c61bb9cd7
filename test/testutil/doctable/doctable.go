// Package doctable keeps tables in the documentation in sync with test results. Each table sits between a line that
// starts with "<!-- begin NAME" and a line that starts with "<!-- end NAME".
package doctable

import (
	"bytes"
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"
	"unicode/utf8"
)

// A Table is a documentation table that a test generates.
type Table struct {
	Path string // of the document
	Name string
	Head []string
	Rows [][]string
	Wide bool // keep the table form even if a row is longer than a line
}

// Add appends a row.
func (b *Table) Add(cells ...string) { b.Rows = append(b.Rows, cells) }

// Check fails the test if the document's table differs. It does nothing if -run selects subtests, because the table is
// then incomplete.
func (b *Table) Check(t *testing.T) {
	t.Helper()
	if partial() {
		return
	}
	_, got, _ := b.split(t)
	if want := b.markdown(); !bytes.Equal(got, want) {
		t.Errorf("the table %s of %s is not what the test saw; run it with -update\n%s", b.Name, b.Path,
			firstDifference(got, want))
	}
}

// Write replaces the table in the document.
func (b *Table) Write(t *testing.T) {
	t.Helper()
	if partial() {
		t.Fatal("only some subtests run, which see a part of the table")
	}
	before, _, after := b.split(t)
	if err := os.WriteFile(b.Path, bytes.Join([][]byte{before, b.markdown(), after}, nil), 0o644); err != nil {
		t.Fatal(err)
	}
}

// partial reports whether -run selects subtests.
func partial() bool {
	f := flag.Lookup("test.run")
	return f != nil && strings.Contains(f.Value.String(), "/")
}

// split reads the document and splits it at the table's markers.
func (b *Table) split(t *testing.T) (before, table, after []byte) {
	t.Helper()
	text, err := os.ReadFile(b.Path)
	if err != nil {
		t.Fatal(err)
	}
	begin := bytes.Index(text, []byte("<!-- begin "+b.Name))
	end := bytes.Index(text, []byte("<!-- end "+b.Name))
	if begin < 0 || end < begin {
		t.Fatalf("%s has no place for the table %s", b.Path, b.Name)
	}
	begin += bytes.IndexByte(text[begin:], '\n') + 1
	return text[:begin], text[begin:end], text[end:]
}

// width is the documentation's maximum line length, in characters.
const width = 120

// markdown renders the table with its cells escaped. If a row exceeds the line length and Wide is not set, it renders a
// list instead.
func (b *Table) markdown() []byte {
	lines := []string{row(b.Head), strings.Repeat("|---", len(b.Head)) + "|"}
	for _, r := range b.Rows {
		line := row(r)
		if !b.Wide && utf8.RuneCountInString(line) > width {
			return b.list()
		}
		lines = append(lines, line)
	}
	return []byte(strings.Join(lines, "\n") + "\n")
}

func row(cells []string) string {
	var line strings.Builder
	for _, c := range cells {
		fmt.Fprintf(&line, "| %s ", escaper.Replace(c))
	}
	return line.String() + "|"
}

// list renders one list item per row, after a line that names the columns.
func (b *Table) list() []byte {
	var out bytes.Buffer
	fmt.Fprintf(&out, "*%s*\n\n", strings.Join(b.Head, " · "))
	for _, r := range b.Rows {
		out.WriteString(wrap("* **" + escaper.Replace(r[0]) + "** · " + escaper.Replace(strings.Join(r[1:], " · "))))
	}
	return out.Bytes()
}

// wrap breaks an item of a list into lines.
func wrap(item string) string {
	var out strings.Builder
	column := 0
	for word := range strings.FieldsSeq(item) {
		n := utf8.RuneCountInString(word)
		switch {
		case column == 0:
		case column+1+n > width:
			out.WriteString("\n  ")
			column = 2
		default:
			out.WriteByte(' ')
			column++
		}
		out.WriteString(word)
		column += n
	}
	return out.String() + "\n"
}

var escaper = strings.NewReplacer("|", `\|`, "<", `\<`, "*", `\*`, "\n", " ")

// firstDifference shows the first line in which two tables differ.
func firstDifference(got, want []byte) string {
	g := strings.Split(string(got), "\n")
	w := strings.Split(string(want), "\n")
	for i := range max(len(g), len(w)) {
		a := at(g, i)
		b := at(w, i)
		if a != b {
			return "it says: " + a + "\nit saw:  " + b
		}
	}
	return ""
}

func at(lines []string, i int) string {
	if i < len(lines) {
		return lines[i]
	}
	return ""
}
