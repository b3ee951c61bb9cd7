//go:build chaos && linux

package installation

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/manual"
)

const (
	forumURL      = "https://forum.example.org"
	ownerEmail    = "owner@example.org"
	ownerPassword = "correct-horse-battery"
	forumCurl     = "curl --fail-with-body --silent --show-error --max-time 30 "
)

// A packagedSite is a site that runs from the Debian package.
type packagedSite struct {
	*machine
	released, current string            // the packages on this host
	backupKey         string            // the private key that init has shown
	posts             map[string]string // the titles of the posts that the site must have, by ID
}

// TestPackageLifecycle follows the manual from the installation of a release to a reboot of the restored site on
// another machine.
func TestPackageLifecycle(t *testing.T) {
	if os.Getuid() != 0 {
		t.Skip("only root can boot a machine")
	}
	root := debianRoot(t)
	s := &packagedSite{released: releasedPackage(t), current: currentPackage(t), posts: map[string]string{}}
	s.machine = newMachine(t, root)

	s.setUp()
	s.post("Written before the upgrade")
	s.upgrade()
	s.post("Written after the upgrade")

	s.installAfterFailure()
	s.installAfterRemoval()
	s.installWhileStopped()
	s.installAfterUncleanStop()
	s.installAfterPurge()

	s.checkConfiguration()
	s.rescueOperator()
	s.backUpOutsideSandbox()

	saved := s.backUp()
	s.restoreInPlace()

	s.machine = newMachine(t, root)
	s.restoreOnNewMachine(saved, "", s.backupKey)
	s.reboot()
	s.awaitPosts()
	s.await("sudo ticketing status")
	s.post("Written after the reboot")

	s.move(root)
}

func (s *packagedSite) setUp() {
	s.t.Log("setting up a site with the released package")
	steps := manual.Steps(s.t, "single-node.md", "Set up a site", 6)
	install, initialize, certify, start, findLink, status := steps[0], steps[1], steps[2], steps[3], steps[4], steps[5]

	s.upload(s.released)
	assert.Contains(s.t, "the installation's output", s.run(install), initialize)

	// script gives init a terminal. The answers are the address, HTTPS, no email, and the defaults for backups.
	dialog := s.run("script --quiet --return --command '"+initialize+"' /dev/null",
		"forum.example.org", "proxy", "none", "", "", "")
	s.backupKey = s.find(`AGE-SECRET-KEY-\w+`, dialog)

	s.run(certify)
	s.run(start)
	s.createOperator(s.find(`https://\S+/setup\?token=[\w-]+`, s.await(findLink)))
	s.await(status)
}

// createOperator submits the form at a setup link.
func (s *packagedSite) createOperator(link string) {
	page := s.await(forumCurl + "--cookie-jar cookies '" + link + "'")
	submit := forumCurl + "--cookie cookies --header 'Origin: " + forumURL + "' " + forumURL + "/setup"
	hiddenField := regexp.MustCompile(`type="hidden" name="(\w+)" value="([^"]*)"`)
	for _, field := range hiddenField.FindAllStringSubmatch(page, -1) {
		submit += fmt.Sprintf(" --data-urlencode '%s=%s'", field[1], field[2])
	}
	s.run(submit + " --data name=Owner --data-urlencode email=" + ownerEmail + " --data password=" + ownerPassword)
}

func (s *packagedSite) upgrade() {
	s.t.Log("upgrading, rolling back, upgrading again and finalizing")
	backUp := manual.Steps(s.t, "upgrades.md", "Before you start", 1)[0]
	steps := manual.Steps(s.t, "upgrades.md", "Upgrade a single node", 3)
	install, status, finalize := steps[0], steps[1], steps[2]

	// The manual makes this exception for the released version.
	s.run("ticketing login --url "+forumURL+" --email "+ownerEmail+" --password-stdin", ownerPassword)
	s.run(strings.TrimPrefix(backUp, "sudo "))
	s.run("ticketing logout")

	releasedBinary := s.runningBinary()
	s.upload(s.current)
	s.run(install)
	s.awaitPosts()
	if s.runningBinary() == releasedBinary {
		s.t.Fatal("the released binary still runs after the upgrade")
	}

	s.rollBack()
	s.awaitPosts()
	assert.Equal(s.t, "the binary after the rollback", s.runningBinary(), releasedBinary)

	s.run(install)
	s.awaitPosts()
	s.await("{ " + status + " || true; } | grep 'FAILING *upgrade'")
	s.run(finalize)
	s.await(status)
}

// rollBack installs the released package while both packages are in the directory.
func (s *packagedSite) rollBack() {
	install := manual.Steps(s.t, "upgrades.md", "Roll back", 1)[0]
	s.run(strings.ReplaceAll(install, "OLD.deb", filepath.Base(s.released)))
}

// runningBinary returns the checksum of the binary that the service's process runs.
func (s *packagedSite) runningBinary() string {
	return s.run("sudo cat /proc/$(systemctl show --value --property MainPID ticketing)/exe | cksum")
}

// backUp makes a backup by hand, and returns the directory that the manual says to keep on another machine.
func (s *packagedSite) backUp() string {
	s.t.Log("backing up")
	s.run(manual.Steps(s.t, "backup.md", "Make a backup by hand", 1)[0])
	s.run("sudo ticketing backup verify monday.tar.zst")
	s.run("sudo ticketing backup verify --identity -", s.backupKey)

	s.run(manual.Steps(s.t, "backup.md", "Keep a copy elsewhere", 1)[0])
	return filepath.Join(s.root, ownerHome, "saved")
}

func (s *packagedSite) restoreInPlace() {
	s.t.Log("restoring on the same machine")
	steps := manual.Steps(s.t, "backup.md", "Restore a single node", 3) // the last is for a server without the package
	moveAway, restore := steps[0], steps[1]

	s.run("sudo systemctl stop ticketing")
	s.refuse(restore, s.backupKey)
	s.run(moveAway)
	s.run(restore, s.backupKey)
	s.run("test ! -e data")
	s.awaitPosts()
	s.await("sudo ticketing status")
	s.run("sudo systemctl disable --now ticketing")
}

// move takes the site to another machine, with the posts that no scheduled backup has yet.
func (s *packagedSite) move(root string) {
	s.t.Log("moving")
	const passphrase = "a long passphrase"
	steps := manual.Steps(s.t, "backup.md", "Move to a new machine", 2)
	unattended := strings.NewReplacer("--keys", "--keys --passphrase-stdin")

	s.run(unattended.Replace(steps[0]), passphrase)
	s.run("rm -r saved")
	s.run(manual.Steps(s.t, "backup.md", "Keep a copy elsewhere", 1)[0])
	saved := filepath.Join(s.root, ownerHome, "saved")

	s.machine = newMachine(s.t, root)
	s.restoreOnNewMachine(saved, unattended.Replace(steps[1]), passphrase)
}

// restoreOnNewMachine types a secret into the manual's restore command, or into otherRestore if that is not empty.
func (s *packagedSite) restoreOnNewMachine(saved, otherRestore, secret string) {
	s.t.Log("restoring on a new machine")
	steps := manual.Steps(s.t, "backup.md", "Restore on a new machine", 6)
	install, configure, restore, publish, start, status := steps[0], steps[1], steps[2], steps[3], steps[4], steps[5]

	s.upload(s.current)
	s.upload(saved)
	s.run(install)
	s.run(configure)
	assert.Contains(s.t, "the output of restore", s.run(cmp.Or(otherRestore, restore), secret), start)
	s.run(publish)
	s.run(start)
	s.awaitPosts()
	s.await(status)
}

// post writes a post as the operator, through nginx.
func (s *packagedSite) post(title string) {
	s.t.Helper()
	credentials := fmt.Sprintf(`{"email": %q, "password": %q}`, ownerEmail, ownerPassword)
	token := s.run(forumCurl + "--json '" + credentials + "' " + forumURL + "/api/token | jq -r .accessToken")

	body := fmt.Sprintf(`{"title": %q, "body": "This post must survive."}`, title)
	create := forumCurl + "--oauth2-bearer " + token + " --json '" + body + "' " + forumURL + "/api/posts"
	id := s.run(create + " | jq -r .id")
	s.posts[id] = title
	s.awaitPosts()
}

// awaitPosts waits until a visitor can read all posts.
func (s *packagedSite) awaitPosts() {
	s.t.Helper()
	for id, title := range s.posts {
		assert.Contains(s.t, "the post "+id, s.await(forumCurl+forumURL+"/api/posts/"+id), title)
	}
}

// find returns the first match of a pattern, and ends the test if there is none.
func (s *packagedSite) find(pattern, text string) string {
	s.t.Helper()
	match := regexp.MustCompile(pattern).FindString(text)
	if match == "" {
		s.t.Fatalf("found no %s in:\n%s", pattern, text)
	}
	return match
}
