package languages

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/plugins/host"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/toolchain"
)

// BenchmarkLanguage evaluates a comment of 200 bytes as the server does. It has no listed word, so the rule does all of
// its work. The benchmark also measures the templates, which only call the host.
func BenchmarkLanguage(b *testing.B) {
	langs, err := os.ReadDir("testdata")
	if err != nil {
		b.Fatal(err)
	}
	for _, lang := range langs {
		b.Run("search/"+lang.Name(), func(b *testing.B) { benchmark(b, lang.Name(), b.TempDir(), domain.ActionNone) })
		b.Run("loop/"+lang.Name(), func(b *testing.B) {
			benchmark(b, lang.Name(), filepath.Join("testdata", lang.Name()), domain.ActionFlag)
		})
	}
}

func benchmark(b *testing.B, lang, overlay string, forShouting domain.Action) {
	module := toolchain.Build(b, toolchain.Project(b, lang, overlay))
	judge := open(b, module)
	item := &domain.Item{Kind: domain.KindComment, ID: domain.ID{1}, Post: domain.ID{2}, Rev: 1, At: time.Unix(1, 0)}
	evaluate := func(text string, want domain.Action) (fuel uint64) {
		item.Text = text
		o := &judge.Judge(item, nil).Outcomes[0]
		if o.Failure != "" || o.Action != want {
			b.Fatalf("%q: %+v, want %v", text, *o, want)
		}
		return o.Fuel
	}
	evaluate(hosttest.Spam, domain.ActionHold)
	evaluate(strings.ToUpper(hosttest.Clean), forShouting)
	var fuel uint64
	began := hosttest.CPU()
	for b.Loop() {
		fuel += evaluate(hosttest.Clean, domain.ActionNone)
	}
	hosttest.ReportCPU(b, began)
	b.ReportMetric(float64(fuel)/float64(b.N), "fuel/op")
	b.ReportMetric(float64(len(module)), "module-bytes")
}

func open(b *testing.B, module []byte) domain.Judge {
	config, err := json.Marshal(map[string]any{"known_after": 5,
		"match": []any{map[string]any{"label": "needs-review", "words": hosttest.TwentyWords()}}})
	if err != nil {
		b.Fatal(err)
	}
	limits := domain.RuleLimits{WallMicros: 5_000_000} // the machine may be busy
	h := host.New(hosttest.NewSource(module), host.Options{Usual: limits, Most: limits})
	b.Cleanup(h.Close)
	rules := domain.RuleSet{Generation: 1,
		Rules: []domain.Rule{{Name: "guest", Active: domain.DigestOf(module), Config: config}}}
	if err := h.Prepare(b.Context(), rules); err != nil {
		b.Fatal(err)
	}
	judge, err := h.Open(b.Context(), rules)
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(judge.Close)
	return judge
}
