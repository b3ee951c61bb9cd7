// Package locale parses language tags and browsers' language preferences.
package locale

import (
	"golang.org/x/text/language"

	"ticketing/domain"
)

// Parse returns the canonical form of a BCP 47 language tag, such as pt-BR for pt_br, or "" for an empty string. A
// malformed tag or an unregistered language is an Invalid error.
func Parse(s string) (string, error) {
	if s == "" {
		return "", nil
	}
	t, err := language.Parse(s)
	if err != nil || len(s) > maxLength {
		return "", domain.InvalidField("locale", "Enter a language tag such as en or pt-BR.")
	}
	return t.String(), nil
}

// maxLength is the tag length that BCP 47, section 4.4.1, recommends supporting.
const maxLength = 35

// Preferred returns the canonical tag of the most preferred language in an Accept-Language header (RFC 9110, section
// 12.5.4). It returns "" if the header is malformed or has no preference.
func Preferred(header string) string {
	if header == "" || len(header) > maxAcceptLanguage {
		return ""
	}
	tags, _, err := language.ParseAcceptLanguage(header)
	if err != nil || len(tags) == 0 || tags[0] == language.Und || tags[0] == anyLanguage {
		return ""
	}
	if s := tags[0].String(); len(s) <= maxLength {
		return s
	}
	return ""
}

// maxAcceptLanguage is the maximum header length to parse, in bytes. Browsers send a few dozen.
const maxAcceptLanguage = 256

// anyLanguage is the tag that "*" parses to.
var anyLanguage = language.Make("mul")
