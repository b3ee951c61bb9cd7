package node

import (
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"

	"ticketing/test/compat"
)

// Metrics keep their names, kinds and labels. Those that the Prometheus library adds about Go and the process are its own.
func TestMetricsStay(t *testing.T) {
	n := firstNode(t)
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	go n.Serve(ln) // closed with the node
	for range 8 {  // wrong passwords, until a limit counts them
		resp, err := http.Post(n.URL(ln.Addr())+"/api/token", "application/json", strings.NewReader(`{"email":"ann@example.org","password":"a wrong one"}`))
		if err != nil {
			t.Fatal(err)
		}
		resp.Body.Close()
	}
	page := httptest.NewRecorder()
	n.Metrics().ServeHTTP(page, httptest.NewRequest(http.MethodGet, "/metrics", http.NoBody))
	parser := expfmt.NewTextParser(model.UTF8Validation)
	families, err := parser.TextToMetricFamilies(page.Body)
	if err != nil {
		t.Fatal(err)
	}
	var offered []string
	for name, f := range families {
		if !strings.HasPrefix(name, "ticketing_") {
			continue
		}
		var labels []string
		for _, l := range f.GetMetric()[0].GetLabel() {
			labels = append(labels, l.GetName())
		}
		slices.Sort(labels)
		offered = append(offered, fmt.Sprintf("%s %s {%s}", name, strings.ToLower(f.GetType().String()), strings.Join(labels, ",")))
	}
	compat.Keep(t, "metrics.txt", offered)
}
