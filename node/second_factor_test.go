package node

import (
	"bytes"
	"crypto/tls"
	"encoding/base32"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/pquerna/otp/totp"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/browser"
)

// totpAccount is an operator's account with an authenticator app.
type totpAccount struct {
	t        *testing.T
	secret   string
	recovery []string
}

const totpEmail, totpPassword = "ann@example.org", "a long passphrase"

// listenOn serves a node's gateway on loopback, and returns its URL.
func listenOn(t *testing.T, n *Node) string {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	go n.Serve(ln) // until the node is closed
	if n.cfg.Dev {
		return "http://" + ln.Addr().String()
	}
	return fmt.Sprintf("https://localhost:%d", ln.Addr().(*net.TCPAddr).Port)
}

// browserFor accepts the self-signed certificates of the nodes that have joined a cluster.
func browserFor(t *testing.T, server string) *browser.Browser {
	b := browser.New(t, server, "", "")
	b.Client.Transport = &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}
	return b
}

func enrollTOTP(t *testing.T, n *Node, server string) *totpAccount {
	a := &totpAccount{t: t}
	_, err1 := n.CreateUser(t.Context(), totpEmail, "Ann", totpPassword, domain.RoleOperator)
	c, err2 := client.New(server, client.Options{})
	err3 := c.SignIn(t.Context(), totpEmail, totpPassword)
	setup, err4 := c.BeginTOTP(t.Context(), client.FactorProof{Password: totpPassword})
	a.secret = setup.Secret
	codes, err5 := c.ConfirmTOTP(t.Context(), a.code(time.Now()))
	if err := errors.Join(err1, err2, err3, err4, err5); err != nil {
		t.Fatal(err)
	}
	a.recovery = codes
	return a
}

func (a *totpAccount) code(at time.Time) string {
	code, err := totp.GenerateCode(a.secret, at)
	if err != nil {
		a.t.Fatal(err)
	}
	return code
}

// nextCode is valid at once, because the server accepts the following time step.
func (a *totpAccount) nextCode() string { return a.code(time.Now().Add(30 * time.Second)) }

// token requests a token, and repeats the request while a shard changes its leader.
func (a *totpAccount) token(server, code string) (r browser.Response) {
	body := fmt.Sprintf(`{"email":%q,"password":%q,"code":%q}`, totpEmail, totpPassword, code)
	eventually(a.t, "the users service responds", func() bool {
		r = browserFor(a.t, server).Do("POST", "/api/token", body, "Content-Type", "application/json")
		return r.Status != 503
	})
	return r
}

func (a *totpAccount) expect(server, code string, status int, text string) {
	a.t.Helper()
	if r := a.token(server, code); r.Status != status || !strings.Contains(r.Body, text) {
		a.t.Fatalf("code %q: %d %s, want %d %q", code, r.Status, r.Body, status, text)
	}
}

func TestSecondFactorAcrossNodes(t *testing.T) {
	t.Parallel()
	nodes := three(t)
	var servers []string
	for _, n := range nodes {
		servers = append(servers, listenOn(t, n))
	}
	a := enrollTOTP(t, nodes[0], servers[0])

	// Cookies ignore the port, so the two nodes with TLS share them as they do behind a load balancer.
	b := browserFor(t, servers[1])
	page := b.Submit(b.Do("GET", "/login", ""), "/login", url.Values{"email": {totpEmail}, "password": {totpPassword}})
	code := a.nextCode()
	b.Server = servers[2]
	b.Submit(page, "/login/verify", url.Values{"code": {code}})
	b.Server = servers[1]
	if r := b.Do("GET", "/api/users/me", ""); r.Field("email") != totpEmail {
		t.Fatalf("not signed in: %d %s", r.Status, r.Body)
	}
	a.expect(servers[2], a.recovery[0], 200, "accessToken")
	for _, server := range servers {
		a.expect(server, code, 401, "second_factor_invalid")
		a.expect(server, a.recovery[0], 401, "second_factor_invalid")
	}

	// Three guesses on each node would stay below a limit that every node kept for itself.
	for i := 0; a.token(servers[i%3], "abcdef").Status != 429; i++ {
		if i > domain.FactorFreeAttempts+2 { // on a slow machine, the first delays can pass between two guesses
			t.Fatalf("guess %d was not throttled", i+1)
		}
	}
	a.expect(servers[1], a.recovery[1], 200, "accessToken")
}

func TestSecondFactorAfterRestore(t *testing.T) {
	t.Parallel()
	n := openShards(t, vfs.NewMem(), 1)
	a := enrollTOTP(t, n, listenOn(t, n))
	a.wantNoSecretInBackup(n)
	path, passphrase := filepath.Join(t.TempDir(), "backup"), "the backup's passphrase"
	newVisitor(t, n, nil).backup(path, passphrase)
	restore := func(r Restoration, lost int) (*Node, string) {
		fs := vfs.NewMem()
		out, err := Restore(t.Context(), smallConfig(0), path, r, quietOptions(t, fs))
		if err != nil || out.LostTOTP != lost {
			t.Fatalf("%d authenticator apps lost, want %d: %v", out.LostTOTP, lost, err)
		}
		restored := openShards(t, fs, 0)
		return restored, listenOn(t, restored)
	}

	_, server := restore(Restoration{Passphrase: passphrase, Shards: 2}, 0)
	a.expect(server, a.nextCode(), 200, "accessToken")

	keyless, server := restore(Restoration{}, 1)
	a.expect(server, "", 401, "second_factor_required")
	a.expect(server, a.nextCode(), 401, "restored from a backup")
	a.expect(server, a.recovery[0], 200, "accessToken")
	if r, err := keyless.Rescue(t.Context(), totpEmail, ""); err != nil || !r.FactorsReset {
		t.Fatalf("%+v, %v", r, err)
	}
	a.expect(server, "", 200, "accessToken")
}

// wantNoSecretInBackup searches a backup without keys for the TOTP secret and the recovery codes.
func (a *totpAccount) wantNoSecretInBackup(n *Node) {
	b, err := n.backups.BeginBackup(a.t.Context(), "")
	if err != nil {
		a.t.Fatal(err)
	}
	defer b.Close()
	var tar bytes.Buffer
	raw, decodeErr := base32.StdEncoding.DecodeString(a.secret)
	if err := errors.Join(b.WriteTar(&tar), decodeErr); err != nil || !bytes.Contains(tar.Bytes(), []byte(totpEmail)) {
		a.t.Fatalf("the backup cannot be searched: %v", err)
	}
	for _, secret := range append([]string{a.secret, string(raw)}, a.recovery...) {
		for _, form := range []string{secret, strings.ReplaceAll(secret, "-", "")} {
			if bytes.Contains(tar.Bytes(), []byte(form)) {
				a.t.Errorf("the backup contains %q", form)
			}
		}
	}
}
