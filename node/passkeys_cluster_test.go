package node

import (
	"crypto/tls"
	"net"
	"net/http"
	"testing"

	"ticketing/test/testutil/passkeytest"
)

// Every ceremony starts on one node and finishes on another, and its challenge is then used up on both.
func TestPasskeysAcrossNodes(t *testing.T) {
	t.Parallel()
	nodes := three(t)
	var servers []string
	for _, n := range nodes[1:] { // the first node is a development server, with other cookie names
		ln, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		go func() { _ = n.Serve(ln) }() // until the node closes
		servers = append(servers, "https://"+ln.Addr().String())
	}
	browser := func() *passkeytest.Browser {
		b := passkeytest.NewBrowser(t, servers[0])
		b.Origin = "https://localhost" // as behind a load balancer
		b.Transport = &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}
		return b
	}
	key := passkeytest.New()
	b := browser().Open("/signup").Submit("/signup", "email", "ada@example.org", "password", "a long passphrase").
		Open("/account/passkeys/add")
	b.Server = servers[1]
	b.Present(key).Want(200, "Save your recovery codes")

	b = browser().Open("/login")
	action, form := b.Ceremony(key)
	replay := b.Clone()
	b.Server = servers[1]
	b.Post(action, form).Want(200, "Sign out")
	replay.Post(action, form).Want(400, "has expired")
}
