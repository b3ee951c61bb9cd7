package host

import (
	"slices"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
)

// numberSearch compiles a leaf about images or newcomers into a numeric comparison, in which true is 1 and false is 0.
// A leaf that names hash lists tests for 1, which means that an image is in one of them.
func numberSearch(kind searchKind, n *conditions.Node, of subject) search {
	s := search{kind: kind, field: of.field, entries: n.Strings(), op: conditions.OpEq, number: 1}
	if number, ok := n.Number(); ok {
		s.op = n.Op
		s.number = number
		s.entries = []string{of.param}
	} else if yes, ok := n.Bool(); ok && !yes {
		s.number = 0
	}
	return s
}

// searchImages evaluates a search on the item's images, and charges fuel for each image.
func (c *call) searchImages(s *search) truth {
	images := c.view.item.Images()
	for i := range images {
		c.charge(costImport + len(images[i].Matches)*len(s.entries))
	}
	if value := imageValue(s, images); value >= 0 {
		return s.compare(float64(value))
	}
	return isUnknown
}

// imageValue returns the value of a search's field over all images, with 1 for true and 0 for false. It returns -1
// (unknown) for the longest side if no image has a size, and for the distance if no image is in the lists.
func imageValue(s *search, images []domain.Image) int {
	switch s.field {
	case conditions.FieldImageCount:
		return len(images)
	case conditions.FieldImageAnimated:
		return int(truthOf(slices.ContainsFunc(images, func(img domain.Image) bool { return img.Animated })))
	case conditions.FieldImageSide:
		longest := -1
		for i := range images {
			if side := max(images[i].Width, images[i].Height); side > 0 {
				longest = max(longest, int(side))
			}
		}
		return longest
	}

	distance, exact := closestMatch(images, s.entries)
	switch s.field {
	case conditions.FieldImageLists:
		return int(truthOf(distance >= 0))
	case conditions.FieldImageExactLists:
		return int(truthOf(exact))
	}
	return distance
}

// closestMatch returns the smallest PDQ distance among the images' matches in the named hash lists, or -1 if there is
// no match. exact reports whether any of those matches has an equal SHA-256.
func closestMatch(images []domain.Image, lists []string) (distance int, exact bool) {
	distance = -1
	for i := range images {
		for _, m := range images[i].Matches {
			if !slices.Contains(lists, m.List) {
				continue
			}
			exact = exact || m.Exact
			if distance < 0 || int(m.Distance) < distance {
				distance = int(m.Distance)
			}
		}
	}
	return distance, exact
}
