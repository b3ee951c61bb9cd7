//go:build chaos && linux

package installation

import (
	"path/filepath"

	"ticketing/test/testutil/assert"
)

// enableCommand is what the package tells the owner of a site that is not running.
const enableCommand = "sudo systemctl enable --now ticketing"

func (s *packagedSite) installAfterFailure() {
	s.t.Log("installing after the service has failed")
	s.rollBack() // too late, because the upgrade is finalized
	s.await("systemctl is-failed ticketing")

	assert.Lacks(s.t, "the installation's output", s.installCurrent(), enableCommand)
	s.wantService("enabled, active")
	s.awaitPosts()
}

func (s *packagedSite) installAfterRemoval() {
	s.t.Log("installing after a removal and a reboot")
	s.run("sudo apt remove ticketing")
	s.refuse("systemctl is-active ticketing")
	s.reboot()

	assert.Lacks(s.t, "the installation's output", s.installCurrent(), enableCommand)
	s.wantService("enabled, active")
	s.awaitPosts()
}

func (s *packagedSite) installWhileStopped() {
	s.t.Log("installing while the owner has stopped or disabled the service")
	s.run("sudo systemctl stop ticketing")
	assert.Contains(s.t, "the installation's output", s.installCurrent(), enableCommand)
	s.wantService("enabled, inactive")

	s.run("sudo apt remove ticketing")
	s.installCurrent()
	s.wantService("enabled, inactive")

	s.run("sudo systemctl disable ticketing && sudo systemctl start ticketing")
	s.awaitPosts()
	assert.Contains(s.t, "the status of a disabled unit", s.refuse("sudo ticketing status"), "systemctl enable")
	s.run("sudo apt remove ticketing")
	s.installCurrent()
	s.wantService("disabled, inactive")

	s.run(enableCommand)
	s.awaitPosts()
}

// installAfterUncleanStop covers a stop that leaves the unit in the state "failed", as one during startup does.
func (s *packagedSite) installAfterUncleanStop() {
	s.t.Log("installing after a stop that ended badly")
	const dropIns = "/run/systemd/system/ticketing.service.d"
	s.run("sudo mkdir " + dropIns)
	s.run("sudo tee "+dropIns+"/kill.conf", "[Service]", "KillSignal=SIGKILL")
	s.run("sudo systemctl daemon-reload && sudo systemctl stop ticketing && sudo rm -r " + dropIns)

	s.installCurrent()
	s.wantService("enabled, failed")
	s.run("sudo apt remove ticketing")
	s.installCurrent()
	s.refuse("systemctl is-active ticketing")

	s.run(enableCommand)
	s.awaitPosts()
}

func (s *packagedSite) installAfterPurge() {
	s.t.Log("installing after a purge")
	s.run("sudo apt purge ticketing")
	assert.Equal(s.t, "the files that a purge leaves", s.run("find /etc/systemd /var/lib/misc -name 'ticketing*'"), "")

	assert.Contains(s.t, "the installation's output", s.installCurrent(), enableCommand)
	s.wantService("disabled, inactive")
	s.run(enableCommand)
	s.awaitPosts()
}

// installCurrent installs this checkout's package, even if it is installed already, and returns the output.
func (s *packagedSite) installCurrent() string {
	s.t.Helper()
	return s.run("sudo apt install --reinstall ./" + filepath.Base(s.current))
}

// wantService checks whether the unit is enabled and whether it runs, as in "enabled, inactive".
func (s *packagedSite) wantService(want string) {
	s.t.Helper()
	got := s.run(`echo "$(systemctl is-enabled ticketing), $(systemctl is-active ticketing)"`)
	if got != want {
		s.t.Fatalf("the service is %s, want %s", got, want)
	}
}
