package control_test

import (
	"context"
	"reflect"
	"strings"
	"testing"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/runtime/shard"
)

var posts = domain.ServiceShards{Service: "posts", Shards: 2}

// refused fails unless an error is of a kind and says something.
func refused(t *testing.T, err error, kind domain.Kind, says string) {
	t.Helper()
	if domain.KindOf(err) != kind || !strings.Contains(err.Error(), says) {
		t.Errorf("%v, want %v: …%s…", err, kind, says)
	}
}

func TestFoundOnce(t *testing.T) {
	c, a := open(t)
	ctx := t.Context()
	_, err := c.Map(ctx)
	refused(t, err, domain.NotFound, "not been initialized")
	_, err = c.Join(ctx, joining("n2", "t"))
	refused(t, err, domain.NotFound, "not been initialized")
	bad := founding(3, posts)
	bad.Node, bad.Services = "N 1", bad.Services[1:]
	refused(t, c.Found(ctx, bad), domain.Invalid, "control")
	for range 2 {
		must(t, c.Found(ctx, founding(3, posts)))
	}
	m := mapOf(t, c)
	if m.Version != 1 || m.Cluster != "c" || m.Replication != 3 || m.Shards != 4 || m.Next != 2 || len(m.Members) != 1 ||
		len(m.Placements) != 3 {
		t.Fatalf("%+v", m)
	}
	if n := m.Member("n1"); n == nil || n.State != domain.MemberUp || n.Incarnation != 1 || n.Address != "n1:1" ||
		n.JoinedAt.IsZero() {
		t.Errorf("%+v", n)
	}
	want := []domain.ReplicaPlace{{Node: "n1", ID: "n1", Stage: domain.StageVoter}}
	if p := m.Placement("posts", 1); p == nil || !reflect.DeepEqual(p.Replicas, want) {
		t.Errorf("%+v", p)
	}
	other := founding(3, posts)
	other.Cluster = "d"
	refused(t, c.Found(ctx, other), domain.Conflict, "this is cluster c")
	// A replica reads the same, and was told.
	var local domain.ClusterMap
	must(t, a.Read(func(v *shard.View) error { local, _ = control.ReadMap(v); return nil }))
	if !reflect.DeepEqual(local, m) {
		t.Errorf("read from the replica:\n%+v, want\n%+v", local, m)
	}
	evs, _, err := a.Feed().Poll(ctx, shard.Consumer{Service: "node"}, shard.Cursor{Epoch: 1}, 0, time.Second)
	must(t, err)
	if len(evs) != 1 || evs[0].Type != domain.EvClusterChanged || evs[0].Data.(*domain.ClusterChanged).Version != 1 {
		t.Errorf("%+v", evs)
	}
}

func TestJoin(t *testing.T) {
	c, _ := founded(t, 3, posts)
	ctx := t.Context()
	first := joining("n2", "token-2")
	first.Meta = domain.Meta{ID: domain.DerivedCommandID("join", []byte("n2")), At: began}
	j, err := c.Join(ctx, first)
	must(t, err)
	if j.Incarnation != 2 || j.Control != "n2.3" || j.Map.Version != 2 || j.Map.Member("n2") == nil {
		t.Errorf("%+v", j)
	}
	if got := j.Map.Placement(control.Name, 0).Replica("n2.3"); got == nil || got.Stage != domain.StageAdding {
		t.Errorf("%+v", got)
	}
	again, err := c.Join(ctx, first)
	if err != nil || !reflect.DeepEqual(again, j) {
		t.Errorf("the same request again: %+v, %v", again, err)
	}
	for name, tc := range map[string]struct {
		join func(*domain.JoinCluster)
		kind domain.Kind
		says string
	}{
		"no token": {func(j *domain.JoinCluster) { j.Token = "" }, domain.Forbidden, "needs a join token"},
		"a used token": {func(j *domain.JoinCluster) { j.Token = "token-2" }, domain.Forbidden,
			"was already used by n2 on 2023-11-14"},
		"other shards": {func(j *domain.JoinCluster) { j.Shards = 8 }, domain.Conflict,
			"has 4 shards, but n3 is configured with 8"},
		"an old format": {func(j *domain.JoinCluster) { j.Formats = domain.Formats{} }, domain.Conflict,
			"uses format 1"},
		"a newer format": {func(j *domain.JoinCluster) { j.Formats = domain.Formats{Oldest: 2, Newest: 3} },
			domain.Conflict, "formats 2 to 3"},
		"another's place": {func(j *domain.JoinCluster) { j.Address = "n2:1" }, domain.Conflict, "in use by node n2"},
		"a bad name":      {func(j *domain.JoinCluster) { j.Node = "n3.4" }, domain.Invalid, "start with a letter"},
		"no address":      {func(j *domain.JoinCluster) { j.Address = "" }, domain.Invalid, "address"},
		"already running": {func(j *domain.JoinCluster) { j.Node, j.Address, j.Alive = "n2", "n2:2", true },
			domain.Conflict, "already running at n2:1"},
	} {
		t.Run(name, func(t *testing.T) {
			j := joining("n3", "token-3")
			tc.join(&j)
			_, err := c.Join(ctx, j)
			refused(t, err, tc.kind, tc.says)
		})
	}
	if m := mapOf(t, c); m.Version != 2 || m.Next != 4 {
		t.Errorf("refusals changed the map: %+v", m)
	}
	ok := joining("n3", "token-3")
	ok.Shards = 4
	_, err = c.Join(ctx, ok)
	must(t, err)
}

// A member with an empty disk comes back by its name, as somebody else: nothing of its old replicas counts any longer.
func TestLostDisk(t *testing.T) {
	c, _ := founded(t, 3, posts)
	ctx := t.Context()
	old, err := c.Join(ctx, joining("n2", "token"))
	must(t, err)
	stage(t, c, control.Name, 0, old.Control, domain.StageAdding, domain.StageVoter)
	r, err := c.Assign(ctx, domain.AssignReplica{Service: "posts", Shard: 1, Node: "n2"})
	must(t, err)
	stage(t, c, "posts", 1, r.ID, domain.StageAdding, domain.StageVoter)

	for _, token := range []string{"", "token"} { // its own token is as good as none
		j, err := c.Join(ctx, joining("n2", token))
		must(t, err)
		if j.Incarnation <= old.Incarnation || j.Control == old.Control {
			t.Errorf("came back as %+v", j)
		}
		for _, id := range []string{old.Control, r.ID} {
			for _, p := range j.Map.Placements {
				if place := p.Replica(id); place != nil && place.Stage != domain.StageLeaving {
					t.Errorf("%+v is still counted on", place)
				}
			}
		}
		if place := j.Map.Placement(control.Name, 0).Replica(j.Control); place == nil ||
			place.Stage != domain.StageAdding {
			t.Errorf("%+v", place)
		}
		old = j
	}
	_, err = c.Join(ctx, joining("n1", ""))
	refused(t, err, domain.Conflict, "the only copy of")
	stale := domain.AnnounceMember{Node: "n2", Incarnation: 2, Address: "n2:9",
		Formats: domain.Formats{Oldest: 1, Newest: 1}}
	refused(t, c.Announce(ctx, stale), domain.Conflict, "has since rejoined")
}

func TestAnnounce(t *testing.T) {
	c, _ := founded(t, 3)
	ctx := t.Context()
	_, err := c.Join(ctx, joining("n2", "token"))
	must(t, err)
	say := func(node, address string) error {
		return c.Announce(ctx, domain.AnnounceMember{Node: node, Incarnation: 2, Address: address, Version: "v2",
			Formats: domain.Formats{Oldest: 1, Newest: 2}})
	}
	must(t, say("n2", "elsewhere:1"))
	m := mapOf(t, c)
	if n := m.Member("n2"); n.Address != "elsewhere:1" || n.Version != "v2" || n.Formats.Newest != 2 ||
		n.Incarnation != 2 {
		t.Errorf("%+v", n)
	}
	must(t, say("n2", "elsewhere:1"))
	if again := mapOf(t, c); again.Version != m.Version {
		t.Error("saying the same again is a change")
	}
	refused(t, say("n2", "n1:1"), domain.Conflict, "in use by node n1")
	refused(t, say("n3", "n3:1"), domain.Forbidden, "not a member")
	bad := domain.AnnounceMember{Node: "n2", Incarnation: 2, Address: "x:1",
		Formats: domain.Formats{Oldest: 2, Newest: 2}}
	refused(t, c.Announce(ctx, bad), domain.Conflict, "uses format 1")
}

func TestTokensAreForgottenAfterAYear(t *testing.T) {
	c, _ := founded(t, 3)
	join := func(node, token string, at time.Time) error {
		j := joining(node, token)
		j.At = at
		_, err := c.Join(t.Context(), j)
		return err
	}
	must(t, join("n2", "token", began))
	must(t, join("n3", "other", began.Add(364*24*time.Hour)))
	refused(t, join("n4", "token", began.Add(364*24*time.Hour)), domain.Forbidden, "was already used by n2")
	must(t, join("n4", "third", began.Add(366*24*time.Hour)))
	must(t, join("n5", "token", began.Add(366*24*time.Hour)))
}

func set(c control.Client, ctx context.Context, node string, to domain.MemberState) error {
	return c.SetMember(ctx, domain.SetMember{By: operator, Node: node, State: to})
}

func TestMemberStates(t *testing.T) {
	const up, draining, leaving, removed = domain.MemberUp, domain.MemberDraining, domain.MemberLeaving,
		domain.MemberRemoved
	c, _ := founded(t, 3)
	ctx := t.Context()
	refused(t, set(c, ctx, "n1", leaving), domain.Conflict, "the last node")
	_, err := c.Join(ctx, joining("n2", "token"))
	must(t, err)
	for _, to := range []domain.MemberState{draining, up, draining, leaving, up, leaving} {
		must(t, set(c, ctx, "n2", to))
		if m := mapOf(t, c); m.Member("n2").State != to {
			t.Fatalf("%v, want %v", m.Member("n2").State, to)
		}
	}
	before := mapOf(t, c).Version
	must(t, set(c, ctx, "n2", leaving))
	if mapOf(t, c).Version != before {
		t.Error("nothing new is a change")
	}
	refused(t, set(c, ctx, "n2", draining), domain.Conflict, "already being drained")
	refused(t, set(c, ctx, "n2", 0), domain.BadRequest, "")
	refused(t, set(c, ctx, "n2", 9), domain.BadRequest, "")
	refused(t, set(c, ctx, "n9", draining), domain.NotFound, "not found in this cluster")
	refused(t, c.SetMember(ctx, domain.SetMember{Node: "n2", State: up}), domain.Forbidden, "operator")
	refused(t, c.SetMember(ctx, domain.SetMember{By: operator, Node: "n2", State: removed, Alive: true}),
		domain.Conflict, "is still running")
	_, err = c.Join(ctx, joining("n2", "token"))
	refused(t, err, domain.Conflict, "is leaving")
	must(t, set(c, ctx, "n2", removed))
	refused(t, set(c, ctx, "n2", up), domain.Conflict, "must join the cluster again")
	_, err = c.Join(ctx, joining("n2", "fresh"))
	refused(t, err, domain.Conflict, "still being removed")
}

func TestRemovedAndForgotten(t *testing.T) {
	c, _ := founded(t, 3, posts)
	ctx := t.Context()
	j, err := c.Join(ctx, joining("n2", "token"))
	must(t, err)
	finish := func() error {
		return c.FinishMember(ctx, domain.FinishMember{Node: "n2", Incarnation: j.Incarnation})
	}
	refused(t, finish(), domain.Conflict, "is not being removed")
	refused(t, set(c, ctx, "n1", domain.MemberRemoved), domain.Conflict, "the only copy of")
	must(t, set(c, ctx, "n2", domain.MemberRemoved))
	refused(t, finish(), domain.Conflict, "still has a replica of control")
	drop := domain.DropReplica{Service: control.Name, ID: j.Control}
	refused(t, c.Drop(ctx, drop), domain.Conflict, "and is not being removed")
	stage(t, c, control.Name, 0, j.Control, domain.StageAdding, domain.StageLeaving)
	for range 2 {
		must(t, c.Drop(ctx, drop))
	}
	must(t, c.FinishMember(ctx, domain.FinishMember{Node: "n2", Incarnation: 99}))
	if m := mapOf(t, c); m.Member("n2") == nil {
		t.Error("another incarnation's end is this one's")
	}
	for range 2 {
		must(t, finish())
	}
	if m := mapOf(t, c); m.Member("n2") != nil || len(m.Placement(control.Name, 0).Replicas) != 1 {
		t.Errorf("%+v", m)
	}
	_, err = c.Join(ctx, joining("n2", ""))
	refused(t, err, domain.Forbidden, "was removed from this cluster")
	_, err = c.Join(ctx, joining("n2", "token"))
	refused(t, err, domain.Forbidden, "was already used by n2")
	back, err := c.Join(ctx, joining("n2", "fresh"))
	if err != nil || back.Incarnation == j.Incarnation || back.Control == j.Control {
		t.Errorf("came back as %+v, %v", back, err)
	}
}

func stage(t testing.TB, c control.Client, service string, shard int, id string, from, to domain.ReplicaStage) {
	t.Helper()
	must(t, c.Stage(t.Context(), domain.StageReplica{Service: service, Shard: shard, ID: id, From: from, To: to}))
}

func TestReplicas(t *testing.T) {
	const adding, learner, voter, leaving = domain.StageAdding, domain.StageLearner, domain.StageVoter,
		domain.StageLeaving
	c, _ := founded(t, 3, posts)
	ctx := t.Context()
	for _, n := range []string{"n2", "n3"} {
		_, err := c.Join(ctx, joining(n, n))
		must(t, err)
	}
	assign := func(service string, shard int, node string) (domain.ReplicaPlace, error) {
		return c.Assign(ctx, domain.AssignReplica{Service: service, Shard: shard, Node: node})
	}
	move := func(id string, from, to domain.ReplicaStage) error {
		return c.Stage(ctx, domain.StageReplica{Service: "posts", Shard: 1, ID: id, From: from, To: to})
	}
	r, err := assign("posts", 1, "n2")
	if err != nil || r != (domain.ReplicaPlace{Node: "n2", ID: "n2.6", Stage: adding}) {
		t.Fatalf("%+v, %v", r, err)
	}
	_, err = assign("posts", 1, "n2")
	refused(t, err, domain.Conflict, "already")
	_, err = assign("posts", 1, "n3")
	refused(t, err, domain.Conflict, "Only one replica can be added")
	_, err = assign("posts", 2, "n3")
	refused(t, err, domain.NotFound, "no shard 2")
	_, err = assign("posts", -1, "n3")
	refused(t, err, domain.NotFound, "no shard -1")
	refused(t, move("n9.9", adding, learner), domain.NotFound, "no replica n9.9")
	refused(t, move(r.ID, learner, voter), domain.Conflict, "is in stage adding, not learner")
	refused(t, move(r.ID, adding, 9), domain.BadRequest, "")
	for range 2 {
		must(t, move(r.ID, adding, learner))
	}
	refused(t, move("n1", voter, leaving), domain.Conflict, "the only voter")
	must(t, move(r.ID, learner, voter))
	refused(t, move(r.ID, voter, adding), domain.BadRequest, "cannot change from stage")
	must(t, set(c, ctx, "n3", domain.MemberDraining))
	_, err = assign("posts", 1, "n3")
	refused(t, err, domain.Conflict, "is not up")
	must(t, move("n1", voter, leaving))
	refused(t, move(r.ID, voter, leaving), domain.Conflict, "the only voter")
	must(t, c.Drop(ctx, domain.DropReplica{Service: "posts", Shard: 1, ID: "n1"}))
	// The number is gone with the replica.
	must(t, set(c, ctx, "n3", domain.MemberUp))
	for want := uint64(7); want < 10; want++ {
		r, err := assign("posts", 1, "n3")
		if err != nil || r.ID != domain.ReplicaID("n3", want) {
			t.Fatalf("%+v, %v, want the number %d", r, err, want)
		}
		must(t, move(r.ID, adding, leaving))
		must(t, c.Drop(ctx, domain.DropReplica{Service: "posts", Shard: 1, ID: r.ID}))
	}
}
