package lists

import (
	"errors"
	"fmt"
	"net/netip"
	"regexp"
	"strings"

	"golang.org/x/net/idna"
	"golang.org/x/net/publicsuffix"
	"golang.org/x/text/unicode/norm"
)

// An address is a parsed domain entry, which covers a site or a part of one.
type address struct {
	host string // lowercase ASCII; a leading dot matches every domain with that suffix
	port string // including the colon
	path string // including the leading slash, or "" for the whole site
}

// Domain returns the canonical Punycode (xn--) form of a domain entry. It accepts URLs, Unicode names, a leading www or
// *, and surrounding dots and slashes. An entry with a path keeps it, and matches only URLs below that path. ".xyz"
// matches every domain with that suffix.
func Domain(text string) (string, error) {
	a, err := parse(text)
	if err != nil {
		return "", err
	}
	if site, ok := strings.CutPrefix(a.host, "www."); ok && strings.Contains(site, ".") {
		if suffix, _ := publicsuffix.PublicSuffix(site); suffix != site { // keep the www of www.github.io
			a.host = site
		}
	}
	return a.host + a.path, nil
}

// Spellings returns the ways in which an entry's domain can appear in text: in Punycode and in Unicode, each with ASCII
// dots and with the full stops that browsers treat as dots. An invalid entry is returned unchanged. Unlike [Domain], it
// never widens an entry to more sites, because earlier releases stored entries and matched them literally.
func Spellings(entry string) []string {
	a, err := parse(entry)
	if err != nil {
		return []string{entry}
	}
	hosts := []string{a.host}
	if strings.Contains(a.host, "xn--") {
		if shown, err := domains.ToUnicode(a.host); err == nil && shown != a.host {
			hosts = append(hosts, shown)
		}
	}
	var all []string
	for _, h := range hosts {
		for _, dotted := range dotVariants(h) {
			all = append(all, dotted+a.port+a.path)
		}
	}
	return all
}

// MeasureSpellings returns the number of an entry's [Spellings], and their total size in bytes.
func MeasureSpellings(entry string) (n, size int) {
	if dots := strings.Count(entry, "."); dots <= maxMixedDots && isPlainName(entry) {
		n = 1 << dots
		return n, n*len(entry) + n/2*dots*(len("。")-len("."))
	}

	for _, spelled := range Spellings(entry) {
		n++
		size += len(spelled)
	}
	return n, size
}

// maxMixedDots is the highest number of dots for which every combination is generated. In longer names, all dots are of
// one kind.
const maxMixedDots = 4

// dotVariants returns a name with every combination of ASCII dots and the ideographic full stops in folded text.
func dotVariants(host string) []string {
	labels := strings.Split(host, ".")
	if len(labels) > maxMixedDots+1 {
		return []string{host, strings.Join(labels, "。")}
	}
	all := labels[:1:1]
	for _, l := range labels[1:] {
		next := make([]string, 0, 2*len(all))
		for _, begun := range all {
			next = append(next, begun+"."+l, begun+"。"+l)
		}
		all = next
	}
	return all
}

// domains maps names as browsers do, and allows underscores, which occur in host names.
var domains = idna.New(idna.MapForLookup(), idna.Transitional(false), idna.StrictDomainName(false))

var (
	scheme     = regexp.MustCompile(`^(?i:[a-z][a-z0-9+.-]*)://`)
	port       = regexp.MustCompile(`:\d{1,5}$`)
	validLabel = regexp.MustCompile(`^[a-z0-9_-]+$`)
	number     = regexp.MustCompile(`^\d+$`)
)

// dots replaces the full stops that browsers treat as dots.
var dots = strings.NewReplacer("。", ".", "｡", ".", "．", ".")

// isPlainName reports whether a text is a valid domain that needs no normalization, like almost every entry of a
// blocklist. It is a shortcut, so it may report false for such a text.
func isPlainName(text string) bool {
	if len(text) > 253 || !strings.Contains(text, ".") || strings.Contains(text, "--") {
		return false
	}

	hasLetter := false
	for label := range strings.SplitSeq(text, ".") {
		if label == "" || len(label) > 63 || label[0] == '-' || label[len(label)-1] == '-' {
			return false
		}

		hasLetter = false
		for _, c := range []byte(label) {
			switch {
			case 'a' <= c && c <= 'z':
				hasLetter = true
			case c != '-' && (c < '0' || c > '9'):
				return false
			}
		}
	}
	return hasLetter // in the last label
}

func parse(text string) (address, error) {
	if isPlainName(text) {
		return address{host: text}, nil
	}
	return normalize(text)
}

// normalize parses an entry in any of the forms that [Domain] accepts.
func normalize(text string) (a address, err error) {
	s := strings.TrimSpace(text)
	if plain := norm.NFKC.String(s); scheme.MatchString(plain) {
		s = scheme.ReplaceAllString(plain, "//")
	}
	s, browser := strings.CutPrefix(s, "//")
	if i := strings.IndexAny(s, "/?#"); i >= 0 {
		if a.path = s[i:]; strings.Trim(a.path, "/") == "" {
			a.path = ""
		}
		s = s[:i]
	}
	s = strings.ToLower(dots.Replace(norm.NFKC.String(s)))
	if user, host, ok := strings.Cut(s, "@"); ok {
		if user != "" && !browser {
			return a, errors.New("this is an email address; enter only the domain after the @")
		}
		s = host
	}
	a.port = port.FindString(s)
	a.host, err = hostOf(strings.TrimSuffix(s, a.port))
	return a, err
}

// hostOf validates and normalizes a bare host name, which may start with a wildcard or a dot for its subdomains.
func hostOf(s string) (string, error) {
	below := strings.TrimPrefix(s, "*")
	name := strings.TrimSuffix(strings.TrimPrefix(below, "."), ".")
	if name == "" {
		return "", errors.New("the domain is missing")
	}
	if _, err := netip.ParseAddr(name); err == nil {
		return name, nil
	}
	if plain, err := ascii(name); err != nil {
		return "", err
	} else if name = plain; strings.Contains(name, ".") {
		return name, nil
	}
	if strings.HasPrefix(below, ".") {
		return "." + name, nil
	}
	return "", fmt.Errorf(
		"%q has no dot; enter a full domain, or .%s to match all domains with that ending", name, name)
}

// maxNameBytes is more than any valid name has in UTF-8. Punycode takes quadratic time, so the length is checked first.
const maxNameBytes = 2 << 10

var errTooLong = errors.New("the domain is too long")

// ascii validates a name, and returns its Punycode form.
func ascii(name string) (string, error) {
	if len(name) > maxNameBytes {
		return "", errTooLong
	}
	plain, err := domains.ToASCII(name)
	if err != nil {
		return "", fmt.Errorf("%q is not a valid domain", name)
	}
	labels := strings.Split(plain, ".")
	for _, l := range labels {
		switch {
		case l == "":
			return "", errors.New("the domain has two dots in a row")
		case strings.ContainsAny(l, " \t"):
			return "", errors.New("the domain contains a space; enter one domain per line")
		case strings.Contains(l, "*"):
			return "", errors.New("* is allowed only at the start, to match all subdomains")
		case !validLabel.MatchString(l):
			return "", fmt.Errorf("%q is not a valid domain", name)
		case len(l) > 63 || len(plain) > 253:
			return "", errTooLong
		}
	}
	if number.MatchString(labels[len(labels)-1]) {
		return "", fmt.Errorf("%q is a number, not a domain", name)
	}
	return plain, nil
}
