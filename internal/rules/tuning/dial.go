package tuning

import (
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/internal/rules/ruleconfig"
)

// The rules that have a dial.
const (
	Spam     = "spam"
	Toxicity = "toxicity"
)

const (
	dials   = 2   // a rule set has each rule once
	maxStep = 100 // scores end there
)

// A Dial moves all hold thresholds of one rule together. Its step, from 1 to 100, is the lowest of those thresholds.
// The others keep their distance from it, up to 100.
type Dial struct {
	Rule       string
	Generation uint64 // in which the rule last changed

	current, highest int
	thresholds       []threshold
	judgeStaff       bool
	languages        []string // of the authors that the rule acts on; empty for all
}

type threshold struct {
	path  string // in the configuration
	label string // whose score is compared; empty for the rule's own score
	above int    // the step
}

func (t threshold) at(step int) int { return min(step+t.above, maxStep) }

// Scores reports whether a plugin is one of those that can have a dial.
func Scores(plugin string) bool { return plugin == Spam || plugin == Toxicity }

// DialOf returns the dial of an active rule. It is nil for other plugins, and if the configuration has no hold
// threshold within the range of scores, or has offsets by language, because scores do not record the language.
func DialOf(r *domain.Rule) *Dial {
	var c struct {
		Hold, Reject json.RawMessage
		JudgeStaff   bool `json:"judge_staff"`
		Languages    []string
		Offsets      map[string]int
	}
	if (len(r.Config) > 0 && json.Unmarshal(r.Config, &c) != nil) || r.Active.IsZero() ||
		slices.ContainsFunc(slices.Collect(maps.Values(c.Offsets)), func(n int) bool { return n != 0 }) {
		return nil
	}
	d := &Dial{Rule: r.Name, Generation: r.Changed, highest: maxStep, judgeStaff: c.JudgeStaff, languages: c.Languages}
	var byLabel map[string]int
	switch r.Name { // the fallbacks are the defaults in the rules' manifests
	case Spam:
		byLabel, d.highest = map[string]int{"": valueOr(c.Hold, 50)}, min(valueOr(c.Reject, 90), maxStep)
	case Toxicity:
		byLabel = valueOr(c.Hold, map[string]int{"toxicity": 80, "threat": 80})
	}
	if len(byLabel) == 0 {
		return nil
	}
	if d.current = slices.Min(slices.Collect(maps.Values(byLabel))); d.current < 1 || d.current > d.highest {
		return nil
	}
	for _, label := range slices.Sorted(maps.Keys(byLabel)) {
		d.thresholds = append(d.thresholds,
			threshold{strings.TrimSuffix("hold."+label, "."), label, byLabel[label] - d.current})
	}
	return d
}

// valueOr decodes a setting. A setting of another type gives the zero value.
func valueOr[T any](setting json.RawMessage, fallback T) T {
	var v, zero T
	if setting == nil {
		return fallback
	}
	if json.Unmarshal(setting, &v) != nil {
		return zero
	}
	return v
}

// Thresholds returns the thresholds at a step.
func (d *Dial) Thresholds(step int) api.Thresholds {
	all := api.Thresholds{}
	for _, t := range d.thresholds {
		all[t.path] = t.at(step)
	}
	return all
}

// Apply returns the rule's configuration with new values for all of its hold thresholds. Other paths are Invalid.
func (d *Dial) Apply(config []byte, values api.Thresholds) (_ []byte, err error) {
	if paths := slices.Sorted(maps.Keys(d.Thresholds(1))); !slices.Equal(paths, slices.Sorted(maps.Keys(values))) {
		return nil, domain.InvalidField("thresholds", "The thresholds of %s are: %s.", d.Rule,
			strings.Join(paths, ", "))
	}
	for _, t := range d.thresholds {
		value := values[t.path]
		if value < 1 || value > d.highest {
			return nil, domain.InvalidField("thresholds", "The threshold %s of %s must be from 1 to %d.", t.path,
				d.Rule, d.highest)
		}
		if config, err = ruleconfig.Set(config, t.path, []byte(strconv.Itoa(value))); err != nil {
			return nil, err
		}
	}
	return config, nil
}

// Level returns the highest step at which the rule holds an item, or 0 if there is none. ok is false if the thresholds
// have no say in the outcome.
func (d *Dial) Level(item *domain.Item, o *domain.RuleOutcome) (level uint8, ok bool) {
	language, _, _ := strings.Cut(item.Locale, "-")
	switch {
	case o.Failure != "" || o.Abstain || o.Exempt || o.Action == domain.ActionReject || o.Crisis(),
		item.Roles.Moderates() && !d.judgeStaff,
		language != "" && len(d.languages) > 0 && !slices.Contains(d.languages, language),
		d.Rule == Spam && Flooded(o):
		return 0, false
	}
	highest := 0
	for _, t := range d.thresholds {
		if score := percent(o, t.label); score == maxStep {
			highest = maxStep
		} else {
			highest = max(highest, score-t.above)
		}
	}

	if slices.Contains(o.Labels, "swearing_allowed") && o.Action != domain.ActionHold && d.Holds(uint8(highest)) {
		return 0, false // the scores come from swearing
	}
	return uint8(highest), true
}

// Flooded reports whether the spam rule's flood limit held an item, which no threshold releases. o may be nil.
func Flooded(o *domain.RuleOutcome) bool { return o != nil && slices.Contains(o.Labels, "rate") }

// Holds reports whether the current thresholds hold an item with a level.
func (d *Dial) Holds(level uint8) bool { return int(level) >= d.current }

// percent returns the score of a label, rounded down.
func percent(o *domain.RuleOutcome, label string) int {
	score := o.Score
	switch i := slices.Index(o.Labels, label); {
	case label == "":
	case i < 0:
		score = 0
	case i < len(o.LabelScores):
		score = o.LabelScores[i]
	default:
		score = domain.FullScore
	}
	return min(int(score)*maxStep/domain.FullScore, maxStep)
}
