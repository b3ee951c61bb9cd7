// Command gendoc generates docs/reference/plugin-abi.md from the doc comment and definitions of package abi, and writes
// it to standard output. Run it from the repository root. A test checks that the committed file is up to date.
package main

import (
	"bytes"
	"fmt"
	"go/doc/comment"
	"go/parser"
	"go/token"
	"os"
	"slices"
	"strings"

	"ticketing/plugins/abi"
)

func main() {
	out, err := Document("plugins/abi/doc.go")
	if err != nil {
		fmt.Fprintln(os.Stderr, "gendoc:", err)
		os.Exit(1)
	}
	os.Stdout.Write(out)
}

// Document returns the reference, from the file that holds the package's comment.
func Document(path string) ([]byte, error) {
	f, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.ParseComments|parser.PackageClauseOnly)
	if err != nil {
		return nil, err
	}
	var b bytes.Buffer
	b.WriteString("<!-- Made by `go run ./plugins/abi/gendoc > docs/reference/plugin-abi.md`; change plugins/abi instead. " +
		"-->\n# The contract " + abi.Name + "\n\n")
	var p comment.Parser
	printer := comment.Printer{TextWidth: 120}
	b.Write(bytes.ReplaceAll(printer.Text(p.Parse(f.Doc.Text())), []byte("\n# "), []byte("\n## ")))
	b.WriteString("\n## All imports\n\n| import of `" + abi.Module + "` | capability |\n|---|---|\n")
	for _, s := range abi.Imports() {
		need := strings.Join(abi.Needs(abi.Module, s.Name).Words(), " ")
		if need == "" {
			need = "—"
		}
		fmt.Fprintf(&b, "| `%s%s` | %s |\n", s.Name, signature(s), need)
	}
	fmt.Fprintf(&b, "\nThe functions of `%s` need the capability `%s`.\n", abi.WASIModule,
		strings.Join(abi.Needs(abi.WASIModule, "").Words(), " "))
	b.WriteString("\n## All words of a manifest\n\n" + list("fields", abi.AllFields.Words()) +
		list("capabilities", abi.AllCapabilities.Words()))
	b.WriteString("\n## Bounds\n\n| | |\n|---|---|\n")
	for _, l := range []struct {
		what string
		n    int
	}{
		{"bytes of a frame", abi.MaxFrame}, {"bytes of a guest's buffer, at least", abi.MinBuffer},
		{"labels of a verdict", abi.MaxLabels},
		{"bytes of a label", abi.MaxLabel}, {"bytes of a detail", abi.MaxDetail}, {"bytes of log lines per item", abi.MaxLog},
		{"calls of imports per item", abi.MaxHostCalls}, {"seconds of a counter's window", abi.MaxWindow},
		{"bytes of a key; a longer one is hashed", abi.MaxKey}, {"bytes of a value", abi.MaxValue},
	} {
		fmt.Fprintf(&b, "| %s | %d |\n", l.what, l.n)
	}
	return b.Bytes(), nil
}

// list is an item with some words in each line.
func list(name string, words []string) string {
	var lines []string
	for some := range slices.Chunk(words, 8) {
		lines = append(lines, "`"+strings.Join(some, "`, `")+"`")
	}
	return "* " + name + ": " + strings.Join(lines, ",\n  ") + "\n"
}

func signature(s abi.Signature) string {
	names := func(types []abi.ValueType) string {
		var out []string
		for _, t := range types {
			if t == abi.I64 {
				out = append(out, "i64")
			} else {
				out = append(out, "i32")
			}
		}
		return strings.Join(out, ", ")
	}
	text := "(" + names(s.Params) + ")"
	if len(s.Results) > 0 {
		text += " -> " + names(s.Results)
	}
	return text
}
