package javascript_test

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/authoring"
	"ticketing/test/testutil/hosttest"
)

// typicalComment was written for this benchmark.
const typicalComment = "I tried this on my own server last week, and it worked well. The setup took about 20 minutes. " +
	"Does anybody know whether it also runs on a small laptop?"

func BenchmarkComment(b *testing.B) {
	projects := map[string]domain.ScriptProject{"empty": {Script: "export default () => {}"}}
	for _, name := range exampleNames(b) {
		p, err := authoring.ReadScriptProject(os.DirFS(filepath.Join(examples, name)))
		if err != nil {
			b.Fatal(err)
		}
		projects[name] = p
	}
	for _, name := range append([]string{"empty"}, exampleNames(b)...) {
		b.Run(name, func(b *testing.B) {
			r, item := start(b, projects[name]), comment(typicalComment)
			var o domain.RuleOutcome
			began := hosttest.CPU()
			for b.Loop() {
				if o = r.evaluate(item); o.Failure != "" {
					b.Fatal(o.Failure)
				}
			}
			hosttest.ReportCPU(b, began)
			b.ReportMetric(float64(o.Fuel), "fuel/op")
		})
	}
}

// BenchmarkChangedScript measures one node's work for a new version: building, admission, tests and preparation.
func BenchmarkChangedScript(b *testing.B) {
	p, err := authoring.ReadScriptProject(os.DirFS(filepath.Join(examples, "personal-data")))
	if err != nil {
		b.Fatal(err)
	}
	start(b, p) // compiles the engine
	began := hosttest.CPU()
	for i := 0; b.Loop(); i++ {
		changed := p
		changed.Script += fmt.Sprintln("//", i)
		module := build(b, changed)
		h := newHost(b, module)
		if err := h.Prepare(b.Context(), ruleSet(module, p.Config)); err != nil {
			b.Fatal(err)
		}
	}
	hosttest.ReportCPU(b, began)
}
