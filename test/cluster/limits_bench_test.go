package cluster

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"testing"

	"ticketing/client"
)

// A statedLimit is a limit from the manual on which memory or time depends.
type statedLimit struct {
	name  string
	limit int
	// prepare sets up a job of size n, and returns it. The job includes using what it has stored.
	prepare func(b *testing.B, s *blog, n int) func(context.Context) error
}

// maxGrowth is how many times more CPU time a job may take than one of a tenth of its size. It allows for the garbage
// collector, which works harder near the memory limit.
const maxGrowth = 30

// namesMemory matches the refusals of a server that is too small for a job.
var namesMemory = regexp.MustCompile(`(?i)memory`)

// BenchmarkLimits tries each stated limit on a new server with one core and 448 MiB: at a tenth, at the limit, and past
// it. Up to the limit, the server must do the job or say that it lacks memory. Past it, the server must refuse. In each
// case it must then take a comment, also after a crash. Use -benchtime 1x.
func BenchmarkLimits(b *testing.B) {
	for _, l := range statedLimits {
		b.Run(l.name, func(b *testing.B) {
			tenth, _ := l.try(b, l.limit/10)
			full, refused := l.try(b, l.limit)
			if _, refused := l.try(b, l.limit+max(1, l.limit/50)); !refused {
				b.Error("a job past the limit was accepted")
			}

			growth := float64(full.cpu) / float64(tenth.cpu)
			if !refused && full.cpu > noticeable && growth > maxGrowth {
				b.Errorf("ten times the job takes %.0f times the CPU time", growth)
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(growth, "growth")
			b.ReportMetric(full.cpu.Seconds(), "CPU-s")
			b.ReportMetric(full.peakMiB, "MiB")
		})
	}
}

// try runs a job of size n. Its cost includes the background work that follows.
func (l statedLimit) try(b *testing.B, n int) (c cost, refused bool) {
	s := newSmallServer(b)
	defer s.node.Kill()
	if err := s.start(b.Context()); err != nil {
		b.Fatal(err)
	}
	job := l.prepare(b, s, n)
	s.awaitIdle(b)

	var refusal error
	c = s.measure(b, fmt.Sprint(n), func(ctx context.Context) error {
		err := job(ctx)
		s.awaitIdle(b)
		if isRefusal(err) && (n > l.limit || namesMemory.MatchString(err.Error())) {
			refusal = err
			return nil
		}
		return err
	})
	if refusal != nil {
		b.Logf("%d: %v; refused: %.400s", n, c, refusal)
	} else {
		b.Logf("%d: %v", n, c)
	}

	s.measure(b, "a comment afterward", s.postAndComment)
	if n == l.limit {
		b.Logf("restart: %v", s.measure(b, "a comment after a crash", func(ctx context.Context) error {
			s.node.Kill()
			s.node.Start()
			s.node.WaitReady()
			return s.postAndComment(ctx)
		}))
	}
	return c, refusal != nil
}

// isRefusal reports whether the server has declined a job, as opposed to failing at it.
func isRefusal(err error) bool {
	if response, ok := errors.AsType[*client.Error](err); ok {
		return response.Status < http.StatusInternalServerError
	}
	return err != nil && !errors.Is(err, context.DeadlineExceeded)
}
