package hosttest

import (
	"testing"
	"time"
)

// ReportCPU reports a benchmark's CPU time per operation. since is the value of [CPU] at the start. Unlike wall time,
// CPU time excludes other processes, so results are comparable on a busy machine.
func ReportCPU(b *testing.B, since time.Duration) {
	if now := CPU(); now > 0 {
		b.ReportMetric(float64(now-since)/float64(b.N), "cpu-ns/op")
	}
}
