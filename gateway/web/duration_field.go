package web

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"ticketing/gateway/edge"
)

type durationUnit struct {
	name   string
	length time.Duration
}

var durationUnits = []durationUnit{{"days", 24 * time.Hour}, {"hours", time.Hour}, {"minutes", time.Minute}}

// A Duration is a length of time in a form, as it was typed: a number in the field Name, and its unit in the field
// Name.unit. The setting behind it counts a base unit, which is also the smallest unit that the form offers.
type Duration struct {
	Name, Number, Unit string
	base               time.Duration
}

// DurationOf shows a count of a base unit in the largest unit that gives a whole number.
func DurationOf(name string, count int, base time.Duration) Duration {
	length := time.Duration(count) * base
	i := slices.IndexFunc(durationUnits, func(u durationUnit) bool { return length%u.length == 0 })
	return Duration{name, strconv.Itoa(int(length / durationUnits[i].length)), durationUnits[i].name, base}
}

// SentDuration reads a duration from a form. Without a unit, the number counts the base unit.
func SentDuration(f *edge.Form, name string, base time.Duration) Duration {
	d := Duration{name, strings.TrimSpace(f.Get(name)), f.Get(name + ".unit"), base}
	if d.Unit == "" {
		d.Unit = DurationOf(name, 1, base).Unit
	}
	return d
}

// Units returns the units that the form offers, the smallest first.
func (d Duration) Units() (names []string) {
	for _, u := range slices.Backward(durationUnits) {
		if u.length >= d.base {
			names = append(names, u.name)
		}
	}
	return names
}

// Count returns the duration in its base unit. It reports false unless the form has a whole number and one of its units.
func (d Duration) Count() (int, bool) {
	n, err := strconv.ParseInt(d.Number, 10, 32)
	i := slices.IndexFunc(durationUnits, func(u durationUnit) bool { return u.name == d.Unit && u.length >= d.base })
	if err != nil || i < 0 {
		return 0, false
	}
	return int(max(min(n*int64(durationUnits[i].length/d.base), math.MaxInt32), math.MinInt32)), true
}
