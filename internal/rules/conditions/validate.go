package conditions

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"ticketing/domain"
)

// totals are the amounts that limits apply to.
type totals struct{ rules, leaves, groups, patterns, patternSize, tests int }

// A validator holds what it has counted so far.
type validator struct {
	*totals           // those of the current rule
	enabled, disabled totals

	exempted []string // plugins
	names    []string // of all rules
}

// exceeds reports whether the enabled and the disabled rules together exceed a limit.
func (v *validator) exceeds(limit totals) bool {
	a := v.enabled
	b := v.disabled
	return a.rules+b.rules > limit.rules || a.leaves+b.leaves > limit.leaves || a.groups+b.groups > limit.groups ||
		a.patterns+b.patterns > limit.patterns || a.patternSize+b.patternSize > limit.patternSize ||
		a.tests+b.tests > limit.tests
}

// totalsOf returns the totals toward which a rule counts.
func (v *validator) totalsOf(r *Rule) *totals {
	if r.Disabled {
		return &v.disabled
	}
	return &v.enabled
}

// counted names the rules that the current totals are about.
func (v *validator) counted() string {
	if v.totals == &v.disabled {
		return "disabled rules"
	}
	return "rules"
}

// Validate returns the first problem of a configuration, as an [*Error]. It does not require that NamedLists is
// complete; see [Config.CheckLists]. The plugin's schema validates the conditions of version 1.
func (c *Config) Validate() error {
	if err := c.CheckPatternCost(); err != nil {
		return err
	}
	_, err := c.ValidateStored()
	return err
}

// ValidateStored is Validate without [Config.CheckPatternCost], which a stored configuration need not pass. It also
// reports whether the rule set is large, counting disabled rules too.
func (c *Config) ValidateStored() (large bool, _ error) {
	var v validator
	err := v.config(c)
	return err == nil && v.exceeds(ordinaryTotals()), err
}

func (v *validator) config(c *Config) error {
	for i := range c.Rules {
		v.totalsOf(&c.Rules[i]).rules++
		v.names = append(v.names, c.Rules[i].Name)
	}

	testsType := c.Uses(FieldType)
	for _, v.totals = range []*totals{&v.disabled, &v.enabled} {
		if v.rules > MaxRules {
			return errorAt("rules", "there are %d %s; the limit is %d", v.rules, v.counted(), MaxRules)
		}
		if testsType { // the host adds a group and a leaf that keep events from each of the other rules
			v.groups += v.rules
			v.leaves += v.rules
		}
	}

	v.totals = &v.enabled
	if len(c.Rules) > 0 { // without rules, version 1 keeps its own limits
		for path, pattern := range legacyPatterns(c.Regex) {
			if err := v.pattern(path, pattern); err != nil {
				return err
			}
		}
	}
	for i := range c.Rules {
		path := index("rules", i)
		if first := slices.Index(v.names, v.names[i]); first < i {
			return errorAt(path+".name", "rules[%d] already has the name %q", first, v.names[i])
		}
		v.totals = v.totalsOf(&c.Rules[i])
		if err := v.rule(path, &c.Rules[i]); err != nil {
			return err
		}
	}
	return nil
}

// CheckLists returns an [*Error] if a leaf uses a named list that NamedLists lacks.
func (c *Config) CheckLists() error {
	for _, use := range c.ListUses() {
		if _, ok := c.NamedLists[use.Name]; ok {
			continue
		}
		if near := suggest(use.Name, sortedKeys(c.NamedLists)); near != "" {
			return errorAt(use.Path, "unknown list %q; did you mean %q?", use.Name, near)
		}
		return errorAt(use.Path, "unknown list %q; create it first", use.Name)
	}
	return nil
}

func (v *validator) rule(path string, r *Rule) error {
	switch {
	case strings.TrimSpace(r.Name) == "":
		return errorAt(path+".name", "a rule needs a name")
	case r.Action != "" && !slices.Contains(Actions(), r.Action):
		var names []string
		for _, a := range Actions() {
			names = append(names, string(a))
		}
		return unknown(path+".action", "action", string(r.Action), names)
	case r.Priority < -MaxPriority || r.Priority > MaxPriority:
		return errorAt(path+".priority", "must be from %d to %d", -MaxPriority, MaxPriority)
	case !r.Expires.IsZero() && r.Expires.UnixMilli() <= 0:
		return errorAt(path+".expires", "must be after 1970")
	case r.Action == Premoderate && r.Message != "":
		return errorAt(path+".message", "pre-moderation has a standard message in the author's language; remove this one")
	case len(r.Label) > MaxLabel:
		return errorAt(path+".label", "has more than %d bytes", MaxLabel)
	case utf8.RuneCountInString(r.Note) > MaxNote:
		return errorAt(path+".note", "has more than %d characters", MaxNote)
	}
	if err := cmp.Or(checkLine(path+".name", r.Name, MaxName), checkLine(path+".label", r.Label, MaxLabel),
		checkQueuePriority(path+".queuePriority", r), v.exempt(path+".exempt", r),
		v.node(path+".when", &r.When, 1)); err != nil {
		return err
	}
	if err := checkMessage(path+".message", r); err != nil {
		return err
	}
	if err := cmp.Or(checkEffects(path, r), checkBeforeSending(path, r)); err != nil {
		return err
	}
	if r.Action == Reject && r.usesLinkCounts() {
		return errorAt(path+".action", "a rule about linked authors cannot reject, because they may be different "+
			"people; hold the content instead")
	}
	for i := range r.Tests {
		at := index(path+".tests", i)
		v.tests++
		if v.tests > MaxTests {
			return errorAt(at, "the %s have more than %d tests in total", v.counted(), MaxTests)
		}
		if err := validateItem(at+".item", r.Tests[i].Item); err != nil {
			return err
		}
	}
	return nil
}

func checkQueuePriority(path string, r *Rule) error {
	switch {
	case r.QueuePriority == "":
	case new(domain.TicketPriority).UnmarshalText([]byte(r.QueuePriority)) != nil:
		return unknown(path, "priority", r.QueuePriority, []string{"urgent", "normal", "low"})
	case r.Action == Premoderate:
		return errorAt(path, "pre-moderation cannot set a priority")
	case !r.Action.OpensTicket():
		return errorAt(path, `only a rule with the action "hold" or "review" opens a ticket`)
	}
	return nil
}

// checkLine checks a text that is shown on one line.
func checkLine(path, text string, limit int) error {
	if utf8.RuneCountInString(text) > limit {
		return errorAt(path, "has more than %d characters", limit)
	}
	if strings.ContainsFunc(text, unicode.IsControl) {
		return errorAt(path, "must not contain line breaks or control characters")
	}
	return nil
}

func (v *validator) exempt(path string, r *Rule) error {
	switch {
	case len(r.Exempt) > 0 && r.Action != Allow:
		return errorAt(path, `only a rule with the action "allow" can exempt from other rules`)
	case len(r.Exempt) > MaxExempt:
		return errorAt(path, "has more than %d names", MaxExempt)
	}
	for i, name := range r.Exempt {
		if slices.Contains(v.names, name) || slices.Contains(v.exempted, name) {
			continue
		}
		if domain.ValidPluginName(name) {
			if v.exempted = append(v.exempted, name); len(v.exempted) > domain.MaxRules {
				return errorAt(index(path, i), "the rules exempt from more than %d plugins in total", domain.MaxRules)
			}
			continue
		}
		if near := suggest(name, v.names); near != "" {
			return errorAt(index(path, i), "unknown rule %.64q; did you mean %q?", name, near)
		}
		return errorAt(index(path, i), "%.64q is not the name of a rule or a plugin", name)
	}
	return nil
}

var placeholder = regexp.MustCompile(`\{\{([^{}]*)\}\}`)

func checkMessage(path string, r *Rule) error {
	if len(r.Message) > MaxMessage {
		return errorAt(path, "has more than %d bytes", MaxMessage)
	}
	if strings.ContainsFunc(r.Message, func(c rune) bool { return unicode.IsControl(c) && !unicode.IsSpace(c) }) {
		return errorAt(path, "must not contain control characters")
	}
	var names []string
	for _, p := range Placeholders() {
		names = append(names, "{{"+p.Name+"}}")
	}
	for _, used := range placeholder.FindAllString(r.Message, -1) {
		if !slices.Contains(names, used) {
			return unknown(path, "placeholder", used, names)
		}
	}
	return nil
}

func tooDeep(path string) error {
	return errorAt(path, "conditions are nested more than %d levels deep", MaxDepth)
}

func (v *validator) node(path string, n *Node, depth int) error {
	kinds := 0
	for _, has := range []bool{n.All != nil, n.Any != nil, n.Not != nil,
		n.Field != "" || n.Op != "" || n.Value != nil || n.Except != nil} {
		if has {
			kinds++
		}
	}
	switch {
	case depth > MaxDepth:
		return tooDeep(path)
	case kinds != 1:
		return errorAt(path, `a condition needs exactly one of "all", "any", "not" and "field"`)
	case n.IsLeaf():
		return v.leaf(path, n)
	case n.Not == nil && len(n.All)+len(n.Any) == 0:
		return errorAt(path, "the group is empty; add a condition")
	}
	v.groups++
	if v.groups > MaxGroups {
		return errorAt(path, "the %s have more than %d groups in total", v.counted(), MaxGroups)
	}
	for at, child := range n.children(path) {
		if err := v.node(at, child, depth+1); err != nil {
			return err
		}
	}
	return nil
}
