package contract

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"ticketing/test/compat"
)

// TestPrometheus: a Prometheus elsewhere, with the example's config, gets the metrics with a token and not without; it
// takes the alarms, none of which goes off, and knows every metric that the dashboard names.
func TestPrometheus(t *testing.T) {
	t.Parallel()
	dir, port := t.TempDir(), freePort(t)
	const token = "a token of some length"
	write(t, filepath.Join(dir, "node.yaml"), fmt.Sprintf("admin: %q\nmetrics:\n  token: %s\n", ":"+port, token))
	s, _ := serveTLS(t, "--config", filepath.Join(dir, "node.yaml"))
	if code := metrics(t, s, port, "not the token"); code != http.StatusUnauthorized {
		t.Errorf("a wrong token gets %d", code)
	}

	write(t, filepath.Join(dir, "ticketing.token"), token)
	write(t, filepath.Join(dir, "ticketing-ca.pem"), text(t, filepath.Join(s.dir, "tls", "ca.pem")))
	write(t, filepath.Join(dir, "alerts.yaml"), text(t, "../../deploy/prometheus/alerts.yaml"))
	here := strings.NewReplacer(`"n1:9090", "n2:9090", "n3:9090"`, `"localhost:`+port+`"`,
		"scrape_interval: 15s", "scrape_interval: 1s\n  evaluation_interval: 1s")
	write(t, filepath.Join(dir, "prometheus.yml"), here.Replace(text(t, "../../deploy/prometheus/prometheus.yml")))
	address := "127.0.0.1:" + freePort(t)
	proxy(t, "prometheus", "--config.file="+filepath.Join(dir, "prometheus.yml"), "--web.listen-address="+address,
		"--storage.tsdb.path="+filepath.Join(dir, "data"), "--log.level=warn")
	p := prometheus{t, "http://" + address + "/api/v1/"}
	p.until("it gets the metrics", func() bool { return strings.Contains(p.get("query", "up == 1"), `"job":"ticketing"`) })
	p.until("it takes the alarms", func() bool {
		rules := p.get("rules", "")
		return strings.Contains(rules, "TicketingNoMajority") && !strings.Contains(rules, `"health":"unknown"`)
	})
	for _, bad := range []string{`"health":"err"`, `"state":"firing"`} {
		if rules := p.get("rules", ""); strings.Contains(rules, bad) {
			t.Errorf("%s", rules)
		}
	}
	p.knows("../../deploy/prometheus/dashboard.json")
}

func metrics(t *testing.T, s *server, port, token string) int {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, "https://localhost:"+port+"/metrics", http.NoBody)
	if err != nil {
		t.Fatal(err)
	}
	r.Header.Set("Authorization", "Bearer "+token)
	answer, err := secureClient(s.pool(), "").Do(r)
	if err != nil {
		t.Fatal(err)
	}
	answer.Body.Close()
	return answer.StatusCode
}

// prometheus is a running one.
type prometheus struct {
	t   *testing.T
	api string
}

// get returns an answer of its API, empty while there is none.
func (p prometheus) get(what, query string) string {
	answer, err := http.Get(p.api + what + "?query=" + url.QueryEscape(query))
	if err != nil {
		return ""
	}
	defer answer.Body.Close()
	b, _ := io.ReadAll(answer.Body)
	return string(b)
}

func (p prometheus) until(what string, cond func() bool) {
	p.t.Helper()
	for end := time.Now().Add(2 * time.Minute); !cond(); time.Sleep(100 * time.Millisecond) {
		if time.Now().After(end) {
			p.t.Fatalf("never: %s\n%s", what, p.get("targets", ""))
		}
	}
}

// knows checks the questions of a dashboard: each is understood, and each metric in it is there.
func (p prometheus) knows(dashboard string) {
	p.t.Helper()
	var d struct {
		Panels []struct {
			Title, Type string
			Targets     []struct {
				Expr    string
				Instant bool
			}
		}
	}
	if err := json.Unmarshal([]byte(text(p.t, dashboard)), &d); err != nil || len(d.Panels) < 10 {
		p.t.Fatalf("%d panels: %v", len(d.Panels), err)
	}
	released := string(compat.Last(p.t).Read(p.t, "metrics.txt")) // some are there only after something has happened
	for _, panel := range d.Panels {
		for _, target := range panel.Targets {
			if panel.Type == "stat" && !target.Instant {
				p.t.Errorf("%s: when nobody knows, it shows what was known hours ago", panel.Title)
			}
			if got := p.get("query", target.Expr); !strings.Contains(got, `"status":"success"`) {
				p.t.Errorf("%s: %s", panel.Title, got)
			}
			for _, name := range regexp.MustCompile(`\b(ticketing|process)_[a-z_]+`).FindAllString(target.Expr, -1) {
				name = strings.TrimSuffix(name, "_bucket")
				if !strings.Contains(released, name+" ") && !strings.Contains(p.get("query", name), `"metric":{`) {
					p.t.Errorf("%s: there is no %s", panel.Title, name)
				}
			}
		}
	}
}

// TestAlarms: each of some troubles sets off the alarm that names it, in Prometheus' own simulation.
func TestAlarms(t *testing.T) {
	t.Parallel()
	promtool := exec.Command("promtool", "test", "rules", "testdata/alarms.yaml", "testdata/alerts_disk.yaml",
		"testdata/alerts_certificates.yaml", "testdata/alerts_queue.yaml")
	if out, err := promtool.CombinedOutput(); err != nil {
		t.Errorf("%v: %s", err, out)
	}
}
