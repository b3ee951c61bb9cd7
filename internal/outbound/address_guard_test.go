package outbound

import (
	"net/netip"
	"testing"
)

// Only public addresses are called, however they are written, and those that the operator allows.
func TestGuard(t *testing.T) {
	for _, tc := range []struct {
		address string
		open    bool
	}{
		{"93.184.215.14", true}, {"2606:2800:21f:cb07:6820:80da:af6b:8b2c", true}, {"::ffff:93.184.215.14", true},
		{"127.0.0.1", false}, {"127.8.9.1", false}, {"::1", false}, {"0.0.0.0", false}, {"::", false},
		{"::ffff:127.0.0.1", false}, {"::127.0.0.1", false}, {"64:ff9b::7f00:1", false}, {"2002:7f00:1::", false},
		{"10.1.2.3", false}, {"172.31.0.1", false}, {"172.32.0.1", true}, {"192.168.1.1", false}, {"100.64.0.1", false},
		{"169.254.169.254", false}, {"fe80::1%eth0", false}, {"fd00::1", false}, {"fec0::1", false},
		{"224.0.0.1", false}, {"ff02::1", false}, {"255.255.255.255", false}, {"198.18.0.1", false}, {"2001:db8::1", false},
		{"10.7.0.1", true}, {"::ffff:10.7.0.1", true}, {"10.8.0.1", false}, {"fd12::1", true},
	} {
		g := guard{allow: []netip.Prefix{netip.MustParsePrefix("10.7.0.0/16"), netip.MustParsePrefix("fd12::/16")}}
		if err := g.check(netip.MustParseAddr(tc.address)); (err == nil) != tc.open {
			t.Errorf("%s: %v", tc.address, err)
		}
	}
}
