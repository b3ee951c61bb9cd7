package perspective

import (
	"crypto/sha256"
	"net"
	"net/netip"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// keys maps the SHA-256 of each API key to its rate limit. Looking up hashes keeps the timing from revealing a key.
type keys map[[sha256.Size]byte]int

func newKeys(all []edge.AnalyzeKey) keys {
	k := make(keys, len(all))
	for _, one := range all {
		k[sha256.Sum256([]byte(one.Key))] = one.Rate
	}
	return k
}

// authorize checks the request's API key, and charges its rate limit. A development server without keys accepts local
// requests.
func (g *Handlers) authorize(c *edge.Call) error {
	if len(g.keys) == 0 {
		if g.Config.Dev && isLocalRequest(c) {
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

// proxyHeaders are the headers that reveal a forwarded request.
var proxyHeaders = [...]string{"X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Proto", "Forwarded", "X-Real-Ip", "Via", "Cf-Connecting-Ip"}

// isLocalRequest reports whether a request to a development server comes directly from this machine. The peer address
// is not enough, because a local proxy also connects over loopback. A proxy is recognized by its headers, or by a Host
// that is not local.
func isLocalRequest(c *edge.Call) bool {
	for _, name := range proxyHeaders {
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
