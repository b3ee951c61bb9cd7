package config

import "net"

// minMetricsToken is the minimum length of MetricsToken.
const minMetricsToken = 16

// AdminRemote reports whether Admin is set to an address other than a loopback address.
func (c Config) AdminRemote() bool { return c.Admin != "" && !loopback(c.Admin) }

func (c Config) validateAdmin(fault func(format string, args ...any)) {
	if _, _, err := net.SplitHostPort(c.Admin); c.Admin != "" && err != nil {
		fault("admin: %q is not host:port, such as 127.0.0.1:9090", c.Admin)
		return
	}
	switch {
	case c.MetricsToken != "" && len(c.MetricsToken) < minMetricsToken:
		fault("metrics.token: must be at least %d characters long", minMetricsToken)
	case c.AdminRemote() && c.Dev:
		fault("admin: --dev serves plain HTTP, so this must be a loopback address, such as 127.0.0.1:9090")
	case c.AdminRemote() && c.MetricsToken == "":
		fault(
			"admin: %q is not a loopback address; set metrics.token, or use an address such as 127.0.0.1:9090", c.Admin)
	}
}

func loopback(address string) bool {
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return false
	}
	ip := net.ParseIP(host)
	return host == "localhost" || (ip != nil && ip.IsLoopback())
}
