package cluster

import (
	"context"
	"fmt"
	"testing"
	"time"
)

// A cost is what one job took on a server in a cgroup.
type cost struct {
	cpu     time.Duration // the server's
	wall    time.Duration
	peakMiB float64 // the cgroup's anonymous memory
	bytes   int     // of the response, if the job is one request
}

// costs holds the cost of each job by its name.
type costs map[string]cost

func (c cost) withBytes(n int) cost {
	c.bytes = n
	return c
}

func (c cost) String() string {
	text := fmt.Sprintf("%v of CPU in %v, %.0f MiB", c.cpu.Round(time.Millisecond), c.wall.Round(time.Millisecond),
		c.peakMiB)
	if c.bytes > 0 {
		text += fmt.Sprintf(", %d bytes", c.bytes)
	}
	return text
}

// measure runs a job. Unlike [blog.step], it lets the benchmark continue after an error, unless the kernel has killed
// a process.
func (s *blog) measure(b *testing.B, name string, job func(context.Context) error) cost {
	ctx, cancel := context.WithTimeout(b.Context(), *stepTimeout)
	defer cancel()

	peak := watchPeak(s.group.anonymousMiB)
	pid := s.node.Pid()
	before := processCPU(pid)
	began := time.Now()
	err := job(ctx)
	if s.node.Pid() != pid { // the job has restarted the server
		before = 0
	}
	c := cost{
		cpu:     time.Duration((processCPU(s.node.Pid()) - before) * float64(time.Second)),
		wall:    time.Since(began),
		peakMiB: peak(),
	}

	if kills := s.group.oomKills(); kills > 0 {
		b.Fatalf("%s: %d OOM kills after %v: %v\n%s", name, kills, c, err, tail(s.node.Log(), 10))
	}
	if err != nil {
		b.Errorf("%s: %v: %v", name, c, err)
	}
	return c
}
