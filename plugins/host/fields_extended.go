package host

import (
	"strings"
	"unicode/utf8"

	"ticketing/domain"
	"ticketing/internal/text/langdetect"
	"ticketing/internal/text/words"
	"ticketing/plugins/abi"
)

// languageSample is how many bytes of an item the language detector gets.
const languageSample = 2 << 10

// knownFields returns the fields that exist for a module. One that declares no later field gets the same
// errors for their numbers as in earlier releases, so that its decisions replay.
func (a *admittedModule) knownFields() abi.Fields {
	switch {
	case a.fields&abi.EmbeddingFields != 0, a.declared.Generation() > 0:
		return abi.KnownFields | abi.EmbeddingFields
	case a.fields&(abi.IdentityFields|abi.ImageFields) != 0:
		return abi.KnownFields
	case a.fields&abi.ExtendedFields != 0:
		return abi.AllFields | abi.ExtendedFields
	}
	return abi.AllFields
}

// addExtendedFields adds a new item's extended and identity fields, except those that computedField provides. It also
// discards the previous item's cached language.
func (v *itemView) addExtendedFields(item *domain.Item) {
	v.detected = false
	signals := signalsOf(item)
	if item.AuthorAgeKnown() {
		v.addNumber(abi.FieldAccountAge, uint64(max(item.AuthorAge, 0)))
	}
	v.addNumber(abi.FieldLength, uint64(countChars(item.Text)))
	if verified := signals.EmailVerified; verified != nil && *verified {
		v.addNumber(abi.FieldEmailVerified, 1)
	} else if verified != nil {
		v.addNumber(abi.FieldEmailVerified, 0)
	}

	v.addText(abi.FieldEmailDomain, signals.EmailDomain)
	v.addNumber(abi.FieldItemReports, uint64(signals.Reports))
	v.addNumber(abi.FieldSimilarAuthors, uint64(signals.SimilarAuthors))
	v.addNumber(abi.FieldDomainAuthors, uint64(signals.DomainAuthors))
	v.addText(abi.FieldAuthorHandle, signals.Handle)
	v.addText(abi.FieldAuthorID, item.AuthorID())
}

func countChars(s string) int {
	if words.IsASCII(s) { // several times faster than counting
		return len(s)
	}
	return utf8.RuneCountInString(s)
}

func signalsOf(item *domain.Item) domain.Signals {
	if item.Signals == nil {
		return domain.Signals{}
	}
	return *item.Signals
}

// computedField returns a field that is too expensive for every frame, or nil if the item does not have it. It charges
// fuel for encoding attributes and images and for detecting the language, and so may abort the call.
func (c *call) computedField(id abi.FieldID) *abi.Field {
	var value []byte
	switch id {
	case abi.FieldAttributes:
		if attributes := signalsOf(c.view.item).Attributes; len(attributes) > 0 {
			value, _ = marshal(attributes) // a map of strings cannot fail
			c.charge(costNorm * len(value))
		}
	case abi.FieldImages:
		if images := c.view.item.Images(); len(images) > 0 {
			value, _ = marshal(domain.RuleImagesOf(images)) // none of its types can fail
			c.charge(costNorm * len(value))
		}
	case abi.FieldEmbedding:
		if a := c.view.item.ModelAnswer(); a != nil {
			value = a.Embedding
		}
	case abi.FieldLanguage:
		value = []byte(c.language())
	}

	if len(value) == 0 {
		return nil
	}
	return &abi.Field{ID: id, Type: abi.TypeBytes, Bytes: value}
}

// language returns the item's language, or "" if it is unclear. The first use in a call charges costLanguage, and
// records the result for replay, because a later release may detect another language.
func (c *call) language() string {
	if s := &c.searcher; !s.hasLanguage {
		c.charge(costLanguage)
		s.language = unpackCode(c.recordedInput(func() int64 { return packCode(c.view.detectLanguage()) }))
		s.hasLanguage = true
	}
	return c.searcher.language
}

// detectLanguage returns the item's language, or "" if it is unclear. The result is cached for the other rules.
func (v *itemView) detectLanguage() string {
	if !v.detected {
		expected, _, _ := strings.Cut(v.item.Locale, "-")
		v.language = langdetect.Detect(v.item.Excerpt(languageSample), expected)
		v.detected = true
	}
	if v.language == langdetect.Undetermined {
		return ""
	}
	return v.language
}

// packCode stores a language code in a number, one byte for each letter.
func packCode(code string) (n int64) {
	for i := range len(code) {
		n |= int64(code[i]) << (8 * i)
	}
	return n
}

// unpackCode is the inverse of packCode.
func unpackCode(n int64) string {
	var code []byte
	for ; n > 0; n >>= 8 {
		code = append(code, byte(n))
	}
	return string(code)
}
