package cluster

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/checkout"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/toolchain"
)

// BenchmarkGoLive measures "plugin push" and "plugin activate" on three nodes, and then checks that every shard uses
// the new version for its next post. Each iteration deploys changed source code; building it is not measured. The first
// deployment of a language is reported separately, because it compiles the JavaScript engine. Use -benchtime 5x.
func BenchmarkGoLive(b *testing.B) {
	sources := checkout.Path("bench/languages/testdata")
	langs, err := os.ReadDir(sources)
	if err != nil {
		b.Fatal(err)
	}
	c := Start(b, Options{Shards: 4})
	authors := c.authorInEachShard(b)
	for _, lang := range langs {
		b.Run(lang.Name(), func(b *testing.B) {
			dir := toolchain.Project(b, lang.Name(), filepath.Join(sources, lang.Name()))
			var times []time.Duration
			deploy := func() {
				renumberLabel(b, dir, len(times))
				toolchain.Build(b, dir)
				name, version := "in-"+lang.Name(), fmt.Sprint("v", len(times)+1)
				times = append(times, c.goLive(b, name, version, filepath.Join(dir, "guest.wasm")))
				c.checkLive(b, authors, name, version)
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

func (c *Cluster) goLive(b *testing.B, name, version, file string) time.Duration {
	token := c.Operator().user.present()
	began := time.Now()
	for _, args := range [][]string{{"plugin", "push", name, file}, {"plugin", "activate", name, version}} {
		cmd := exec.Command(Binary(b), append(args, "--url", c.Nodes()[0].URL)...)
		cmd.Env = append(os.Environ(), "TICKETING_TOKEN="+token)
		if out, err := cmd.CombinedOutput(); err != nil {
			b.Fatalf("%q: %v: %s", args, err, out)
		}
	}
	return time.Since(began)
}

// checkLive fails unless the version evaluates each author's next post. It then waits for the nodes' background work,
// so that this does not slow the next iteration.
func (c *Cluster) checkLive(b *testing.B, authors map[int]*Client, name, version string) {
	isNew := func(o domain.RuleOutcome) bool { return o.Rule == name && o.Version == version }
	var d domain.Decision
	for shard, author := range authors {
		d = c.postAndDecide(b, author)
		if !slices.ContainsFunc(d.Rules, isNew) {
			b.Fatalf("shard %d does not run %s %s yet: %+v", shard, name, version, d.Rules)
		}
	}
	c.WaitStatus(time.Minute, haveRules(d.Generation))
}

func (c *Cluster) authorInEachShard(b *testing.B) map[int]*Client {
	authors := map[int]*Client{}
	for n := 0; len(authors) < c.shards; n++ {
		author := c.SignUp(c.Nodes()[0], fmt.Sprint("author-", n))
		authors[c.postAndDecide(b, author).Author.Slot().Shard(c.shards)] = author
	}
	return authors
}

func (c *Cluster) postAndDecide(b *testing.B, author *Client) domain.Decision {
	n := c.Nodes()[0]
	post := map[string]string{"title": "A walk", "body": strings.ToUpper(hosttest.Clean)}
	id := author.must(b, n, http.StatusCreated, http.MethodPost, "/api/posts", post).Str("id")
	var found struct{ Items []domain.Decision }
	c.until("the post is decided", func() bool {
		r, err := c.Operator().Do(b.Context(), n, http.MethodGet, "/api/decisions?kind=post&subject="+id, nil)
		return err == nil && json.Unmarshal([]byte(r.Raw), &found) == nil && len(found.Items) > 0
	})
	return found.Items[0]
}
