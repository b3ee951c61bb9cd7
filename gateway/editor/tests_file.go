package editor

import (
	"cmp"
	"strings"

	"ticketing/domain"
	"ticketing/internal/rules/goldenfile"
)

// maxTestName limits the part of a test's name that comes from its sample, in bytes.
const maxTestName = 60

// appendTest adds a test to the text of a golden.json.
func appendTest(text string, item *domain.TestItem, want domain.Action) (string, error) {
	test := domain.GoldenTest{Name: testName(item), Item: *item, Want: domain.GoldenWant{Action: &want}}
	text, err := goldenfile.Append(text, &test)
	if err != nil {
		return "", domain.InvalidField("tests", "The tests must be a JSON list before you can add one. "+
			"Run the tests to find the mistake.")
	}
	return text, nil
}

// testName names a test after the beginning of its sample.
func testName(item *domain.TestItem) string {
	name := strings.Join(strings.Fields(cmp.Or(item.Title, item.Text)), " ")
	if len(name) > maxTestName {
		name = strings.ToValidUTF8(name[:maxTestName], "") + "…"
	}
	return cmp.Or(name, "empty text")
}
