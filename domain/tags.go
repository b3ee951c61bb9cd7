package domain

import (
	"encoding/json"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

const (
	// MaxTags is the number of tags that a post can have.
	MaxTags = 8
	// MaxTag is the length of a tag, in characters.
	MaxTag = 30
	// TagLabelPrefix marks the labels with which rules tag a post: the label "tag:billing" adds the tag "billing".
	TagLabelPrefix = "tag:"
)

// Tags is a post's list of normalized tags. It is a string, with a space between tags, so that the structs that contain
// it are comparable. In JSON it is an array. Storing tags needs [Format7].
type Tags string

// ParseTags normalizes tags: it converts them to lowercase, joins the words of each with hyphens, and drops a leading #,
// empty tags and duplicates. Errors are Invalid, for the field "tags".
func ParseTags(names ...string) (Tags, error) {
	var list []string
	for _, name := range names {
		name = strings.TrimPrefix(strings.TrimSpace(name), "#")
		tag := strings.Join(strings.FieldsFunc(strings.ToLower(name), separatesTagWords), "-")
		switch {
		case tag == "" || slices.Contains(list, tag):
			continue
		case utf8.RuneCountInString(tag) > MaxTag:
			return "", InvalidField("tags", "A tag must be at most %d characters.", MaxTag)
		case !isTag(tag):
			return "", InvalidField("tags",
				"A tag must start with a letter or digit, and can contain only letters, digits, hyphens, + and #.")
		case len(list) == MaxTags:
			return "", InvalidField("tags", "A post can have at most %d tags.", MaxTags)
		}
		list = append(list, tag)
	}
	return Tags(strings.Join(list, " ")), nil
}

func separatesTagWords(r rune) bool {
	const zeroWidthNonJoiner = '\u200c' // part of ordinary Persian spelling
	return unicode.IsSpace(r) || r == '-' || r == '_' || r == zeroWidthNonJoiner
}

func isTag(tag string) bool {
	for i, r := range tag {
		allowed := unicode.IsLetter(r) || unicode.IsDigit(r) ||
			i > 0 && (unicode.IsMark(r) || strings.ContainsRune("-+#", r))
		if !allowed || unicode.In(r, unicode.Variation_Selector, unicode.Other_Default_Ignorable_Code_Point) {
			return false
		}
	}
	return true
}

// List returns the tags in order.
func (t Tags) List() []string { return strings.Fields(string(t)) }

// Check returns an error unless the tags are a result of [ParseTags] that a cluster in this format can store.
func (t Tags) Check(format int) error {
	if t == "" {
		return nil
	}
	parsed, err := ParseTags(t.List()...)
	switch {
	case err != nil:
		return err
	case parsed != t:
		return InvalidField("tags", "Tags must be in lowercase, without duplicates.")
	}
	return NeedsFormat(format, Format7)
}

// WithLabels adds the tags that the rules' labels name, and ignores labels that name no valid tag. If there are more
// than [MaxTags], the author's last tags are dropped, so that an author cannot keep a rule's tag off a post.
func (t Tags) WithLabels(outcomes []RuleOutcome) Tags {
	var byRules []string
	for i := range outcomes {
		if outcomes[i].Exempt {
			continue
		}
		for _, label := range outcomes[i].Sure() {
			name, isTagLabel := strings.CutPrefix(label, TagLabelPrefix)
			if !isTagLabel || len(byRules) == MaxTags {
				continue
			}
			if tag, _ := ParseTags(name); tag != "" && !slices.Contains(byRules, string(tag)) {
				byRules = append(byRules, string(tag))
			}
		}
	}
	own := slices.DeleteFunc(t.List(), func(tag string) bool { return slices.Contains(byRules, tag) })
	return Tags(strings.Join(append(own[:min(len(own), MaxTags-len(byRules))], byRules...), " "))
}

// MarshalJSON writes an array of strings.
func (t Tags) MarshalJSON() ([]byte, error) { return json.Marshal(t.List()) }

// UnmarshalJSON reads an array of strings. It does not validate them: see [Tags.Check].
func (t *Tags) UnmarshalJSON(data []byte) error {
	var list []string
	err := json.Unmarshal(data, &list)
	*t = Tags(strings.Join(list, " "))
	return err
}
