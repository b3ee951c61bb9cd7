// Package sso handles single sign-on with OpenID Connect: the browser's round trip to an identity provider, the later
// checks with its refresh token, its back-channel logout, and the API and admin pages with which operators set providers
// up. Package account applies the results to accounts.
package sso

import (
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/gateway/account"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/oidcclient"
	"ticketing/internal/outbound"
	"ticketing/internal/secretbox"
)

const providerTimeout = 15 * time.Second // for all requests to a provider together

// RequestTimeout is the deadline of the routes that call a provider.
const RequestTimeout = providerTimeout + 10*time.Second

// Handlers serve the routes that package gateway assigns to them.
type Handlers struct {
	*web.Web
	account *account.Handlers
	// Providers from the config file may be on a private network, because only the machine's administrator can add
	// them. Stored providers need the oidc.allow setting for that.
	configured, stored *oidcclient.Client
	checks             checker
}

// New returns the handlers. It contacts no provider.
func New(w *web.Web, a *account.Handlers) *Handlers {
	private := slices.Clone(w.Config.OIDC.Allow)
	for _, network := range []string{"127.0.0.0/8", "::1/128", "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16",
		"100.64.0.0/10", "fc00::/7"} {
		private = append(private, netip.MustParsePrefix(network))
	}
	return &Handlers{
		Web:        w,
		account:    a,
		configured: oidcclient.New(outbound.NewProxyAwareClient("oidc.allow", private), w.Now),
		stored:     oidcclient.New(outbound.NewProxyAwareClient("oidc.allow", w.Config.OIDC.Allow), w.Now),
	}
}

// connect returns the client for a provider, and the provider with its secret.
func (g *Handlers) connect(p *edge.OIDCProvider) (*oidcclient.Client, oidcclient.Provider, error) {
	if !p.Stored {
		return g.configured, oidcclient.Provider{OIDCProvider: &p.OIDCProvider, Secret: p.Secret}, nil
	}
	secret, ok := g.openSecret(p)
	if !ok {
		return nil, oidcclient.Provider{}, &oidcclient.Error{
			Failure: oidcclient.Invalid,
			Detail:  "the client secret was lost when a backup was restored without its keys; enter it again",
		}
	}
	return g.stored, oidcclient.Provider{OIDCProvider: &p.OIDCProvider, Secret: secret}, nil
}

func (g *Handlers) secretBox() secretbox.Box {
	return secretbox.New(g.Keys.Secret(), "ticketing OIDC client secret 1")
}

// sealSecret binds a secret to its issuer, so that nobody can read it by pointing the provider at their own server.
func (g *Handlers) sealSecret(p *domain.OIDCProvider, secret string) []byte {
	if secret == "" {
		return nil
	}
	return g.secretBox().Seal([]byte(secret), []byte(p.Issuer))
}

func (g *Handlers) openSecret(p *edge.OIDCProvider) (string, bool) {
	if len(p.Sealed) == 0 {
		return "", true
	}
	secret, ok := g.secretBox().Open(p.Sealed, []byte(p.Issuer))
	return string(secret), ok
}

// redirectURI is different for each provider, so that one provider's response cannot pass for another's. It is on the
// host that the browser is using, because the cookie of the attempt belongs to that host.
func (g *Handlers) redirectURI(c *edge.Call, name string) string {
	base := g.Origin(c)
	here, err := url.Parse(base)
	public, publicErr := url.Parse(g.Config.PublicURL)
	if err == nil && publicErr == nil && strings.EqualFold(public.Hostname(), here.Hostname()) {
		base = g.Config.PublicURL
	}
	return base + "/oidc/" + name + "/callback"
}

var errNoProvider = domain.Errorf(domain.NotFound, "This sign-in provider does not exist, or has been turned off.")

// provider finds the provider that the path names. It may be disabled.
func (g *Handlers) provider(c *edge.Call) (*edge.OIDCProvider, error) {
	name, _ := c.UserValue("provider").(string)
	if p := g.OIDCProvider(name); p != nil {
		return p, nil
	}
	return nil, errNoProvider
}
