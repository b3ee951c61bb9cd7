package words

import (
	"bytes"
	"slices"
)

// releasedTable is the largest transition table that releases before cluster format 10 build. It has a row for the root
// of the words' trie and for each node with several children, and a column for each distinct byte and one more.
const releasedTable = 8 << 20

// NeedsFormat10 reports whether releases before cluster format 10 refuse the finder's words as too many.
func (f *Finder) NeedsFormat10() bool {
	var all [][]byte
	var used [256]bool
	columns := 1
	for _, p := range f.parts {
		for i := range p.words {
			text := slices.Clone(p.reversed(&p.words[i]))
			slices.Reverse(text)
			all = append(all, text)

			for _, c := range text {
				if !used[c] {
					used[c] = true
					columns++
				}
			}
		}
	}
	return len(all)*columns > releasedTable && countBranches(all)*columns > releasedTable
}

// countBranches sorts some words, and counts the root of their trie and its other nodes with several children.
func countBranches(all [][]byte) int {
	slices.SortFunc(all, bytes.Compare)
	n := 1
	depths := []int{0} // of the counted nodes on the path to the current word
	for i := 1; i < len(all); i++ {
		common := commonPrefix(all[i-1], all[i])
		for depths[len(depths)-1] > common {
			depths = depths[:len(depths)-1]
		}
		if common < len(all[i-1]) && common != depths[len(depths)-1] {
			depths = append(depths, common)
			n++
		}
	}
	return n
}
