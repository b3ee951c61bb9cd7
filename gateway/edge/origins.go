package edge

import (
	"bytes"
	"slices"
	"strings"
)

// allowedOrigins are the entries of the setting cors.origins.
type allowedOrigins []string

// allow reports whether an entry matches the value of an Origin header.
func (entries allowedOrigins) allow(origin []byte) bool {
	return slices.ContainsFunc(entries, func(entry string) bool {
		return entry == "*" || entry == string(origin) || matchesWildcard(entry, origin)
	})
}

// matchesWildcard matches subdomains at any depth, as in https://*.example.org, and every host of a scheme other than
// HTTP, as in moz-extension://*: Firefox gives each installation of an extension its own origin.
func matchesWildcard(entry string, origin []byte) bool {
	scheme, suffix, ok := strings.Cut(entry, "://*")
	if !ok || (!strings.HasPrefix(suffix, ".") && (suffix != "" || scheme == "http" || scheme == "https")) {
		return false
	}
	host, hasScheme := bytes.CutPrefix(origin, []byte(scheme+"://"))
	labels, hasSuffix := bytes.CutSuffix(host, []byte(suffix))
	return hasScheme && hasSuffix && len(labels) > 0 && !bytes.ContainsAny(labels, `/\:@?#, `)
}
