package ruleitem

import (
	"encoding/hex"
	"strings"
	"unicode"
	"unicode/utf8"
)

const hexPrefix = "hex:"

// EncodeBytes spells a key or a value for a [domain.TestState].
func EncodeBytes(raw string) string {
	if utf8.ValidString(raw) && !strings.ContainsFunc(raw, unicode.IsControl) && !strings.HasPrefix(raw, hexPrefix) {
		return raw
	}
	return hexPrefix + hex.EncodeToString([]byte(raw))
}

// DecodeBytes is the inverse of [EncodeBytes]. ok is false if the hexadecimal digits are malformed.
func DecodeBytes(text string) (raw string, ok bool) {
	digits, isHex := strings.CutPrefix(text, hexPrefix)
	if !isHex {
		return text, true
	}
	b, err := hex.DecodeString(digits)
	return string(b), err == nil
}
