//go:build chaos && linux

package installation

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"io/fs"
	"log"
	"net"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/letsencrypt/pebble/v2/ca"
	"github.com/letsencrypt/pebble/v2/db"
	"github.com/letsencrypt/pebble/v2/va"
	"github.com/letsencrypt/pebble/v2/wfe"

	"ticketing/test/testutil/mailtest"
)

// containerFilesVariable names the directory with the images. It is set only inside the test's namespaces.
const containerFilesVariable = "CONTAINER_TEST_FILES"

// containerHosts is /etc/hosts for the test and its machines. The test process is 192.0.2.1, and a machine 192.0.2.2.
const containerHosts = `127.0.0.1 localhost
192.0.2.1 mail.example.org acme.example.org
192.0.2.2 forum.example.org
`

// containerRunInNamespaces runs the calling test again in new network, mount and PID namespaces, which have no route to
// the host. All processes and mounts end with that run.
func containerRunInNamespaces(t *testing.T, files string) {
	t.Helper()
	containerRemoveNewCgroups(t)

	cmd := exec.CommandContext(t.Context(), "unshare", "--net", "--pid", "--mount-proc", "--kill-child",
		os.Args[0], "-test.run=^"+t.Name()+"$", "-test.v", "-test.timeout=20m")
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "TMPDIR=" + t.TempDir(), containerFilesVariable + "=" + files}
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	cmd.Stdout = t.Output()
	cmd.Stderr = cmd.Stdout
	if err := cmd.Run(); err != nil {
		t.Fatal(err)
	}
}

// containerRemoveNewCgroups removes Podman's parent cgroups at the end of the test, unless the host already had them.
func containerRemoveNewCgroups(t *testing.T) {
	parents := func() []string {
		v1, _ := filepath.Glob("/sys/fs/cgroup/*/libpod_parent") // the patterns are valid
		v2, _ := filepath.Glob("/sys/fs/cgroup/libpod_parent")
		return append(v1, v2...)
	}
	before := parents()

	t.Cleanup(func() {
		var groups []string
		for _, parent := range parents() {
			if slices.Contains(before, parent) {
				continue
			}
			_ = filepath.WalkDir(parent, func(path string, entry fs.DirEntry, err error) error {
				if err == nil && entry.IsDir() {
					groups = append(groups, path)
				}
				return nil
			})
		}
		for _, group := range slices.Backward(groups) {
			_ = os.Remove(group) // the kernel refuses if another Podman has begun to use the group
		}
	})
}

// containerNetwork is the internet of a machine: an SMTP server, an ACME CA, and the test process as the visitor.
type containerNetwork struct {
	mail      *mailtest.Server
	directory string // the URL of the ACME directory
	acmeRoot  []byte // in PEM, verifies the certificates that the CA issues
	trust     []byte // in PEM, verifies the SMTP server and the ACME directory
}

// containerStartNetwork must be called inside the test's namespaces.
func containerStartNetwork(t *testing.T) *containerNetwork {
	t.Helper()
	if os.Getpid() != 1 {
		t.Fatalf("%s is set outside the test's namespaces", containerFilesVariable)
	}

	dir := t.TempDir()
	containerWrite(t, filepath.Join(dir, "hosts"), containerHosts)
	containerShell(t, dir, `mount --bind hosts /etc/hosts
		ip link set lo up
		ip link add name internet type bridge
		ip address add 192.0.2.1/24 dev internet
		ip link set internet up`)

	n := &containerNetwork{mail: mailtest.NewAt(t, mailtest.STARTTLS, "mail.example.org:587")}
	n.trust = n.mail.CA
	n.startACME(t)
	return n
}

// startACME runs Let's Encrypt's test server, which validates challenges on the real ports.
func (n *containerNetwork) startACME(t *testing.T) {
	t.Helper()
	t.Setenv("PEBBLE_VA_NOSLEEP", "1")
	t.Setenv("PEBBLE_WFE_NONCEREJECT", "0")
	logger := log.New(t.Output(), "pebble: ", 0)
	store := db.NewMemoryStore()
	issuer := ca.New(logger, store, "", "ecdsa", 0, 1, map[string]ca.Profile{"default": {Description: "default"}})
	validator := va.New(logger, 80, 443, false, "", store)
	front := wfe.New(logger, store, validator, issuer, []string{"example.org"}, false, false, 1, 1)

	cert, key := containerCertificate(t, "acme.example.org")
	pair, err := tls.X509KeyPair(cert, key)
	if err != nil {
		t.Fatal(err)
	}
	server := httptest.NewUnstartedServer(front.Handler())
	server.TLS = &tls.Config{Certificates: []tls.Certificate{pair}}
	server.Listener.Close()
	server.Listener, err = net.Listen("tcp", "acme.example.org:443")
	if err != nil {
		t.Fatal(err)
	}
	server.StartTLS()
	t.Cleanup(server.Close)

	n.directory = "https://acme.example.org" + wfe.DirectoryPath
	n.acmeRoot = issuer.GetRootCert(0).PEM()
	n.trust = slices.Concat(n.trust, cert)
}

// containerCertificate returns a self-signed certificate for a host name, and its key, both in PEM.
func containerCertificate(t *testing.T, name string) (cert, key []byte) {
	t.Helper()
	private, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	key, err = x509.MarshalPKCS8PrivateKey(private)
	if err != nil {
		t.Fatal(err)
	}

	template := &x509.Certificate{
		DNSNames:  []string{name},
		NotBefore: time.Now().Add(-time.Hour),
		NotAfter:  time.Now().AddDate(0, 3, 0),
	}
	cert, err = x509.CreateCertificate(rand.Reader, template, template, private.Public(), private)
	if err != nil {
		t.Fatal(err)
	}
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: cert}),
		pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})
}
