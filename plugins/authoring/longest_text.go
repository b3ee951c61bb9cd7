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
	"ticketing/plugins/javascript"
)

// prose stands for ordinary content. It has what rules often look at: numbers, a link and characters beyond Latin-1.
const prose = "I tried this on my own server last week, and it worked well. The setup took about 20 minutes, which " +
	"isn’t bad. Does anybody know whether it also runs on a small laptop? My colleague thinks that the " +
	"documentation could explain backups better, but I found everything quickly.\n\nThe notes are at " +
	"https://www.example.org/notes?page=2 if you want them. Thanks again for the help, and have a good weekend! 🙂 "

// earlierProse is the text that an edit replaces. It has few words in common with prose, which makes comparing them
// expensive.
const earlierProse = "Our tomatoes ripened late because June stayed cold, so we moved six pots into an old greenhouse " +
	"behind his shed. Slugs ate most seedlings before anyone noticed; next spring we’ll sow beans, kale or radishes " +
	"instead.\n\nPictures from both years: https://garden.example/albums/7 (sorry, some look blurry). "

const (
	lengthStep   = 100   // characters; the precision of LongText.FailsAt
	maxTestTexts = 1_000 // characters of the golden tests that a long text includes
	maxVariants  = 8     // combinations of fields with which a long text is tried
)

// A Budget compares what a rule needs with what a server gives it.
type Budget struct {
	Limits    domain.RuleLimits `json:"limits"` // without an operator's grant, unless a [Deployment] has one
	StartFuel uint64            `json:"startFuel,omitzero"`
	Texts     []LongText        `json:"texts,omitzero"`
	Grant     domain.RuleLimits `json:"grant,omitzero"` // the limits that would suffice, where Limits does not
	Warnings  []string          `json:"warnings,omitzero"`

	// InstanceBytes is the memory of a started instance. SharedBytes estimates what a server on Linux counts for a
	// large script instead, whose instances share that memory.
	InstanceBytes int64 `json:"instanceBytes,omitzero"`
	SharedBytes   int64 `json:"sharedBytes,omitzero"`

	startErr error // why the rule does not start, even with the most fuel
}

// A LongText is the result for a post or comment of the maximum length.
type LongText struct {
	Kind   domain.ItemKind `json:"kind"`
	Length int             `json:"length"`        // in characters
	Edit   bool            `json:"edit,omitzero"` // the text replaces another one of the same length
	// Fuel, Took, Failure and Log come from a run with the most fuel that an operator can grant.
	Fuel    uint64        `json:"fuel"`
	Took    time.Duration `json:"nanoseconds"`
	Failure string        `json:"failure,omitzero"`
	Log     string        `json:"log,omitzero"` // the last error that the rule logged
	// FailsAt is about the length from which the rule fails under the budget's limits, or 0 if it does not.
	FailsAt int `json:"failsAt,omitzero"`

	explanation string // of Failure, with the next step
}

// Subject returns what was tried, such as "comment" or "edited post".
func (t *LongText) Subject() string {
	if t.Edit {
		return "edited " + t.Kind.String()
	}
	return t.Kind.String()
}

// A Deployment has the settings with which a rules directory runs a module.
type Deployment struct {
	Config []byte // named lists count as empty
	Limits domain.RuleLimits
	Scope  []domain.ItemKind // empty means posts and comments
	// SettingsFile is where Limits can be raised. It is empty in a space, whose rules always have the default limits.
	SettingsFile string
}

// BudgetWarnings returns the warnings of [Test] about long content, for a module with the given settings.
func BudgetWarnings(ctx context.Context, module []byte, d Deployment) []string {
	b, err := openWithLimits(module, d.Limits)
	if err != nil {
		return []string{"the longest text was not tried: " + message(err)}
	}
	defer b.close()

	budget := b.measureBudget(ctx, &d)
	if budget.Grant != (domain.RuleLimits{}) {
		budget.warnf("%s", d.grantAdvice(b.manifest, budget.Grant))
	}
	return budget.Warnings
}

// testBudget measures the rule with the configuration that was chosen for data, the module's default, or dir's.
func (b *bench) testBudget(ctx context.Context, dir string, data *Data) *Budget {
	data = cmp.Or(data, &Data{})
	var schema struct{ Default json.RawMessage }
	_ = json.Unmarshal(b.manifest.Config, &schema) // a schema that is no object has no default
	config := []byte(schema.Default)
	if data.Config != "" || config == nil {
		var err error
		if config, err = data.config(dir); err != nil {
			budget, _ := b.newBudget(domain.RuleLimits{})
			return budget.notStarted(err)
		}
	}

	budget := b.measureBudget(ctx, &Deployment{Config: config})
	if budget.Grant != (domain.RuleLimits{}) {
		budget.warnf("%s", grantAdvice(b.manifest, budget.Grant))
	}
	return budget
}

// newBudget returns a budget without measurements, and the highest limits that an operator can set.
func (b *bench) newBudget(granted domain.RuleLimits) (_ *Budget, most domain.RuleLimits) {
	server := host.New(source(b.module), host.Options{})
	defer server.Close()
	_, most = server.Limits()
	return &Budget{Limits: server.Effective(domain.Rule{Limits: granted}, b.manifest)}, most
}

func (b *Budget) notStarted(err error) *Budget {
	b.startErr = err
	why := strings.TrimSpace(message(err) + " " + javascript.PackageAdvice(message(err)))
	b.warnf("the longest text was not tried, because the rule does not start: %s", why)
	return b
}

// measureBudget runs the rule on the longest comment and post, and on edits of them if it can read what an edit has
// changed. A rule that cannot be measured gets a warning.
func (b *bench) measureBudget(ctx context.Context, d *Deployment) *Budget {
	budget, most := b.newBudget(d.Limits)
	gauge, err := b.host.OpenGauge(ctx, b.module, d.Config)
	if err != nil {
		return budget.notStarted(err)
	}
	defer gauge.Close()

	budget.StartFuel = gauge.StartFuel
	budget.InstanceBytes = gauge.Size.Memory
	budget.SharedBytes = gauge.Size.Shared
	trial := lengthTrial{gauge: gauge, samples: b.longSamples(), usual: budget.Limits.Fuel, most: most.Fuel}
	readsEdits := slices.Contains(b.manifest.Fields, "previous_source")
	for _, t := range []LongText{
		{Kind: domain.KindComment, Length: domain.MaxComment},
		{Kind: domain.KindPost, Length: domain.MaxBody},
		{Kind: domain.KindComment, Length: domain.MaxComment, Edit: true},
		{Kind: domain.KindPost, Length: domain.MaxBody, Edit: true},
	} {
		if (len(d.Scope) == 0 || slices.Contains(d.Scope, t.Kind)) && (readsEdits || !t.Edit) {
			budget.Texts = append(budget.Texts, trial.measure(ctx, t))
		}
	}
	budget.advise(b.manifest, most)
	return budget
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
		IsEdit:     t.IsEdit || t.PreviousSource != nil,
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

// measure fills in the results for a text of the given kind and length.
func (t *lengthTrial) measure(ctx context.Context, result LongText) LongText {
	o, logged := t.worst(&result, result.Length, t.most)
	result.Fuel = o.Fuel
	result.Took = time.Duration(o.Micros) * time.Microsecond
	result.Failure = o.Failure
	result.Log = logged
	result.explanation = t.gauge.Explain(o.Failure, logged)
	if o.Failure == "" && o.Fuel <= t.usual {
		return result
	}

	result.FailsAt = result.Length
	for passes := 0; result.FailsAt-passes > lengthStep && ctx.Err() == nil; {
		middle := (passes + result.FailsAt) / 2 / lengthStep * lengthStep
		if o, _ := t.worst(&result, middle, t.usual); o.Failure == "" {
			passes = middle
		} else {
			result.FailsAt = middle
		}
	}
	return result
}

// worst returns the first failure among the texts of a length with its log, or else the most expensive outcome.
func (t *lengthTrial) worst(like *LongText, length int, fuel uint64) (worst domain.RuleOutcome, logged string) {
	for _, sample := range t.samples {
		sample.Kind = like.Kind.String()
		sample.Text = fill(prose, sample.Text, length)
		if like.Kind == domain.KindPost {
			sample.Title = "Notes from my first week"
		}
		if like.Edit {
			sample.PreviousSource = new(fill(earlierProse, "", length))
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

// fill repeats a paragraph before an ending, and returns exactly length characters.
func fill(paragraph, ending string, length int) string {
	text := []rune(strings.Repeat(paragraph, length/len([]rune(paragraph))+1) + ending)
	return string(text[len(text)-length:])
}

func (b *Budget) warnf(format string, args ...any) {
	b.Warnings = append(b.Warnings, fmt.Sprintf(format, args...))
}
