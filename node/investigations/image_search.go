package investigations

import (
	"cmp"
	"slices"

	"ticketing/domain"
)

// groupCopies counts a match of a search for an image. Content with an exact copy is removed in any case, so its other
// images do not count.
func (s *summary) groupCopies(m *domain.InvestigationMatch) {
	search := s.search.Image
	if search == nil || !s.search.Changes(domain.BulkRemove, m) {
		return
	}
	var found []domain.ImageCopies
	for i := range m.Images {
		exact, distance, ok := search.Compare(&m.Images[i])
		group := domain.ImageCopies{Image: m.Images[i], Exact: exact, Distance: distance, Example: *m}
		if exact {
			found = []domain.ImageCopies{group}
			break
		}
		if ok && !slices.ContainsFunc(found, sameFile(&group)) {
			found = append(found, group)
		}
	}
	for i := range found {
		s.addCopy(&found[i])
	}
}

func sameFile(a *domain.ImageCopies) func(domain.ImageCopies) bool {
	return func(b domain.ImageCopies) bool {
		return (a.Exact && b.Exact) || a.Image.Fingerprint() == b.Image.Fingerprint()
	}
}

// addCopy keeps the closest groups. A group's example is one whose image can be shown, if there is any.
func (s *summary) addCopy(one *domain.ImageCopies) {
	groups := s.out.Copies
	if i := slices.IndexFunc(groups, sameFile(one)); i >= 0 {
		groups[i].Items++
		if !groups[i].Image.Viewable() && one.Image.Viewable() {
			groups[i].Image, groups[i].Example = one.Image, one.Example
		}
		return
	}
	one.Items = 1
	at, _ := slices.BinarySearchFunc(groups, one, func(have domain.ImageCopies, one *domain.ImageCopies) int {
		return cmp.Or(cmp.Compare(closeness(&have), closeness(one)), -1) // after its equals
	})
	if groups = slices.Insert(groups, at, *one); len(groups) > domain.MaxImageCopies {
		groups = groups[:domain.MaxImageCopies]
		s.out.MoreCopies = true
	}
	s.out.Copies = groups
}

func closeness(c *domain.ImageCopies) int {
	if c.Exact {
		return -1
	}
	return c.Distance
}
