package lists

import (
	"errors"
	"fmt"
	"net"
	"net/netip"
	"strconv"
	"strings"
)

// Host returns the one form of a machine's name or address, with a port if there is one: what browsers send as Host.
func Host(text string) (string, error) {
	s := strings.ToLower(strings.TrimSpace(text))
	switch {
	case s == "":
		return "", errors.New("it is empty")
	case strings.ContainsAny(s, `"'`):
		return "", errors.New("the quotes are part of it: leave them out")
	case strings.ContainsAny(s, " \t"):
		return "", errors.New("there is a space in it: put a comma between two hosts")
	case strings.Contains(s, "/"):
		return "", errors.New("write only the host of an address, such as board.example.org")
	}
	name, port := s, ""
	if host, p, err := net.SplitHostPort(s); err == nil {
		if n, err := strconv.Atoi(p); err != nil || n < 1 || n > 65535 {
			return "", fmt.Errorf("%q is no port", p)
		}
		name, port = host, ":"+p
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
