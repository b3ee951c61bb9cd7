package editor

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"ticketing/domain"
)

// maxTestName limits the part of a test's name that comes from its sample, in bytes.
const maxTestName = 60

// appendTest adds a test to the text of a golden.json, on a line of its own. The other tests keep their formatting.
func appendTest(text string, item *domain.Item, want domain.Action) (string, error) {
	text = cmp.Or(strings.Trim(text, " \t\r\n"), "[]")
	var existing []struct{ Name string }
	if json.Unmarshal([]byte(text), &existing) != nil || !strings.HasSuffix(text, "]") {
		return "", domain.InvalidField("tests", "The tests must be a JSON list before you can add one. "+
			"Run the tests to find the mistake.")
	}
	test := domain.GoldenCase{Name: testName(item), Want: domain.GoldenWant{Action: &want},
		Item: domain.GoldenItem{Title: item.Title, Text: item.Text, Author: item.Author.Name, AuthorAge: item.AuthorAge,
			Counts: item.RuleCounts(), Locale: item.Locale}}
	if images := domain.RuleImagesOf(item.Images()); images != nil {
		test.Item.Images = &images
	}
	if item.Kind != domain.KindComment {
		test.Item.Kind = item.Kind
	}
	for n, name := 2, test.Name; slices.Contains(existing, struct{ Name string }{test.Name}); n++ {
		test.Name = fmt.Sprintf("%s (%d)", name, n)
	}
	out := bytes.NewBufferString(strings.TrimRight(text[:len(text)-1], " \t\r\n"))
	if len(existing) > 0 {
		out.WriteByte(',')
	}
	out.WriteString("\n  ")
	encoder := json.NewEncoder(out)
	encoder.SetEscapeHTML(false)
	err := encoder.Encode(test)
	return out.String() + "]\n", domain.Wrap("editor.appendTest", err)
}

// testName names a test after the beginning of its sample.
func testName(item *domain.Item) string {
	name := strings.Join(strings.Fields(cmp.Or(item.Title, item.Text)), " ")
	if len(name) > maxTestName {
		name = strings.ToValidUTF8(name[:maxTestName], "") + "…"
	}
	return cmp.Or(name, "empty text")
}
