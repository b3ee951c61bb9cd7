package raid

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/net/publicsuffix"

	"ticketing/internal/text/links"
)

const (
	maxLinks   = 64 // examined in a text
	maxDomains = 8  // counted for a text
	maxHost    = 253
	maxUser    = 1024 // bytes before the @ in a URL
)

// spamEndings make a name a link even where [links.IsBare] needs a path or a hyphen. A mistake costs little here,
// because a domain counts only if several new authors name it.
var spamEndings = strings.Fields("me gg ly cc top site online shop club")

// productNames look like domains.
var productNames = strings.Fields("ado.net asp.net makefile.pl socket.io vb.net")

// trackingParameters are the beginnings of query parameters that do not select a page.
var trackingParameters = strings.Fields("utm_ si= t= ref= feature= fbclid= gclid= igsh=")

// A link is a URL without its scheme, or an email address.
type link struct {
	text, host string
	email      bool
}

// address returns the link without what differs between two links to the same page, and reports whether it names more
// than a site.
func (l link) address() (address string, isPage bool) {
	if l.email {
		return strings.ToLower(l.text), true
	}
	var rest string
	if i := strings.IndexAny(l.text, "/?#"); i >= 0 {
		rest, _, _ = strings.Cut(strings.TrimRight(l.text[i:], `.,;:!?)]>"'`), "#")
	}
	path, query, _ := strings.Cut(rest, "?")
	path = strings.TrimRight(path, "/")
	for parameter := range strings.SplitSeq(query, "&") {
		tracks := func(prefix string) bool { return strings.HasPrefix(parameter, prefix) }
		if parameter != "" && !slices.ContainsFunc(trackingParameters, tracks) {
			return strings.TrimPrefix(l.host, "www.") + path + "?" + parameter, true
		}
	}
	return strings.TrimPrefix(l.host, "www.") + path, path != ""
}

// cutLink splits a text around its first link or email address. Without a link, before is the whole text.
func cutLink(text string) (before string, l link, after string) {
	for from := 0; ; {
		dot := strings.IndexByte(text[from:], '.')
		if dot < 0 {
			return text, link{}, ""
		}
		start := len(strings.TrimRightFunc(text[from:from+dot], inHost)) + from
		from = len(text) - len(strings.TrimLeftFunc(text[from+dot:], inHost))
		host := strings.Trim(text[start:from], ".-")
		// In https://youtube.com@spam.example, the first name is only a user name.
		if strings.HasPrefix(text[from:], "@") {
			continue
		}
		scheme := endsWithScheme(text[max(start-maxUser, 0):start])
		if !scheme && start > 0 && text[start-1] == '@' && strings.Contains(host, ".") {
			user := strings.TrimRightFunc(text[:start-1], inHost)
			address := strings.TrimRight(text[len(user):from], ".-")
			return user, link{address, strings.ToLower(host), true}, text[len(user)+len(address):]
		}
		if !isLink(host, scheme, text[from:]) {
			continue
		}
		after = text[from:]
		if strings.IndexAny(after[:min(1, len(after))], "/:?#") == 0 {
			after = strings.TrimLeftFunc(after, func(r rune) bool { return inHost(r) || (r > ' ' && r <= '~') })
		}
		before = strings.TrimSuffix(strings.TrimSuffix(text[:start], "https://"), "http://")
		return before, link{text: text[start : len(text)-len(after)], host: strings.ToLower(host)}, after
	}
}

// endsWithScheme reports whether a text ends with the "//" of a URL, or with the "user@" that follows it.
func endsWithScheme(text string) bool {
	if strings.HasSuffix(text, "@") {
		text = text[:strings.LastIndexAny(text, "/?#<>\" \t\r\n")+1]
	}
	return strings.HasSuffix(text, "//")
}

// inHost reports whether a character can be part of a host name. Scripts without spaces are left out, because there
// the sentence continues right after the name.
func inHost(r rune) bool {
	return r == '.' || r == '-' || r == '_' || (r < 0xe00 && (unicode.IsLetter(r) || unicode.IsDigit(r)))
}

// isLink reports whether a name is the host of a link, given whether a scheme precedes it and the text after it.
func isLink(name string, scheme bool, after string) bool {
	dot := strings.LastIndexByte(name, '.')
	if dot < 0 || len(name) > maxHost {
		return false
	}
	ending := strings.ToLower(name[dot+1:])
	name = strings.ToLower(name)
	switch {
	case scheme || strings.HasPrefix(name, "www."):
		return true
	case slices.Contains(productNames, name), strings.HasPrefix(after, "("): // such as logger.info("x")
		return false
	case links.IsBare([]byte(name), strings.HasPrefix(after, "/")), slices.Contains(spamEndings, ending):
		return true
	case !strings.HasPrefix(after, "/"):
		return false
	}
	_, icann := publicsuffix.PublicSuffix(name)
	return icann
}

// linkedDomains returns up to limit registered domains of a text's counted links, except common ones.
func linkedDomains(text string, limit int, counted func(link) bool) (domains []string) {
	for n := 0; text != "" && n < maxLinks && len(domains) < limit; n++ {
		var l link
		if _, l, text = cutLink(text); l.host == "" {
			break
		}
		d := links.Registered(l.host)
		if d != "" && !l.email && !slices.Contains(domains, d) && !links.IsWellKnown(d) && counted(l) {
			domains = append(domains, strings.Clone(d))
		}
	}
	return domains
}

// sameSite reports whether a host has the same registered domain as an address: a URL, or a host with optional port.
func sameSite(host, address string) bool {
	_, l, _ := cutLink("//" + address)
	return l.host != "" && links.Registered(l.host) == links.Registered(host)
}

// within reports whether a host is a domain or one of its subdomains. The domain may be an ending such as ".edu".
func within(host, domain string) bool {
	rest, ok := strings.CutSuffix(host, strings.TrimPrefix(domain, "."))
	return ok && (rest == "" || strings.HasSuffix(rest, "."))
}
