package rollout

import (
	"bytes"
	"context"
	"fmt"
	"math"
	"slices"

	"ticketing/domain"
	"ticketing/internal/rules/ruleconfig"
	"ticketing/plugins/host"
)

// listAllowance is the memory for lists, in bytes, that each space and the server-wide rules have outside the share. It
// is also the most that a small edit adds: about 100 domains, or 200 words.
const listAllowance = 16 << 10

// overdraftSteps is the number of steps into which [Controller.listCeiling] divides the share.
const overdraftSteps = 4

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
			name:    nameOfNamedList(ref.List),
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

func nameOfNamedList(list string) string { return "the list " + list }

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
// would exceed their share of the memory limit. A server that is already over it accepts small edits, and any change
// that needs no more memory. Server-wide rules may always be rolled back.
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

	now, err := m.listsInUse(ctx)
	if err != nil {
		return err
	}
	now[space] = usedLists(before...)
	named, err := m.registry.NamedLists(ctx, space)
	if err != nil {
		return err
	}
	then := now.after(space, wanted, named)
	sizes, err := m.measureLists(ctx, now, then)
	if err != nil {
		return err
	}

	growth := sizes.sum(wanted) - sizes.sum(now[space])
	current := sizes.counted(now)
	total := sizes.counted(then)
	switch {
	case total <= max(m.listMemory, current), growth <= 0:
		return nil
	case growth <= listAllowance && total <= m.listCeiling(current):
		return nil
	}
	return m.listsDoNotFit(then, space, slices.MaxFunc(added, sizes.compare), sizes)
}

// listCeiling returns the memory up to which small edits may take lists that now need current bytes. That is the share,
// or the next of several fixed steps above it. No edit passes a step, so a series of edits cannot either, and nothing
// has to remember where it began.
func (m *Controller) listCeiling(current int64) int64 {
	step := max(m.listMemory/overdraftSteps, 1)
	excess := max(current-m.listMemory, 0)
	return m.listMemory + (excess+step-1)/step*step
}

// listsDoNotFit returns the error for a list of a space. It does not name the lists of other spaces, which the caller
// may not be allowed to see.
func (m *Controller) listsDoNotFit(all listsBySpace, space string, refused usedList, sizes listSizes) error {
	others := slices.Concat(all[domain.FirstSpace], all[space])
	others = slices.DeleteFunc(others, func(l usedList) bool { return l == refused })

	beside := ""
	if len(others) > 0 {
		beside = fmt.Sprintf(" The other lists in use need %s, and the largest of them is %s.",
			mebibytes(sizes.sum(others)), slices.MaxFunc(others, sizes.compare).name)
	}
	if elsewhere := sizes.sum(all.flat()) - sizes.sum(append(others, refused)); elsewhere > 0 {
		beside += fmt.Sprintf(" The lists of other spaces need %s.", mebibytes(elsewhere))
	}
	return m.listTooLarge(refused.name, sizes[refused], beside)
}

// checkListFits refuses a named list that no rule could use within the memory limit, unless it is a small edit of the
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
	if err != nil || size <= host.ListMemory(stored, domains)+listAllowance {
		return err
	}
	return m.listTooLarge(nameOfNamedList(c.Name), size, "")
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
