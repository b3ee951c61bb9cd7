package editor

import (
	"encoding/json"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// The buttons of a failed test send one of these prefixes, followed by the test's name.
const (
	removePrefix = "remove-test:"
	acceptPrefix = "accept-test:"
)

var errNoSuchTest = domain.InvalidField("tests", "This test has changed. Run the tests again.")

// removeTest deletes a test, and runs the others.
func (g *Handlers) removeTest(c *edge.Call, p *page, name string) error {
	tests, i, err := findTest(p.project.Tests, name)
	if err != nil {
		return err
	}
	return g.replaceTests(c, p, slices.Delete(tests, i, i+1))
}

// acceptResult makes a test expect the verdict that the script returns now, and runs the tests again.
func (g *Handlers) acceptResult(c *edge.Call, p *page, name string) error {
	tests, i, err := findTest(p.project.Tests, name)
	if err != nil {
		return err
	}
	if err := g.test(c, p); err != nil {
		return err
	}
	r := slices.IndexFunc(p.Results, func(r domain.ScriptResult) bool { return r.Test == name })
	if r < 0 || !p.Acceptable(p.Results[r]) {
		return errNoSuchTest
	}
	want, err := json.Marshal(domain.GoldenWant{Action: &p.Results[r].Outcome.Action})
	if err != nil {
		return domain.Wrap("editor.acceptResult", err)
	}
	tests[i] = json.RawMessage(withField(string(tests[i]), "want", string(want)))
	return g.replaceTests(c, p, tests)
}

// Acceptable reports whether a test's result is a verdict that the test could expect.
func (p *page) Acceptable(r domain.ScriptResult) bool {
	return r.Outcome.Failure == "" && !r.Outcome.Abstain && p.Problem == nil
}

// findTest splits the text of a golden.json into its tests, and returns the index of the named one.
func findTest(text, name string) (tests []json.RawMessage, index int, err error) {
	if json.Unmarshal([]byte(text), &tests) != nil {
		return nil, 0, errNoSuchTest
	}
	for i, raw := range tests {
		var test struct{ Name string }
		if json.Unmarshal(raw, &test) == nil && test.Name == name {
			return tests, i, nil
		}
	}
	return nil, 0, errNoSuchTest
}

// replaceTests writes the tests file, in which each test keeps its formatting, and runs the tests.
func (g *Handlers) replaceTests(c *edge.Call, p *page, tests []json.RawMessage) error {
	lines := make([]string, len(tests))
	for i, test := range tests {
		lines[i] = "\n  " + string(test)
	}
	p.project.Tests = "[" + strings.Join(lines, ",") + "\n]\n"
	p.NewTests = p.project.Tests
	return g.test(c, p)
}
