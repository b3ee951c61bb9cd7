package testserver

import (
	"context"
	"crypto/ed25519"
	"log/slog"
	"net"

	"ticketing/domain"
	"ticketing/gateway"
	"ticketing/test/testutil/cleanup"
)

// OtherGateway starts a second gateway in front of the same node, so that a test can wrap one of the node's services or
// its health. The gateway has its own signing key, so members must sign in to it. The operator already has.
func (s *Site) OtherGateway(services gateway.Services, health gateway.Health) *Site {
	s.T.Helper()
	config := gateway.Config{Dev: true, Now: s.Now, PasswordMemory: passwordMemory}
	keys := oneKey{key: ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))}
	g := Must(gateway.New(config, services, keys, health, slog.New(slog.DiscardHandler)))

	ln := listener{Must(net.Listen("tcp", "127.0.0.1:0")), s.barrier, s.traffic}
	done := make(chan error, 1)
	go func() { done <- g.Serve(ln) }()
	cleanup.Add(s.T, func() {
		Must(0, g.Shutdown(context.Background()))
		Must(0, <-done)
	})

	other := *s
	other.URL = "http://" + ln.Addr().String()
	other.Operator = other.Client("", "")
	other.RenewSessions()
	return &other
}

type oneKey struct {
	gateway.Keys
	key ed25519.PrivateKey
}

func (k oneKey) Signing() (string, ed25519.PrivateKey) { return "k1", k.key }

func (k oneKey) Verifying(string) (ed25519.PublicKey, bool) {
	return k.key.Public().(ed25519.PublicKey), true
}

func (k oneKey) Secret() []byte { return k.key.Seed() }

func (oneKey) RestoredKey(domain.DurableKey) []byte { return nil }
