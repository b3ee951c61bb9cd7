package rollout

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"maps"
	"math"
	"slices"

	"ticketing/domain"
	"ticketing/internal/rules/ruleconfig"
	"ticketing/plugins/host"
)

// A usedList is a stored list in the form in which rules search it. Lists with different names count separately even
// if their entries are equal and share memory, because an edit of either would end that.
type usedList struct {
	name      string // for error messages
	digest    string
	domains   bool
	disguised bool // a set that also finds disguised words needs a second copy
}

// usedLists returns the distinct stored lists of the rules that run.
func usedLists(rules ...domain.Rule) (all []usedList) {
	for i := range rules {
		for _, c := range running(&rules[i]) {
			for _, l := range listsOf(rules[i].Name, c.Config) {
				if !slices.Contains(all, l) {
					all = append(all, l)
				}
			}
		}
	}
	return all
}

// listsOf returns the stored lists that a rule's configuration refers to.
func listsOf(rule string, config []byte) (all []usedList) {
	if !bytes.Contains(config, []byte("sha256:")) {
		return nil
	}

	pins := ruleconfig.Pins(config)
	for _, ref := range slices.Concat(ruleconfig.ListRefs(config), ruleconfig.SetRefs(config)) {
		all = append(all, usedList{
			name:    "the list " + ref.List,
			digest:  pins[ref.List].Digest,
			domains: ref.Kind == domain.ListDomains,
		})
	}

	for _, l := range ruleconfig.Lists(config) {
		if l.Stored == "" {
			continue
		}

		name := fmt.Sprintf("the list “%s” of the rule %s", l.Name, rule)
		all = append(all, usedList{name: name, digest: l.Stored, domains: l.Kind == ruleconfig.Domains})
		if l.Disguised && l.Kind == ruleconfig.Words {
			all = append(all, usedList{name: name, digest: l.Stored, disguised: true})
		}
	}
	return all
}

// nameOfList returns the name by which error messages refer to a stored list of a rule.
func nameOfList(r *domain.Rule, d domain.Digest) string {
	for _, l := range listsOf(r.Name, r.Config) {
		if l.digest == d.String() {
			return l.name
		}
	}
	return "a list of the rule " + r.Name
}

// loadedLists is like usedLists, but includes the lists of the previous configurations that serve as fallbacks.
func loadedLists(rules []domain.Rule) []usedList {
	all := usedLists(rules...)
	for _, r := range rules {
		if !r.Active.IsZero() {
			all = append(all, listsOf(r.Name, r.PrevConf)...)
		}
	}
	return all
}

// checkListMemory refuses a change in a space, or of the server-wide rules, after which the lists of all running rules
// would exceed their share of the memory limit. Rules that are already over it may change in any way that needs no more
// memory, and server-wide rules may be rolled back.
func (m *Controller) checkListMemory(ctx context.Context, space string, before, next []domain.Rule) error {
	if m.listMemory == 0 {
		return nil
	}

	wanted := usedLists(next...)
	loaded := loadedLists(before)
	added := slices.DeleteFunc(slices.Clone(wanted), func(l usedList) bool { return slices.Contains(loaded, l) })
	if len(added) == 0 {
		return nil
	}

	sizes := map[usedList]int64{}
	total, err := m.measureLists(ctx, wanted, sizes)
	if err != nil {
		return err
	}
	current := usedLists(before...)
	elsewhere, err := m.measureOtherSpaces(ctx, space, slices.Concat(wanted, current))
	if err != nil || total+elsewhere <= m.listMemory {
		return err
	}
	if currentTotal, err := m.measureLists(ctx, current, sizes); err != nil || total <= currentTotal {
		return err
	}

	bySize := func(a, b usedList) int { return cmp.Compare(sizes[a], sizes[b]) }
	refused := slices.MaxFunc(added, bySize)
	beside := ""
	if others := slices.DeleteFunc(wanted, func(l usedList) bool { return l == refused }); len(others) > 0 {
		beside = fmt.Sprintf(" The other lists in use need %s, and the largest of them is %s.",
			mebibytes(total-sizes[refused]), slices.MaxFunc(others, bySize).name)
	}
	if elsewhere > 0 { // without their names, which the caller may not be allowed to see
		beside += fmt.Sprintf(" The lists of other spaces need %s.", mebibytes(elsewhere))
	}
	return m.listTooLarge(refused.name, sizes[refused], beside)
}

// measureOtherSpaces returns the memory of the lists that the rules of all spaces but one use, in bytes. It leaves out
// the counted lists. A space's rules are loaded only while it has traffic, but all spaces can have traffic at once.
func (m *Controller) measureOtherSpaces(ctx context.Context, except string, counted []usedList) (int64, error) {
	others := map[usedList]bool{}
	for mark := uint64(0); ; {
		spaces, err := m.control.SpacesSince(ctx, mark)
		if err != nil {
			return 0, err
		}
		if len(spaces) == 0 {
			return m.measureLists(ctx, slices.Collect(maps.Keys(others)), map[usedList]int64{})
		}

		for _, s := range spaces {
			mark = s.Space.Changed
			for _, l := range usedLists(s.Rules...) {
				if s.Space.Slug != except && !slices.Contains(counted, l) {
					others[l] = true
				}
			}
		}
	}
}

// measureLists returns the total memory of some lists, in bytes. It caches that of each in sizes.
func (m *Controller) measureLists(ctx context.Context, lists []usedList,
	sizes map[usedList]int64) (total int64, _ error) {
	for _, l := range lists {
		var d domain.Digest
		if _, known := sizes[l]; !known && d.UnmarshalText([]byte(l.digest)) == nil {
			text, err := m.List(ctx, d)
			if err != nil && domain.KindOf(err) != domain.NotFound { // loading reports a missing list
				return 0, err
			}
			sizes[l] = host.ListMemory(text, l.domains)
		}
		total += sizes[l]
	}
	return total, nil
}

// checkListFits refuses a named list that no rule could use within the memory limit, unless it needs no more than the
// stored version.
func (m *Controller) checkListFits(ctx context.Context, c *domain.SaveNamedList) error {
	if m.listMemory == 0 {
		return nil
	}

	domains := c.Kind == domain.ListDomains
	size := host.ListMemory(c.Text, domains)
	if size <= m.listMemory {
		return nil
	}

	stored, err := m.storedText(ctx, c)
	if err != nil || size <= host.ListMemory(stored, domains) {
		return err
	}
	return m.listTooLarge("the list "+c.Name, size, "")
}

// listTooLarge returns the error for a list that needs size bytes. beside describes the other lists, if there are any.
func (m *Controller) listTooLarge(name string, size int64, beside string) error {
	return domain.Errorf(domain.Invalid, "Nothing was changed: %s needs %s of memory.%s This server has %s for lists. "+
		"Shorten a list, or raise the setting “memory”.", name, mebibytes(size), beside, mebibytes(m.listMemory))
}

// mebibytes formats a size, which it rounds up.
func mebibytes(size int64) string {
	return fmt.Sprintf("%.1f MiB", math.Ceil(float64(size)*10/(1<<20))/10)
}
