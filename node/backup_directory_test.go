package node

import "testing"

func TestBackupsInPrivateTmpAreRecognized(t *testing.T) {
	const mounts = `
410 350 8:1 / / ro,relatime shared:1 - ext4 /dev/sda1 rw
431 410 8:1 /var/tmp/systemd-private-5f1c-ticketing.service-Qx3/tmp /var/tmp rw,relatime - ext4 /dev/sda1 rw
432 431 8:17 /backups /var/tmp/disk rw,relatime - ext4 /dev/sdb1 rw
`
	for dir, want := range map[string]bool{
		"/var/tmp":               true,
		"/var/tmp/backups":       true,
		"/var/tmp/disk/backups":  false,
		"/var/tmp-backups":       false,
		"/var/backups/ticketing": false,
	} {
		if got := isInPrivateTmp(mounts, dir); got != want {
			t.Errorf("%s: got %v", dir, got)
		}
	}
}
