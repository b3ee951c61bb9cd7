// Package golden defines the semantics of golden tests: the state that they start with, and when an outcome matches
// the expectation. The host runs them when it validates a version, and authors can run them before uploading.
package golden

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"

	"ticketing/domain"
)

// Compare checks the outcome for a test's last item against the expectations that the test sets. It returns the
// differences, or nil if there are none.
func Compare(o *domain.RuleOutcome, w *domain.GoldenWant) *domain.GoldenFault {
	if o.Failure != "" {
		return &domain.GoldenFault{Want: "a verdict", Got: "failure: " + o.Failure}
	}
	var d difference
	if w.Action != nil {
		d.compare("action", *w.Action, o.Action)
	}
	if w.Abstain != nil {
		d.compare("abstain", *w.Abstain, o.Abstain)
	}
	if w.Score != nil {
		d.compare("score", *w.Score, o.Score)
	}
	if w.Code != nil {
		d.compare("code", *w.Code, o.Code)
	}
	if len(w.Labels) > 0 {
		d.compare("labels", w.Labels, append([]string{}, o.Labels...))
	}
	if w.Detail != "" {
		d.compare("detail", w.Detail, o.Detail)
	}
	if w.Effects != nil {
		d.compare("effects", w.Effects, cmp.Or(o.Effects, &domain.RuleEffects{}))
	}
	return d.fault()
}

// Differ compares an item's outcome on a fresh instance with its outcome on an instance that has evaluated other items.
// It returns nil if they are equal. Resource usage is ignored.
func Differ(fresh, used *domain.RuleOutcome) *domain.GoldenFault {
	var d difference
	d.compare("failure", fresh.Failure, used.Failure)
	d.compare("action", fresh.Action, used.Action)
	d.compare("abstain", fresh.Abstain, used.Abstain)
	d.compare("score", fresh.Score, used.Score)
	d.compare("severity", fresh.Severe, used.Severe)
	d.compare("code", fresh.Code, used.Code)
	d.compare("labels", append([]string{}, fresh.Labels...), append([]string{}, used.Labels...))
	d.compare("label scores", append([]uint16{}, fresh.LabelScores...), append([]uint16{}, used.LabelScores...))
	d.compare("detail", fresh.Detail, used.Detail)
	d.compare("effects", fresh.Effects, used.Effects)
	f := d.fault()
	if f != nil {
		f.Want += ", as on a fresh instance"
		f.Got += " after other items: the rule keeps state between items"
	}
	return f
}

// A difference collects expected and actual values that differ.
type difference struct{ want, got []string }

// compare records a field of an outcome if its JSON encoding differs from the expected one.
func (d *difference) compare(name string, want, got any) {
	if w, g := describe(name, want), describe(name, got); w != g {
		d.want = append(d.want, w)
		d.got = append(d.got, g)
	}
}

func (d *difference) fault() *domain.GoldenFault {
	if len(d.want) == 0 {
		return nil
	}
	return &domain.GoldenFault{Want: strings.Join(d.want, ", "), Got: strings.Join(d.got, ", ")}
}

func describe(name string, v any) string {
	text, err := json.Marshal(v)
	if err != nil {
		return fmt.Sprintf("%s %v", name, v)
	}
	return name + " " + string(text)
}

// Err returns an Invalid error that summarizes a module's failed golden tests, or nil if there are none.
func Err(faults []domain.GoldenFault) error {
	if len(faults) == 0 {
		return nil
	}
	f := faults[0]
	return domain.Errorf(domain.Invalid, "%d of its golden tests failed; %s: want %s, got %s", len(faults),
		f.Case, f.Want, f.Got)
}
