package cluster

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

// processStatus returns the first number in a field of a process's status. Sizes are in KiB.
func processStatus(tb testing.TB, pid int, field string) (n int) {
	text, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	_, value, _ := strings.Cut(string(text), "\n"+field+":")
	if _, err := fmt.Sscanf(value, "%d", &n); err != nil {
		tb.Fatalf("reading %s of process %d: %v", field, pid, err)
	}
	return n
}

// processCPU returns a process's user and system time in seconds, or 0 if it does not exist.
func processCPU(pid int) float64 {
	clock := int32(^pid<<3 | 2) // as clock_getcpuclockid(3) computes it on Linux
	var used unix.Timespec
	if pid == 0 || unix.ClockGettime(clock, &used) != nil {
		return 0
	}
	return time.Duration(used.Nano()).Seconds()
}
