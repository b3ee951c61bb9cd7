package host

import "bytes"

// A LinkSpan is the position of a link in a text, in bytes.
type LinkSpan struct {
	Start, End    int // with the scheme
	Host, HostEnd int
}

// FindLinks returns the positions of the links in a text. Unlike conditions, it misses links that only folding reveals,
// and keeps those that refineLinks removes, such as names in source code.
func FindLinks(text string) (spans []LinkSpan) {
	lower := []byte(text)
	for i, b := range lower { // bytes.ToLower could change the offsets
		if 'A' <= b && b <= 'Z' {
			lower[i] += 'a' - 'A'
		}
	}

	end := 0
	for _, l := range appendLinks(nil, lower) {
		start := l.start
		if colon := bytes.LastIndex(lower[end:start], []byte("://")); l.hasScheme && colon >= 0 {
			start = end + len(bytes.TrimRight(lower[end:end+colon], "abcdefghijklmnopqrstuvwxyz"))
		}
		spans = append(spans, LinkSpan{start, l.end, l.start, min(l.start+l.hostLen, l.end)})
		end = l.end
	}
	return spans
}
