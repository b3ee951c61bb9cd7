// Package golden defines the semantics of golden tests: which items they evaluate, and when an outcome matches the
// expectation. The host runs them when it validates a version, and authors can run them before uploading.
package golden

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"ticketing/domain"
)

// start is the event time of a golden test's first item.
var start = time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)

// Times returns how many times a golden test evaluates its item.
func Times(g *domain.GoldenItem) int { return max(g.Repeat, 1) }

// Item returns item n of a golden test, counting from 0. The items have the same author and are one second apart.
func Item(g *domain.GoldenItem, n int) *domain.Item {
	item := &domain.Item{
		Kind: g.Kind, Rev: max(g.Rev, 1), Title: g.Title, Text: g.Text, AuthorAge: g.AuthorAge, Counts: g.Counts,
		Locale: g.Locale, Author: domain.Author{ID: domain.NewID(1, start, 1), Name: g.Author},
		At: start.Add(time.Duration(n) * time.Second),
	}
	if g.Images != nil {
		item.EnsureSignals().Images = domain.ImagesOf(*g.Images)
	}
	addFormat9Fields(item, g)
	if g.Moderator {
		item.Roles |= domain.RoleModerator
	}
	if g.Operator {
		item.Roles |= domain.RoleOperator
	}
	item.ID = domain.NewID(1, item.At, uint64(2+n))
	if item.Kind == 0 {
		item.Kind = domain.KindComment
	}
	if item.Kind == domain.KindComment {
		item.Post = domain.NewID(1, start, 0)
	}
	return item
}

// addFormat9Fields gives an item the fields of package rulefield that a test sets.
func addFormat9Fields(item *domain.Item, g *domain.GoldenItem) {
	item.Type = g.Type
	item.Event = g.Type != "" && g.Title == "" && g.Text == "" && g.Images == nil
	if g.Tags != "" {
		item.SetPublicFields(domain.PublicFields{Title: g.Title, Text: g.Text, Tags: g.Tags})
	}
	item.SetBody(g.Text, cmp.Or(g.Source, g.Text))

	if g.PreviousSource != nil {
		item.Rev = max(item.Rev, 2)
		item.EnsureSignals().PreviousSource = g.PreviousSource
	}
	if g.StaffTags != "" {
		item.EnsureSignals().Tags = &domain.PostTags{All: g.Tags.WithChange("", g.StaffTags), ByStaff: g.StaffTags}
	}
	if g.ItemAttributes != nil {
		item.EnsureSignals().ItemAttributes = *g.ItemAttributes
	}
	if g.AuthorLabels != nil {
		item.EnsureSignals().AuthorLabels = *g.AuthorLabels
	}
}

// NeedsFormat9 reports whether a test has a property that releases before cluster format 9 refuse.
func NeedsFormat9(c domain.GoldenCase) bool {
	g := &c.Item
	return g.Source != "" || g.PreviousSource != nil || g.Type != "" || g.Tags != "" || g.StaffTags != "" ||
		g.ItemAttributes != nil || g.AuthorLabels != nil || c.Want.Effects != nil
}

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
		d.compare("labels", w.Labels, o.Labels)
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
