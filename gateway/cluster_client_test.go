package gateway

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"testing"

	goclient "ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
)

// These tests have the responses that a healthy standalone server cannot give. The examples and the client methods of
// all other operations are tested in test/server/integrations.

// clusterFaults has a stopped job and a failing health check.
type clusterFaults struct {
	domain.JobGuard
	domain.HealthService
}

func (clusterFaults) RetryJob(_ context.Context, id string) error {
	if id != "space-blog" {
		return domain.Errorf(domain.NotFound, "There is no stopped job with this ID.")
	}
	return nil
}

func (clusterFaults) EmailHealth() domain.HealthCheck {
	return domain.HealthCheck{Name: domain.CheckEmail, State: domain.HealthFailing, Summary: "Email cannot be sent."}
}

func (f clusterFaults) CheckHealth(context.Context) domain.HealthReport {
	return domain.HealthReport{Checks: domain.HealthChecks{f.EmailHealth()}}
}

// useFaultyCluster gives the gateway a new cluster with dead letters and [clusterFaults].
func (s *site) useFaultyCluster() *threeNodes {
	cluster := newThreeNodes(s.node)
	cluster.seedDeadLetters(s.clock.now())
	faults := clusterFaults{s.node.Jobs, s.node.Checks}
	s.g.edge.Services.Cluster = cluster
	s.g.edge.Services.Jobs = faults
	s.g.edge.Services.Checks = faults
	return cluster
}

func TestClusterExamples(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	operator := s.signedIn("op", domain.RoleOperator)
	for _, op := range loadModel(t).Operations {
		if !strings.HasPrefix(op.Path, "/api/cluster") {
			continue
		}
		if op.ID == "verifyShard" || op.ID == "raiseReplication" { // a standalone server accepts these
			continue
		}

		target := op.Path + "?"
		for _, p := range op.Parameters {
			target = strings.Replace(target, "{"+p.Name+"}", p.Example.Value, 1)
			if p.In == "query" && p.Example.Value != "" {
				target += p.Name + "=" + p.Example.Value + "&"
			}
		}

		s.useFaultyCluster()
		if got := operator.do(op.Method, target, ""); got.Status >= http.StatusMultipleChoices {
			t.Errorf("%s: status %d: %s", op.ID, got.Status, got.Body)
		}
	}
}

// goClient returns a Go client with an access token for the same session.
func (c *client) goClient() *goclient.Client {
	return must(goclient.New("http://"+c.addr, goclient.Options{Token: c.accessToken()}))
}

func TestGoClientOnCluster(t *testing.T) {
	t.Parallel()
	ctx := t.Context()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}

	s := newSite(t)
	cluster := s.useFaultyCluster()
	operator := s.signedIn("op", domain.RoleOperator)
	c := operator.goClient()

	status, err := c.Cluster(ctx)
	check(err)
	assert.Equal(t, "nodes and groups", []int{len(status.Nodes), len(status.Groups)}, []int{3, 3})
	assert.Equal(t, "the second node", status.Nodes[1].Node, "n2")
	assert.Equal(t, "the first replica", status.Groups[0].Replicas[0].Stage, domain.StageVoter)

	format, err := c.RaiseFormat(ctx)
	check(err)
	assert.Equal(t, "the returned and the stored format", []int{format, cluster.status.Format},
		[]int{domain.Format12, domain.Format12})

	letters, err := c.DeadLetters(ctx, 5)
	check(err)
	assert.Equal(t, "dead letters", len(letters), 2)
	assert.Equal(t, "the subject of an unknown event", letters[1].Subject, domain.ID{})
	check(c.Redeliver(ctx, letters[0].ID))
	assert.Equal(t, "dead letters after the delivery", len(cluster.deadLetters), 1)
	check(c.RetryJob(ctx, "space-blog"))

	report, err := c.Status(ctx)
	check(err)
	assert.Equal(t, "healthy", report.Healthy, false)
	assert.Equal(t, "failing checks", len(report.Checks.Failing()), 1)
	if _, err := c.SendTestEmail(ctx); err == nil || !strings.Contains(err.Error(), "smtp.url") {
		t.Errorf("a test email without an SMTP server: %v", err)
	}

	check(c.Drain(ctx, "n2"))
	assert.Equal(t, "the drained node", cluster.status.Nodes[1].State, domain.MemberDraining)
	check(c.Undrain(ctx, "n2"))
	assert.Equal(t, "the undrained node", cluster.status.Nodes[1].State, domain.MemberUp)
	check(c.RemoveNode(ctx, "n2"))
	assert.Equal(t, "the removed node", cluster.status.Nodes[1].State, domain.MemberLeaving)
	check(c.RemoveDeadNode(ctx, "n3"))
	assert.Equal(t, "the dead node", cluster.status.Nodes[2].State, domain.MemberRemoved)

	err = c.RemoveDeadNode(ctx, "n1")
	if e, ok := errors.AsType[*goclient.Error](err); !ok || e.Status != http.StatusConflict {
		t.Errorf("removing a live node as dead: %v", err)
	}

	err = c.RemoveNode(ctx, "n1")
	if e, ok := errors.AsType[*goclient.Error](err); !ok || e.Status != http.StatusConflict {
		t.Errorf("removing a node with images: %v", err)
	}
	check(c.RemoveNodeWith(ctx, "n1", goclient.NodeRemoval{AcceptLoss: true}))
	assert.Equal(t, "the node with images", cluster.status.Nodes[0].State, domain.MemberLeaving)
	operator.do("DELETE", "/api/cluster/nodes/n1?acceptLoss=perhaps", "").want(http.StatusBadRequest)
}
