package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"ticketing/config"
	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

const siteSettings = `
http: 127.0.0.1:8101
hosts: forum.example.org
public: {url: "https://forum.example.org"}
tls: {cert: /etc/forum/cert.pem, key: /etc/forum/key.pem}
smtp: {url: "smtp://forum:mail-secret@127.0.0.1:1", from: forum@example.org, ca: /etc/forum/smtp.pem}
backup: {to: /var/backups/forum, keep: 3}
operator: {email: operator@example.org, password: operator-secret}
`

const bucketSettings = `s3: {endpoint: "http://127.0.0.1:1", bucket: images, access_key: key, secret_key: s3-secret}`

// notesOf runs a command that must succeed without printing a secret, and returns its standard error.
func notesOf(t *testing.T, args ...string) string {
	t.Helper()
	code, out, notes := command(t, "", args...)
	if code != 0 || strings.Contains(out+notes, "-secret") {
		t.Fatalf("ticketing %s: exit code %d, %s%s", strings.Join(args, " "), code, out, notes)
	}
	return notes
}

func addNode(t *testing.T, dir, name string, flags ...string) (cfg config.Config, notes string) {
	t.Helper()
	out := filepath.Join(dir, name+".yaml")
	args := []string{"cluster", "add", name, "--dir", dir, "--advertise", "127.0.0.1:7102", "--out", out}
	notes = notesOf(t, append(args, flags...)...)
	return loaded(t, out), notes
}

func TestClusterAddInheritsSettings(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "keys")
	notes := notesOf(t, "cluster", "init", "--dir", dir, "--advertise", "127.0.0.1:7101", "--data", t.TempDir(),
		"--config", write(t, "node.yaml", siteSettings+bucketSettings))
	wantAll(t, notes, "left out: operator.email, operator.password")

	// A flag wins, even with the default value.
	c, notes := addNode(t, dir, "a2", "--backup.keep", "7", "--data", "/srv/forum")
	if c.BackupKeep != 7 || c.Data != "/srv/forum" || c.HTTP != "" || c.TLSCert != "" || c.OperatorPassword != "" {
		t.Errorf("%+v", c.Redacted())
	}
	wantAll(t, notes,
		"n1.yaml: hosts, smtp.url, smtp.from, smtp.ca, public.url, s3.endpoint, s3.bucket, s3.access_key, "+
			"s3.secret_key, backup.to\n",
		"left out: http, tls.cert, tls.key;",
		"self-signed certificate",
		"n1.yaml in backup.keep, which must be equal",
		"mount a shared directory at /var/backups/forum on every node",
		"copy /etc/forum/smtp.pem (smtp.ca) to every node")

	// The first node's config is the template, although another one sorts first.
	c, notes = addNode(t, dir, "a3")
	if c.BackupKeep != 3 || c.BackupTo != "/var/backups/forum" || c.S3SecretKey != "s3-secret" ||
		!strings.Contains(c.SMTPURL, "mail-secret") || strings.Contains(notes, "must be equal") {
		t.Errorf("%+v\n%s", c.Redacted(), notes)
	}

	wantAll(t, fail(t, "", "cluster", "add", "a4", "--dir", dir, "--advertise", "127.0.0.1:7104", "--data", "/var"),
		"backup.to: /var/backups/forum is in the data directory", "override the settings from "+dir)
}

func TestClusterAddWithoutTheFirstConfig(t *testing.T) {
	dir := authorityIn(t, "--rules.signed", "--smtp.from", "forum@example.org")
	_, notes := addNode(t, dir, "n2")
	wantAll(t, notes, "smtp.url is not set, so email is off")
	remove := func(name string) {
		if err := os.Remove(filepath.Join(dir, name+".yaml")); err != nil {
			t.Fatal(err)
		}
	}

	remove("n1")
	if c, _ := addNode(t, dir, "n3"); !c.RulesSigned {
		t.Error("nothing was inherited from n2")
	}

	remove("n2")
	remove("n3")
	foreign := filepath.Join(authorityIn(t, "--staff.mfa"), "n1.yaml")
	if err := os.Rename(foreign, filepath.Join(dir, "other.yaml")); err != nil {
		t.Fatal(err)
	}
	c, notes := addNode(t, dir, "n4", "--join", "127.0.0.1:7101")
	wantAll(t, notes, "inherits no settings")
	if c.StaffMFA {
		t.Error("a setting of another cluster was inherited")
	}
}

func TestConversionKeepsSettingsAndImages(t *testing.T) {
	var running config.Config
	s := testserver.Start(t, testserver.WithConfig(func(cfg *config.Config) {
		cfg.BackupTo = t.TempDir()
		cfg.SMTPURL = "smtp://forum:mail-secret@127.0.0.1:1"
		cfg.SMTPFrom = "forum@example.org"
		running = *cfg
	}))
	conversion := func(dir string, flags ...string) []string {
		return append([]string{"cluster", "init", "--existing", "--dir", dir, "--advertise", "127.0.0.1:7101",
			"--data", running.Data}, flags...)
	}

	// The command has none of the running node's flags and variables.
	dir := t.TempDir()
	notes := notesOf(t, conversion(dir, "--backup.keep", "3")...)
	wantAll(t, notes, "copied from the running node: ", "smtp.url", "the cluster will refuse image uploads")
	first := loaded(t, filepath.Join(dir, "n1.yaml"))
	second, _ := addNode(t, dir, "n2", "--dev")
	for _, c := range []config.Config{first, second} {
		if c.SMTPURL != running.SMTPURL || c.BackupTo != running.BackupTo || c.BackupKeep != 3 || !c.Dev {
			t.Errorf("%+v", c.Redacted())
		}
	}

	image := domain.SaveImage{Owner: domain.ID{1}, Image: domain.Image{SHA256: domain.Digest{1}, Width: 8, Height: 6}}
	for size := range image.Files {
		image.Files[size] = domain.ImageFile{MediaType: "image/png", Data: []byte("pixels")}
	}
	if _, err := s.Node.Services().Images.SaveImage(t.Context(), image); err != nil {
		t.Fatal(err)
	}

	dir = filepath.Join(t.TempDir(), "keys")
	wantAll(t, fail(t, "", conversion(dir)...), "contains images", "s3.bucket")
	if _, err := os.Stat(dir); err == nil {
		t.Error("a refused conversion has left its directory")
	}

	notes = notesOf(t, conversion(dir, "--config", write(t, "node.yaml", "dev: true\n"+bucketSettings))...)
	wantAll(t, notes, "moves its images to the bucket", "left out: ", "cache")
	if c := loaded(t, filepath.Join(dir, "n1.yaml")); c.S3SecretKey != "s3-secret" || c.SMTPURL != running.SMTPURL {
		t.Errorf("%+v", c.Redacted())
	}
}

func TestRollingChangeIsShownButPassesTheCheck(t *testing.T) {
	s := twoNodes(nil)
	s.Notices = []string{"Nodes differ in hosts."}
	statuses(t, s)
	wantAll(t, succeed(t, "", "cluster", "status", "--check"), "\nnote: Nodes differ in hosts.\n")
}

func TestConversionOfAStoppedNode(t *testing.T) {
	data := t.TempDir()
	succeed(t, "", "cluster", "init", "--data", data)
	t.Setenv("TICKETING_SMTP_URL", "smtp://forum:variable-secret@127.0.0.1:1")

	dir := t.TempDir()
	notes := notesOf(t, "cluster", "init", "--existing", "--dir", dir, "--advertise", "127.0.0.1:7101", "--data", data,
		"--config", write(t, "node.yaml", siteSettings))
	wantAll(t, notes, "copied the settings in ", "cannot read the node's current settings (no server is running")
	c := loaded(t, filepath.Join(dir, "n1.yaml"))
	if !strings.Contains(c.SMTPURL, "variable-secret") || c.TLSCert == "" || c.OperatorPassword != "" {
		t.Errorf("%+v", c.Redacted())
	}
}
