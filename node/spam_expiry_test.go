package node

import (
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/control"
	"ticketing/domain"
)

func TestSpamRetentionIsOffAfterAnUpgrade(t *testing.T) {
	t.Parallel()
	n := openReleasedData(t, unpackReleasedData(t, "c03cc67-alone"))
	if s, err := n.control.ExpirySchedule(t.Context()); err != nil || s.Period != 0 {
		t.Errorf("an upgraded server has the period %v: %v", s.Period, err)
	}
}

func TestSpamExpirySurvivesAFailoverButNotARestore(t *testing.T) {
	t.Parallel()
	ctx := t.Context()
	nodes := three(t)
	leader := max(slices.IndexFunc(nodes, (*Node).leadsControl), 0)
	n := nodes[leader]
	const email = "gus@guest.invalid"
	guest, _ := n.users.UserID(ctx, email, time.Now())
	if _, err := n.users.SignUp(ctx, domain.SignUp{ID: guest, Email: email, Name: "Gus", Guest: true}); err != nil {
		t.Fatal(err)
	}

	var last control.ChangeExpiry
	pass := func(days time.Duration) {
		eventually(t, "the clock advances", func() bool {
			more, stepErr := n.spamExpiry.Step(ctx)
			s, err := n.control.ExpirySchedule(ctx)
			if more || stepErr != nil || err != nil || s.Empty {
				return false
			}
			last = control.ChangeExpiry{Version: s.Clock.Version, Elapsed: days * 24 * time.Hour}
			_, err = n.control.ChangeExpiry(ctx, last)
			return err == nil
		})
	}
	pass(166)
	if _, err := n.control.ChangeExpiry(ctx, last); domain.KindOf(err) != domain.Precondition {
		t.Errorf("counting the same time twice: %v", err)
	}
	path := filepath.Join(t.TempDir(), "b.tar.zst")
	newVisitor(t, n, nil).backup(path, "")

	closeNode(t, n)
	n = nodes[(leader+1)%len(nodes)]
	pass(14)
	eventually(t, "the guest is deleted", func() bool {
		_, err := n.spamExpiry.Step(ctx)
		u, _ := n.users.User(ctx, guest)
		return err == nil && u.Removed
	})

	fs := vfs.NewMem()
	if _, err := Restore(ctx, smallConfig(0), path, Restoration{}, quietOptions(t, fs)); err != nil {
		t.Fatal(err)
	}
	s, err := openShards(t, fs, 0).control.ExpirySchedule(ctx)
	if err != nil || s.Period == 0 || s.Clock.Reading > time.Hour {
		t.Errorf("the schedule after a restore: %+v, %v", s, err)
	}
}
