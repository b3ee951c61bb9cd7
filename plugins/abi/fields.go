package abi

import "ticketing/internal/rules/rulefield"

// Fields is a set of fields. Bit n represents the field with ID n.
type Fields uint32

// AllFields are the fields of the first ABI. A module without a manifest gets exactly these.
const AllFields Fields = 1<<FieldEnd - 2

// ExtendedFields require a manifest that declares them.
const ExtendedFields Fields = 1<<(FieldAttributes+1) - 1<<FieldEnd

// IdentityFields require a manifest that declares them.
const IdentityFields Fields = 1<<FieldAuthorHandle | 1<<FieldAuthorID

// ImageFields also require a manifest that declares them.
const ImageFields Fields = 1 << FieldImages

// EmbeddingFields require a manifest that declares them.
const EmbeddingFields Fields = 1 << FieldEmbedding

// KnownFields are the fields before [EmbeddingFields].
const KnownFields = AllFields | ExtendedFields | IdentityFields | ImageFields

// SearchedFields are the fields that support word matching.
const SearchedFields Fields = 1<<FieldTitle | 1<<FieldText | 1<<FieldLocale | 1<<FieldAuthorName

// fieldWords holds the manifest name of each field, indexed by ID.
var fieldWords = [...]string{
	FieldKind:           "kind",
	FieldItem:           "id",
	FieldPost:           "post",
	FieldParent:         "parent",
	FieldTitle:          "title",
	FieldText:           "text",
	FieldAuthor:         "author",
	FieldAuthorAge:      "author_age",
	FieldApproved:       "approved",
	FieldRejected:       "rejected",
	FieldHeld:           "held",
	FieldReports:        "reports",
	FieldLocale:         "locale",
	FieldRevision:       "revision",
	FieldAuthorName:     "author_name",
	FieldAccountAge:     "account_age",
	FieldLength:         "length",
	FieldEmailVerified:  "email_verified",
	FieldEmailDomain:    "email_domain",
	FieldItemReports:    "item_reports",
	FieldSimilarAuthors: "similar_authors",
	FieldDomainAuthors:  "domain_authors",
	FieldLanguage:       "language",
	FieldAttributes:     "attributes",
	FieldAuthorHandle:   "author_handle",
	FieldAuthorID:       "author_id",
	FieldImages:         "images",
	FieldEmbedding:      "embedding",
}

// String returns the field's manifest name, or "" for an unknown field.
func (id FieldID) String() string {
	if int(id) < len(fieldWords) {
		return fieldWords[id]
	}
	if f := rulefield.ByID(rulefield.ID(id)); f != nil {
		return f.Name
	}
	return ""
}

// FieldsOf is [FieldSetOf] without the fields from [FieldSlots] on, which it accepts and leaves out.
func FieldsOf(words []string) (Fields, error) {
	set, err := FieldSetOf(words)
	return Fields(set), err
}

// Has reports whether a field is in the set.
func (f Fields) Has(id FieldID) bool { return (f&(KnownFields|EmbeddingFields))>>id&1 != 0 }

// Words returns the manifest names of the fields in the set, ordered by ID.
func (f Fields) Words() []string {
	var words []string
	for id := FieldKind; id < FieldSlots; id++ {
		if f.Has(id) {
			words = append(words, fieldWords[id])
		}
	}
	return words
}
