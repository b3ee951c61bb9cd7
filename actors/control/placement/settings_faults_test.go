package placement

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
)

// A settingsNode describes a node's report. Its settings are written like [domain.Fingerprints].
type settingsNode struct {
	shared                    domain.Fingerprints
	uptime                    time.Duration // default: a day
	joined, old, dead, images bool
}

// settingsStatus returns the status of the nodes n1, n2 and so on, without the faults about stopped nodes.
func settingsStatus(nodes ...settingsNode) domain.ClusterStatus {
	now := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	var m domain.ClusterMap
	heard := map[string]ReceivedReport{}
	for i, n := range nodes {
		if n.uptime == 0 {
			n.uptime = 24 * time.Hour
		}
		r := domain.NodeReport{
			Node:        fmt.Sprint("n", i+1),
			Incarnation: 1,
			Ready:       true,
			Clock:       now,
			StartedAt:   now.Add(-n.uptime),
			Settings:    domain.SettingsReport{Known: !n.old, Shared: n.shared, Joined: n.joined, LocalImages: n.images},
		}
		m.Members = append(m.Members, domain.Member{Node: r.Node, Incarnation: 1, State: domain.MemberUp})
		heard[r.Node] = ReceivedReport{Report: r, At: now, Alive: !n.dead}
	}

	s := Status(m, heard, time.Hour)
	s.Faults = slices.DeleteFunc(s.Faults, func(f string) bool { return strings.Contains(f, "unreachable") })
	return s
}

func TestDifferingSettingsAreNamed(t *testing.T) {
	s := settingsStatus(
		settingsNode{shared: "hosts=11111111 smtp.url=aaaaaaaa backup.to=cccccccc backup.keep=dddddddd"},
		settingsNode{shared: "hosts=11111111 smtp.url=aaaaaaaa"},
		settingsNode{shared: "hosts=11111111 smtp.url=bbbbbbbb"},
		settingsNode{shared: "hosts=11111111"},
	)

	const advice = ". Give all nodes the same settings, and restart those that you change."
	want := []string{
		"Nodes differ in backup.keep, backup.to: set on n1; not set on n2, n3, n4" + advice,
		"Nodes differ in smtp.url: one value on n1, n2; another value on n3; not set on n4" + advice,
	}
	if !slices.Equal(s.Warnings, want) {
		t.Errorf("got %q", s.Warnings)
	}
}

func TestWhenSettingsAreAProblem(t *testing.T) {
	const (
		backups = "backup.to=cccccccc"
		bucket  = "s3.bucket=dddddddd"
	)
	for _, tc := range []struct {
		name                      string
		nodes                     []settingsNode
		faults, warnings, notices int
	}{
		{"equal", []settingsNode{{shared: backups}, {shared: backups}}, 0, 0, 0},
		{"an earlier release", []settingsNode{{old: true}, {shared: backups}}, 0, 0, 0},
		{"only earlier releases", []settingsNode{{old: true}, {old: true}}, 0, 0, 0},
		{"a stopped node", []settingsNode{{dead: true}, {shared: backups}}, 0, 0, 0},
		{"a rolling change", []settingsNode{{shared: backups, uptime: time.Minute}, {joined: true}}, 0, 0, 1},
		{"a slow rolling change", []settingsNode{
			{shared: backups, uptime: 50 * time.Minute},
			{shared: backups, uptime: 25 * time.Minute},
			{},
		}, 0, 0, 1},
		{"an abandoned change", []settingsNode{{shared: backups, uptime: 31 * time.Minute}, {}}, 0, 1, 0},
		{"a clock that was set back", []settingsNode{{shared: backups, uptime: -9 * time.Hour}, {}}, 0, 1, 0},
		{"a new node after a conversion", []settingsNode{
			{shared: backups, uptime: time.Minute},
			{joined: true, uptime: time.Second},
		}, 0, 1, 0},
		{"images without a bucket", []settingsNode{{images: true, uptime: time.Second}, {}}, 0, 1, 0},
		{"images on a stopped node", []settingsNode{{images: true, dead: true}, {}}, 0, 1, 0},
		{"images that move", []settingsNode{{images: true, shared: bucket}, {shared: bucket}}, 1, 0, 0},
	} {
		s := settingsStatus(tc.nodes...)
		if len(s.Faults) != tc.faults || len(s.Warnings) != tc.warnings || len(s.Notices) != tc.notices {
			t.Errorf("%s: faults %q, warnings %q, notices %q", tc.name, s.Faults, s.Warnings, s.Notices)
		}
	}
}
