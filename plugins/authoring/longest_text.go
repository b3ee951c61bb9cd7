package authoring

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/internal/rules/ruleitem"
	"ticketing/plugins/abi"
	"ticketing/plugins/host"
)

// prose stands for ordinary content. It has what rules often look at: numbers, a link and characters beyond Latin-1.
const prose = "I tried this on my own server last week, and it worked well. The setup took about 20 minutes, which " +
	"isn’t bad. Does anybody know whether it also runs on a small laptop? My colleague thinks that the " +
	"documentation could explain backups better, but I found everything quickly.\n\nThe notes are at " +
	"https://www.example.org/notes?page=2 if you want them. Thanks again for the help, and have a good weekend! 🙂 "

const (
	lengthStep   = 100   // characters; the precision of LongText.FailsAt
	maxTestTexts = 1_000 // characters of the golden tests that a long text includes
	maxVariants  = 8     // combinations of fields with which a long text is tried
)

// A Budget compares what a rule needs with what a server gives it by default.
type Budget struct {
	Limits    domain.RuleLimits `json:"limits"` // without an operator's grant
	StartFuel uint64            `json:"startFuel,omitzero"`
	Texts     []LongText        `json:"texts,omitzero"`
	Grant     domain.RuleLimits `json:"grant,omitzero"` // the fuel that would suffice, where Limits does not
	Warnings  []string          `json:"warnings,omitzero"`
}

// A LongText is the result for a post or comment of the maximum length.
type LongText struct {
	Kind   domain.ItemKind `json:"kind"`
	Length int             `json:"length"` // in characters
	// Fuel, Took, Failure and Log come from a run with the most fuel that an operator can grant.
	Fuel    uint64        `json:"fuel"`
	Took    time.Duration `json:"nanoseconds"`
	Failure string        `json:"failure,omitzero"`
	Log     string        `json:"log,omitzero"` // the last error that the rule logged
	// FailsAt is about the length from which the rule fails under the default limits, or 0 if it does not.
	FailsAt int `json:"failsAt,omitzero"`
}

// measureBudget runs the rule on the longest comment and post. A rule that cannot be measured gets a warning.
func (b *bench) measureBudget(ctx context.Context, dir string, data *Data) *Budget {
	server := host.New(source(b.module), host.Options{})
	defer server.Close()
	_, most := server.Limits()
	budget := &Budget{Limits: server.Effective(domain.Rule{}, b.manifest)}

	gauge, err := b.openGauge(ctx, dir, data)
	if err != nil {
		budget.warnf("the longest text was not tried, because the rule does not start: %s", message(err))
		return budget
	}
	defer gauge.Close()

	budget.StartFuel = gauge.StartFuel
	trial := lengthTrial{gauge: gauge, samples: b.longSamples(), usual: budget.Limits.Fuel, most: most.Fuel}
	budget.Texts = []LongText{
		trial.measure(ctx, domain.KindComment, domain.MaxComment),
		trial.measure(ctx, domain.KindPost, domain.MaxBody),
	}
	budget.advise(b.manifest, most)
	return budget
}

// openGauge starts the rule with the configuration that was chosen for data, the module's default, or dir's.
func (b *bench) openGauge(ctx context.Context, dir string, data *Data) (*host.Gauge, error) {
	data = cmp.Or(data, &Data{})
	var schema struct{ Default json.RawMessage }
	if data.Config == "" && json.Unmarshal(b.manifest.Config, &schema) == nil && schema.Default != nil {
		return b.host.OpenGauge(ctx, b.module, schema.Default)
	}

	config, err := data.config(dir)
	if err != nil {
		return nil, err
	}
	return b.host.OpenGauge(ctx, b.module, config)
}

// longSamples returns the items to lengthen. The golden tests have the words and the fields that make the rule do its
// work. Each item comes with and without those words: some rules stop at their first match, and others start there.
func (b *bench) longSamples() (samples []domain.TestItem) {
	raw, _ := abi.FindManifest(b.module) // open has checked the manifest, if there is one
	_, tests, _ := abi.ParseManifestTests(raw)

	var texts []string
	variants := []domain.TestItem{withoutContent(&domain.TestItem{})}
	for i := range tests {
		texts = append(texts, tests[i].Item.Text)
		variant := withoutContent(&tests[i].Item)
		known := slices.ContainsFunc(variants, func(v domain.TestItem) bool { return reflect.DeepEqual(v, variant) })
		if !known && len(variants) < maxVariants {
			variants = append(variants, variant)
		}
	}

	words := joinTexts(texts)
	for _, plain := range variants {
		withWords := plain
		withWords.Text = words
		samples = append(samples, plain, withWords)
	}
	return samples
}

// withoutContent returns the fields by which a rule typically selects the items that it reads.
func withoutContent(t *domain.TestItem) domain.TestItem {
	author := t.Author
	author.Name = cmp.Or(author.Name, "Ann")
	return domain.TestItem{
		Type:       t.Type,
		Origin:     t.Origin,
		Locale:     t.Locale,
		Attributes: t.Attributes,
		Tags:       t.Tags,
		IsEdit:     t.IsEdit,
		Reports:    t.Reports,
		Author:     author,
	}
}

// joinTexts joins the beginnings of the golden tests' texts.
func joinTexts(texts []string) string {
	var all []rune
	for i := range texts {
		text := []rune("\n" + texts[i])
		all = append(all, text[:min(len(text), max(lengthStep, maxTestTexts/len(texts)))]...)
	}
	return string(all[:min(len(all), maxTestTexts)])
}

// A lengthTrial runs a rule on prose of different lengths.
type lengthTrial struct {
	gauge       *host.Gauge
	samples     []domain.TestItem // their texts follow the prose
	usual, most uint64            // fuel limits
}

func (t *lengthTrial) measure(ctx context.Context, kind domain.ItemKind, length int) LongText {
	o, logged := t.worst(kind, length, t.most)
	result := LongText{
		Kind:    kind,
		Length:  length,
		Fuel:    o.Fuel,
		Took:    time.Duration(o.Micros) * time.Microsecond,
		Failure: o.Failure,
		Log:     logged,
	}
	if o.Failure == "" && o.Fuel <= t.usual {
		return result
	}

	result.FailsAt = length
	for passes := 0; result.FailsAt-passes > lengthStep && ctx.Err() == nil; {
		middle := (passes + result.FailsAt) / 2 / lengthStep * lengthStep
		if o, _ := t.worst(kind, middle, t.usual); o.Failure == "" {
			passes = middle
		} else {
			result.FailsAt = middle
		}
	}
	return result
}

// worst returns the first failure among the texts of a length with its log, or else the most expensive outcome.
func (t *lengthTrial) worst(kind domain.ItemKind, length int, fuel uint64) (worst domain.RuleOutcome, logged string) {
	for _, sample := range t.samples {
		sample.Kind = kind.String()
		sample.Text = proseEndingWith(sample.Text, length)
		if kind == domain.KindPost {
			sample.Title = "Notes from my first week"
		}

		o, logged := t.gauge.Run(ruleitem.Build(&sample), fuel)
		if o.Failure != "" {
			return o, logged
		}
		if o.Fuel >= worst.Fuel {
			worst = o
		}
	}
	return worst, ""
}

// proseEndingWith returns a text of exactly length characters.
func proseEndingWith(ending string, length int) string {
	text := []rune(strings.Repeat(prose, length/len([]rune(prose))+1) + ending)
	return string(text[len(text)-length:])
}

func (b *Budget) warnf(format string, args ...any) {
	b.Warnings = append(b.Warnings, fmt.Sprintf(format, args...))
}
