package spaces_test

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"io/fs"
	"runtime"
	"runtime/debug"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"

	"ticketing/domain"

	"github.com/valyala/fasthttp"

	"ticketing/actors/moderation"
	"ticketing/config"
	"ticketing/examples/data"
	"ticketing/test/testutil/hosttest"
)

// The processor time of all benchmarks is that of server and generator together.
const (
	authors = 256
	shards  = 4
)

// load sends the real comments of examples/data to a server with the usual settings and rules.
type load struct {
	*site
	http  fasthttp.Client
	texts [][]byte // in JSON
	token string
}

func newLoad(b *testing.B) *load {
	before := debug.SetGCPercent(220) // as ticketing serve has it
	b.Cleanup(func() { debug.SetGCPercent(before) })
	l := &load{site: newSite(b, func(c *config.Config) {
		usual := config.Default()
		c.Shards, c.Cache, c.MemTable = shards, usual.Cache, usual.MemTable
	})}
	l.token = l.key("chess", "judge").Key
	for _, name := range must(fs.Glob(data.Files, "*.csv")) {
		for _, row := range must(csv.NewReader(must(data.Files.Open(name))).ReadAll())[1:] {
			if text := row[3]; domain.CheckComment(text) == nil {
				l.texts = append(l.texts, must(json.Marshal(text)))
			}
		}
	}
	return l
}

func (l *load) text(b []byte, i int, keep bool) []byte {
	return fmt.Appendf(b, `{"id":"%d","author":{"id":"%d"},"keep":%t,"text":%s}`, i, i%authors, keep,
		l.texts[i%len(l.texts)])
}

func (l *load) send(token, path string, body []byte) {
	req, resp := fasthttp.AcquireRequest(), fasthttp.AcquireResponse()
	defer fasthttp.ReleaseRequest(req)
	defer fasthttp.ReleaseResponse(resp)
	req.SetRequestURI(l.URL + path)
	req.Header.SetMethod("POST")
	req.Header.SetContentType("application/json")
	req.Header.Set("Authorization", "Bearer "+token)
	req.SetBodyRaw(body)
	if err := l.http.Do(req, resp); err != nil || resp.StatusCode() > 201 {
		l.t.Errorf("%v: %s", err, resp.Body())
	}
}

// cost does something n times over some connections, and returns the processor time until the queue has settled.
func (l *load) cost(n, connections int, do func(i int)) time.Duration {
	began := hosttest.CPU()
	var wg sync.WaitGroup
	for c := range connections {
		wg.Go(func() {
			for i := c; i < n; i += connections {
				do(i)
			}
		})
	}
	wg.Wait()
	l.until("all is decided", func() bool { return must(l.Node.Services().Query.Totals(l.ctx)).Comments["pending"] == 0 })
	return hosttest.CPU() - began
}

// BenchmarkIdleSpaces fills the server with spaces, each of which has a list of its own and judges a text. It runs
// once, and before the others: their servers leave the heap late, which would be taken off its figures.
func BenchmarkIdleSpaces(b *testing.B) {
	const spaces = domain.MaxSpaces - 2
	l := newLoad(b)
	heap := func() float64 {
		var m runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&m)
		return float64(m.HeapAlloc) / spaces / 1e3
	}
	before := heap()
	for i := range spaces {
		slug := must(l.Operator.CreateSpace(l.ctx, "s"+strconv.Itoa(i), "A space")).Slug
		words := must(json.Marshal(append(hosttest.TwentyWords(), slug)))
		l.ownRule(slug, "blocklist", `{"match":[{"action":"reject","words":`+string(words)+`}]}`)
		l.equal(slug, must(l.Operator.Judge(l.ctx, slug, line("1", slug))).Action, "reject")
	}
	b.ReportMetric(heap()-before, "KB/busy-space")
	for i := range 2 * shards {
		must(0, l.Node.Services().Moderation.(moderation.Client).Rest(l.ctx, i/2))
	}
	b.ReportMetric(heap()-before, "KB/idle-space")
}

// BenchmarkCheck sends a check every millisecond, whether the one before is answered or not.
func BenchmarkCheck(b *testing.B) {
	l := newLoad(b)
	took := make([]time.Duration, 10_000)
	for b.Loop() {
		var wg sync.WaitGroup
		began := time.Now()
		for i := range took {
			<-time.After(time.Until(began.Add(time.Duration(i) * time.Millisecond)))
			sent := time.Now()
			wg.Go(func() {
				l.send(l.token, "/api/spaces/chess/judge", l.text(nil, i, false))
				took[i] = time.Since(sent)
			})
		}
		wg.Wait()
	}
	slices.Sort(took)
	b.ReportMetric(took[len(took)/2].Seconds()*1e3, "p50-ms")
	b.ReportMetric(took[len(took)*99/100].Seconds()*1e3, "p99-ms")
}

func BenchmarkBatches(b *testing.B) {
	const batches, each = 1_000, 100
	l := newLoad(b)
	for b.Loop() {
		cost := l.cost(batches, 4, func(n int) {
			body := []byte(`{"items":[`)
			for i := range each {
				body = append(l.text(body, n*each+i, false), ',')
			}
			l.send(l.token, "/api/spaces/chess/judge/batch", append(body[:len(body)-1], "]}"...))
		})
		b.ReportMetric(batches*each/cost.Seconds(), "checks/cpu-s")
	}
}

// BenchmarkKept has the same texts kept and written as comments, in turn.
func BenchmarkKept(b *testing.B) {
	const rounds, each = 3, 8_192
	l := newLoad(b)
	tokens, threads := make([]string, authors), make([]string, authors)
	for i := range tokens {
		tokens[i] = l.key("", "write").Key
		threads[i] = "/api/posts/" + must(l.Operator.CreatePost(l.ctx, "", "Songs", "Which?")).ID.String() + "/comments"
	}
	var kept, comments time.Duration
	sent := 0
	for b.Loop() {
		for range rounds {
			kept += l.cost(each, authors, func(i int) { l.send(l.token, "/api/spaces/chess/judge", l.text(nil, sent+i, true)) })
			comments += l.cost(each, authors, func(i int) {
				l.send(tokens[i%authors], threads[i%authors], fmt.Appendf(nil, `{"text":%s}`, l.texts[(sent+i)%len(l.texts)]))
			})
			sent += each
		}
	}
	b.ReportMetric(float64(kept.Microseconds())/float64(sent), "cpu-µs/kept")
	b.ReportMetric(float64(kept)/float64(comments), "of-a-comment")
}
