package account

import (
	"strings"

	"golang.org/x/net/idna"

	"ticketing/domain"
)

// NormalizeEmail extends [domain.NormalizeEmail] for user input: it converts an internationalized domain to ASCII.
func NormalizeEmail(address string) (string, error) {
	address = strings.TrimSpace(address)
	if at := strings.LastIndexByte(address, '@'); at >= 0 && !isASCII(address[at:]) {
		if domain, err := idna.Lookup.ToASCII(address[at+1:]); err == nil {
			address = address[:at+1] + domain
		}
	}
	return domain.NormalizeEmail(address)
}

// checkNewAddress normalizes an address for use in an account. It returns Invalid if the site does not accept the
// address.
func (g *Handlers) checkNewAddress(address string) (string, error) {
	email, err := NormalizeEmail(address)
	if err == nil && (isPlaceholder(email) || g.Site().Refuses(email)) {
		err = domain.InvalidField("email",
			"This site does not accept email addresses from this provider. Use a different address.")
	}
	return email, err
}

// isPlaceholder reports whether an address is in a domain that the server uses for its own accounts. Many of those
// addresses are predictable, and a user who took one first would own the content that is later stored under it.
func isPlaceholder(email string) bool {
	switch _, host, _ := strings.Cut(email, "@"); host {
	case "import.invalid", "app.invalid", "guest.invalid", "key.invalid", "sample.invalid":
		return true
	}
	return false
}

// HasMailbox reports whether an address is a real one. Imported authors, API keys and SSO users may have a placeholder
// under the reserved domain .invalid instead.
func HasMailbox(email string) bool { return !strings.HasSuffix(email, ".invalid") }

func isASCII(s string) bool {
	for i := 0; i < len(s); i++ {
		if s[i] >= 0x80 {
			return false
		}
	}
	return true
}
