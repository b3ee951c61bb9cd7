package account

import (
	"encoding/base64"
	"log/slog"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// jwk is a JSON Web Key as defined by RFC 8037.
type jwk struct {
	Type      string `json:"kty"`
	Curve     string `json:"crv"`
	Algorithm string `json:"alg"`
	Use       string `json:"use"`
	Kid       string `json:"kid"`
	X         string `json:"x"`
}

// Jwks serves the public keys that verify access tokens. Clients may cache them for five minutes, and should fetch them
// again when a token has an unknown kid.
func (g *Handlers) Jwks(c *edge.Call) error {
	keys := []jwk{}
	for _, k := range g.Keys.Published() {
		keys = append(keys, jwk{"OKP", "Ed25519", "EdDSA", "sig", k.Kid, base64.RawURLEncoding.EncodeToString(k.Key)})
	}
	if err := c.Reply(200, map[string]any{"keys": keys}); err != nil {
		return err
	}
	c.SetContentType("application/jwk-set+json")
	c.Response.Header.SetCanonical(edge.HdrCache, []byte("public, max-age=300"))
	return nil
}

// RotateKeys creates a new signing key. Sessions continue, because tokens signed with earlier keys stay valid until
// they expire.
func (g *Handlers) RotateKeys(c *edge.Call) error {
	meta, err := c.Meta()
	if err != nil {
		return err
	}
	kid, err := g.Keys.Rotate(c.Context(), c.Caller.Principal(), meta)
	if err != nil {
		return domain.Wrap("gateway.rotateKeys", err)
	}
	g.Audit(c, slog.LevelWarn, "keys rotated", c.Caller.User, slog.String("kid", kid))
	return c.Reply(200, struct {
		Kid string `json:"kid"`
	}{kid})
}
