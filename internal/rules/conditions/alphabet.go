package conditions

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// An alphabet describes the strings that a field can have.
type alphabet struct {
	allows func(rune) bool
	// optional is set if the field is often absent, so that matching every string that is not empty still tests
	// something.
	optional   bool
	mayBeEmpty bool
	singleLine bool   // line breaks are too rare to count as a counterexample
	trimmed    bool   // no string starts or ends with white space
	hint       string // explains the alphabet to the author of a condition that does not fit it
}

func alphabetOf(field string) alphabet {
	switch field {
	case FieldLinkDomain:
		return alphabet{
			allows:     isHostChar,
			optional:   true,
			singleLine: true,
			hint:       `a domain is in lowercase and has no scheme, port or path; to test a path, use the link's address`,
		}
	case FieldEmailDomain:
		return alphabet{
			allows:     isHostChar,
			optional:   true,
			singleLine: true,
			hint:       "the field has only the part after the @, in lowercase",
		}
	case FieldLinkURL:
		return alphabet{
			allows:     isAddressChar,
			optional:   true,
			singleLine: true,
			hint:       `an address is in lowercase, has no scheme or port, and ends before a space or one of <>"()[]:`,
		}
	case FieldAuthorID:
		return alphabet{allows: func(rune) bool { return true }, singleLine: true}
	case FieldTags:
		return alphabet{
			allows:     func(r rune) bool { return isTextChar(r) && !unicode.IsSpace(r) },
			optional:   true,
			singleLine: true,
			hint:       "a tag has hyphens instead of spaces",
		}
	case FieldHandle:
		return alphabet{allows: isTextChar, optional: true, singleLine: true}
	case FieldType:
		return alphabet{allows: isTextChar, optional: true, singleLine: true}
	case FieldTitle, FieldAttribute, FieldItemAttribute, FieldPreviousSource, FieldAddedLines:
		return alphabet{allows: isTextChar, optional: true, mayBeEmpty: true, singleLine: field == FieldTitle}
	}
	return alphabet{allows: isTextChar, singleLine: field == FieldName}
}

// normalized returns the alphabet of the results of [NormalizeSpace].
func (a alphabet) normalized() alphabet {
	raw := a.allows
	a.allows, a.trimmed = func(r rune) bool { return r != '\r' && raw(r) }, true
	return a
}

var lineEndings = strings.NewReplacer("\r\n", "\n", "\r", "\n")

// NormalizeSpace returns a text as regular expressions see it: with \n as the only line ending, and without surrounding
// white space.
func NormalizeSpace(text string) string {
	if text = strings.TrimSpace(text); strings.Contains(text, "\r") {
		return lineEndings.Replace(text)
	}
	return text
}

func isTextChar(r rune) bool { return !unicode.IsControl(r) || unicode.IsSpace(r) }

// isFolded reports whether case folding can leave a character. Cherokee folds to capitals.
func isFolded(r rune) bool { return !unicode.IsUpper(r) || unicode.Is(unicode.Cherokee, r) }

func isAddressChar(r rune) bool {
	return r > ' ' && !unicode.IsSpace(r) && isTextChar(r) && isFolded(r) && !strings.ContainsRune(`<>"()[]:`, r)
}

func isHostChar(r rune) bool {
	return isAddressChar(r) &&
		(r >= utf8.RuneSelf || unicode.IsLetter(r) || unicode.IsDigit(r) || strings.ContainsRune(".-_%", r))
}
