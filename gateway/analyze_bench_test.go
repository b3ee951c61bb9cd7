package gateway

import (
	"fmt"
	"log/slog"
	"slices"
	"testing"
	"time"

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
	n := newNode(b)
	n.real.Scorer = shippedScorer(b)
	g := unservedGateway(b, n, edge.Config{Dev: true, Hosts: []string{"127.0.0.1"}})
	ctx := request(b, fmt.Sprintf("POST %s HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: %d\r\n\r\n%s", analyzePath, len(analyzed), analyzed))
	benchRun(b, g, ctx, 200)
	b.ReportAllocs()
	began := hosttest.CPU()
	for b.Loop() {
		benchRun(b, g, ctx, 200)
	}
	hosttest.ReportCPU(b, began)
}
