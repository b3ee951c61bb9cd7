package words

import "strings"

// blackFlag starts the flags of subdivisions such as Scotland. Invisible tag characters follow it and name the region.
const (
	blackFlag = "\U0001f3f4"
	cancelTag = "\U000e007f"
)

// isRegional reports whether r is a regional indicator. Two of them are displayed as a country's flag.
func isRegional(r rune) bool { return r >= 0x1f1e6 && r <= 0x1f1ff }

func isTag(r rune) bool { return r >= 0xe0020 && r <= 0xe007f }

// subdivisionFlag returns the complete flag that a cluster starts with, or "".
func subdivisionFlag(cluster string) string {
	rest, ok := strings.CutPrefix(cluster, blackFlag)
	if !ok {
		return ""
	}
	region, _, ok := strings.Cut(rest, cancelTag)
	if !ok || region == "" || strings.TrimLeftFunc(region, isTag) != "" {
		return ""
	}
	return cluster[:len(blackFlag)+len(region)+len(cancelTag)]
}

// flagPairs finds the regional indicators that complete a flag. They pair up from the start of a run.
type flagPairs struct {
	open int // where the last unpaired indicator ends in the text, or 0
}

// completes reports whether the cluster at s[from:to] is the second half of a flag. Call it for clusters in order.
func (p *flagPairs) completes(s string, from, to int) bool {
	if to-from < 4 || !isRegional(firstRune(s, from)) {
		return false
	}
	if p.open == from && from > 0 {
		return true
	}
	p.open = from + 4
	return false
}
