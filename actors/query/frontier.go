package query

import "slices"

const (
	frontierPlaces = 31   // that one frontier remembers
	frontierPosts  = 1024 // that have a frontier for their comments
)

// A frontier proves that an item is not stored yet without a database lookup, which gets slower as the database grows.
// New items arrive nearly in order, so it is enough to know the last few places and an upper bound of all others.
type frontier struct {
	floor place   // no stored item is newer, except those in above
	above []place // sorted
}

// add records a place that is about to be written. It reports true only if nothing is stored there.
func (f *frontier) add(p place) (isNew bool) {
	i, found := slices.BinarySearchFunc(f.above, p, place.compare)
	if found || !p.newer(f.floor) {
		return false
	}
	if f.above = slices.Insert(f.above, i, p); len(f.above) > frontierPlaces {
		f.floor = f.above[0]
		f.above = slices.Delete(f.above, 0, 1)
	}
	return true
}
