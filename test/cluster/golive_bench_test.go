package cluster

import (
	"bytes"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"ticketing/test/testutil/checkout"
	"ticketing/test/testutil/toolchain"
)

// BenchmarkGoLive measures the time from the start of "plugin push", through "plugin activate", until all three nodes
// have the version. Each iteration deploys changed source code; building it is not measured. The first deployment of a
// language is reported separately, because it compiles the JavaScript engine. Run it with -benchtime 5x.
func BenchmarkGoLive(b *testing.B) {
	sources := checkout.Path("bench/languages/testdata")
	langs, err := os.ReadDir(sources)
	if err != nil {
		b.Fatal(err)
	}
	c := Start(b, Options{})
	for _, lang := range langs {
		b.Run(lang.Name(), func(b *testing.B) {
			dir := toolchain.Project(b, lang.Name(), filepath.Join(sources, lang.Name()))
			var times []time.Duration
			deploy := func() {
				renumberLabel(b, dir, len(times))
				toolchain.Build(b, dir)
				times = append(times, c.goLive(b, "in-"+lang.Name(), filepath.Join(dir, "guest.wasm"), len(times)+1))
			}
			deploy()
			for b.Loop() {
				deploy()
			}
			later := slices.Sorted(slices.Values(times[1:]))
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(float64(times[0].Milliseconds()), "first-ms")
			b.ReportMetric(float64(later[len(later)/2].Milliseconds()), "median-ms")
			b.ReportMetric(float64(later[len(later)-1].Milliseconds()), "max-ms")
		})
	}
}

// renumberLabel changes the label "shouting-n" in a plugin's source, so that no cache has seen the next module.
func renumberLabel(b *testing.B, dir string, n int) {
	old, next := fmt.Appendf(nil, `"shouting-%d"`, n), fmt.Appendf(nil, `"shouting-%d"`, n+1)
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || !slices.Contains([]string{".c", ".go", ".js", ".rs", ".ts"}, filepath.Ext(path)) {
			return err
		}
		source, err := os.ReadFile(path)
		if err != nil || !bytes.Contains(source, old) {
			return err
		}
		return os.WriteFile(path, bytes.ReplaceAll(source, old, next), 0o644)
	})
	if err != nil {
		b.Fatal(err)
	}
}

func (c *Cluster) goLive(b *testing.B, name, file string, version int) time.Duration {
	n, op := c.Nodes()[0], c.Operator()
	began := time.Now()
	for _, args := range [][]string{{"push", name, file}, {"activate", name, fmt.Sprint("v", version)}} {
		cmd := exec.Command(Binary(b), slices.Concat([]string{"plugin"}, args, []string{"--url", n.URL})...)
		cmd.Env = append(os.Environ(), "TICKETING_TOKEN="+op.user.present())
		if out, err := cmd.CombinedOutput(); err != nil {
			b.Fatalf("%q: %v: %s", args, err, out)
		}
	}
	generation, _ := op.must(b, n, http.StatusOK, http.MethodGet, "/api/rules", nil).Body["generation"].(float64)
	c.until("every node has the version", func() bool {
		s, err := c.Status()
		return err == nil && generation > 0 && haveRules(uint64(generation))(s) == ""
	})
	return time.Since(began)
}
