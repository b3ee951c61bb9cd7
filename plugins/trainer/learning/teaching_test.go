package learning

import (
	"encoding/csv"
	"fmt"
	"html"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"ticketing/test/testutil/checkout"
	"ticketing/test/testutil/shortrun"
)

// viewCountSite has the YouTube comments in examples/data. A pattern labels those about view counts as violations.
func viewCountSite(t testing.TB) site {
	pattern := regexp.MustCompile(`(?i)\bviews?\b|billion`)
	texts := map[bool][]string{}
	seen := map[string]bool{}
	for _, file := range must(filepath.Glob(checkout.Path("examples/data/*.csv")))(t) {
		table := csv.NewReader(strings.NewReader(string(must(os.ReadFile(file))(t))))
		for _, row := range must(table.ReadAll())(t)[1:] {
			if text := html.UnescapeString(row[3]); !seen[text] {
				seen[text] = true
				violation := pattern.MatchString(text)
				texts[violation] = append(texts[violation], text)
			}
		}
	}

	s := newSite(t, "", texts[false], texts[true])
	s.hint = "views"
	return s
}

// teachingRates are means over several runs, in percent. A run that fails the gate counts with no holds of its own.
type teachingRates struct{ recall, falsePositives, worstFalsePositives, passed float64 }

func measureTeaching(t testing.TB, s site, prevalence, wrong float64, runs int) (rates teachingRates) {
	for seed := range runs {
		w := newWorld(s, uint64(seed))
		w.wrong = wrong
		if w.teach(t, prevalence, s.hint).Better {
			rates.passed += 100 / float64(runs)
		}

		falsePositives := w.rate(t, w.test.harmless)
		rates.recall += w.rate(t, w.test.violations) / float64(runs)
		rates.falsePositives += falsePositives / float64(runs)
		rates.worstFalsePositives = max(rates.worstFalsePositives, falsePositives)
	}
	return rates
}

func TestTeachingWhenViolationsAreCommon(t *testing.T) {
	t.Parallel()
	s := viewCountSite(t)
	runs := shortrun.Size(3, 2)
	for _, prevalence := range []float64{0.1, 0.25} {
		if got := measureTeaching(t, s, prevalence, 0.05, runs); got.recall < 80 || got.falsePositives > 3 {
			t.Errorf("with a prevalence of %v: %+v", prevalence, got)
		}
		if got := measureTeaching(t, s, prevalence, 0.5, runs); got.passed > 0 {
			t.Errorf("random answers with a prevalence of %v: %+v", prevalence, got)
		}
	}
}

// BenchmarkTeaching prints the error rates of taught policies in the rule's README. See make teaching.
func BenchmarkTeaching(b *testing.B) {
	if *sitesDir == "" {
		b.Skip("needs -sites")
	}
	for _, file := range must(filepath.Glob(filepath.Join(*sitesDir, "*", "*.json")))(b) {
		name := strings.TrimSuffix(must(filepath.Rel(*sitesDir, file))(b), ".json")
		s := readSite(b, name)
		for _, wrong := range []float64{0, 5, 50} {
			for _, prevalence := range []float64{1, 10, 25} {
				b.Run(fmt.Sprintf("%s/wrong=%v/violations=%v", name, wrong, prevalence), func(b *testing.B) {
					rates := measureTeaching(b, s, prevalence/100, wrong/100, 3)
					b.ReportMetric(0, "ns/op")
					b.ReportMetric(rates.recall, "recall")
					b.ReportMetric(rates.falsePositives, "wrong")
					b.ReportMetric(rates.worstFalsePositives, "wrong-worst")
					b.ReportMetric(rates.passed, "passed")
				})
			}
		}
	}
}
