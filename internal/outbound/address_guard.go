package outbound

import (
	"fmt"
	"net/netip"
	"syscall"
)

// A guard prevents server-side request forgery: a URL that a user enters must not reach the server's own network.
type guard struct {
	allow   []netip.Prefix
	setting string // the name of the setting that lists them
}

// control is a net.Dialer's Control function. It checks the actual IP address, after name resolution.
func (g guard) control(_, address string, _ syscall.RawConn) error {
	to, err := netip.ParseAddrPort(address)
	if err != nil {
		return err
	}
	return g.check(to.Addr())
}

// BlockedError reports an address that the guard refused. Its text tells an operator how to allow the address.
type BlockedError struct {
	address netip.Addr
	why     string
	setting string
}

func (e BlockedError) Error() string {
	return fmt.Sprintf("The address %s is blocked because it is %s. To allow it, add %s to the %s setting "+
		"and restart the server.", e.address, e.why, netip.PrefixFrom(e.address, e.address.BitLen()), e.setting)
}

// check returns a BlockedError if connections to an address are not allowed.
func (g guard) check(a netip.Addr) error {
	a = a.Unmap().WithZone("")
	for _, p := range g.allow {
		if p.Contains(a) {
			return nil
		}
	}
	for _, r := range reserved {
		if r.network.Contains(a) {
			return BlockedError{a, r.why, g.setting}
		}
	}
	return nil
}

type network struct {
	network netip.Prefix
	why     string
}

// reserved lists the non-public networks, from the IANA special-purpose address registries. It includes the IPv6 ranges
// that can embed an arbitrary IPv4 address.
var reserved = func() (all []network) {
	for _, r := range []struct {
		why      string
		networks []string
	}{
		{"a loopback address", []string{"127.0.0.0/8", "::1/128", "0.0.0.0/8", "::/128"}},
		{"in a private network", []string{"10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "fc00::/7",
			"fec0::/10"}},
		{"a link-local address", []string{"169.254.0.0/16", "fe80::/10"}},
		{"a multicast address", []string{"224.0.0.0/4", "ff00::/8"}},
		{"reserved", []string{"192.0.0.0/24", "192.0.2.0/24", "192.88.99.0/24", "198.18.0.0/15", "198.51.100.0/24",
			"203.0.113.0/24", "240.0.0.0/4", "100::/64", "2001::/23", "2001:db8::/32", "3fff::/20", "5f00::/16"}},
		{"an IPv6 address that embeds an IPv4 address",
			[]string{"::/96", "::ffff:0:0/96", "64:ff9b::/96", "64:ff9b:1::/48", "2002::/16"}},
	} {
		for _, n := range r.networks {
			all = append(all, network{netip.MustParsePrefix(n), r.why})
		}
	}
	return all
}()
