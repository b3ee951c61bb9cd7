package gateway

import (
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/valyala/fasthttp"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/plugins/host"
	"ticketing/plugins/rules"
	"ticketing/plugins/scorer"
	"ticketing/test/testutil/hosttest"
)

// shippedScorer scores by the built-in rule.
func shippedScorer(b *testing.B) *scorer.Scorer {
	b.Helper()
	all := rules.Builtin()
	t := all[slices.IndexFunc(all, func(r rules.Rule) bool { return r.Name == "toxicity" })]
	h := host.New(hosttest.NewSource(t.Module), host.Options{})
	rule := domain.Rule{Name: t.Name, Active: domain.DigestOf(t.Module), Config: t.Config}
	s := scorer.New(scorer.Source{Rule: func() (domain.Rule, error) { return rule, nil }, Consult: h.Consult, Log: slog.New(slog.DiscardHandler), Now: time.Now})
	b.Cleanup(func() { s.Close(); h.Close() })
	return s
}

// analyzed is a request for two scores of 200 bytes.
var analyzed = fmt.Sprintf(`{"comment":{"text":%q},"languages":["en"],"requestedAttributes":{"TOXICITY":{},"THREAT":{}}}`, hosttest.Clean)

// BenchmarkAnalyze is one request without the network; cpu-ns/op is what it takes of a processor.
func BenchmarkAnalyze(b *testing.B) {
	m := newMemory()
	m.scorer = shippedScorer(b)
	g, err := New(edge.Config{Dev: true, Hosts: []string{"127.0.0.1"}}, m.services(), newKeyring(), nil, slog.New(slog.DiscardHandler))
	if err != nil {
		b.Fatal(err)
	}
	ctx := request(b, fmt.Sprintf("POST %s HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: %d\r\n\r\n%s", analyzePath, len(analyzed), analyzed))
	benchRun(b, g, ctx, 200)
	b.ReportAllocs()
	began := hosttest.CPU()
	for b.Loop() {
		benchRun(b, g, ctx, 200)
	}
	hosttest.ReportCPU(b, began)
}

// BenchmarkAnalyzeServer is a server on loopback with its clients beside it, which ask again as soon as they are answered: p50-µs is the time of
// half of the requests, req/s how many there are, and cpu-ns/op what both sides take of the processors.
func BenchmarkAnalyzeServer(b *testing.B) {
	for _, clients := range []int{1, 8} {
		b.Run(fmt.Sprint("clients=", clients), func(b *testing.B) {
			m := newMemory()
			m.scorer = shippedScorer(b)
			s := newSiteOf(b, m, func(c *edge.Config) { c.Now = time.Now })
			took := make([][]time.Duration, clients)
			var all sync.WaitGroup
			began, cpu := time.Now(), hosttest.CPU()
			for i := range clients {
				all.Go(func() { took[i] = analyzeLoop(b, s.addr, b.N/clients+1) })
			}
			all.Wait()
			wall := time.Since(began)
			hosttest.ReportCPU(b, cpu)
			each := slices.Concat(took...)
			slices.Sort(each)
			b.ReportMetric(float64(each[len(each)/2].Microseconds()), "p50-µs")
			b.ReportMetric(float64(len(each))/wall.Seconds(), "req/s")
		})
	}
}

// analyzeLoop sends requests over one connection, and returns what each took.
func analyzeLoop(b *testing.B, addr string, n int) (took []time.Duration) {
	c := fasthttp.HostClient{Addr: addr}
	req, resp := fasthttp.AcquireRequest(), fasthttp.AcquireResponse()
	req.Header.SetMethod("POST")
	req.SetRequestURI("http://" + addr + analyzePath)
	req.SetBodyString(analyzed)
	for range n {
		began := time.Now()
		if err := c.Do(req, resp); err != nil || resp.StatusCode() != 200 || !strings.Contains(string(resp.Body()), "TOXICITY") {
			b.Errorf("%v %s", err, resp.Body())
			return took
		}
		took = append(took, time.Since(began))
	}
	return took
}
