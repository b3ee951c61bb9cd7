package node

import (
	"os"
	"path/filepath"
	"strings"

	"ticketing/config"
)

// backupDirectory returns the directory of the scheduled backups, or "" if they are off or go to a bucket.
func (n *Node) backupDirectory() string {
	if _, _, inBucket := config.SplitBucketURL(n.cfg.BackupTo); inBucket {
		return ""
	}
	return n.cfg.BackupTo
}

// hasTemporaryBackups reports whether systemd's PrivateTmp has replaced the directory of the backups.
func (n *Node) hasTemporaryBackups() bool {
	dir, err := filepath.Abs(n.backupDirectory())
	if n.backupDirectory() == "" || err != nil {
		return false
	}

	if target, err := filepath.EvalSymlinks(dir); err == nil {
		dir = target
	}
	mounts, _ := os.ReadFile("/proc/self/mountinfo") // only Linux has it, and systemd
	return isInPrivateTmp(string(mounts), dir)
}

// isInPrivateTmp reports whether the mount that contains dir is a service's own /tmp or /var/tmp. mounts has the format
// of proc_pid_mountinfo(5).
func isInPrivateTmp(mounts, dir string) (private bool) {
	const rootField, mountPointField = 3, 4
	longest := ""
	for line := range strings.Lines(mounts) {
		fields := strings.Fields(line)
		if len(fields) <= mountPointField {
			continue
		}

		point := strings.TrimSuffix(fields[mountPointField], "/") + "/"
		if strings.HasPrefix(dir+"/", point) && len(point) >= len(longest) {
			longest = point
			private = strings.Contains(fields[rootField], "/systemd-private-")
		}
	}
	return private
}
