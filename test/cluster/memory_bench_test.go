package cluster

import (
	"cmp"
	"context"
	"flag"
	"slices"
	"testing"
	"time"
)

var (
	baselineBinary = flag.String("baseline", "", "a binary with which the benchmarks compare this build")
	siteComments   = flag.Int("comments", 0, "overrides how many comments the memory benchmarks import")
	idleSeconds    = flag.Int("idle-seconds", 150, "how long BenchmarkFootprint watches an idle server")
)

// BenchmarkFootprint measures the memory of a server with the default settings, and the CPU cost of a low limit. Use
// -benchtime 1x.
func BenchmarkFootprint(b *testing.B) {
	b.Run("idle", func(b *testing.B) { compareWithBaseline(b, idleMemory) })
	b.Run("peak", func(b *testing.B) { compareWithBaseline(b, peakMemory) })
	b.Run("limited", compareWithUnlimited)
}

// compareWithBaseline reports a measurement in KiB for this build, and for -baseline if that is set.
func compareWithBaseline(b *testing.B, measure func(*testing.B, *blog) int) {
	mibOf := func(program string) float64 {
		s := &blog{node: newStandalone(b, program)}
		defer s.node.Kill()
		s.step(b, "start", s.start)

		mib := float64(measure(b, s)) / 1024
		b.Logf("%s: %.0f MiB", program, mib)
		return mib
	}

	own := mibOf(Binary(b))
	b.ReportMetric(own, "MiB")
	if *baselineBinary != "" {
		baseline := mibOf(*baselineBinary)
		b.ReportMetric(baseline, "baseline-MiB")
		b.ReportMetric(own/baseline, "ratio")
	}
}

// idleMemory returns the median anonymous memory of a blog with 15 comments. By default it watches for longer than the
// two minutes after which the Go runtime collects garbage by itself.
func idleMemory(b *testing.B, s *blog) int {
	s.step(b, "post", func(ctx context.Context) error {
		post, err := s.operator.CreatePost(ctx, "", "A walk", "Today we went along the river.")
		s.posts = append(s.posts, post.ID)
		return err
	})
	s.step(b, "comments", s.commenter(15))
	s.step(b, "pages", s.crawl)

	var samples []int
	tick := time.Tick(time.Second)
	for range max(*idleSeconds, 1) {
		<-tick
		samples = append(samples, processStatus(b, s.node.Pid(), "RssAnon"))
	}

	slices.Sort(samples)
	return samples[len(samples)/2]
}

// peakMemory returns the peak RSS after an import and two crawls.
func peakMemory(b *testing.B, s *blog) int {
	s.step(b, "import", s.importer(b, s.node.Program, cmp.Or(*siteComments, 15_000)))
	s.step(b, "pages", s.crawl)
	s.step(b, "pages", s.crawl)
	return processStatus(b, s.node.Pid(), "VmHWM")
}

// compareWithUnlimited reports the CPU time of pages, training and a backup in 256 MiB, relative to that without a
// cgroup. It fails if a ratio shows that the server mostly collects garbage.
func compareWithUnlimited(b *testing.B) {
	const maxRatio = 1.5
	group := newMemoryCgroup(b, *cgroupParent, 256<<20)
	limited := measureTasks(b, &blog{node: newStandalone(b, group.wrap(b, Binary(b))), group: group})
	unlimited := measureTasks(b, &blog{node: newStandalone(b, Binary(b))})

	for task, cpu := range limited {
		ratio := cpu / unlimited[task]
		b.ReportMetric(ratio, task+"-ratio")
		if ratio > maxRatio {
			b.Errorf("%s: %.2f times the CPU time without a limit", task, ratio)
		}
	}
}

// measureTasks returns the server's CPU-seconds by task. It repeats the short tasks, to reduce noise.
func measureTasks(b *testing.B, s *blog) map[string]float64 {
	defer s.node.Kill()
	s.step(b, "start", s.start)
	s.step(b, "import", s.importer(b, Binary(b), cmp.Or(*siteComments, 30_000)))
	s.step(b, "removals", s.removeAsSpam)

	cpu := map[string]float64{}
	measure := func(task string, do func(context.Context) error) {
		s.awaitIdle(b)
		cpu[task] += s.step(b, task, do)
	}

	measure("pages", s.crawl)
	for range 3 {
		measure("training", s.train)
		measure("backup", s.command(Binary(b), "backup", b.TempDir(), "--token", s.operator.Token())) // no sign-in
	}
	return cpu
}

// awaitIdle waits for the background work of earlier steps, such as indexing, which would count toward the next one.
func (s *blog) awaitIdle(b *testing.B) {
	const idleCores, maxSeconds = 0.05, 120
	tick := time.Tick(time.Second)
	for range maxSeconds {
		before := processCPU(s.node.Pid())
		<-tick
		if processCPU(s.node.Pid())-before < idleCores {
			return
		}
	}
	b.Fatalf("the server is still busy after %d seconds", maxSeconds)
}
