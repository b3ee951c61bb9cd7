package links

import "bytes"

// A Span is the position of a link in a text, in bytes.
type Span struct {
	Start, End    int // with the scheme
	Host, HostEnd int
}

// Spans returns the positions of the links in a text. Unlike conditions, it misses links that only folding reveals,
// and keeps those that Refine removes, such as names in source code.
func Spans(text string) (spans []Span) {
	lower := []byte(text)
	for i, b := range lower { // bytes.ToLower could change the offsets
		if 'A' <= b && b <= 'Z' {
			lower[i] += 'a' - 'A'
		}
	}

	end := 0
	for _, l := range Append(nil, lower) {
		start := l.start
		if colon := bytes.LastIndex(lower[end:start], []byte("://")); l.hasScheme && colon >= 0 {
			start = end + len(bytes.TrimRight(lower[end:end+colon], "abcdefghijklmnopqrstuvwxyz"))
		}
		spans = append(spans, Span{start, l.end, l.start, min(l.start+l.hostLen, l.end)})
		end = l.end
	}
	return spans
}
