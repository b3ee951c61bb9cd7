package conditions

import (
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/internal/rules/rulefield"
)

// The names of the fields. Those that end with a dot take a parameter, as in "score.toxicity".
const (
	FieldContent    = "content"
	FieldText       = "text"
	FieldTitle      = "title"
	FieldTags       = "tags"
	FieldLength     = "length"
	FieldLanguage   = "language"
	FieldKind       = "kind"
	FieldIsEdit     = "isEdit"
	FieldIsReply    = "isReply"
	FieldLinkDomain = "links.domain"
	FieldLinkURL    = "links.url"
	FieldLinkCount  = "links.count"

	FieldImageCount      = "images.count"
	FieldImageLists      = "images.lists"
	FieldImageExactLists = "images.exactLists"
	FieldImageDistance   = "images.distance."
	FieldImageSide       = "images.longestSide"
	FieldImageAnimated   = "images.animated"

	FieldAge           = "author.ageHours"
	FieldApproved      = "author.approved"
	FieldRejected      = "author.rejected"
	FieldRole          = "author.role"
	FieldEmailVerified = "author.emailVerified"
	FieldEmailDomain   = "author.emailDomain"
	FieldName          = "author.name"
	FieldHandle        = "author.handle"
	FieldAuthorID      = "author.id"
	FieldAttribute     = "author.attributes."

	FieldLabels         = "labels"
	FieldScore          = "score."
	FieldLabelScore     = "labelScore."
	FieldReports        = "reports"
	FieldSimilarAuthors = "raid.similarAuthors"
	FieldDomainAuthors  = "raid.domainAuthors"

	FieldModelVerdict    = "model.verdict"
	FieldModelScore      = "model.score"
	FieldModelLabelScore = "model.labelScore."
)

// The names of the operators.
const (
	OpContainsWord   = "containsWord"
	OpContains       = "contains"
	OpStartsWith     = "startsWith"
	OpEndsWith       = "endsWith"
	OpEquals         = "equals"
	OpMatches        = "matches"
	OpInList         = "inList"
	OpInDomains      = "inDomains"
	OpOutsideDomains = "outsideDomains"
	OpOutsideList    = "outsideList"
	OpIs             = "is"
	OpIncludes       = "includes"
	OpLess           = "lt"
	OpAtMost         = "lte"
	OpEq             = "eq"
	OpAtLeast        = "gte"
	OpMore           = "gt"
)

// A ValueType says what an operator takes as its value. All but Number and Boolean are a string or a list of strings.
type ValueType string

// The value types.
const (
	Words       ValueType = "words"
	Domains     ValueType = "domains"
	Identifiers ValueType = "identifiers" // handles or IDs; see [IdentifierOf]
	Patterns    ValueType = "patterns"
	WordList    ValueType = "wordList"   // names of named lists
	DomainList  ValueType = "domainList" // likewise
	Languages   ValueType = "languages"  // ISO 639 codes
	Labels      ValueType = "labels"
	HashLists   ValueType = "hashLists"  // names of image hash lists
	Categories  ValueType = "categories" // slugs
	TopicIDs    ValueType = "topicIDs"
	Choice      ValueType = "choice" // from the field's Choices
	Number      ValueType = "number"
	Boolean     ValueType = "boolean"
)

// An Operator compares a field with a value. With several strings, one match is enough.
type Operator struct {
	Name   string
	Label  string // continues a sentence after the field's label
	Value  ValueType
	Except bool // the leaf may have exceptions
}

// A Field is something about content or its author that a leaf can test.
type Field struct {
	Name      string
	Group     string // the heading in a form
	Label     string // starts a sentence
	Param     string // what follows the name, if the field takes a parameter
	Operators []Operator
	Choices   []string
	Unit      string  // of a number
	Max       float64 // of a number; the minimum is 0. Without a maximum, any number is valid
	Whole     bool    // the number has no fraction
	// Yes and No are the sentences of a Boolean field. An identifier has only Yes, which does not quote the leaf's
	// value, because decisions keep the sentence after the author's account is deleted.
	Yes, No string
}

const maxCount = 1_000_000

var modelVerdicts = []string{domain.ModelViolation, domain.ModelClean, domain.ModelUnknown}

var (
	contains = Operator{OpContains, "contains", Words, true}
	matches  = Operator{OpMatches, "matches the regular expression", Patterns, false}
	textOps  = []Operator{
		{OpContainsWord, "contains the word", Words, true}, contains,
		{OpStartsWith, "starts with", Words, false}, {OpEndsWith, "ends with", Words, false},
		{OpEquals, "is exactly", Words, false}, matches, {OpInList, "contains a word from the list", WordList, true},
	}
	domainOps = []Operator{
		{OpInDomains, "is", Domains, false}, contains, matches, {OpInList, "is in the list", DomainList, false},
		{OpOutsideDomains, "is something other than", Domains, false},
		{OpOutsideList, "is missing from the list", DomainList, false},
	}
	identifierOps = []Operator{
		{OpEquals, "is exactly", Identifiers, false}, {OpInList, "is in the list", WordList, false},
		{OpContains, "contains", Identifiers, false}, {OpStartsWith, "starts with", Identifiers, false},
		{OpEndsWith, "ends with", Identifiers, false}, matches,
	}
	rangeOps = []Operator{
		{OpLess, "is less than", Number, false}, {OpAtMost, "is at most", Number, false},
		{OpAtLeast, "is at least", Number, false}, {OpMore, "is more than", Number, false},
	}
	numberOps = slices.Concat(rangeOps, []Operator{{OpEq, "equals", Number, false}})
)

func is(t ValueType) []Operator { return []Operator{{OpIs, "is", t, false}} }

func includes(t ValueType) []Operator { return []Operator{{OpIncludes, "include", t, false}} }

func count(name, label, unit string) Field {
	return Field{Name: name, Label: label, Operators: numberOps, Unit: unit, Max: maxCount, Whole: true}
}

func group(name string, fields ...Field) []Field {
	for i := range fields {
		fields[i].Group = name
	}
	return fields
}

var catalog = slices.Concat(
	group("Content",
		Field{Name: FieldContent, Label: "Title or text", Operators: textOps},
		Field{Name: FieldText, Label: "Text", Operators: textOps},
		Field{Name: FieldTitle, Label: "Title", Operators: textOps},
		declared(rulefield.Source),
		Field{
			Name:  FieldTags,
			Label: "A tag",
			Operators: []Operator{{OpEquals, "is exactly", Words, false}, contains,
				{OpStartsWith, "starts with", Words, false}, matches},
		},
		declared(rulefield.StaffTags),
		count(FieldLength, "Text length", "characters"),
		Field{Name: FieldLanguage, Label: "Language", Operators: is(Languages)},
		Field{Name: FieldKind, Label: "Content type", Operators: is(Choice), Choices: []string{"post", "comment"}},
		Field{
			Name:      FieldIsEdit,
			Label:     "Edited",
			Operators: is(Boolean),
			Yes:       "It is an edit",
			No:        "It is not an edit",
		},
		declared(rulefield.AddedLines),
		declared(rulefield.PreviousSource),
		Field{
			Name:      FieldIsReply,
			Label:     "Reply to a comment",
			Operators: is(Boolean),
			Yes:       "It is a reply to a comment",
			No:        "It is not a reply to a comment",
		},
		Field{Name: FieldOrigin, Label: "Origin", Operators: is(Choice), Choices: origins},
		declared(rulefield.Type),
		declared(rulefield.ItemAttributes),
	),
	group("Topic",
		declared(rulefield.Category),
		declared(rulefield.TopicByAuthor),
		declared(rulefield.TopicTags),
		declared(rulefield.TopicID),
		declared(rulefield.TopicAgeHours),
	),
	group("Links",
		Field{Name: FieldLinkDomain, Label: "A link's domain", Operators: domainOps},
		Field{Name: FieldLinkURL, Label: "A link's address", Operators: []Operator{contains, matches}},
		count(FieldLinkCount, "Number of links", ""),
		declared(rulefield.NewDomains),
	),
	group("Images",
		Field{
			Name:      FieldImageCount,
			Label:     "Number of images",
			Operators: numberOps,
			Max:       domain.MaxImages,
			Whole:     true,
		},
		Field{Name: FieldImageLists, Label: "Image lists with a match", Operators: includes(HashLists)},
		Field{Name: FieldImageExactLists, Label: "Image lists with an exact match", Operators: includes(HashLists)},
		Field{
			Name:      FieldImageDistance,
			Label:     "Distance of the match in the image list",
			Param:     "list",
			Operators: numberOps,
			Unit:      "bits",
			Max:       domain.PDQMatchDistance,
			Whole:     true,
		},
		Field{
			Name:      FieldImageSide,
			Label:     "Longest side of any image",
			Operators: numberOps,
			Unit:      "pixels",
			Max:       domain.MaxImageSide,
			Whole:     true,
		},
		Field{
			Name:      FieldImageAnimated,
			Label:     "Animated image",
			Operators: is(Boolean),
			Yes:       "An image is animated",
			No:        "No image is animated",
		},
	),
	group("Author",
		Field{Name: FieldAge, Label: "Account age", Operators: rangeOps, Unit: "hours", Max: maxCount},
		count(FieldApproved, "Author's approved count", ""),
		count(FieldRejected, "Author's rejected count", ""),
		Field{
			Name:      FieldRole,
			Label:     "Author's role",
			Operators: is(Choice),
			Choices:   []string{"member", "moderator", "operator"},
		},
		Field{
			Name:      FieldEmailVerified,
			Label:     "Verified email",
			Operators: is(Boolean),
			Yes:       "The author's email address is verified",
			No:        "The author's email address is not verified",
		},
		Field{Name: FieldEmailDomain, Label: "Email domain", Operators: domainOps},
		Field{Name: FieldName, Label: "Author's name", Operators: textOps},
		Field{
			Name:      FieldHandle,
			Label:     "Author's handle",
			Operators: identifierOps,
			Yes:       "The author's handle matches the rule",
		},
		Field{
			Name:      FieldAuthorID,
			Label:     "Author's ID",
			Operators: identifierOps,
			Yes:       "The author's ID matches the rule",
		},
		Field{
			Name:      FieldAttribute,
			Label:     "Author's attribute",
			Param:     "attribute",
			Operators: slices.Concat(textOps, numberOps),
		},
		declared(rulefield.AuthorLabels),
	),
	group("New accounts",
		linkCount(FieldMailboxBanned, "Number of banned authors with the same mailbox"),
		linkCount(FieldNetworkBanned, "Number of banned authors on the same network"),
		linkCount(FieldKeyBanned, "Number of banned authors with the same link key"),
		linkCount(FieldNetworkNewcomers, "Number of other new authors on the same network"),
		linkCount(FieldNetworkEstablished, "Number of established authors on the same network"),
		Field{
			Name:      FieldChallengePassed,
			Label:     "Sign-up challenge solved",
			Operators: is(Boolean),
			Yes:       "The sign-up challenge was solved",
			No:        "The sign-up challenge was not solved",
		},
	),
	group("Moderation",
		Field{Name: FieldLabels, Label: "Labels from other rules", Operators: includes(Labels)},
		Field{
			Name:      FieldScore,
			Label:     "Score from the plugin",
			Param:     "plugin",
			Operators: rangeOps,
			Unit:      "%",
			Max:       100,
		},
		Field{
			Name:      FieldLabelScore,
			Label:     "Score of the label",
			Param:     "label",
			Operators: rangeOps,
			Unit:      "%",
			Max:       100,
		},
		count(FieldReports, "Number of reports", ""),
		count(FieldSimilarAuthors, "Number of other new authors with similar text", ""),
		count(FieldDomainAuthors, "Number of other new authors linking to the same domain", ""),
	),
	group("External model",
		Field{
			Name:      FieldModelVerdict,
			Label:     "External model's verdict",
			Operators: is(Choice),
			Choices:   modelVerdicts,
		},
		Field{Name: FieldModelScore, Label: "External model's score", Operators: rangeOps, Unit: "%", Max: 100},
		Field{
			Name:      FieldModelLabelScore,
			Label:     "External model's score for the label",
			Param:     "label",
			Operators: rangeOps,
			Unit:      "%",
			Max:       100,
		},
	),
)

// Fields returns the catalog, in the order of a form. Callers must not modify it.
func Fields() []Field { return catalog }

// FieldOf finds the field that a leaf names, and its parameter.
func FieldOf(name string) (f Field, param string, ok bool) {
	for _, f := range catalog {
		if rest, ok := strings.CutPrefix(name, f.Name); ok && (rest == "" || f.Param != "") {
			return f, rest, true
		}
	}
	return Field{}, "", false
}

// Operator finds one of the field's operators.
func (f Field) Operator(name string) (Operator, bool) {
	if i := slices.IndexFunc(f.Operators, func(o Operator) bool { return o.Name == name }); i >= 0 {
		return f.Operators[i], true
	}
	return Operator{}, false
}

// Operator finds the operator of a leaf.
func (n *Node) Operator() (Operator, bool) {
	f, _, _ := FieldOf(n.Field)
	return f.Operator(n.Op)
}

// isAboutImages reports whether a field describes the content's images.
func isAboutImages(field string) bool { return strings.HasPrefix(field, "images.") }

// IsIdentifier reports whether a field is the author's handle or ID.
func IsIdentifier(field string) bool { return field == FieldHandle || field == FieldAuthorID }

// IdentifierOf returns a handle or an ID in the form in which it is compared: a handle in lowercase and without a
// leading @, and an ID as it is.
func IdentifierOf(field, text string) string {
	if field == FieldHandle {
		return strings.ToLower(strings.TrimPrefix(text, "@"))
	}
	return text
}

// A Placeholder is replaced in a rule's message. It is written as {{name}}.
type Placeholder struct{ Name, Label string }

// Placeholders returns all placeholders. None quotes the content or names its author, because a message stays in
// decisions and tickets after the content or the account is deleted.
func Placeholders() []Placeholder {
	return []Placeholder{
		{"kind", "“post” or “comment”"},
		{"rule", "The rule's name"},
		{"match", "The listed word or domain that matched"},
	}
}
