package health

import (
	"errors"
	"io/fs"
	"os"
	"strings"
	"syscall"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
)

const (
	// backupPatience is how long a backup may be late, which leaves it time to run.
	backupPatience = 6 * time.Hour
	// maxInterruptions is the number of attempts that may end without a result, as they do in a restart or a crash.
	maxInterruptions = 3
)

// backupRecord returns the state of the backups, which is empty if they were made with other settings.
func (m *Monitor) backupRecord() control.BackupRecord {
	if record := m.Record.Read().Backup; record.Target == m.BackupTarget {
		return record
	}
	return control.BackupRecord{}
}

// LastBackup returns when the newest verified backup began, or zero.
func (m *Monitor) LastBackup() time.Time {
	last := m.backupRecord().Last
	return m.backupTime(&last)
}

func (m *Monitor) checkBackup(s *domain.ClusterStatus) result {
	const page = manual + "backup"
	r := passed(domain.CheckBackup, "The last backup was verified.")
	if m.BackupTarget == "" {
		r.State = domain.HealthOff
		r.Summary = "The server makes no backups."
		r.Remedy = "Set backup.to to a directory or a bucket, and restart the server."
		r.Link = page
		return r
	}

	record := m.backupRecord()
	last := &record.Last
	r.At = m.backupTime(last)

	switch {
	case m.TemporaryBackups:
		r.fail("The backups are lost whenever the server stops.", "Set backup.to to a directory outside /tmp and "+
			"/var/tmp, and restart the server.", page+"#if-a-backup-fails")
		r.addDetail("For the system service, %s is a private, temporary directory", m.BackupDirectory)
	case strings.Contains(record.Error, syscall.EROFS.Error()):
		r.fail("The last backup failed.", "The server may not write to backup.to. With systemd, add the directory to "+
			"the unit's ReadWritePaths. In a container, mount a volume there. Then restart the server.",
			page+"#if-a-backup-fails")
		r.At = record.AttemptedAt
		r.addDetail("%s", record.Error)
	case namesDamagedFile(record.Error, s):
		r.fail("The last backup failed.", "A damaged database file prevents new backups. Keep the existing ones, and "+
			"follow the remedy for that file.", manual+"troubleshooting#damaged-files")
		r.At = record.AttemptedAt
		r.addDetail("%s", record.Error)
	case record.Error != "":
		r.fail("The last backup failed.", "Check that the destination in backup.to is reachable and writable, and has "+
			"enough space. The server tries again by itself, and at once after a restart.",
			page+"#if-a-backup-fails")
		r.At = record.AttemptedAt
		r.addDetail("%s", record.Error)
	case record.Attempts > maxInterruptions || m.isBackupOverdue(last):
		r.fail("The backup is overdue.", "Look in the server's log for restarts, and check that the destination in "+
			"backup.to responds.", page+"#if-a-backup-fails")
	case !last.At.IsZero() && m.isBackupDirectoryMissing():
		r.fail("The directory of the backups is missing.", "Put it back, or check that its disk is mounted.",
			page+"#if-a-backup-fails")
	case last.Warning != "" && last.MissingImages > 0:
		r.fail("The server has lost image files.", "On the server, run “ticketing backup recover-images” to get them "+
			"back, or “ticketing backup accept-loss” to give them up. Until then, the last complete backup is kept, "+
			"including any data that has been erased since.", page+"#if-image-files-are-lost")
		r.addDetail("%s", last.Warning)
	case last.Warning != "":
		r.fail("The last backup was verified, but it found a problem.", "Fix the cause before the next backup.",
			page+"#if-a-backup-fails")
		r.addDetail("%s", last.Warning)
	case last.At.IsZero():
		r.State = domain.HealthUnknown
		r.Summary = "The first backup has not finished yet."
	}

	if last.Warning != "" { // a lasting warning must not hide a later failure
		r.subjects = []string{"warning"}
		if record.Error != "" || record.Attempts > maxInterruptions || m.isBackupOverdue(last) {
			r.subjects = append(r.subjects, "failure")
		}
	}
	if !last.At.IsZero() {
		r.addDetail("Newest backup: %s (%s)", last.Location, size(uint64(last.Bytes)))
	}
	if last.Foreign > 0 && r.State == domain.HealthOK {
		r.addDetail("Backups from earlier or other servers are kept until you delete them (%d)", last.Foreign)
	}
	return r
}

// namesDamagedFile reports whether a backup's error is about a file that a node reports as damaged.
func namesDamagedFile(failure string, s *domain.ClusterStatus) bool {
	for i := range s.Nodes {
		for path := range strings.SplitSeq(s.Nodes[i].DamagedFiles, ", ") {
			if path != "" && strings.Contains(failure, path) {
				return true
			}
		}
	}
	return false
}

// isBackupDirectoryMissing is false in a cluster, where only the node that made the last backup may have the directory.
func (m *Monitor) isBackupDirectoryMissing() bool {
	if m.BackupDirectory == "" || m.Clustered {
		return false
	}
	_, err := os.Stat(m.BackupDirectory)
	return errors.Is(err, fs.ErrNotExist)
}

// isBackupOverdue gives a node that has just started time to catch up.
func (m *Monitor) isBackupOverdue(last *control.StoredBackup) bool {
	now := m.Now()
	return now.Sub(m.started).Abs() > backupPatience && now.Sub(m.backupTime(last)) > m.BackupEvery+backupPatience
}

// backupTime returns when a backup began. It returns zero for a date in the future, which says nothing about its age.
func (m *Monitor) backupTime(b *control.StoredBackup) time.Time {
	if domain.FutureDated(b.At, m.Now()) {
		return time.Time{}
	}
	return b.At
}
