package main

import (
	"fmt"
	"net/url"
	"strings"

	"golang.org/x/text/language"
	"golang.org/x/text/message"

	"ticketing/cmd/ticketing/display"
	"ticketing/domain"
	"ticketing/plugins/rulesync"
)

// rulesReport is the output of rules pull and rules apply. With --json, its methods print nothing.
type rulesReport struct {
	Changes rulesync.Changes `json:"changes"`
	Impact  *domain.Impact   `json:"impact,omitempty"`

	app    *app
	asJSON bool
	url    string // of the server
}

// line prints a line, with thousands separators in its numbers.
func (r *rulesReport) line(format string, args ...any) {
	if !r.asJSON {
		fmt.Fprintln(r.app.out, display.Printable(message.NewPrinter(language.English).Sprintf(format, args...)))
	}
}

func (r *rulesReport) printChange(c *rulesync.Change) {
	action := string(c.Action)
	if c.Action == rulesync.Delete && c.Kind == rulesync.Rule {
		action = "turn off"
	}
	if c.Reason == "" {
		r.line("%-8s %s", action, c.Key)
	} else {
		r.line("%-8s %s (%s)", action, c.Key, c.Reason)
	}
}

func (r *rulesReport) printDiff(c *rulesync.Change) {
	for _, d := range c.Diff() {
		path := strings.Join(d.Path, " > ")
		if path != "" {
			path += ": "
		}
		for _, value := range d.Removed {
			r.line("    - %s%s", path, value)
		}
		for _, value := range d.Added {
			r.line("    + %s%s", path, value)
		}
		if d.Omitted > 0 {
			r.line("      %sand %d more", path, d.Omitted)
		}
		if d.Reordered {
			r.line("      %sreordered", path)
		}
	}
}

func (r *rulesReport) printPlan() {
	for _, c := range r.Changes {
		r.printChange(c)
		if c.Writes() {
			r.printDiff(c)
		}
	}
}

func (r *rulesReport) printConflicts(legend string) {
	r.line("Changed on both sides (%s):", legend)
	for _, c := range r.Changes {
		if c.Action == rulesync.Conflict {
			r.printChange(c)
			r.printDiff(c)
		}
	}
}

// printSummary formats the number of changes.
func (r *rulesReport) printSummary(format string) {
	if n := r.Changes.Count(rulesync.Create, rulesync.Update, rulesync.Delete); n > 0 {
		r.line(format, plural(n, "change"))
	} else {
		r.line("No changes.")
	}
}

func (r *rulesReport) printImpact() {
	i := r.Impact
	if i == nil {
		return
	}

	r.line("")
	defer r.line("")
	if i.Truncated {
		r.line("The backtest reached its limit of time or memory, so it covers only some of the recent items.")
	}
	if i.Evaluated == 0 {
		if !i.Truncated {
			r.line("There is no stored content yet, so the effect is unknown.")
		}
		return
	}

	r.printEffect()
	if i.Failed.Count+i.FailedBefore > 0 {
		r.line("The changed rules would fail on %d of them; today they fail on %d.", i.Failed.Count, i.FailedBefore)
	}

	r.printGroup("Newly held", "approved", &i.Held)
	r.printGroup("Newly rejected", "approved", &i.Rejected)
	r.printGroup("Released", "rejected", &i.Released)
	r.printGroup("Newly queued for review", "", &i.Queued)
	r.printGroup("The author gets a message", "", &i.Messaged)
	r.printGroup("The author gets a label", "", &i.Labeled)
	r.printGroup("Failed", "", &i.Failed)
	if i.Failed.Count > 0 {
		r.line("%s", testHint)
	}
}

// printEffect prints the sentences that the pages show too.
func (r *rulesReport) printEffect() {
	i := r.Impact
	subject := message.NewPrinter(language.English).Sprintf("the last %d items", i.Evaluated)
	switch {
	case i.Evaluated == 1:
		subject = "the only item"
	case i.Truncated:
		subject = message.NewPrinter(language.English).Sprintf("%d recent items", i.Evaluated)
	}

	if i.Rejected.Count > 0 {
		r.line("Of %s, this would newly hold %d, reject %d and release %d.", subject, i.Held.Count, i.Rejected.Count,
			i.Released.Count)
	} else {
		r.line("Of %s, this would newly hold %d and release %d.", subject, i.Held.Count, i.Released.Count)
	}

	for _, more := range []struct {
		count  int
		format string
	}{
		{i.Queued.Count, "It would queue %d more for review."},
		{i.Messaged.Count, "It would send a message about %d more."},
		{i.Labeled.Count, "It would label the authors of %d more."},
		{i.Unrecorded, "A field that a rule tests was not recorded for %d, so it may match more in the future."},
	} {
		if more.count > 0 {
			r.line(more.format, more.count)
		}
	}
}

// printGroup prints links to a group's newest items. opposite is the decision that contradicts the group.
func (r *rulesReport) printGroup(title, opposite string, g *domain.ImpactGroup) {
	if g.Count == 0 {
		return
	}

	r.line("")
	if g.Contradicted > 0 {
		r.line("%s, including %d that moderators %s:", title, g.Contradicted, opposite)
	} else {
		r.line("%s:", title)
	}
	for _, s := range g.Samples {
		link := r.url + "/decisions/" + s.Decision.String() + "/explanation"
		if s.Space != domain.FirstSpace {
			link += "?space=" + url.QueryEscape(s.Space)
		}
		r.line("  %s", strings.TrimSpace(link+"  "+s.Rule+"  "+s.Failure))
		if s.Text != "" {
			r.line("    %q", s.Text)
		}
		if s.Error != "" {
			r.line("    %s", s.Error)
		}
	}
	if more := g.Count - len(g.Samples); more > 0 {
		r.line("  and %d more", more)
	}
}
