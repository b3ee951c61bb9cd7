package rollout

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"ticketing/domain"
	"ticketing/plugins/host"
)

// listsBySpace has the lists that the rules of each space use. Those of the server-wide rules are under
// [domain.FirstSpace]. A space's rules are loaded only while it has traffic, but all spaces can have traffic at once.
type listsBySpace map[string][]usedList

// listsInUse returns the lists of all committed rules.
func (m *Controller) listsInUse(ctx context.Context) (listsBySpace, error) {
	server, err := m.control.RuleSet(ctx)
	if err != nil {
		return nil, err
	}

	all := listsBySpace{domain.FirstSpace: usedLists(server.Rules...)}
	for mark := uint64(0); ; {
		spaces, err := m.control.SpacesSince(ctx, mark)
		if err != nil || len(spaces) == 0 {
			return all, err
		}

		for _, s := range spaces {
			mark = s.Space.Changed
			all[s.Space.Slug] = usedLists(s.Rules...)
		}
	}
}

// after returns the lists that are in use once a space has changed to the wanted ones. named has the named lists that
// the space can use. If it gets a new version of one of the server's, so do all other spaces.
func (all listsBySpace) after(space string, wanted []usedList, named []domain.NamedList) listsBySpace {
	newer := map[usedList]usedList{}
	for _, old := range all[space] {
		shared := slices.ContainsFunc(named, func(l domain.NamedList) bool {
			return l.Space == domain.FirstSpace && nameOfNamedList(l.Name) == old.name
		})
		i := slices.IndexFunc(wanted, func(l usedList) bool { return l.name == old.name })
		if shared && i >= 0 {
			newer[old] = wanted[i]
		}
	}

	next := listsBySpace{}
	for slug, lists := range all {
		for _, l := range lists {
			next[slug] = append(next[slug], cmp.Or(newer[l], l))
		}
	}
	next[space] = wanted
	return next
}

func (all listsBySpace) flat() []usedList { return slices.Concat(slices.Collect(maps.Values(all))...) }

// distinct keeps each list only in the first space that uses it. The server-wide rules come first.
func (all listsBySpace) distinct() listsBySpace {
	first := listsBySpace{}
	seen := map[usedList]bool{}
	for _, slug := range slices.Sorted(maps.Keys(all)) {
		for _, l := range all[slug] {
			if !seen[l] {
				first[slug] = append(first[slug], l)
			}
			seen[l] = true
		}
	}
	return first
}

// listSizes has the memory of lists, in bytes.
type listSizes map[usedList]int64

// measureLists returns the sizes of all given lists. It reads only those that the previous call did not have.
func (m *Controller) measureLists(ctx context.Context, all ...listsBySpace) (listSizes, error) {
	previous, _ := m.listSizes.Load().(listSizes)
	sizes := listSizes{}
	for _, bySpace := range all {
		for _, l := range bySpace.flat() {
			sizes[l] = previous[l]
		}
	}

	defer m.listSizes.Store(sizes) // also after a timeout, so that the next call gets further
	for l, size := range sizes {
		var d domain.Digest
		if size > 0 || d.UnmarshalText([]byte(l.digest)) != nil {
			continue
		}

		text, err := m.List(ctx, d)
		if err != nil && domain.KindOf(err) != domain.NotFound { // loading reports a missing list
			return nil, err
		}
		sizes[l] = host.ListMemory(text, l.domains)
	}
	return sizes, nil
}

func (s listSizes) compare(a, b usedList) int { return cmp.Compare(s[a], s[b]) }

// sum counts a list that is repeated once.
func (s listSizes) sum(lists []usedList) (total int64) {
	seen := map[usedList]bool{}
	for _, l := range lists {
		if !seen[l] {
			total += s[l]
		}
		seen[l] = true
	}
	return total
}

// counted returns how much of the share the lists take, which is all but the allowance of each space.
func (s listSizes) counted(all listsBySpace) (total int64) {
	for _, lists := range all.distinct() {
		total += max(s.sum(lists)-listAllowance, 0)
	}
	return total
}

// ListUsage compares the memory of the lists in use with their share of this node's memory limit. Sizes are in bytes.
type ListUsage struct {
	Needed, Share int64
	Lists         []ListSize // largest first
}

// ListSize describes a list that rules use.
type ListSize struct {
	Name  string // such as "the list words"
	Space string // one that uses it
	Size  int64
}

// ListUsage returns the zero value on a node without a memory limit.
func (m *Controller) ListUsage(ctx context.Context) (ListUsage, error) {
	const op = "rollout.ListUsage"
	if m.listMemory == 0 {
		return ListUsage{}, nil
	}

	all, err := m.listsInUse(ctx)
	if err != nil {
		return ListUsage{}, domain.Wrap(op, err)
	}
	sizes, err := m.measureLists(ctx, all)
	if err != nil {
		return ListUsage{}, domain.Wrap(op, err)
	}

	usage := ListUsage{Needed: sizes.counted(all), Share: m.listMemory}
	for slug, lists := range all.distinct() {
		for _, l := range lists {
			usage.Lists = append(usage.Lists, ListSize{Name: l.name, Space: slug, Size: sizes[l]})
		}
	}
	slices.SortFunc(usage.Lists, func(a, b ListSize) int {
		return cmp.Or(cmp.Compare(b.Size, a.Size), cmp.Compare(a.Space, b.Space), cmp.Compare(a.Name, b.Name))
	})
	return usage, nil
}
