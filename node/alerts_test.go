package node

import (
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	"ticketing/actors/posts"
)

// A counter does not go down when a replica leaves the node.
func TestCountersStay(t *testing.T) {
	n := firstNode(t)
	sum := func() (all float64) {
		for _, v := range n.counted(posts.Name) {
			all += v
		}
		return all
	}
	before := sum()
	if before == 0 {
		t.Fatal("nothing is counted")
	}
	if err := n.close(n.replicaOf(shardKey{posts.Name, 0})); err != nil {
		t.Fatal(err)
	}
	if after := sum(); after < before {
		t.Errorf("%v were counted, and now %v", before, after)
	}
}

// The alarms that operators copy ask for metrics that there are.
func TestAlertsNameMetrics(t *testing.T) {
	n := firstNode(t)
	page := httptest.NewRecorder()
	n.Metrics().ServeHTTP(page, httptest.NewRequest(http.MethodGet, "/metrics", http.NoBody))
	rules, err := os.ReadFile("../deploy/prometheus/alerts.yaml")
	if err != nil {
		t.Fatal(err)
	}
	names := regexp.MustCompile(`\bticketing_[a-z_]+`).FindAllString(string(rules), -1)
	if len(names) < 8 {
		t.Errorf("%d metrics in the alarms", len(names))
	}
	for _, desc := range []*prometheus.Desc{hookFailing, hookDropped, hookRefused, // absent without webhooks
		modelCircuit, modelRequests} { // and without model endpoints
		page.Body.WriteString("\n" + regexp.MustCompile(`ticketing_[a-z_]+`).FindString(desc.String()))
	}
	for _, name := range names {
		if !strings.Contains(name, "certificate") && !strings.Contains(page.Body.String(), "\n"+name) { // those are not there with --dev
			t.Errorf("there is no metric %s", name)
		}
	}
}
