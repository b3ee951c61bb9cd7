package gateway

import (
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
)

func TestClusterPage(t *testing.T) {
	t.Parallel()
	s, cluster := newClusterSite(t)
	op := s.signedIn("op", domain.RoleOperator)
	cluster.status.Nodes[2].SeenAt = s.clock.now().Add(-3 * time.Minute)
	cluster.status.Groups[1].Leader = ""
	cluster.status.Groups[2].Replicas[1].Stage = domain.StageLearner
	cluster.status.Groups[2].Replicas[1].Lag = 300
	body := string(op.do("GET", "/cluster", "").want(200).Body)
	for _, part := range []string{
		"The node n3 does not answer.", "unreachable for 3 minutes", "700 MiB of data, 50 GiB free", `href="/cluster/n1/drain"`, `href="/cluster/n3/give-up"`,
		`class="bad">0<span aria-hidden="true">!</span><span class="sr">, no leader</span>`, "learner (non-voting), 300 entries behind", "voter, missing",
	} {
		if !strings.Contains(body, part) {
			t.Errorf("the page lacks %q:\n%s", part, body)
		}
	}
	for _, part := range []string{`href="/cluster/n3/drain"`, `href="/cluster/n3/remove"`, `href="/cluster/n1/give-up"`, `href="/cluster/n1/undrain"`, "style="} {
		if strings.Contains(body, part) {
			t.Errorf("the page has %q", part)
		}
	}
	cluster.status.Faults = nil
	cluster.status.Nodes[2].DiskUsed, cluster.status.Nodes[2].DiskFree = 0, 0 // nobody knows: that is no full disk
	if body := string(op.do("GET", "/cluster", "").want(200).Body); !strings.Contains(body, "All nodes are reachable") ||
		!strings.Contains(body, "<dd>unknown</dd>") || strings.Contains(body, "0 KiB free") {
		t.Errorf("%s", body)
	}
	op.do("GET", "/cluster/n9/drain", "").want(404)
	op.do("GET", "/cluster/n1/explode", "").want(404)
}

func TestClusterPageShowsToleranceAndWarnings(t *testing.T) {
	t.Parallel()
	s, cluster := newClusterSite(t)
	op := s.signedIn("op", domain.RoleOperator)
	page := func() string { return string(op.do("GET", "/cluster", "").want(200).Body) }
	assert.Lacks(t, "an unknown tolerance", page(), "tolerate")

	cluster.status.FailuresTolerated = new(0)
	assert.Contains(t, "no tolerance", page(), "cannot tolerate a node failure")

	cluster.status.FailuresTolerated = new(2)
	cluster.status.Faults = nil
	cluster.status.Warnings = []string{"A setting has no effect."}
	assert.Contains(t, "a warning", page(), "tolerates 2 node failures", "1 problem", "A setting has no effect.")
}

// Nodes are changed by forms, after a page that asks.
func TestClusterForms(t *testing.T) {
	t.Parallel()
	s, cluster := newClusterSite(t)
	op := s.signedIn("op", domain.RoleOperator)
	b := s.browser()
	b.cookies["session"] = op.cookie
	for _, tc := range []struct {
		path   string
		notice string
		want   domain.MemberState
	}{
		{"/cluster/n2/drain", "The node is draining.", domain.MemberDraining},
		{"/cluster/n2/undrain", "back in service", domain.MemberUp},
		{"/cluster/n2/remove", "moved one at a time", domain.MemberLeaving},
	} {
		token := b.token(tc.path)
		if a := b.send("POST", tc.path, encoded(csrfField, token)).want(303); a.Header.Get("Location") != "/cluster" {
			t.Errorf("%s leads to %s", tc.path, a.Header.Get("Location"))
		}
		if st := cluster.status.Nodes[1].State; st != tc.want {
			t.Errorf("%s: the node is %v", tc.path, st)
		}
		if a := b.send("GET", "/cluster", "").want(200); !strings.Contains(string(a.Body), tc.notice) {
			t.Errorf("%s: the page does not say what was done", tc.path)
		}
	}
	token := b.token("/cluster/n1/give-up")
	if a := b.send("POST", "/cluster/n1/give-up", encoded(csrfField, token)).want(409); !strings.Contains(string(a.Body), "The node n1 is alive.") {
		t.Errorf("%s", a.Body)
	}
	b.send("POST", "/cluster/n1/drain", "").want(403) // without a token
	s.clock.advance(provenLife + time.Second)
	b.send("POST", "/cluster/n1/drain", encoded(csrfField, token)).want(401) // the password prompt
}

func TestEveryClusterPage(t *testing.T) {
	t.Parallel()
	s, _ := newClusterSite(t)
	op := s.signedIn("op", domain.RoleOperator)
	for _, path := range []string{"", "/n1/drain", "/n1/undrain", "/n1/remove", "/n3/give-up"} {
		op.do("GET", "/cluster"+path, "").want(200).contains("</html>")
	}
}
