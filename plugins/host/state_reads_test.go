package host

import (
	"bytes"
	"testing"
	"time"
)

// FuzzReads holds the reading of kept answers to its promise: whatever is kept, it answers or says that it cannot, and
// a whole record reads back as it was written.
func FuzzReads(f *testing.F) {
	var c call
	c.recordSum(7)
	c.recordValue([]byte("value"), true)
	c.recordValue(nil, false)
	c.recordValue(nil, true)
	c.recordSum(-1 << 63)
	c.recordStateFull()
	c.unrecordedPuts = 2
	c.recordStateFull()
	f.Add(c.reads, "svvvspppp")
	f.Add([]byte{readFull, readFull}, "sp") // as it was before there were entries for puts
	f.Add([]byte{readValue, 0xff}, "v")
	f.Add([]byte{readSum}, "s")
	f.Fuzz(func(t *testing.T, kept []byte, asks string) {
		r := replayState{rest: kept}
		var again call
		for _, a := range asks {
			if a == 's' {
				if sum, ok := r.AddCounter("", 0, nil, 0, 0, time.Time{}); r.diverged {
				} else if !ok {
					again.recordStateFull()
				} else {
					again.recordSum(sum)
				}
				continue
			}
			if a == 'p' {
				if r.SetValue("", nil, nil, 0, time.Time{}) {
					again.unrecordedPuts++
				} else {
					again.recordStateFull()
				}
				continue
			}
			if v, ok := r.Value("", nil, time.Time{}); !r.diverged {
				again.recordValue(v, ok)
			}
		}
		if r.checkConsumed() == nil && len(again.reads) > len(kept) {
			t.Errorf("%x is read as %x", kept, again.reads)
		}
		check := replayState{rest: again.reads}
		for range asks {
			if len(check.rest) == 0 {
				break
			}
			if check.rest[0] == readSum {
				check.AddCounter("", 0, nil, 0, 0, time.Time{})
			} else if check.rest[0] == readFull || check.rest[0] == readPut {
				check.SetValue("", nil, nil, 0, time.Time{})
			} else if v, _ := check.Value("", nil, time.Time{}); len(v) > 0 && !bytes.Contains(kept, v) {
				t.Errorf("%x was never kept", v)
			}
		}
		if check.checkConsumed() != nil {
			t.Errorf("%x cannot be read", again.reads)
		}
	})
}
