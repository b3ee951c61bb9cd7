package rules

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/rules/ruleconfig"
	"ticketing/internal/text/lists"
)

// ListRuleLists returns a rule's lists. If the query selects one list, it returns only that list, with its entries.
func (g *Handlers) ListRuleLists(c *edge.Call) error {
	r, err := g.listedRule(c)
	if err != nil {
		return err
	}
	name, kind, err := listInQuery(c)
	if err != nil {
		return err
	}
	all := ruleconfig.Lists(r.Config)
	one := name != "" || kind != ""
	if one {
		l, err := findList(r.Config, name, kind)
		if err != nil {
			return err
		}
		all = []ruleconfig.List{*l}
	}
	out := api.List[api.RuleList]{Items: []api.RuleList{}}
	for i := range all {
		entries, err := g.entriesOf(c, &all[i])
		if err != nil {
			return err
		}
		v := listOf(&all[i], len(entries))
		if one {
			v.Entries = edge.OrEmpty(lists.AsTyped(entries))
		}
		out.Items = append(out.Items, v)
	}
	c.SetETag(r.Changed)
	return c.Reply(200, &out)
}

// listInQuery returns the parameters "list" and "kind", which select a list.
func listInQuery(c *edge.Call) (name, kind string, err error) {
	if name, err = c.Query("list"); err == nil {
		kind, err = c.Query("kind")
	}
	return name, kind, err
}

func listOf(l *ruleconfig.List, count int) api.RuleList {
	return api.RuleList{
		List:      l.Name,
		Title:     l.Title,
		Kind:      l.Kind,
		Action:    l.Action,
		Disguised: l.Disguised,
		Count:     count,
	}
}

// listedRule returns the rule in the request's path, or a NotFound error that explains why there are no lists.
func (g *Handlers) listedRule(c *edge.Call) (*domain.Rule, error) {
	name, err := c.PathName()
	if err != nil {
		return nil, err
	}
	set, err := c.Rules().RuleSet(c.Context())
	if err != nil {
		return nil, domain.Wrap("gateway.listedRule", err)
	}
	r := web.FindRule(&set, name)
	if r == nil {
		return nil, domain.Errorf(domain.NotFound, "Plugin %.64s has no active version, so it has no lists.", name)
	}
	return r, nil
}

// findList finds a list by name, or else the first list of a kind. The default kind is words.
func findList(config []byte, name, kind string) (*ruleconfig.List, error) {
	switch kind {
	case "":
		kind = ruleconfig.Words
	case ruleconfig.Words, ruleconfig.Domains:
	default:
		return nil, domain.InvalidField("kind", "The kind must be words or domains.")
	}
	l, err := ruleconfig.Find(config, name, kind)
	if err != nil {
		return nil, domain.InvalidField("list", "The rule has no list of %s with this name. Use mode new to create it.", kind)
	}
	return l, nil
}

// entriesOf returns the entries of a list, whether it is inline or stored separately.
func (g *Handlers) entriesOf(c *edge.Call, l *ruleconfig.List) ([]string, error) {
	if l.Stored == "" {
		return l.Entries, nil
	}
	var d domain.Digest
	if err := d.UnmarshalText([]byte(l.Stored)); err != nil {
		return nil, err
	}
	text, err := g.Services.Plugins.List(c.Context(), d)
	return domain.ListEntries(text), domain.Wrap("gateway.entriesOf", err)
}

// ChangeRuleList changes one of a rule's lists. If-Match is optional.
func (g *Handlers) ChangeRuleList(c *edge.Call) error {
	var in api.RuleListChange
	if _, err := c.NamedJSON(&in); err != nil {
		return err
	}
	match, err := c.IfMatchOrAny()
	if err != nil {
		return err
	}
	out, err := g.changeList(c, &in, match)
	return c.Respond(out, err)
}

// changeList applies a change to one of a rule's lists, for both the API and the form.
func (g *Handlers) changeList(c *edge.Call, in *api.RuleListChange, match uint64) (*api.RuleListChanged, error) {
	r, err := g.listedRule(c)
	if err != nil {
		return nil, err
	}
	if match != domain.AnyMatch && match != r.Changed {
		return nil, domain.Errorf(domain.Precondition, "The rule has changed since you loaded it.")
	}
	config, l, err := listFor(r.Config, in)
	if err != nil {
		return nil, err
	}
	if in.Disguised != nil {
		if config, err = ruleconfig.Disguise(config, l, *in.Disguised); err != nil {
			return nil, domain.InvalidField("disguised", "The rule does not support this option: %v.", err)
		}
		l.Disguised = *in.Disguised
	}
	before, err := g.entriesOf(c, l)
	if err != nil {
		return nil, err
	}
	next, read, err := applyListChange(in, l.Kind, before, listLimit(c, domain.MaxList))
	if err != nil {
		return nil, err
	}
	web.CountSkipped(c, read.Skipped)
	if !l.Allows() {
		next = web.PruneList(c, l.Kind, next)
	}
	cmd := baseCommand(r)
	cmd.Why = in.Why
	if cmd.Config, err = g.withList(c, config, l, next); err != nil {
		return nil, err
	}
	out := &api.RuleListChanged{
		RuleList: listOf(l, len(next)),
		Added:    countMissing(next, before),
		Removed:  countMissing(before, next),
		Refused:  notesOf(read.Refused),
		Warnings: notesOf(read.Warned),
	}
	c.SetRetryNote(out)
	set, err := g.change(c, cmd)
	if err != nil {
		return nil, err
	}
	if r = web.FindRule(&set, r.Name); r != nil {
		out.ETag = etagOf(r.Changed)
	}
	return out, nil
}

// listFor finds the list that a change refers to. If it is missing and in.New is set, listFor adds it to the returned
// config.
func listFor(config []byte, in *api.RuleListChange) ([]byte, *ruleconfig.List, error) {
	l, err := findList(config, in.List, in.Kind)
	if err == nil || !in.New {
		return config, l, err
	}
	if in.Mode == "remove" || len(in.Entries) == 0 {
		return nil, nil, domain.InvalidField("entries", "A new list needs at least one entry.")
	}
	config, l, err = ruleconfig.Begin(config, strings.TrimSpace(in.List), cmp.Or(in.Kind, ruleconfig.Words), in.Action)
	if err != nil {
		return nil, nil, domain.InvalidField("list", "The rule does not support this list: %v.", err)
	}
	return config, l, nil
}

// listLimit returns the size limit of a list in the request's space, given that of a server-wide one.
func listLimit(c *edge.Call, serverWide lists.Limit) lists.Limit {
	if c.Slug() != domain.FirstSpace {
		return domain.MaxSpaceLists
	}
	return serverWide
}

// listParser parses the entries that a request sends.
type listParser struct {
	kind   string
	limit  lists.Limit
	skip   bool     // invalid lines are not an error
	stored []string // the entries of the list so far
}

// parse reports errors as those of a form field.
func (p listParser) parse(field, text string) (*lists.List, error) {
	parse := p.limit.Words
	if p.kind == ruleconfig.Domains {
		parse = func(text string) *lists.List { return p.limit.EditedDomains(text, p.stored) }
	}
	switch read := parse(text); {
	case read.Invalid > 0 && !p.skip:
		return nil, domain.InvalidField(field, "Nothing was saved: %s.", firstNotes(read))
	case read.TooLong:
		return nil, domain.InvalidField(field, "A list must be at most %d bytes, from at most %d lines.",
			p.limit, p.limit/4)
	default:
		return read, nil
	}
}

// applyListChange applies a change to the entries of a list, and also returns the parsed text of the change.
func applyListChange(in *api.RuleListChange, kind string, before []string, limit lists.Limit) ([]string, *lists.List, error) {
	text := strings.Join(in.Entries, "\n")
	read, err := listParser{kind, limit, in.Skip, before}.parse("entries", text)
	if err != nil {
		return nil, nil, err
	}
	var next []string
	typed := lists.AsTyped(before)
	switch in.Mode {
	case "add":
		next = union(typed, read.Entries)
	case "remove": // also match entries verbatim, because older releases normalized less
		has := setOf(read.Entries)
		for _, e := range in.Entries {
			has[strings.TrimSpace(e)] = true
		}
		next = slices.DeleteFunc(typed, func(e string) bool { return has[e] })
	case "replace":
		if len(read.Entries) == 0 && strings.TrimSpace(text) != "" {
			return nil, nil, domain.InvalidField("entries", "Nothing was saved: %s.",
				cmp.Or(firstNotes(read), whyEmpty(read)))
		}
		next = read.Entries
	default:
		return nil, nil, domain.InvalidField("mode", "The mode must be add, remove or replace.")
	}
	return edge.OrEmpty(storedEntries(kind, next, before)), read, nil
}

// union returns the entries of a list, followed by those of another that it lacks.
func union(list, more []string) []string {
	old := setOf(list)
	return slices.Concat(list, slices.DeleteFunc(slices.Clone(more), func(e string) bool { return old[e] }))
}

// firstNotes describes the first invalid lines of a list.
func firstNotes(l *lists.List) string {
	const most = 5
	var said []string
	for _, n := range l.Refused[:min(len(l.Refused), most)] {
		said = append(said, fmt.Sprintf("line %d, “%.60s”: %s", n.Line, n.Text, n.Why))
	}
	if more := l.Invalid - most; more > 0 {
		said = append(said, fmt.Sprintf("and %d more", more))
	}
	return strings.Join(said, "; ")
}

// whyEmpty explains why a text without invalid lines has no entries.
func whyEmpty(l *lists.List) string {
	if l.Skipped == (lists.Skipped{}) {
		return "no line contains an entry"
	}
	return "no line blocks a whole domain"
}

func notesOf(all []lists.Note) []api.ListNote {
	out := make([]api.ListNote, 0, len(all))
	for _, n := range all {
		out = append(out, api.ListNote(n))
	}
	return out
}

func setOf(entries []string) map[string]bool {
	set := make(map[string]bool, len(entries))
	for _, e := range entries {
		set[e] = true
	}
	return set
}

// countMissing returns how many entries of the first list are absent from the second.
func countMissing(of, in []string) (n int) {
	has := setOf(in)
	for _, e := range of {
		if !has[e] {
			n++
		}
	}
	return n
}

// withList returns config with the entries of l replaced. A long list is stored separately.
func (g *Handlers) withList(c *edge.Call, config []byte, l *ruleconfig.List, entries []string) ([]byte, error) {
	next := *l
	next.Entries = entries
	next.Stored = ""
	if err := next.StoreIfLong(listStore(c)); err != nil {
		return nil, err
	}
	return ruleconfig.Put(config, &next)
}

// listStore stores long lists in the request's space.
func listStore(c *edge.Call) ruleconfig.ListStore {
	return func(text []byte) (domain.Digest, error) {
		// Use a fresh command ID, because the request's own ID is needed for the rule change.
		d, err := c.Rules().KeepList(c.Context(), domain.KeepList{
			Meta: c.FreshMeta(),
			By:   c.Caller.Principal(),
			Text: text,
		})
		return d, domain.Wrap("gateway.listStore", err)
	}
}

// storeLongLists moves long lists out of the configs that exceed [domain.MaxRuleConfig].
func (g *Handlers) storeLongLists(c *edge.Call, cmd *domain.SetRule) (err error) {
	for _, config := range configsOf(cmd) {
		*config, err = ruleconfig.StoreLongLists(*config, listStore(c))
		if err != nil {
			return err
		}
	}
	return nil
}
