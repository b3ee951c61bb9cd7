//go:build linux && amd64

package soak

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
)

// usage is the sum over all nodes.
type usage struct {
	heap        int // bytes that are live after a garbage collection
	goroutines  int
	allocations int
	allocated   int // bytes
}

// measure runs some days of traffic. It returns the allocations per comment, which include all background work, and the
// heap and the goroutines at the end.
func (tr *traffic) measure(days int) usage {
	comments := days * commentsPerDay
	before := tr.usage()
	for range comments {
		tr.step(commentEvery)
	}

	u := tr.usage()
	u.allocations = (u.allocations - before.allocations) / comments
	u.allocated = (u.allocated - before.allocated) / comments
	tr.t.Logf("day %d: live heap %d MiB, %d goroutines; per comment: %d allocations, %d KiB",
		tr.day(), u.heap>>20, u.goroutines, u.allocations, u.allocated>>10)
	return u
}

func (s *site) usage() (u usage) {
	for _, n := range s.nodes {
		for _, profile := range []string{"heap", "goroutine"} { // go test -artifacts keeps them
			name := fmt.Sprintf("%s/%s-day%d.%s", s.t.ArtifactDir(), filepath.Base(n.data), s.day(), profile)
			s.must(os.WriteFile(name, s.admin(n, "/debug/pprof/"+profile+"?gc=1"), 0o600))
		}

		stats := s.admin(n, "/debug/pprof/heap?gc=1&debug=1")
		u.heap += s.numberAfter("# HeapAlloc =", stats)
		u.allocations += s.numberAfter("# Mallocs =", stats)
		u.allocated += s.numberAfter("# TotalAlloc =", stats)
		u.goroutines += s.numberAfter("total", s.admin(n, "/debug/pprof/goroutine?debug=1"))
	}
	return u
}

func (s *site) admin(n *node, path string) []byte {
	r, err := send(http.MethodGet, n.admin+path, nil, nil)
	s.must(err)
	return r.body
}

// sampleMemory updates a node's peak of anonymous memory, for which the kernel keeps no maximum. The rest of the RSS is
// pages of the binary, which one machine evicts and another keeps.
func (s *site) sampleMemory(n *node) {
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", n.process.Process.Pid))
	s.must(err)
	n.peakMemory = max(n.peakMemory, s.numberAfter("RssAnon:", status)<<10)
}

func (s *site) numberAfter(label string, text []byte) int {
	match := regexp.MustCompile(label + `\s+(\d+)`).FindSubmatch(text)
	if match == nil {
		s.t.Fatalf("no %q in %.200s", label, text)
	}

	n, err := strconv.Atoi(string(match[1]))
	s.must(err)
	return n
}
