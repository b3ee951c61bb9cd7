package main

import (
	"bytes"
	"context"
	"fmt"
	"io/fs"
	"maps"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"filippo.io/age"

	"ticketing/cmd/ticketing/setup"
	"ticketing/config"
	"ticketing/internal/freeport"
	"ticketing/node"
	"ticketing/test/testutil/mailtest"
	"ticketing/test/testutil/testserver"
)

// initArgs returns a complete init command for a new directory, which becomes the current one. The flags in more
// override the defaults. It names the config file, so that a package on this machine stays untouched.
func initArgs(t *testing.T, more ...string) []string {
	t.Helper()
	t.Chdir(t.TempDir())
	for _, name := range []string{"SMTP_PASSWORD", "S3_ACCESS_KEY", "S3_SECRET_KEY"} {
		t.Setenv("TICKETING_"+name, "")
	}
	return append([]string{"init", "--config", "node.yaml", "--public.url", "forum.example.org", "--https", "proxy",
		"--smtp.server", "none"}, more...)
}

// initialized returns the settings in node.yaml, after checking that a server could start with them.
func initialized(t *testing.T) config.Config {
	t.Helper()
	cfg, err := config.Load("node.yaml", nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	if err := node.Uninitialized(cfg); err != nil {
		t.Fatal(err)
	}
	if warnings := node.Warnings(cfg); len(warnings) > 0 {
		t.Errorf("warnings: %q", warnings)
	}
	return cfg
}

// snapshot returns the content of everything in the current directory.
func snapshot(t *testing.T) map[string]string {
	t.Helper()
	files := map[string]string{}
	err := filepath.WalkDir(".", func(path string, _ fs.DirEntry, err error) error {
		content, _ := os.ReadFile(path) // empty for a directory
		files[path] = string(content)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

// failUnchanged runs a command that must fail without changing the current directory.
func failUnchanged(t *testing.T, args ...string) string {
	t.Helper()
	before := snapshot(t)
	code, _, message := command(t, "", args...)
	if code != 1 {
		t.Errorf("%q: exit code %d", args, code)
	}
	if after := snapshot(t); !maps.Equal(before, after) {
		t.Errorf("%q left %q", args, slices.Sorted(maps.Keys(after)))
	}
	return message
}

func putFile(t *testing.T, path, content string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
}

func wantMode(t *testing.T, path string, want fs.FileMode) {
	t.Helper()
	if info, err := os.Stat(path); err != nil || info.Mode().Perm() != want {
		t.Errorf("%s: got %v, %v; want mode %v", path, info, err, want)
	}
}

func TestInitCreatesAServerThatStarts(t *testing.T) {
	smtp := mailtest.New(t, mailtest.STARTTLS)
	listen, err := freeport.Address()
	if err != nil {
		t.Fatal(err)
	}
	//lint:ignore SA1019 Owners have X25519 keys, which every release of age can read.
	identity, _ := age.GenerateX25519Identity()
	args := initArgs(t, "--http", listen, "--smtp.server", smtp.Addr, "--smtp.user", mailtest.User, "--password-stdin",
		"--backup.recipient", identity.Recipient().String())
	printed := succeed(t, mailtest.Password+"\n", args...)
	wantAll(t, printed, "ticketing serve --config ", "nginx.conf", "ssl_certificate", "encrypted")

	cfg := initialized(t)
	if cfg.BackupTo != cfg.Data+"-backups" || cfg.BackupRecipient != identity.Recipient().String() ||
		cfg.SMTPFrom != "noreply@forum.example.org" || !slices.Equal(cfg.Proxies, []string{"127.0.0.1"}) {
		t.Errorf("%+v", cfg)
	}
	wantMode(t, "node.yaml", 0o600)
	wantMode(t, "upstream.key", 0o600)
	wantMode(t, cfg.BackupTo, 0o700)
	wantAll(t, snapshot(t)["nginx.conf"], "server "+listen+";", "server_name forum.example.org;", cfg.TLSCert)

	out := &output{await: "no operator account exists yet; create one at ", found: make(chan string, 1)}
	found := out.found
	a := &app{in: strings.NewReader(""), out: out, err: out, tuneNode: testserver.Tune}
	ctx, stop := context.WithCancel(t.Context())
	done := make(chan error, 1)
	go func() { done <- a.runServer(ctx, cfg) }()
	select {
	case link := <-found:
		wantAll(t, link, "https://forum.example.org/setup?token=")
	case err := <-done:
		t.Fatalf("the server ended: %v", err)
	}
	stop()
	if err := <-done; err != nil {
		t.Error(err)
	}
}

func TestInitHTTPSModes(t *testing.T) {
	cert, key, err := setup.NewUpstreamCertificate(time.Now())
	if err != nil {
		t.Fatal(err)
	}
	files := " --tls.cert " + write(t, "cert.pem", string(cert)) + " --tls.key " + write(t, "key.pem", string(key))
	for _, tc := range []struct{ flags, http, redirect, acme, cert, nginx string }{
		{"--https acme", ":443", ":80", "forum.example.org", ".", ""},
		{"--https proxy", "127.0.0.1:8443", "", "", "upstream.pem", "letsencrypt/live/forum.example.org/"},
		{"--https proxy --public.url example.org:8443", "127.0.0.1:8444", "", "", "upstream.pem", "$host:8443;"},
		{"--https proxy --public.url localhost" + files, "127.0.0.1:8443", "", "", "upstream.pem", `/cert.pem";`},
		{"--https files --public.url localhost" + files, ":443", ":80", "", "cert.pem", ""},
		{"--https self-signed --public.url [::1]:9443", ":9443", "", "", ".", ""},
	} {
		succeed(t, "", initArgs(t, strings.Fields(tc.flags)...)...)
		cfg := initialized(t)
		if cfg.HTTP != tc.http || cfg.Redirect != tc.redirect || strings.Join(cfg.ACMEHosts, "") != tc.acme ||
			filepath.Base(cfg.TLSCert) != tc.cert {
			t.Errorf("%s: %+v", tc.flags, cfg)
		}
		wantAll(t, snapshot(t)["nginx.conf"], tc.nginx)
	}
}

func TestInitRefusesBadAnswers(t *testing.T) {
	cert, _, _ := setup.NewUpstreamCertificate(time.Now())
	expired, otherKey, _ := setup.NewUpstreamCertificate(time.Now().AddDate(-31, 0, 0))
	files := "--https files --tls.key " + write(t, "key.pem", string(otherKey)) + " --tls.cert "
	certFile := write(t, "cert.pem", string(cert))
	smtp := "--smtp.server " + mailtest.New(t, mailtest.STARTTLS).Addr
	for _, tc := range []struct{ flags, want string }{
		{"--public.url=", "--public.url is required"},
		{"--https=", "--https is required"},
		{"--smtp.server=", "--smtp.server is required"},
		{"--https files", "--tls.cert is required"},
		{smtp + " --smtp.user ann", "--password-stdin or TICKETING_SMTP_PASSWORD is required"},
		{"--backup.to s3://backups", "--s3.endpoint is required"},
		{"--backup.to s3://backups --s3.endpoint 127.0.0.1:1", "TICKETING_S3_ACCESS_KEY is required"},
		{"--public.url http://example.org", "enter https://example.org"},
		{"--public.url example.org/forum", "its own host name"},
		{"--public.url example.org;", "--public.url: "},
		{"--https maybe", "--https: expected acme"},
		{"--https acme --public.url 192.0.2.1", "not a public DNS name"},
		{"--https acme --tls.cert " + certFile, "require --https files"},
		{files + certFile, "valid for localhost, not forum.example.org"},
		{files + certFile + " --public.url localhost", "--tls.key: "},
		{files + write(t, "old.pem", string(expired)), "expired"},
		{"--smtp.server smtp://ann:hunter2@localhost", "without a user name or password"},
		{"--smtp.server 127.0.0.1:1", "--skip-checks"},
		{smtp + " --smtp.from nobody", "--smtp.from: "},
		{"--backup.to data/backups", "in the data directory"},
		{"--backup.to " + certFile, "is not a directory"},
		{"--backup.to s3://x", "name of a bucket"},
		{"--backup.recipient AGE-SECRET-KEY-1hunter2", "this is a private key"},
		{"--backup.recipient age1short", "complete age public key"},
		{"--backup.recipient yes", "complete age public key"},
	} {
		message := failUnchanged(t, initArgs(t, strings.Fields(tc.flags)...)...)
		if !strings.Contains(message, tc.want) || strings.Contains(message, "hunter2") {
			t.Errorf("%s: got %q, want %q", tc.flags, message, tc.want)
		}
	}
}

func TestInitChecksTheMailPassword(t *testing.T) {
	const password = ` p@ss:w/ö#r%d?"\ `
	smtp := mailtest.New(t, mailtest.STARTTLS)
	args := initArgs(t, "--smtp.server", smtp.Addr, "--smtp.user", "ann@example.org")
	t.Setenv("TICKETING_SMTP_PASSWORD", password)
	wantAll(t, failUnchanged(t, args...), "535", "--skip-checks")

	succeed(t, "", append(args, "--skip-checks")...)
	cfg := initialized(t)
	u, _ := url.Parse(cfg.SMTPURL)
	if got, _ := u.User.Password(); got != password || u.User.Username() != cfg.SMTPFrom {
		t.Errorf("got %s from %s", u, cfg.SMTPFrom)
	}
}

func TestInitNeverOverwrites(t *testing.T) {
	for _, existing := range []string{"node.yaml", "nginx.conf", "upstream.key", "data/cluster.json", "data/notes"} {
		args := initArgs(t)
		putFile(t, existing, "# mine")
		wantAll(t, failUnchanged(t, args...), filepath.Base(existing))
	}

	args := initArgs(t)
	succeed(t, "", args...)
	wantAll(t, failUnchanged(t, append(args, "--config", "other/node.yaml")...), "already contains a site")
}

func TestFailedInitCanBeRepeated(t *testing.T) {
	args := initArgs(t, "--config", "etc/new/node.yaml", "--backup.to", "backups")
	if err := os.Symlink("missing", "backups"); err != nil { // noticed only after the other files are written
		t.Fatal(err)
	}
	wantAll(t, failUnchanged(t, args...), "backups")

	putFile(t, "missing/other", "")
	succeed(t, "", args...)
}

func TestInitExtendsThePackagesFile(t *testing.T) {
	packaged, err := os.ReadFile("../../deploy/packaging/node.yaml")
	if err != nil {
		t.Fatal(err)
	}
	initArgs(t)
	dir, _ := os.Getwd()
	target := setup.Installation{Config: dir + "/node.yaml", Data: dir + "/data", Backups: dir + "/backups",
		Service: &setup.ServiceAccount{UID: os.Geteuid(), GID: os.Getegid()}}
	stub := strings.Replace(string(packaged), "data: "+setup.ServiceData, "data: "+target.Data, 1)
	var out bytes.Buffer
	a := &app{in: strings.NewReader(""), out: &out, err: &out}
	flags := setup.Flags{PublicURL: "forum.example.org", HTTPS: "proxy", SMTPServer: "none"}

	putFile(t, "node.yaml", stub+"log: warn\n")
	if err := setup.Run(t.Context(), a.setupConsole(), target, flags); err == nil ||
		!strings.Contains(err.Error(), "already exists") {
		t.Errorf("a file with the owner's settings: %v", err)
	}

	putFile(t, "node.yaml", stub)
	if err := os.Symlink("missing", "backups"); err != nil {
		t.Fatal(err)
	}
	if err := setup.Run(t.Context(), a.setupConsole(), target, flags); err == nil || snapshot(t)["node.yaml"] != stub {
		t.Errorf("a failed run (%v) changed the file", err)
	}

	putFile(t, "missing/other", "")
	if err := setup.Run(t.Context(), a.setupConsole(), target, flags); err != nil {
		t.Fatal(err)
	}
	if cfg := initialized(t); cfg.BackupTo != target.Backups || !strings.HasPrefix(snapshot(t)["node.yaml"], stub) {
		t.Errorf("%+v", cfg)
	}
	wantMode(t, "node.yaml", 0o640)
	wantAll(t, out.String(), "sudo systemctl enable --now ticketing", "sudo ticketing status")
}

func TestInitWarnsOfAPortInUse(t *testing.T) {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer ln.Close()
	code, _, warning := command(t, "", initArgs(t, "--http", ln.Addr().String())...)
	if code != 0 || !strings.Contains(warning, "another program listens on "+ln.Addr().String()) {
		t.Errorf("exit code %d, %q", code, warning)
	}
}

func TestInitWritesTextAsText(t *testing.T) {
	const from, dir = `"Ann's: #1 \"Café\"" <ann@example.org>`, "null: [a] #b"
	succeed(t, "", initArgs(t, "--smtp.server", "localhost", "--skip-checks", "--smtp.from", from, "--data", dir)...)
	if cfg := initialized(t); cfg.SMTPFrom != from || filepath.Base(cfg.Data) != dir {
		t.Errorf("got %q and %q", cfg.SMTPFrom, cfg.Data)
	}
	wantAll(t, failUnchanged(t, initArgs(t, "--backup.to", "a\ndev: true")...), "control character")
}

func TestServeWarnsOfTheUnreadConfig(t *testing.T) {
	initArgs(t)
	putFile(t, setup.LocalConfig, "")
	_, _, said := command(t, "", "serve", "--http", "127.0.0.1:0")
	wantAll(t, said, "pass --config node.yaml")
}

// bucketServer starts an S3 service with an empty bucket, which only the access key "known" may list.
func bucketServer(t *testing.T) (endpoint string) {
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !strings.Contains(r.Header.Get("Authorization"), "Credential=known/") || r.Method != http.MethodGet {
			w.WriteHeader(http.StatusForbidden)
			fmt.Fprint(w, "<Error><Code>InvalidAccessKeyId</Code><Message>Unknown access key.</Message></Error>")
			return
		}
		fmt.Fprint(w, "<ListBucketResult></ListBucketResult>")
	}))
	t.Cleanup(s.Close)
	return s.URL
}

func TestInitChecksTheBucket(t *testing.T) {
	const secretKey = "+a/b: #c"
	endpoint := bucketServer(t)
	args := initArgs(t, "--backup.to", "s3://backups/forum", "--s3.endpoint", endpoint+"/", "--s3.region", "local")
	t.Setenv("TICKETING_S3_ACCESS_KEY", "unknown")
	t.Setenv("TICKETING_S3_SECRET_KEY", secretKey)
	wantAll(t, failUnchanged(t, args...), "Unknown access key", "--skip-checks")

	t.Setenv("TICKETING_S3_ACCESS_KEY", "known")
	succeed(t, "", args...)
	if cfg := initialized(t); cfg.BackupTo != "s3://backups/forum" || cfg.S3Endpoint != endpoint ||
		cfg.S3SecretKey != secretKey || cfg.S3Bucket != "" {
		t.Errorf("%+v", cfg)
	}
}
