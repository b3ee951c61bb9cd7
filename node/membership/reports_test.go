package membership

import (
	"reflect"
	"testing"
	"time"

	"ticketing/domain"
)

// TestReports: who was heard of lately is alive; who was not is dead only once this node has listened for long enough.
func TestReports(t *testing.T) {
	now := time.UnixMilli(1_700_000_000_000)
	r := Reports{now: func() time.Time { return now }}
	r.Add(domain.NodeReport{Node: "n2"})
	if _, known := r.Alive("n2"); known {
		t.Error("a node that does not lead control knows nothing")
	}
	r.Lead(true)
	r.Add(domain.NodeReport{Node: "n2"})
	if alive, known := r.Alive("n2"); !alive || !known {
		t.Error("n2 has just reported")
	}
	if _, known := r.Alive("n3"); known {
		t.Error("n3 may report in a moment")
	}
	if _, ok := r.Fresh(); ok {
		t.Error("a new leader plans before it has heard of all")
	}
	now = now.Add(aliveFor + time.Millisecond)
	if alive, known := r.Alive("n2"); alive || !known {
		t.Error("n2 is silent")
	}
	if live, ok := r.Fresh(); len(live) != 0 || !ok {
		t.Errorf("%v, %v", live, ok)
	}
	r.Lead(true) // still: nothing is forgotten
	if _, ok := r.Fresh(); !ok {
		t.Error("leading on is not leading anew")
	}
	r.Lead(false)
	if _, known := r.Alive("n3"); known {
		t.Error("it does not lead any more")
	}

	r.all = func() []string { return []string{"n1", "n2"} }
	r.Lead(true)
	r.Add(domain.NodeReport{Node: "n1"})
	if _, ok := r.Fresh(); ok {
		t.Error("n2 has not reported yet")
	}
	r.Add(domain.NodeReport{Node: "n2"})
	if _, ok := r.Fresh(); !ok {
		t.Error("all have reported: there is nothing to wait for")
	}
}

// Whoever leads next knows why a node fell silent, although it has never heard the node itself.
func TestLastWords(t *testing.T) {
	now := time.UnixMilli(1_700_000_000_000).UTC()
	clock := func() time.Time { return now }
	before, next := Reports{now: clock}, Reports{now: clock}
	before.Lead(true)
	before.Add(domain.NodeReport{Node: "n2", Incarnation: 7, DiskError: "syncing a log"})
	next.RememberDiskFailures(before.DiskFailures())
	before.Lead(false)
	next.Lead(true)
	if h := next.Latest()["n2"]; h.Alive || h.At != now || h.Report.DiskError != "syncing a log" ||
		h.Report.Incarnation != 7 {
		t.Errorf("%+v", h)
	}
	if _, ok := next.Fresh(); ok {
		t.Error("words of others are no report")
	}
	next.Add(domain.NodeReport{Node: "n2", Incarnation: 7})
	if h := next.Latest()["n2"]; !h.Alive || h.Report.DiskError != "" || len(next.DiskFailures()) != 0 {
		t.Errorf("it is well again: %+v", h)
	}
}

func TestLocalImagesOutlastTheControlLeader(t *testing.T) {
	clock := func() time.Time { return time.UnixMilli(1_700_000_000_000) }
	before, next := Reports{now: clock}, Reports{now: clock}
	before.Lead(true)
	before.Add(domain.NodeReport{Node: "n1", Incarnation: 7, Settings: domain.SettingsReport{LocalImages: true}})
	next.RememberDiskFailures(before.DiskFailures())
	next.Lead(true)
	if h := next.Latest()["n1"]; h.Alive || !h.Report.Settings.LocalImages || h.Report.Incarnation != 7 {
		t.Errorf("%+v", h)
	}
}

// TestAmend: what a leader answers to a change of its group counts as reported by its node, and only if that has reported the group.
func TestAmend(t *testing.T) {
	r := Reports{now: time.Now, all: func() []string { return []string{"n1"} }}
	r.Lead(true)
	before := domain.GroupReport{Service: "posts", Shard: 1, ID: "n1", Last: 3}
	r.Add(domain.NodeReport{Node: "n1", Groups: []domain.GroupReport{{Service: "posts", ID: "n1"}, before}})
	was, _ := r.Fresh()
	after := before
	after.Last, after.Members = 4, []domain.GroupMember{{ID: "n1", Node: "n1", Voter: true}, {ID: "n4.9", Node: "n4"}}
	r.Amend("n1", after)
	r.Amend("n2", after)
	r.Amend("n1", domain.GroupReport{Service: "posts", Shard: 1, ID: "n1.7", Last: 9})
	now, _ := r.Fresh()
	if groups := now["n1"].Groups; len(now) != 1 || len(groups) != 2 || groups[0].Last != 0 || !reflect.DeepEqual(groups[1], after) {
		t.Errorf("%+v", now)
	}
	if !reflect.DeepEqual(was["n1"].Groups[1], before) {
		t.Error("a report that somebody reads has changed")
	}
}
