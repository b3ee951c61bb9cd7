package words

// A Trail is where white space was in a text so far, of which a run counts as one: what is needed to find the beginning
// of a word with spaces in it without walking back over it.
type Trail struct {
	seen    int // bytes of the text
	dropped int // of them
	runs    []run
	traits  traits // of the text
}

// A run is one of several white spaces.
type run struct{ end, dropped int } // dropped: with all before it

func isSpace(c byte) bool { return c == ' ' || (c >= '\t' && c <= '\r') }

func (t *Trail) reset(of traits) { t.seen, t.dropped, t.runs, t.traits = 0, 0, t.runs[:0], of }

// follow looks at the text before end, of which it has seen a part.
func follow[T string | []byte](t *Trail, text T, end int) {
	for i := max(t.seen, 1); i < end; i++ {
		if !isSpace(text[i]) || !isSpace(text[i-1]) {
			continue
		}
		t.dropped++
		if n := len(t.runs); n > 0 && t.runs[n-1].end == i {
			t.runs[n-1] = run{i + 1, t.dropped}
		} else {
			t.runs = append(t.runs, run{i + 1, t.dropped})
		}
	}
	t.seen = end
}

// begin returns where the size bytes begin that end where the trail does.
func (t *Trail) begin(size int) int {
	start := t.seen - t.dropped - size // if every run were one space
	low := 0
	high := len(t.runs)
	for low < high {
		if mid := int(uint(low+high) / 2); t.runs[mid].end-t.runs[mid].dropped <= start {
			low = mid + 1
		} else {
			high = mid
		}
	}
	if low > 0 {
		start += t.runs[low-1].dropped
	}
	return start
}
