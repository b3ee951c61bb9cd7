package edge

import (
	"crypto/tls"
	"net"
	"net/netip"
	"strings"
	"testing"
)

func TestPublicURL(t *testing.T) {
	proxy := []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}
	hosts := strings.Fields
	for name, tc := range map[string]struct {
		config         Config
		listener, want string
		guessed        bool
	}{
		"set": {Config{PublicURL: "https://a.example", Hosts: hosts("b.example c.example")},
			"0.0.0.0:8443", "https://a.example", false},
		"behind a proxy": {Config{Hosts: hosts("a.example"), Proxies: proxy},
			"127.0.0.1:21430", "https://a.example", false},
		"a proxy on another port": {Config{Hosts: hosts("a.example:444"), Proxies: proxy},
			"0.0.0.0:8443", "https://a.example:444", false},
		"local names beside the public one": {Config{Hosts: hosts("localhost 10.0.0.1 n1 a.example"), Proxies: proxy},
			"0.0.0.0:8443", "https://a.example", false},
		"several names": {Config{Hosts: hosts("a.example b.example"), Proxies: proxy},
			"0.0.0.0:8443", "https://a.example", true},
		"a proxy and no public name": {Config{Hosts: hosts("localhost"), Proxies: proxy},
			"127.0.0.1:8443", "https://127.0.0.1:8443", true},
		"on port 443": {Config{Hosts: hosts("a.example")}, "10.0.0.1:443", "https://a.example", false},
		"on a port that may be mapped": {Config{Hosts: hosts("a.example")},
			"0.0.0.0:8443", "https://a.example:8443", true},
		"an address only": {Config{Hosts: hosts("192.0.2.1")}, "0.0.0.0:8443", "https://192.0.2.1:8443", true},
		"dev":             {Config{Dev: true, Hosts: hosts("a.example")}, "127.0.0.1:8080", "http://127.0.0.1:8080", false},
		"development behind a proxy": {Config{Dev: true, Hosts: hosts("a.example"), Proxies: proxy},
			"127.0.0.1:8080", "https://a.example", false},
	} {
		if tc.config.HTTP = tc.listener; !tc.config.Dev {
			tc.config.TLS = new(tls.Config)
		}
		e := newEdge(tc.config)
		if got := e.Home(); got != tc.want { // webhooks are sent before the gateway serves
			t.Errorf("%s: %s before it listens, want %s", name, got, tc.want)
		}
		e.SetHosts(net.TCPAddrFromAddrPort(netip.MustParseAddrPort(tc.listener)))
		if got := e.Home(); got != tc.want {
			t.Errorf("%s: %s, want %s", name, got, tc.want)
		}
		if _, doubt := PublicURL(&tc.config, tc.listener); (doubt != "") != tc.guessed {
			t.Errorf("%s: the doubt is %q", name, doubt)
		}
	}
}

func TestEveryPrintedAddressIsAnswered(t *testing.T) {
	proxy := []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}
	for _, public := range []string{"", "https://A.example", "https://a.example:443", "https://[2001:db8::1]:444"} {
		for _, hosts := range []string{"localhost", "a.example", "a.example:443", "a.example:444 b.example", "10.0.0.1"} {
			for _, listener := range []string{"0.0.0.0:8443", "[::]:443", "10.0.0.1:8443", "127.0.0.1:443", "[::1]:8443"} {
				for _, proxies := range [][]netip.Prefix{nil, proxy} {
					e := newEdge(Config{PublicURL: public, Hosts: strings.Fields(hosts), Proxies: proxies,
						HTTP: listener, TLS: new(tls.Config)})
					ln := net.TCPAddrFromAddrPort(netip.MustParseAddrPort(listener))
					e.SetHosts(ln)

					for _, printed := range []string{e.Home(), e.URL(ln)} {
						if !e.allowedHost([]byte(HostOf(printed))) {
							t.Errorf("public.url %q, hosts %q, on %s: %s is refused", public, hosts, listener, printed)
						}
					}
					for _, foreign := range []string{"c.example", "a.example.org", "a.example:445", "10.0.0.2:8443"} {
						if e.allowedHost([]byte(foreign)) {
							t.Errorf("public.url %q, hosts %q, on %s: %s is accepted", public, hosts, listener, foreign)
						}
					}
				}
			}
		}
	}
}

func TestHostOf(t *testing.T) {
	for url, want := range map[string]string{
		"https://Forum.Example.org:443/": "forum.example.org",
		"http://localhost:80":            "localhost",
		"http://localhost:443":           "localhost:443",
		"https://bücher.example":         "xn--bcher-kva.example",
		"https://[::1]":                  "[::1]",
		"":                               "",
	} {
		if got := HostOf(url); got != want {
			t.Errorf("%q: got %q, want %q", url, got, want)
		}
	}
}

func TestRedirectLeadsToThePublicPort(t *testing.T) {
	e := newEdge(Config{PublicURL: "https://a.example:9443", Hosts: []string{"a.example", "b.example"},
		HTTP: ":8443", TLS: new(tls.Config)})
	for host, want := range map[string]string{
		"A.example": "https://a.example:9443",
		"b.example": "https://b.example",
		"a":         "",
		"":          "",
	} {
		if got := e.secureURL(host); got != want {
			t.Errorf("%q: got %q, want %q", host, got, want)
		}
	}
}
