package cluster

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/hosttest"
)

// ruleLife tests a rule's lifecycle under load. The rule is activated, a canary survives a leader change and is
// promoted, and a version that traps is rolled back on all nodes. No request may fail, and every comment must get a
// decision. Finally, a backtest must resume after its node is killed, and evaluate each comment exactly once.
func ruleLife(t *testing.T, c *Cluster, _ *Load) {
	r := &liveRule{t: t, c: c, name: "life", began: time.Now().UTC().Truncate(time.Millisecond)}
	r.authors()
	r.one.Rate, r.one.Retries, r.other.Retries = 100, 0, 0
	r.one.during(t, 4, c.anyLive, func() {
		first, canary, bad := r.push(hosttest.ApproveAll), r.push(hosttest.Empty), r.push(hosttest.Trap)
		r.set(http.StatusCreated, first, nil)
		r.judged("v1", "v1")
		r.canary(first, canary)
		r.givenUp(bad, canary)
	})
	for _, l := range r.loads {
		l.Finish(t)
		l.allDecided(t)
	}
	for _, cpu := range []float64{0.2, 0.05, 0.01} { // throttle just enough to kill the backtest while it runs
		if r.backtest(domain.DigestOf(hosttest.Empty), cpu) {
			return
		}
	}
	t.Error("every backtest was over before its node could be killed")
}

// liveRule is the rule under test and its authors. The authors one and other are in different moderation shards, and
// the canary's share selects exactly one of them.
type liveRule struct {
	t          *testing.T
	c          *Cluster
	name       string
	began      time.Time
	loads      []*Load
	one, other *Load   // both are in loads
	neighbours []*Load // authors in one shard, enough for their failures to trigger a rollback
	chosen     *Load   // one or other, whichever the canary selects
	share      uint32
	shard      int // the chosen author's moderation shard
}

// authors signs up users until two are in different shards and five share a shard. It then finds a canary share that
// selects only one of the two.
func (r *liveRule) authors() {
	ids := map[*Load]domain.ID{}
	shard := func(l *Load) int { return ids[l].Slot().Shard(r.c.shards) }
	perShard := map[int][]*Load{}
	for n := 0; r.other == nil || r.neighbours == nil; n++ {
		l := r.c.NewLoad(fmt.Sprint(r.name, "-", n))
		r.loads = append(r.loads, l)
		ids[l] = r.decision(l, r.c.Nodes()[0]).Author
		s := shard(l)
		if perShard[s] = append(perShard[s], l); len(perShard[s]) == 5 {
			r.neighbours = perShard[s]
		}
		if r.one == nil {
			r.one = l
		} else if r.other == nil && s != shard(r.one) {
			r.other = l
		}
	}
	for r.chosen == nil {
		r.share++
		share := domain.Candidate{Share: r.share}
		switch one, other := share.Chosen(r.name, ids[r.one]), share.Chosen(r.name, ids[r.other]); {
		case one && !other:
			r.chosen = r.one
		case other && !one:
			r.chosen = r.other
		}
	}
	r.shard = shard(r.chosen)
}

// push uploads the next version.
func (r *liveRule) push(module []byte) (digest string) {
	r.t.Helper()
	return r.c.push(r.t, r.c.anyLive(), r.name, module)
}

// set updates the rule through any node, with a time limit that allows for a busy machine.
func (r *liveRule) set(status int, active string, canary map[string]any) {
	r.t.Helper()
	body := map[string]any{"active": active, "canary": canary, "limits": map[string]any{"wallMicroseconds": 500_000}}
	r.c.Operator().must(r.t, r.c.anyLive(), status, http.MethodPut, "/api/rules/"+r.name, body, "If-Match", "*")
}

// now reads the rule through a node.
func (r *liveRule) now(n *Node) Reply {
	r.t.Helper()
	return r.c.Operator().must(r.t, n, http.StatusOK, http.MethodGet, "/api/rules/"+r.name, nil)
}

// decision posts a comment through a node as the load's author, and returns its decision.
func (r *liveRule) decision(l *Load, n *Node) domain.Decision {
	r.t.Helper()
	id := l.decided(r.t, n, 0).Str("id")
	var found struct{ Items []domain.Decision }
	raw := l.user.must(r.t, n, http.StatusOK, http.MethodGet, "/api/decisions?kind=comment&subject="+id, nil).Raw
	if err := json.Unmarshal([]byte(raw), &found); err != nil || len(found.Items) != 1 {
		r.t.Fatalf("%v: %s", err, raw)
	}
	return found.Items[0]
}

// judged posts as both authors through every node, and checks which version of the rule evaluates each author's
// comments in the current generation.
func (r *liveRule) judged(chosen, other string) {
	r.t.Helper()
	g := r.c.ruleSet(r.t, r.c.anyLive()).Generation
	for _, n := range r.c.Nodes() {
		for _, l := range []*Load{r.one, r.other} {
			want := other
			if l == r.chosen {
				want = chosen
			}
			var d domain.Decision
			r.c.until("the shard has the present rules", func() bool {
				d = r.decision(l, n)
				return d.Generation >= g
			})
			own := slices.DeleteFunc(d.Rules, func(o domain.RuleOutcome) bool { return o.Rule != r.name })
			if len(own) != 1 || own[0].Version != want || own[0].FellBack != "" || own[0].Failure != "" {
				r.t.Errorf("%s, through %s: not judged by %s alone: %+v", l.name, n.Name, want, own)
			}
		}
	}
}

// canary adds a canary, and checks that it evaluates the chosen author's comments before and after the shard's leader
// is drained. It then waits for the automatic promotion.
func (r *liveRule) canary(active, digest string) {
	r.t.Helper()
	r.set(http.StatusOK, active, map[string]any{"digest": digest, "share": r.share})
	r.judged("v2", "v1")
	leader := r.c.Leader("moderation", r.shard)
	if err := r.c.Member(http.MethodPost, leader.Name, "/drain"); err != nil {
		r.t.Fatal(err)
	}
	r.c.WaitStatus(2*time.Minute, func(s domain.ClusterStatus) string {
		if g := Group(s, "moderation", r.shard); g.Leader == leader.Name || !g.Serving {
			return fmt.Sprintf("moderation/%d is led by %q", r.shard, g.Leader)
		}
		return ""
	})
	r.judged("v2", "v1")
	if err := r.c.Member(http.MethodPost, leader.Name, "/undrain"); err != nil {
		r.t.Fatal(err)
	}
	r.set(http.StatusOK, active, map[string]any{"digest": digest, "share": r.share, "auto": true, "minJudged": 12,
		"minSeconds": 1})
	r.c.until("the canary is promoted", func() bool {
		r.other.decided(r.t, r.c.anyLive(), 0) // the background load posts only as r.one
		return r.now(r.c.anyLive()).Str("active") == digest
	})
}

// givenUp activates a version that always fails. It checks that every node rolls back to the previous version, and that
// a ticket is opened for the operators.
func (r *liveRule) givenUp(bad, good string) {
	r.t.Helper()
	r.set(http.StatusOK, bad, nil)
	for _, l := range r.neighbours {
		l.decided(r.t, r.c.anyLive(), 0)
	}
	for _, n := range r.c.Nodes() {
		r.c.until("the version is given up", func() bool { return r.now(n).Str("active") == good })
	}
	r.c.WaitStatus(2*time.Minute, haveRules(r.c.ruleSet(r.t, r.c.anyLive()).Generation))
	r.judged("v2", "v2")
	r.c.until("operators find a ticket", func() bool {
		var open struct{ Items []domain.Ticket }
		raw := r.c.Operator().must(r.t, r.c.anyLive(), http.StatusOK, http.MethodGet,
			"/api/tickets?kind=rule&state=open", nil).Raw
		if err := json.Unmarshal([]byte(raw), &open); err != nil {
			r.t.Fatalf("%v: %s", err, raw)
		}
		return len(open.Items) == 1 && open.Items[0].Rule == r.name
	})
}

// backtest starts a backtest of all comments, limited to a fraction of a core. It kills the control leader, which runs
// the backtest, and checks that another node completes it. It returns false if the backtest finished before the kill.
func (r *liveRule) backtest(d domain.Digest, cpu float64) (killed bool) {
	r.t.Helper()
	c, op := r.c, r.c.Operator()
	runner := c.Leader("control", 0)
	ask := map[string]any{"rule": r.name, "digest": d, "from": r.began, "kinds": []string{"comment"}, "cpu": cpu}
	id := op.must(r.t, runner, http.StatusCreated, http.MethodPost, "/api/backtests", ask).Str("id")
	var b struct {
		State       domain.BacktestState
		Done, Total int
		Report      struct{ Judged, Missing, Unseen int }
	}
	read := func(n *Node) domain.BacktestState {
		raw := op.must(r.t, n, http.StatusOK, http.MethodGet, "/api/backtests/"+id, nil).Raw
		if err := json.Unmarshal([]byte(raw), &b); err != nil {
			r.t.Fatalf("%v: %s", err, raw)
		}
		return b.State
	}
	c.until("the backtest is under way", func() bool { return read(runner).Ended() || b.Done > 0 })
	if b.State.Ended() {
		return false
	}
	runner.Kill()
	killed = read(c.anyLive()) == domain.BacktestRunning // the killed node had not finished it
	at := b.Done
	c.until("the backtest is done", func() bool { return read(c.anyLive()).Ended() })
	written := 0
	for _, l := range r.loads {
		written += l.Acked()
	}
	if b.State != domain.BacktestDone || b.Done != b.Total || b.Report.Judged != written ||
		b.Report.Missing+b.Report.Unseen > 0 {
		r.t.Errorf("of %d comments: %+v", written, b)
	}
	r.t.Logf("a backtest of %d comments was killed after %d at the least", written, at)
	runner.Start()
	runner.WaitReady()
	c.WaitSettled()
	return killed
}
