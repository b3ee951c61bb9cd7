package words

// A Trail records the runs of white space in the text scanned so far. A run matches a single space, so the trail is
// needed to find the start of a phrase without scanning backward.
type Trail struct {
	seen    int // bytes scanned
	dropped int // bytes of repeated white space among them
	runs    []run
	traits  traits // of the text

	// Scratch memory for searching indexes.
	reversed   []byte
	candidates []candidate
}

// A run is a sequence of two or more white space bytes.
type run struct{ end, dropped int } // dropped is cumulative

func isSpace(c byte) bool { return c == ' ' || (c >= '\t' && c <= '\r') }

func (t *Trail) reset(of traits) { t.seen, t.dropped, t.runs, t.traits = 0, 0, t.runs[:0], of }

// follow extends the trail up to offset end.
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

// begin returns the start of a match that ends where the trail ends, and has size bytes after collapsing white space.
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
