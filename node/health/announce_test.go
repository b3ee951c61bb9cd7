package health

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
)

func (w *world) wantText(parts ...string) {
	w.t.Helper()
	for _, part := range parts {
		if !strings.Contains(w.text, part) {
			w.t.Fatalf("%q lacks %q", w.text, part)
		}
	}
}

// backupLeader starts a leader that makes backups.
func (w *world) backupLeader() *Monitor {
	m := w.leader()
	m.BackupTarget = "here"
	m.BackupEvery = day
	return m
}

func (w *world) backupSucceeds() {
	w.record.Backup = control.BackupRecord{Target: "here", Last: control.StoredBackup{At: w.now}}
}

func (w *world) backupFails() {
	w.record.Backup.Attempts++
	w.record.Backup.Error = "SECRET"
}

func TestProblemIsRepeatedWeeklyUntilTheAllClear(t *testing.T) {
	w := newWorld(t)
	w.backupSucceeds()
	w.backupFails()
	w.backupFails()
	w.run(w.backupLeader(), time.Minute, "chat: backup")

	for _, age := range []string{"7 days", "14 days"} {
		w.now = w.now.Add(6 * day)
		w.run(w.backupLeader(), time.Minute)
		w.now = w.now.Add(day)
		w.run(w.backupLeader(), time.Minute, "chat: backup")
		w.wantText("The last backup failed.", age+" old", "weekly reminder")
	}

	w.backupSucceeds()
	w.run(w.backupLeader(), time.Hour, "chat: backup solved")
	w.run(w.backupLeader(), time.Hour)
}

func TestBackupIsAnnouncedOnlyAfterItsRetryFails(t *testing.T) {
	w := newWorld(t)
	m := w.backupLeader()
	w.backupSucceeds()
	w.backupFails()
	w.run(m, time.Minute)
	w.record.Backup.Attempts++
	w.record.Backup.Unfinished = true
	w.run(m, time.Hour)

	w.backupSucceeds()
	w.record.Backup.Last.Warning = "An old backup could not be deleted."
	w.run(m, time.Minute, "chat: backup")
	w.backupFails()
	w.run(m, time.Minute)
	w.backupFails()
	w.run(m, time.Minute, "chat: backup")
	w.wantText("The last backup failed.")
}

func TestBackupHasTimeToRunAfterClockSetBack(t *testing.T) {
	w := newWorld(t)
	m := w.backupLeader()
	w.backupSucceeds()
	w.now = w.now.Add(-2 * day)
	w.run(m, time.Hour)
	w.run(m, backupPatience, "chat: backup")
}

func TestQueuedMessageIsNotDelivered(t *testing.T) {
	w := newWorld(t)
	w.chatDown = true
	w.emailErr = domain.Errorf(domain.Unavailable, "The quota is used up.")
	w.status.Nodes[0].DiskFree = 0
	m := w.leader()
	w.run(m, 3*time.Hour)
	if len(w.record.Announced.Problems) > 0 || w.emails > 10 {
		t.Fatalf("%+v after %d emails", w.record.Announced, w.emails)
	}

	w.emailErr = nil
	w.run(m, 2*time.Hour, "email")
	w.status.Nodes[0].DiskFree = 5 << 30
	w.run(m, 3*time.Hour, "email solved")
}

func TestAllClearFollowsAnAlertThatWasStillQueued(t *testing.T) {
	w := newWorld(t)
	m := w.leader()
	w.status.Nodes[0].DiskFree = 0
	w.run(m, time.Second, "chat: disk")
	w.status.Nodes[0].DiskFree = 5 << 30
	w.run(m, 3*time.Hour, "chat: disk solved")
}

func TestUnwritableRecordRepeatsNoEmail(t *testing.T) {
	w := newWorld(t)
	w.hasChat = false
	w.status.Nodes[0].DiskFull = true
	m := w.leader()
	for range 5 {
		w.loseNext = true
		m.step(t.Context())
	}
	w.run(m, time.Minute, "email")
	w.run(w.leader(), time.Minute)
}

func TestAnnouncementOfAnEarlierReleaseIsRepeated(t *testing.T) {
	w := newWorld(t)
	w.status.Nodes[0].DiskFree = 0
	w.record.Announced = control.Announcements{Version: 3, Problems: []string{"disk/n1"}}
	w.run(w.leader(), time.Hour, "chat: disk")
}

func TestClockThatWasAheadSilencesNothing(t *testing.T) {
	w := newWorld(t)
	w.now = w.now.AddDate(1, 0, 0)
	m := w.leader()
	m.EmailSent()
	w.status.Nodes[0].DiskFree = 0
	w.status.Faults = []string{"Node n2 is unreachable."}
	w.run(m, time.Minute, "chat: disk")

	w.now = w.now.AddDate(-1, 0, 0)
	w.smtp = errors.New("connection refused")
	w.run(m, time.Minute, "chat: disk", "chat: email")
	w.run(m, time.Hour, "chat: cluster")
}

func TestFailedLoginsStayBelowTheBans(t *testing.T) {
	for _, tc := range []struct {
		reply       string
		period      time.Duration
		least, most int
	}{
		{"535 5.7.8 Authentication failed", 7 * day, 5, 5},
		{"454 4.7.0 Try again later", day, 24, 40},
	} {
		w := newWorld(t)
		failure := errors.New("SMTP AUTH failed: " + tc.reply)
		logins := 0
		nodes := []*Monitor{w.leader(), w.leader(), w.leader()}
		for _, m := range nodes { // at the same moment, so none knows of the others
			m.ProbeMail = func(context.Context) error {
				logins++
				return failure
			}
			logins++
			m.EmailFailed(failure.Error(), true)
		}

		for end := w.now.Add(tc.period); w.now.Before(end); w.now = w.now.Add(time.Minute) {
			leader := nodes[w.now.Hour()%len(nodes)]
			leader.probeMail(t.Context())
			leader.storeEmailResult(t.Context())
			if !leader.LoginsPaused() {
				t.Fatalf("%s: emails may log in", tc.reply)
			}
		}
		if logins < tc.least || logins > tc.most {
			t.Errorf("%s: %d failed logins", tc.reply, logins)
		}

		w.run(w.leader(), time.Second)
		if nodes[1].LoginsPaused() {
			t.Errorf("%s: a restart with the right password does not end the pause", tc.reply)
		}
	}
}

func TestRefusedLoginIsAnnouncedOnlyOnceConfirmed(t *testing.T) {
	w := newWorld(t)
	m := w.leader()
	refusal := errors.New("SMTP AUTH failed: 535 wrong password")
	m.EmailFailed(refusal.Error(), true)
	w.run(m, time.Hour)

	w.smtp = refusal
	w.run(m, 26*time.Minute, "chat: email")
	w.wantText("paused", "test email resumes")
	w.smtp = nil
	w.now = w.now.Add(refusedLoginDelay)
	w.run(m, time.Minute, "chat: email solved")
}

func TestNoAllClearByEmailWithoutAnAlert(t *testing.T) {
	w := newWorld(t)
	w.chatDown = true
	m := w.leader()
	m.EmailFailed("554 refused", false)
	w.run(m, time.Hour)
	w.status.Nodes[0].DiskFree = 0
	w.run(m, time.Second)

	m.EmailSent()
	w.status.Nodes[0].DiskFree = 5 << 30
	w.run(m, time.Minute)
	w.run(w.leader(), 3*time.Hour)
	if left := w.record.Announced.Problems; len(left) > 0 {
		t.Errorf("%q are still announced", left)
	}
}
