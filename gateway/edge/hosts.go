package edge

import (
	"cmp"
	"net"
	"slices"
	"strings"
)

// SetHosts builds the allowlist for the Host header. A name without a port is allowed both bare, as browsers send it
// for port 443, and with the listener's port. The host of the public URL is always allowed. So are loopback names with
// the listener's port, so that an operator can reach the local node.
func (g *Edge) SetHosts(ln net.Addr) {
	if ln != nil {
		address := ln.String()
		g.address.Store(&address)
	}
	home, _ := PublicURL(&g.Config, cmp.Or(g.listening(), g.Config.HTTP))
	g.home.Store(&home)
	hosts := make(map[string]bool)
	if public := HostOf(g.Config.PublicURL); public != "" {
		hosts[public] = true
	}
	for _, h := range g.Config.Hosts {
		h = strings.ToLower(h)
		if _, _, err := net.SplitHostPort(h); err == nil {
			hosts[h] = true
			hosts[strings.TrimSuffix(h, ":443")] = true
			continue
		}
		h = strings.Trim(h, "[]")
		if strings.Contains(h, ":") {
			hosts["["+h+"]"] = true
		} else {
			hosts[h] = true
		}
		if ln != nil {
			if _, port, err := net.SplitHostPort(ln.String()); err == nil {
				hosts[net.JoinHostPort(h, port)] = true
			}
		}
	}

	addrs := []string{g.Config.HTTP}
	if ln != nil {
		addrs = append(addrs, ln.String())
	}
	for _, a := range addrs {
		host, port, err := net.SplitHostPort(a)
		if err != nil {
			continue
		}
		names := loopbackNames()
		if g.Config.Dev {
			names = append(names, strings.ToLower(host))
		}
		for _, name := range names {
			hosts[strings.TrimSuffix(net.JoinHostPort(name, port), ":443")] = true
		}
	}

	g.hosts.Store(&hosts)
}

func loopbackNames() []string { return []string{"localhost", "127.0.0.1", "::1"} }

// listening returns the listener's address, or "" before it is known.
func (g *Edge) listening() string {
	if a := g.address.Load(); a != nil {
		return *a
	}
	return ""
}

// URL returns a base URL at which a listener answers. With TLS, an address that is not an allowed host is replaced by
// the first one that is.
func (g *Edge) URL(ln net.Addr) string { return g.Config.listenerURL(ln.String()) }

func (c *Config) listenerURL(address string) string {
	if c.TLS == nil {
		return "http://" + address
	}
	host, port, err := net.SplitHostPort(address)
	isListed := func(allowed string) bool { return strings.Trim(allowed, "[]") == host || allowed == address }
	if err == nil && len(c.Hosts) > 0 && !slices.ContainsFunc(slices.Concat(loopbackNames(), c.Hosts), isListed) {
		host = c.Hosts[0]
		if _, _, err := net.SplitHostPort(host); err == nil {
			return "https://" + strings.TrimSuffix(host, ":443")
		}
	}
	return "https://" + strings.TrimSuffix(net.JoinHostPort(strings.Trim(host, "[]"), port), ":443")
}
