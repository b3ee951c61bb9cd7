package node

import (
	"crypto/tls"
	"fmt"
	"net"
	"net/http"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/node/rollout"
	"ticketing/test/testutil/browser"
)

func TestWidgetSignInAcrossNodes(t *testing.T) {
	t.Parallel()
	const origin, email, password = "https://blog.example", "ada@example.org", "a long passphrase"
	nodes := three(t)
	_, err := nodes[0].site.ChangeSite(t.Context(), domain.ChangeSite{By: rollout.System, IfMatch: domain.AnyMatch,
		Embed: &domain.EmbedSettings{Origins: []string{origin}}})
	if err != nil {
		t.Fatal(err)
	}
	var servers []string
	for _, n := range nodes {
		eventually(t, "the origin is known", func() bool { return n.site.Site().Embed.Allows(origin) })
		ln, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		go func() { _ = n.Serve(ln) }() // until the node closes
		if n.cfg.Dev {
			servers = append(servers, "http://"+ln.Addr().String())
		} else {
			servers = append(servers, fmt.Sprintf("https://localhost:%d", ln.Addr().(*net.TCPAddr).Port))
		}
	}
	c, err := client.New(servers[0], client.Options{})
	if err == nil {
		_, err = c.SignUp(t.Context(), email, password, "Ada")
	}
	if err != nil {
		t.Fatal(err)
	}

	b := browser.New(t, servers[0], origin, "")
	// The nodes that joined have self-signed certificates.
	b.Client.Transport = &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}
	code := b.Authorize(email, password)
	b.Server = servers[1]
	access, refresh := b.Tokens("code", code)
	b.Server = servers[2]
	if r := b.Exchange("code", code); r.Status != 401 {
		t.Errorf("second use of the code: %d %s", r.Status, r.Body)
	}
	b.Tokens("refreshToken", refresh)
	mentions := func() int { return b.Fetch(access, "GET", "/api/mentions?q=a", "").Status }
	if status := mentions(); status != 200 {
		t.Errorf("access token on the third node: %d", status)
	}
	b.Fetch("", "POST", "/api/embed/signout", `{"refreshToken":"`+refresh+`"}`)
	b.Server = servers[0]
	waitIdle(t, nodes[0])
	if status := mentions(); status != 401 {
		t.Errorf("revoked access token on the first node: %d", status)
	}
}
