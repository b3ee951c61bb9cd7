package config

import (
	"net/url"
	"strings"
	"unicode/utf8"
)

// validOrigin reports whether an entry of cors.origins is "*" or has the form scheme://host[:port]. Apps and browser
// extensions have schemes of their own, such as capacitor://localhost.
func validOrigin(origin string) bool {
	u, err := url.Parse(origin)
	if err != nil || u.Host == "" || u.Scheme+"://"+u.Host != origin {
		return origin == "*"
	}
	return (u.Scheme != "http" && u.Scheme != "https") || u.Host == strings.ToLower(u.Host)
}

// unmatchable says why no browser sends an origin that matches a valid entry, and returns "" if one may.
func unmatchable(origin string) string {
	scheme, host, _ := strings.Cut(origin, "://")
	web := scheme == "http" || scheme == "https"
	switch {
	case strings.Contains(strings.TrimPrefix(host, "*."), "*") && (web || host != "*"):
		return "* can only match subdomains, as in https://*.example.org"
	case scheme == "http" && strings.HasSuffix(host, ":80"), scheme == "https" && strings.HasSuffix(host, ":443"):
		return "browsers omit the default port"
	case utf8.RuneCountInString(host) != len(host):
		return "browsers send international names in Punycode (xn--)"
	}
	return ""
}
