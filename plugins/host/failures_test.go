package host

import (
	"strings"
	"testing"
)

func TestStoredFailuresKeepTheirWording(t *testing.T) {
	got := strings.Join([]string{failedDeadline, failedFuel, failedDepth, failedMemory, failedCalls, failedReads,
		failedStart, failedHost}, "|")
	const want = "deadline|fuel|call depth|memory|too many host calls|reads too much from its memory|cannot start|" +
		"host error"
	if got != want {
		t.Errorf("stored decisions would no longer replay with the failures %q", got)
	}
}
