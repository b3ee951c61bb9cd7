package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"ticketing/cmd/ticketing/display"
	"ticketing/domain"
	"ticketing/plugins/authoring"
)

// maxListedVerdicts keeps a round of plugin dev on one screen.
const maxListedVerdicts = 15

// sampleKey identifies a sample by its content, so that inserting a line does not look like a change to later lines.
type sampleKey struct {
	item       string // as JSON
	occurrence int    // among samples with the same content
}

// verdictHistory holds the last outcome of each sample.
type verdictHistory map[sampleKey]*domain.RuleOutcome

// verdictChange is a sample whose verdict differs from the last one.
type verdictChange struct {
	sample  *authoring.Sample
	was, is *domain.RuleOutcome // was is nil for a new sample
}

// rank sorts failures first, then changed actions, then changed scores and labels, then new samples.
func (c verdictChange) rank() int {
	switch {
	case c.is.Failure != "":
		return 0
	case c.was == nil:
		return 3
	case c.was.Action != c.is.Action || c.was.Failure != "":
		return 1
	}
	return 2
}

// update returns the next history and the changes. Samples without an outcome keep their last one. A new sample counts
// as a change only if the rule acts on it.
func (h verdictHistory) update(samples []authoring.Sample,
	outcomes []domain.RuleOutcome) (next verdictHistory, changes []verdictChange) {
	next, seen := verdictHistory{}, map[string]int{}
	for i := range samples {
		s := &samples[i]
		content, _ := json.Marshal(&s.Item) // it was read from text
		key := sampleKey{string(content), seen[string(content)]}
		seen[key.item]++
		next[key] = h[key]
		if i >= len(outcomes) {
			continue
		}
		was := h[key]
		is := &outcomes[i]
		next[key] = is
		if (was == nil && is.Action != domain.ActionNone) || (was != nil && verdict(was) != verdict(is)) {
			changes = append(changes, verdictChange{s, was, is})
		}
	}
	slices.SortStableFunc(changes, func(a, b verdictChange) int { return cmp.Compare(a.rank(), b.rank()) })
	return next, changes
}

func (d *devCommand) printVerdicts(source string, samples []authoring.Sample, p *authoring.Preview) {
	fmt.Fprintf(d.out, "%s: %s: %s\n", display.Printable(source), plural(len(samples), "sample"),
		countActions(p.Outcomes))
	first := d.verdicts == nil
	var changes []verdictChange
	d.verdicts, changes = d.verdicts.update(samples, p.Outcomes)
	if !first {
		fmt.Fprintln(d.out, plural(len(changes), "verdict")+" changed")
	}
	d.printChanges(changes)
	if i := slices.IndexFunc(p.Outcomes, func(o domain.RuleOutcome) bool { return o.Failure != "" }); i >= 0 {
		fmt.Fprintf(d.out, "first failure, on line %d: %s\n", samples[i].Line, display.Printable(p.Outcomes[i].Failure))
		for _, l := range p.FailureLog[:min(len(p.FailureLog), maxListedVerdicts)] {
			fmt.Fprintf(d.out, "  log  %s: %s\n", l.Level, display.Printable(l.Text))
		}
	}
	if skipped := len(samples) - len(p.Outcomes); skipped > 0 {
		fmt.Fprintf(d.out, "skipped %s because the rule failed too often\n", plural(skipped, "sample"))
	}
}

func (d *devCommand) printChanges(changes []verdictChange) {
	var rows [][]string
	for i, c := range changes {
		if i == maxListedVerdicts && !d.verbose {
			break
		}
		was := "new"
		if c.was != nil {
			was = verdict(c.was)
		}
		rows = append(rows, []string{fmt.Sprint("  line ", c.sample.Line), truncate(was, 40), "->",
			truncate(verdict(c.is), 40), truncate(c.sample.Item.Text, 60)})
	}
	_ = d.table(nil, rows) // there is nowhere to report a failed write
	if more := len(changes) - len(rows); more > 0 {
		fmt.Fprintf(d.out, "  and %d more; --verbose lists all\n", more)
	}
}

// countActions returns a summary such as "1 failed, 7 hold, 92 none".
func countActions(outcomes []domain.RuleOutcome) string {
	counts := map[string]int{}
	for i := range outcomes {
		if outcomes[i].Failure != "" {
			counts["failed"]++
		} else {
			counts[outcomes[i].Action.String()]++
		}
	}
	var parts []string
	for _, name := range []string{"failed", "reject", "hold", "flag", "none"} {
		if counts[name] > 0 {
			parts = append(parts, fmt.Sprint(counts[name], " ", name))
		}
	}
	return strings.Join(parts, ", ")
}

// truncate shortens a text to a number of characters.
func truncate(text string, length int) string {
	if short := fmt.Sprintf("%.*s", length, text); short != text {
		return short + "…"
	}
	return text
}
