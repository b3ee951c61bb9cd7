package rules

import (
	"cmp"
	"net/url"
	"regexp"
	"strconv"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/ruleconfig"
	"ticketing/internal/text/lists"
)

// conditionForm fills a form with a condition.
func conditionForm(c *ruleconfig.Condition) url.Values {
	form := url.Values{
		"label": {c.Label}, "kind": {c.Kind}, "onHit": {cmp.Or(c.Action, "hold")}, "detail": {c.Detail},
		"words": {lists.Text(c.Words.List)}, "domains": {lists.Text(c.Domains.List)},
		"patterns": {strings.Join(c.Patterns, "\n")},
	}
	for name, n := range map[string]int{"hours": c.YoungerHours, "approved": c.ApprovedBelow, "links": c.Links} {
		if n > 0 {
			form.Set(name, strconv.Itoa(n))
		}
	}
	return form
}

// formCondition reads one back. Lists that are too long for the form stay as they were before.
func formCondition(f *edge.Form, before *ruleconfig.Condition) (ruleconfig.Condition, error) {
	r := conditionReader{form: f}
	c := ruleconfig.Condition{
		Label: r.text("label", 48), Kind: f.Get("kind"), Action: f.Get("onHit"), Detail: r.text("detail", 160),
		Words: r.list("words", lists.Words, before.Words), Domains: r.list("domains", lists.Domains, before.Domains),
		Patterns: r.patterns(), Links: r.number("links", 100), In: ruleconfig.AnyText,
		YoungerHours: r.number("hours", 1_000_000), ApprovedBelow: r.number("approved", 1_000_000),
	}
	switch listed := c.Words.Any() || c.Domains.Any(); {
	case listed && c.Patterns != nil:
		r.faults.Add("patterns", "A condition can use words and domains, or patterns, but not both. Create two conditions.")
	case listed:
		c.In = ruleconfig.ByWords
	case c.Patterns != nil:
		c.In = ruleconfig.ByPatterns
	case c.Kind == "" && c.Links+c.YoungerHours+c.ApprovedBelow == 0 && r.faults.Err() == nil:
		return c, domain.Errorf(domain.Invalid, "This condition would match all content. Fill in at least one field under “If”.")
	}
	return c, r.faults.Err()
}

// conditionReader reads the fields of the form, and collects what is wrong with them.
type conditionReader struct {
	form   *edge.Form
	faults domain.Fields
}

func (r *conditionReader) text(name string, most int) string {
	text := strings.TrimSpace(r.form.Get(name))
	if len(text) > most {
		r.faults.Add(name, "This value is %d bytes long; the limit is %d.", len(text), most)
	}
	return text
}

func (r *conditionReader) number(name string, most int) int {
	text := strings.TrimSpace(r.form.Get(name))
	n, err := strconv.Atoi(text)
	if text != "" && (err != nil || n < 1 || n > most) {
		r.faults.Add(name, "Enter a number from 1 to %d, or leave the field empty.", most)
	}
	return n
}

func (r *conditionReader) list(name string, read func(string) *lists.List, was ruleconfig.Entries) ruleconfig.Entries {
	l := read(r.form.Get(name))
	if len(l.Refused) > 0 {
		r.faults.Add(name, "Nothing was saved: %s.", firstNotes(l.Refused))
	}
	if len(l.Entries) == 0 {
		return ruleconfig.Entries{Stored: was.Stored}
	}
	return ruleconfig.Entries{List: l.Entries}
}

func (r *conditionReader) patterns() (all []string) {
	for i, line := range strings.Split(r.form.Get("patterns"), "\n") {
		if line = strings.TrimSuffix(line, "\r"); strings.TrimSpace(line) == "" {
			continue
		}
		if _, err := regexp.Compile(line); err != nil {
			r.faults.Add("patterns", "Line %d is not a valid regular expression (%v).", i+1, err)
			return nil
		}
		all = append(all, line)
	}
	return all
}
