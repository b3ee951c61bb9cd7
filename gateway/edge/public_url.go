package edge

import (
	"net"
	"net/netip"
	"net/url"
	"slices"
	"strings"

	"ticketing/internal/text/lists"
)

// Home is the public URL, such as https://example.org. Every absolute link that leaves the server begins with it:
// links in emails, appeal links, and the source of events.
func (g *Edge) Home() string { return *g.home.Load() }

// PublicURL returns the public URL of a gateway that listens on address. Unless the config sets it, it is derived from
// the allowed hosts. doubt then says why the result may be wrong, and is empty if the settings leave no other choice.
func PublicURL(c *Config, address string) (url, doubt string) {
	if c.PublicURL != "" || address == "" {
		return c.PublicURL, ""
	}

	names := publicNames(c.Hosts)
	proxied := len(c.Proxies) > 0
	switch {
	case c.Dev && (!proxied || len(names) == 0):
		return c.listenerURL(address), ""
	case len(names) == 0:
		return c.listenerURL(address), "hosts has no public DNS name"
	case len(names) > 1:
		doubt = "hosts has several public names"
	}

	host := names[0]
	_, port, _ := net.SplitHostPort(address)
	// A proxy is assumed to use the default port unless hosts names another. A gateway without TLS is assumed to be
	// behind a proxy.
	if !strings.Contains(host, ":") && !proxied && c.TLS != nil && port != "443" {
		host = net.JoinHostPort(host, port)
		doubt = "clients may reach port " + port + " through a different public port"
	}
	return "https://" + strings.TrimSuffix(host, ":443"), doubt
}

// HostOf returns the Host header that a browser sends for a URL, or "" if the URL has no valid host.
func HostOf(address string) string {
	u, err := url.Parse(address)
	if err != nil {
		return ""
	}
	host, err := lists.Host(u.Host)
	if err != nil {
		return ""
	}

	if ip, err := netip.ParseAddr(host); err == nil && ip.Is6() {
		return "[" + host + "]"
	}
	if u.Scheme == "http" {
		return strings.TrimSuffix(host, ":80")
	}
	return strings.TrimSuffix(host, ":443")
}

// publicNames returns the hosts that are DNS names for the internet, with their ports.
func publicNames(hosts []string) (names []string) {
	for _, host := range hosts {
		host = strings.ToLower(host)
		name, _, _ := strings.Cut(host, ":")
		_, err := netip.ParseAddr(name)
		local := slices.ContainsFunc([]string{".localhost", ".localdomain", ".local", ".internal"},
			func(suffix string) bool { return strings.HasSuffix(name, suffix) })
		if err != nil && !local && strings.Contains(name, ".") && !slices.Contains(names, host) {
			names = append(names, host)
		}
	}
	return names
}
