package conditions_test

import (
	"flag"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"ticketing/internal/rules/conditions"
	"ticketing/test/testutil/doctable"
)

var update = flag.Bool("update", false, "rewrite the tables of the reference")

const reference = "../../../docs/reference/conditions.md"

func TestReferenceTables(t *testing.T) {
	fields := doctable.Table{Name: "fields", Head: []string{"Field", "Meaning", "Operators"}}
	for _, f := range conditions.Fields() {
		var ops []string
		for _, op := range f.Operators {
			ops = append(ops, op.Name)
		}
		meaning := f.Label
		if detail := f.Unit + strings.Join(f.Choices, ", "); detail != "" {
			meaning += " (" + detail + ")"
		}
		fields.Add("`"+f.Name+strings.ToUpper(f.Param)+"`", meaning, "`"+strings.Join(ops, "` `")+"`")
	}
	placeholders := doctable.Table{Name: "placeholders", Head: []string{"Placeholder", "Replaced by"}}
	for _, p := range conditions.Placeholders() {
		placeholders.Add("`{{"+p.Name+"}}`", p.Label)
	}
	for _, table := range []doctable.Table{fields, placeholders, limits()} {
		if table.Path, table.Wide = reference, true; *update {
			table.Write(t)
		}
		table.Check(t)
	}
}

func limits() doctable.Table {
	table := doctable.Table{Name: "limits", Head: []string{"Limit", "Value"}}
	add := func(what string, n int) { table.Add(what, fmt.Sprint(n)) }
	add("Enabled rules", conditions.MaxRules)
	add("Levels of nesting, counting the leaf", conditions.MaxDepth)
	add("Leaves in all rules", conditions.MaxLeaves)
	add("`all`, `any` and `not` in all rules", conditions.MaxGroups)
	add("Entries in one `value` or `except`", conditions.MaxEntries)
	add("Characters in an entry", conditions.MaxEntry)
	add("Entries in all rules that are equal, or endings of one entry", conditions.MaxSameEnding)
	add("Regular expressions in all rules", conditions.MaxPatterns)
	add("Bytes in a regular expression", conditions.MaxPattern)
	add("Size of all regular expressions", conditions.MaxPatternSize)
	add("Characters in the ranges, such as `[а-я]`, of all regular expressions with `(?i)`", conditions.MaxFoldedRunes)
	add("Characters in a name", conditions.MaxName)
	add("Characters in a note", conditions.MaxNote)
	add("Bytes in a message", conditions.MaxMessage)
	add("Bytes in a label", conditions.MaxLabel)
	add("Names in `exempt`", conditions.MaxExempt)
	add("Priority, positive or negative", conditions.MaxPriority)
	add("Tests in all rules", conditions.MaxTests)
	return table
}

func TestReferenceText(t *testing.T) {
	text, err := os.ReadFile(reference)
	if err != nil {
		t.Fatal(err)
	}
	_, operators, _ := strings.Cut(string(text), "## Operators")
	for _, f := range conditions.Fields() {
		for _, op := range f.Operators {
			if !strings.Contains(operators, "`"+op.Name+"`") {
				t.Errorf("the operator %s is not explained", op.Name)
			}
		}
	}
	examples := regexp.MustCompile("(?s)```json\n(.*?)```").FindAllSubmatch(text, -1)
	for _, example := range examples {
		if _, err := conditions.Parse(example[1]); err != nil {
			t.Errorf("%s: %v", example[1], err)
		}
	}
	if len(examples) == 0 {
		t.Error("there is no example")
	}
}
