package perspective

import (
	"crypto/sha256"
	"net"
	"net/netip"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// keys are the rates of those that are known, by their hashes: how long a look takes says nothing about a key.
type keys map[[sha256.Size]byte]int

func newKeys(all []edge.AnalyzeKey) keys {
	k := make(keys, len(all))
	for _, one := range all {
		k[sha256.Sum256([]byte(one.Key))] = one.Rate
	}
	return k
}

// admit lets in who has a key, as often as the key may ask. A server without any is for its own machine.
func (g *Handlers) admit(c *edge.Call) error {
	if len(g.keys) == 0 {
		if g.Config.Dev && alone(c) {
			return nil
		}
		return domain.Errorf(domain.Forbidden,
			"The Perspective API is not enabled on this server. An operator must set analyze.keys.")
	}
	key := c.QueryArgs().Peek("key")
	if len(key) == 0 {
		key = c.Request.Header.Peek("X-Goog-Api-Key")
	}
	if len(key) == 0 {
		return domain.Errorf(domain.Forbidden,
			"The request has no API key. Send it in the key parameter or the x-goog-api-key header.")
	}
	hash := sha256.Sum256(key)
	rate, ok := g.keys[hash]
	if !ok {
		return &fault{"API key not valid. Please pass a valid API key.", edge.GoogleReason("API_KEY_INVALID")}
	}
	return g.ChargeKey(c, [16]byte(hash[:]), rate)
}

// forwarding are the headers by which a proxy says that it asks for somebody else.
var forwarding = [...]string{"X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Proto", "Forwarded", "X-Real-Ip", "Via", "Cf-Connecting-Ip"}

// alone reports whether a program of this machine asks for itself. A proxy here would be on loopback as well, and bring the whole world along;
// it is known by what it adds, or by the name under which the world asks.
func alone(c *edge.Call) bool {
	for _, name := range forwarding {
		if len(c.Request.Header.Peek(name)) > 0 {
			return false
		}
	}
	host, _, err := net.SplitHostPort(string(c.Host()))
	if err != nil {
		host = string(c.Host())
	}
	address, err := netip.ParseAddr(host)
	return host == "localhost" || (err == nil && address.IsLoopback())
}
