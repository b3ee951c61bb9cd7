//go:build chaos && linux

package installation

import (
	"net/url"
	"os"
	"strings"
	"testing"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/mailtest"
	"ticketing/test/testutil/poll"
)

// TestContainer follows docs/operations/containers.md under Podman.
func TestContainer(t *testing.T) {
	if os.Getuid() != 0 {
		t.Skip("namespaces and Podman need root")
	}
	if os.Getenv(containerFilesVariable) == "" {
		containerRunInNamespaces(t, containerBuildFiles(t))
		return
	}

	network := containerStartNetwork(t)
	t.Run("NewSite", func(t *testing.T) { containerNewSite(t, network) })
	t.Run("Lifecycle", func(t *testing.T) { containerLifecycle(t, network) })
}

// containerNewSite sets up the current release with only the public URL, and then adds certificate files and email.
func containerNewSite(t *testing.T, network *containerNetwork) {
	release := containerNewRelease(t)
	h := containerNewHost(t, network)
	h.follow("Set up a site", "docker load", release)
	h.follow("Set up a site", "cluster init", release)
	h.addSettings(containerManual(t, "Set up a site", "TICKETING_PUBLIC_URL"))
	h.start(release, "ticketing")

	site := containerVisit(t, nil)
	site.setUp(h)
	site.wantPosts()
	h.wantHealthy()
	assert.Lacks(t, "the log", h.run("docker logs ticketing"), "public.url")
	options := h.run("docker inspect -f 'read-only={{.HostConfig.ReadonlyRootfs}} {{.OCIRuntime}}' ticketing")
	assert.Contains(t, "the container's options", options, "read-only=true runc")

	installCertificate := func() []byte {
		cert, key := containerCertificate(t, "forum.example.org")
		h.write("/var/home/fullchain.pem", string(cert))
		h.write("/var/home/privkey.pem", string(key))
		h.run(containerManual(t, "Certificate", "install"))
		return cert
	}
	cert := installCertificate()
	h.addSettings(containerManual(t, "Certificate", "TICKETING_TLS_CERT"))
	h.addEmailSettings()
	h.remove()
	h.start(release, "ticketing")
	site = containerVisit(t, cert)
	site.wantEmail(network)

	t.Log("The running server picks up a renewed certificate.")
	site = containerVisit(t, installCertificate())
	site.wantPosts(site.post("Pruning apple trees"))
	h.wantHealthy()
}

// containerLifecycle takes a site with an ACME certificate from the old release to a new machine.
func containerLifecycle(t *testing.T, network *containerNetwork) {
	const old = releasedCommit
	release := containerNewRelease(t)
	h := containerNewHost(t, network)

	t.Log("Set up the old release.")
	h.run("docker build --quiet -t ticketing:" + old + " old")
	h.follow("Set up a site", "cluster init", old)
	h.addSettings(containerManual(t, "Set up a site", "TICKETING_PUBLIC_URL"))
	h.addSettings(containerManual(t, "Certificate", "TICKETING_ACME_HOSTS"))
	h.addSettings("TICKETING_ACME_DIRECTORY=" + network.directory + "\n")
	h.addEmailSettings()
	h.start(old, "ticketing")
	site := containerVisit(t, network.acmeRoot)
	site.setUp(h)
	first := site.post("Pruning apple trees")
	h.wantHealthy()

	t.Log("Upgrade.")
	h.follow("Upgrade", "docker load", release)
	h.start(release, "ticketing")
	site = containerVisit(t, network.acmeRoot)
	out, _ := h.try(containerManual(t, "Upgrade", "status"))
	assert.Contains(t, "the status before the finalization", strings.Join(strings.Fields(out), " "), "FAILING upgrade")
	second := site.post("Sowing broad beans")
	h.run(containerBackupCommand(t, "before"))
	site.wantAudited("backup.create", 1)

	t.Log("Roll back, and upgrade again.")
	h.remove()
	h.start(old, "ticketing")
	containerVisit(t, network.acmeRoot).wantPosts(first, second)
	h.remove()
	h.start(release, "ticketing")
	site = containerVisit(t, network.acmeRoot)

	t.Log("Finalize, and back up.")
	h.run(containerManual(t, "Upgrade", "cluster upgrade"))
	site.wantAudited("cluster.upgrade", 1)
	h.wantHealthy()
	third := site.post("Storing winter squash")
	h.run(containerBackupCommand(t, "after"))
	site.wantAudited("backup.create", 2)
	h.run("mkdir saved && cp -r /etc/ticketing saved/etc && cp -r /var/backups/ticketing saved/backups")

	t.Log("After the finalization, the old release runs only on the earlier backup.")
	h.remove()
	h.restore(old, "/backups/before.tar.zst")
	h.start(old, "ticketing-restored")
	site = containerVisit(t, network.acmeRoot)
	site.wantPosts(first, second)
	site.browser().Get("/api/posts/" + third.String()).Want(404)
	h.discard()

	t.Log("Restore on a new machine, from copies that belong to root.")
	fresh := containerNewHost(t, network)
	containerShell(t, fresh.disk, `cp -r "$1/var/home/saved" var/home/`, h.disk)
	fresh.follow("Set up a site", "docker load", release)
	fresh.run("cp -r saved/etc /etc/ticketing && cp -r saved/backups /var/backups/ticketing")
	fresh.follow("Restore", "restore", release) // the scheduled backup, which is older than the posts
	fresh.run("docker volume rm ticketing-restored")
	fresh.restore(release, "/backups/after.tar.zst")
	fresh.start(release, "ticketing-restored")
	site = containerVisit(t, network.acmeRoot)
	site.wantPosts(first, second, third)
	fourth := site.post("Dividing rhubarb crowns")

	t.Log("Reboot.")
	fresh.reboot()
	site = containerVisit(t, network.acmeRoot)
	site.wantPosts(first, second, third, fourth)
	site.wantEmail(network)
	site.wantAudited("cluster.upgrade", 1)
	fresh.wantHealthy()
}

// follow runs a code block of the manual for a release.
func (h *containerHost) follow(heading, part, release string) {
	h.t.Helper()
	h.run(containerEdit(h.t, containerManual(h.t, heading, part), "VERSION", release))
}

func (h *containerHost) addSettings(lines string) {
	h.t.Helper()
	h.write("/var/home/settings", lines)
	h.run("tee --append /etc/ticketing/ticketing.env < settings")
}

func (h *containerHost) addEmailSettings() {
	h.t.Helper()
	account := url.UserPassword(mailtest.User, mailtest.Password).String()
	h.addSettings(containerEdit(h.t, containerManual(h.t, "Email", "TICKETING_SMTP_URL"), "USER:PASSWORD", account))
}

func (h *containerHost) start(release, volume string) {
	h.t.Helper()
	command := containerEdit(h.t, containerManual(h.t, "Set up a site", "--detach"), "VERSION", release)
	h.run(containerEdit(h.t, command, "-v ticketing:/data", "-v "+volume+":/data"))
}

func (h *containerHost) remove() {
	h.t.Helper()
	h.run(containerManual(h.t, "Set up a site", "docker rm"))
}

func (h *containerHost) restore(release, backup string) {
	h.t.Helper()
	command := containerEdit(h.t, containerManual(h.t, "Restore", "restore"), "VERSION", release)
	h.run(containerEdit(h.t, command, " /backups\n", " "+backup+"\n"))
}

// wantHealthy waits until all health checks pass, and a scheduled backup exists.
func (h *containerHost) wantHealthy() {
	h.t.Helper()
	command := containerManual(h.t, "Set up a site", "status") + "ls /var/backups/ticketing/ticketing-*.tar.zst"
	var out string
	defer func() { h.t.Log(out) }()

	poll.Until(h.t, "the status passes", func() bool {
		var err error
		out, err = h.try(command)
		return err == nil
	})
}

func containerBackupCommand(t *testing.T, name string) string {
	t.Helper()
	return containerEdit(t, containerManual(t, "Back up", "backup"), "NAME", name)
}
