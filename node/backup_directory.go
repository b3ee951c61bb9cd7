package node

import (
	"os"
	"path/filepath"
	"strings"

	"ticketing/config"
)

// temporaryBackupDirectory returns backup.to if systemd's PrivateTmp has replaced that directory, and otherwise "".
func (n *Node) temporaryBackupDirectory() string {
	if _, _, inBucket := config.SplitBucketURL(n.cfg.BackupTo); inBucket || n.cfg.BackupTo == "" {
		return ""
	}

	dir, err := filepath.Abs(n.cfg.BackupTo)
	if err != nil {
		return ""
	}
	if target, err := filepath.EvalSymlinks(dir); err == nil {
		dir = target
	}
	mounts, _ := os.ReadFile("/proc/self/mountinfo") // only Linux has it, and systemd
	if !isInPrivateTmp(string(mounts), dir) {
		return ""
	}
	return n.cfg.BackupTo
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
