package oci

import (
	"fmt"
	"net/netip"
	"net/url"
	"strings"

	"oras.land/oras-go/v2/registry"
)

const (
	scheme    = "oci://"
	latestTag = "latest"
)

// A Reference names an artifact. If it has both a tag and a digest, the digest selects the artifact.
type Reference struct {
	Registry   string // host, with an optional port
	Repository string
	Tag        string // may be empty
	Digest     string // of the OCI manifest; may be empty
}

// ParseReference parses oci://REGISTRY/REPOSITORY[:TAG][@DIGEST].
func ParseReference(text string) (Reference, error) {
	invalid := func(why string) (Reference, error) {
		return Reference{}, fmt.Errorf("invalid reference %.300q: %s", text, why)
	}
	rest, ok := strings.CutPrefix(text, scheme)
	host, rest, _ := strings.Cut(rest, "/")
	if strings.Contains(host, "@") { // do not echo what may be a password
		return Reference{}, fmt.Errorf("invalid reference: expected %sREGISTRY/REPOSITORY, without credentials", scheme)
	}
	if !ok || rest == "" {
		return invalid("expected oci://REGISTRY/REPOSITORY[:TAG][@DIGEST], such as oci://ghcr.io/acme/my-rule:1.0.0")
	}
	rest, digest, hasDigest := strings.Cut(rest, "@")
	repository, tag, hasTag := strings.Cut(rest, ":")
	ref := registry.Reference{Registry: host, Repository: repository, Reference: digest}
	switch {
	case ref.ValidateRegistry() != nil:
		return invalid("the registry must be a host name with an optional port")
	case ref.ValidateRepository() != nil:
		return invalid("the repository must be lowercase letters and digits, separated by /, ., _ or -")
	case hasTag && !validTag(tag):
		return invalid("a tag is up to 128 letters, digits, periods, underscores and dashes")
	case hasDigest && ref.ValidateReferenceAsDigest() != nil:
		return invalid("a digest is sha256: followed by 64 hexadecimal digits")
	}
	return Reference{host, repository, tag, digest}, nil
}

func (r Reference) String() string {
	text := scheme + r.Registry + "/" + r.Repository
	if r.Tag != "" {
		text += ":" + r.Tag
	}
	if r.Digest != "" {
		text += "@" + r.Digest
	}
	return text
}

// MarshalText returns the same text as String.
func (r Reference) MarshalText() ([]byte, error) { return []byte(r.String()), nil }

func validTag(tag string) bool {
	return registry.Reference{Reference: tag}.ValidateReferenceAsTag() == nil
}

// isLoopback reports whether a host, with an optional port, is this machine. It does not resolve names.
func isLoopback(hostport string) bool {
	host := (&url.URL{Host: hostport}).Hostname()
	ip, err := netip.ParseAddr(host)
	return strings.EqualFold(host, "localhost") || (err == nil && ip.IsLoopback())
}
