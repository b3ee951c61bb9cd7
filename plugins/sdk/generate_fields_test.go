package sdk

import (
	"fmt"
	"go/doc/comment"
	"os"
	"strings"
	"testing"

	"ticketing/internal/rulefield"
)

const (
	beginFields = "Begin of the fields that `go test ./plugins/sdk -update` generates."
	endFields   = "End of the generated fields."
)

// Each of these files has a section, between the two marker lines, that lists the fields of package rulefield.
func TestSDKsListTheDeclaredFields(t *testing.T) {
	for path, line := range map[string]func(rulefield.Field) string{
		"go/item.go":                goField,
		"c/ticketing.h":             cField,
		"javascript/ticketing.d.ts": scriptField,
	} {
		source, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}

		var section strings.Builder
		for _, f := range rulefield.All() {
			section.WriteString(line(f))
		}
		want := replaceSection(t, string(source), section.String())

		if *update {
			if err := os.WriteFile(path, []byte(want), 0o644); err != nil {
				t.Fatal(err)
			}
		} else if string(source) != want {
			t.Errorf("%s is out of date; run go test ./plugins/sdk -update", path)
		}
	}
}

func replaceSection(t *testing.T, source, section string) string {
	t.Helper()
	begin := strings.Index(source, beginFields)
	end := strings.Index(source, endFields)
	if begin < 0 || end < begin {
		t.Fatalf("the markers %q and %q are missing", beginFields, endFields)
	}

	begin += strings.Index(source[begin:], "\n") + 1
	end = strings.LastIndex(source[:end], "\n") + 1
	return source[:begin] + "\n" + section + source[end:]
}

// wrapped breaks a text into lines that start with prefix.
func wrapped(prefix, text string) string {
	printer := comment.Printer{TextPrefix: prefix, TextWidth: 104}
	return string(printer.Text(new(comment.Parser).Parse(text)))
}

func goField(f rulefield.Field) string {
	name := strings.ToUpper(f.Property()[:1]) + f.Property()[1:]
	return wrapped("\t// ", name+": "+f.Doc) + fmt.Sprintf("\t%s Field = %d\n", name, f.ID)
}

func cField(f rulefield.Field) string {
	return wrapped("\t// ", f.Doc) + fmt.Sprintf("\tTK_%s = %d,\n", strings.ToUpper(f.Name), f.ID)
}

func scriptField(f rulefield.Field) string {
	typ := map[rulefield.Shape]string{
		rulefield.Text:    "string",
		rulefield.Word:    "string",
		rulefield.Boolean: "boolean",
		rulefield.List:    "readonly string[]",
		rulefield.Map:     "Readonly<Record<string, string>>",
		rulefield.Counts:  "Readonly<Record<string, number>>",
		rulefield.Objects: "readonly Link[]",
	}[f.Shape]
	if f.Optional {
		typ += " | undefined"
	}
	return "\t\t/**\n" + wrapped("\t\t * ", f.Doc) + fmt.Sprintf("\t\t */\n\t\treadonly %s: %s\n", f.Property(), typ)
}
