package node

import (
	"crypto/tls"
	"fmt"
	"net"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/gateway"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/fakeidp"
)

// serveForOIDC serves a node until it closes, and returns its URL.
func serveForOIDC(t *testing.T, n *Node) string {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	go func() { _ = n.Serve(ln) }()
	if n.cfg.Dev {
		return "http://" + ln.Addr().String()
	}
	return fmt.Sprintf("https://localhost:%d", ln.Addr().(*net.TCPAddr).Port)
}

func TestOIDCAcrossNodesAndRestore(t *testing.T) {
	t.Parallel()
	const email, password = "root@example.org", "a long passphrase"
	ctx, idp, nodes := t.Context(), fakeidp.Start(t), three(t)
	must := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	operatorAt := func(url string) *client.Client {
		c, err := client.New(url, client.Options{})
		must(nil, err)
		must(nil, c.SignIn(ctx, email, password))
		return c
	}
	id, _ := nodes[0].users.UserID(ctx, email, nodes[0].opts.Now())
	must(nodes[0].users.SignUp(ctx, domain.SignUp{ID: id, Email: email, Name: "Root", Roles: domain.RoleOperator,
		PasswordHash: gateway.HashPassword(password)}))
	provider := client.NewOIDCProvider{ClientSecret: new(fakeidp.ClientSecret),
		OIDCProvider: domain.OIDCProvider{Name: "acme", Issuer: idp.URL, ClientID: fakeidp.ClientID}}
	must(operatorAt(serveForOIDC(t, nodes[0])).PutOIDCProvider(ctx, provider))
	for _, n := range nodes {
		eventually(t, "the provider is known", func() bool { return len(n.site.Site().OIDC.Providers) == 1 })
	}

	idp.SetUser(fakeidp.User{IDToken: fakeidp.Claims{"sub": "7", "name": "Ada"}})
	signIn := func(from, to string) string {
		b := browser.New(t, from, "", "")
		b.Client.Transport = &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}} // self-signed
		callback := idp.Authorize(t, b.Do("GET", "/oidc/acme/login", "").Header)
		b.Server = to
		if r := b.Do("GET", callback, ""); r.Status != 200 {
			t.Fatalf("%d %s", r.Status, r.Body)
		}
		return b.Do("GET", "/api/users/me", "").Field("id")
	}
	ada := signIn(serveForOIDC(t, nodes[1]), serveForOIDC(t, nodes[2]))

	path, fs := filepath.Join(t.TempDir(), "b.tar.zst"), vfs.NewMem()
	newVisitor(t, nodes[0], nil).backup(path, "")
	must(Restore(ctx, smallConfig(0), path, Restoration{Shards: 4}, quietOptions(t, fs)))
	restored := serveForOIDC(t, openShards(t, fs, 4))
	operator := operatorAt(restored)
	if s, err := operator.OIDCSettings(ctx); err != nil || !s.Providers[0].NeedsSecret {
		t.Errorf("the secret survives a backup without keys: %+v, %v", s, err)
	}
	if r := browser.New(t, restored, "", "").Do("GET", "/oidc/acme/login", ""); r.Status != 424 ||
		!strings.Contains(r.Body, "contact the site operator") {
		t.Errorf("sign-in without the secret: %d %s", r.Status, r.Body)
	}
	must(operator.PutOIDCProvider(ctx, provider))
	if again := signIn(restored, restored); again != ada || ada == "" {
		t.Errorf("the identity led to %q, and after the restore to %q", ada, again)
	}
}
