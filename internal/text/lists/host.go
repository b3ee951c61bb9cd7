package lists

import (
	"errors"
	"fmt"
	"net"
	"net/netip"
	"strconv"
	"strings"
)

// Host normalizes a host name or IP address, with an optional port, to the form that browsers send in the Host header.
func Host(text string) (string, error) {
	s := strings.ToLower(strings.TrimSpace(text))
	switch {
	case s == "":
		return "", errors.New("the host is empty")
	case strings.ContainsAny(s, `"'`):
		return "", errors.New("the host contains quotes; remove them")
	case strings.ContainsAny(s, " \t"):
		return "", errors.New("the host contains a space; separate hosts with commas")
	case strings.Contains(s, "/"):
		return "", errors.New("enter only the host name, such as board.example.org, not a URL")
	}
	name := s
	port := ""
	if host, p, err := net.SplitHostPort(s); err == nil {
		if n, err := strconv.Atoi(p); err != nil || n < 1 || n > 65535 {
			return "", fmt.Errorf("%q is not a valid port", p)
		}
		name = host
		port = ":" + p
	}
	name = strings.TrimSuffix(strings.TrimPrefix(name, "["), "]")
	if ip, err := netip.ParseAddr(name); err == nil {
		if ip.Is6() && port != "" {
			name = "[" + name + "]"
		}
		return name + port, nil
	}
	name, err := ascii(strings.TrimSuffix(name, "."))
	return name + port, err
}
