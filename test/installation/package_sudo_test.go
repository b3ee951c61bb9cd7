//go:build chaos && linux

package installation

import (
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/manual"
)

const serviceConfig = "/etc/ticketing/node.yaml"

// checkConfiguration makes mistakes that only show under the service's user and sandbox.
func (s *packagedSite) checkConfiguration() {
	s.t.Log("checking the configuration under sudo")
	const check = "sudo ticketing config check"
	s.run(check)
	assert.Contains(s.t, "the configuration", s.run("sudo ticketing config print"), forumURL)

	s.run("echo 'hots: [forum.example.org]' | sudo tee -a " + serviceConfig)
	assert.Contains(s.t, "the check of a misspelled setting", s.refuse(check), "hots")
	s.run("sudo sed -i /^hots:/d " + serviceConfig)

	s.run("sudo chgrp root /etc/ticketing/upstream.key")
	assert.Contains(s.t, "the check of an unreadable key", s.refuse(check), "upstream.key")
	s.run("sudo chgrp ticketing /etc/ticketing/upstream.key")

	s.run("sudo install -d -o ticketing /var/tmp/backups")
	s.setBackupDirectory("/var/tmp/backups")
	assert.Contains(s.t, "the check of a hidden directory", s.refuse(check), "/var/tmp")
	s.run("sudo install -d -o ticketing /srv/linked && sudo ln -s /srv/linked /var/backups/ticketing/link")
	s.setBackupDirectory("/var/backups/ticketing/link")
	assert.Contains(s.t, "the check of a link that leaves the sandbox", s.refuse(check), "/srv/linked")
	s.run("sudo rm /var/backups/ticketing/link")
	s.setBackupDirectory("/var/backups/ticketing")

	const dropIns = "/run/systemd/system/ticketing.service.d"
	s.run("sudo mkdir -p " + dropIns)
	s.run("sudo tee "+dropIns+"/own.conf", "[Service]", "EnvironmentFile=/etc/default/missing", "ExecStart=",
		"ExecStart=/usr/bin/ticketing serve --config /etc/ticketing/other.yaml")
	s.run("sudo systemctl daemon-reload")
	refusal := s.refuse(check)
	assert.Contains(s.t, "the check of a missing file", refusal, "/etc/default/missing")
	assert.Contains(s.t, "the check of another command line", refusal, "other.yaml")
	s.run("sudo rm -r " + dropIns + " && sudo systemctl daemon-reload")
	s.run(check)
}

// rescueOperator opens the data directory as root, with a umask that keeps other users out of root's files.
func (s *packagedSite) rescueOperator() {
	s.t.Log("rescuing the operator under sudo")
	s.run("sudo systemctl stop ticketing")
	const rescue = "umask 027 && sudo ticketing user rescue --email " + ownerEmail
	const findForeign = "sudo find /var/lib/ticketing ! -user ticketing"

	s.refuse(rescue) // the account has no second factor to remove
	assert.Equal(s.t, "other users' files after a failed rescue", s.run(findForeign), "")
	s.run(rescue+" --password-stdin", ownerPassword)
	assert.Equal(s.t, "other users' files after a rescue", s.run(findForeign), "")

	s.run("sudo systemctl start ticketing")
	s.awaitPosts()
}

// backUpOutsideSandbox moves the scheduled backups to a directory that the unit cannot write to, follows the remedy,
// and moves them back. Each move makes a backup due, so the newest one then contains all posts.
func (s *packagedSite) backUpOutsideSandbox() {
	s.t.Log("backing up to a directory outside the sandbox")
	apply := manual.Steps(s.t, "single-node.md", "Files and settings", 1)[0]
	s.run("sudo install -d -o ticketing /srv/backups")
	s.setBackupDirectory("/srv/backups")

	assert.Contains(s.t, "the check of a read-only directory", s.refuse(apply), "ReadWritePaths")
	s.run("sudo systemctl restart ticketing")
	s.await("{ sudo ticketing status || true; } | grep ReadWritePaths")

	s.run("sudo mkdir /etc/systemd/system/ticketing.service.d")
	s.run("sudo tee /etc/systemd/system/ticketing.service.d/override.conf", "[Service]", "ReadWritePaths=/srv/backups")
	s.run("sudo systemctl daemon-reload")
	s.run(apply)
	s.await("ls /srv/backups/*.age")
	s.await("sudo ticketing status")

	s.setBackupDirectory("/var/backups/ticketing")
	s.run(apply)
	s.await("sudo find /var/backups/ticketing -name '*.age' -newer " + serviceConfig + " | grep .")
	s.await("sudo ticketing status")
}

// setBackupDirectory edits the setting backup.to that init has written.
func (s *packagedSite) setBackupDirectory(dir string) {
	s.t.Helper()
	s.run(`sudo sed -i -E 's|^( +to:) .*|\1 ` + dir + `|' ` + serviceConfig)
	s.run("sudo grep 'to: " + dir + "' " + serviceConfig)
}
