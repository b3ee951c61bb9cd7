package links

import (
	"net/netip"

	"golang.org/x/net/idna"
	"golang.org/x/net/publicsuffix"
)

// wellKnown has the domains that many unrelated people link to. It leaves out link shorteners and chat invitations.
var wellKnown = setOf(`amazon.com apnews.com apple.com archive.org arxiv.org bbc.co.uk bbc.com bsky.app debian.org
	doi.org europa.eu facebook.com giphy.com github.com gitlab.com gmail.com go.dev google.com hotmail.com ietf.org
	imdb.com imgur.com instagram.com kernel.org linkedin.com medium.com microsoft.com mozilla.org nature.com nytimes.com
	openstreetmap.org outlook.com python.org redd.it reddit.com reuters.com spotify.com stackexchange.com
	stackoverflow.com steampowered.com tenor.com theguardian.com tiktok.com twitch.tv twitter.com vimeo.com w3.org
	who.int wikimedia.org wikipedia.org wiktionary.org x.com yahoo.com youtu.be youtube.com`)

// IsWellKnown reports whether many unrelated people link to a registered domain.
func IsWellKnown(registered string) bool { return wellKnown[registered] }

// Registered returns the part of a host that its owner has registered, in ASCII, so that random subdomains count as
// one. It is empty for a loopback address and for a name that nobody can register.
func Registered(host string) string {
	if addr, err := netip.ParseAddr(host); err == nil {
		if addr.IsLoopback() {
			return ""
		}
		return host
	}

	registered, _ := publicsuffix.EffectiveTLDPlusOne(ASCII(host))
	return registered
}

// ASCII returns a host in Punycode, or unchanged if it is not valid.
func ASCII(host string) string {
	if ascii, err := idna.ToASCII(host); err == nil {
		return ascii
	}
	return host
}
