package bench

import (
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"ticketing/client"
)

func TestBatchesAreValidAndNeverRepeatAnItem(t *testing.T) {
	seen := map[string]bool{}
	addr := address(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var batch struct{ Items []client.JudgedText }
		if err := json.NewDecoder(r.Body).Decode(&batch); err != nil || r.URL.Path != "/api/spaces/s/judge/batch" {
			t.Errorf("%s: %v", r.URL, err)
		}
		for _, item := range batch.Items {
			if seen[item.ID] || seen[item.Author.ID] || !item.Keep || item.Text != `a "text"` {
				t.Errorf("%+v", item)
			}
			seen[item.ID], seen[item.Author.ID] = true, true
		}
		w.Header().Set("Content-Length", "0")
	}))
	b := &bencher{w: &world{hosts: []string{addr}},
		api: &integration{space: "s", texts: [][]byte{[]byte(`"a \"text\""`)}}}
	l := &load{connections: 1, until: time.Now().Add(time.Minute), maxAccepted: 3}
	ph, err := b.callAPI(t.Context(), apiLoads[phaseBatch], l, b.judgeRequests(apiLoads[phaseStoredBatch]))
	if f := ph.Figures; err != nil || f.Accepted != 3 || f.Items != 3*batchSize || len(seen) != 2*3*batchSize {
		t.Errorf("%d IDs, %+v, %v", len(seen), f, err)
	}
}

func TestExpectWaitsForUnfinishedWorkOnly(t *testing.T) {
	statuses := []int{http.StatusAccepted, http.StatusNoContent, http.StatusForbidden}
	c := newConn(address(t, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(statuses[0])
		_, _ = io.WriteString(w, "the cause")
		statuses = statuses[1:]
	})))
	defer c.close()
	request := []byte("DELETE / HTTP/1.1\r\nHost: x\r\n\r\n")
	if err := c.expect(t.Context(), request, http.StatusNoContent); err != nil {
		t.Errorf("after a 202: %v", err)
	}
	if err := c.expect(t.Context(), request, http.StatusNoContent); err == nil || err.Error() != "status 403: the cause" {
		t.Errorf("after a 403: %v", err)
	}
}

func TestComparisonOfAPIPhases(t *testing.T) {
	report := func(cpuPerItem float64) []*Report {
		return []*Report{{Medians: []Phase{
			{Name: rulesAloneName, Group: groupAPI, Figures: Figures{CPUPerItem: 18}},
			{Name: "stateless check", Group: groupAPI, Figures: Figures{CPUPerItem: cpuPerItem}}}}}
	}
	c := Comparison{Baseline: report(200), Candidate: report(100)}
	c.summarize()
	var b strings.Builder
	if err := c.Print(&b); err != nil {
		t.Fatal(err)
	}
	table := strings.Join(strings.Fields(b.String()), " ")
	if !strings.Contains(table, "CPU per item, µs 200.0 100.0 0.50") || strings.Contains(table, rulesAloneName) {
		t.Error(b.String())
	}
}
