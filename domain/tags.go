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

// Tags is a post's list of normalized tags. It is a string, with a space between tags. In JSON it is an array.
type Tags string

// ParseTags normalizes tags: it converts them to lowercase, joins the words of each with hyphens, and drops a leading
// #, empty tags and duplicates. A # after a space starts another tag. Errors are Invalid, for the field "tags".
func ParseTags(names ...string) (Tags, error) {
	var list []string
	for _, name := range splitHashtags(names) {
		switch tag := normalizeTag(name); {
		case tag == "" || hasTag(list, tag):
		case utf8.RuneCountInString(tag) > MaxTag:
			return "", InvalidField("tags", "A tag must be at most %d characters.", MaxTag)
		case !isTag(tag):
			return "", InvalidField("tags", "A tag must start with a letter or digit, "+
				"and can contain only letters, digits, hyphens, dots, + and #.")
		case len(list) == MaxTags:
			return "", InvalidField("tags", "A post can have at most %d tags.", MaxTags)
		default:
			list = append(list, tag)
		}
	}
	return Tags(strings.Join(list, " ")), nil
}

// splitHashtags splits names before each word that starts with #, and drops that sign.
func splitHashtags(names []string) (all []string) {
	for _, name := range names {
		all = append(all, "")
		for word := range strings.FieldsSeq(name) {
			if rest, isHashtag := strings.CutPrefix(word, "#"); isHashtag {
				all = append(all, rest)
			} else {
				all[len(all)-1] += " " + word
			}
		}
	}
	return all
}

const (
	zeroWidthNonJoiner = '\u200c' // part of ordinary Persian spelling
	zeroWidthJoiner    = '\u200d' // forms the conjuncts of Sinhala and other Indic scripts, next to a mark
	// tagJoiners occur inside ordinary words: the dot, the apostrophe, the Catalan and the Japanese middle dot, the
	// Hebrew geresh and gershayim, and the Tibetan tsheg.
	tagJoiners = ".'\u00b7\u30fb\u05f3\u05f4\u0f0b\u200d"
)

func normalizeTag(name string) string {
	name = strings.ReplaceAll(strings.ToLower(name), "’", "'")
	name = mapInContext(name, func(before, r, after rune) rune {
		if r == zeroWidthJoiner && !unicode.IsMark(before) && !unicode.IsMark(after) {
			return -1 // it would only make a second tag that looks the same
		}
		return r
	})
	name = mapInContext(name, func(before, r, after rune) rune {
		if r == 'σ' && unicode.IsLetter(before) && !unicode.IsLetter(after) {
			return 'ς' // the form at the end of a word
		}
		return r
	})
	return strings.TrimRight(strings.Join(strings.FieldsFunc(name, separatesTagWords), "-"), ".-")
}

// mapInContext is [strings.Map] with each character's neighbors, which are spaces at the ends of the text.
func mapInContext(text string, mapping func(before, r, after rune) rune) string {
	runes := []rune(" " + text + " ")
	i := 0
	return strings.Map(func(r rune) rune {
		i++
		return mapping(runes[i-1], r, runes[i+1])
	}, text)
}

func separatesTagWords(r rune) bool {
	return unicode.IsSpace(r) || unicode.Is(unicode.Pd, r) || r == '_' || r == zeroWidthNonJoiner
}

func isTag(tag string) bool {
	for i, r := range strings.TrimPrefix(tag, ".") { // as in .net
		allowed := unicode.IsLetter(r) || unicode.IsDigit(r) ||
			(i > 0 && (unicode.IsMark(r) || strings.ContainsRune("-+#"+tagJoiners, r)))
		if !allowed || unicode.In(r, unicode.Variation_Selector, unicode.Other_Default_Ignorable_Code_Point) {
			return false
		}
	}
	return true
}

// TagKey returns what identifies a tag. Spellings with the same uppercase form have the same key, such as "straße" and
// "strasse".
func TagKey(tag string) string {
	return strings.ReplaceAll(strings.ToLower(strings.ToUpper(tag)), "ß", "ss")
}

func hasTag(list []string, tag string) bool {
	key := TagKey(tag)
	return slices.ContainsFunc(list, func(other string) bool { return TagKey(other) == key })
}

// List returns the tags in order.
func (t Tags) List() []string { return strings.Fields(string(t)) }

// Check returns an error unless the tags are normalized. It accepts what [ParseTags] has returned in any release.
func (t Tags) Check() error {
	if t == "" {
		return nil
	}

	list := t.List()
	if _, err := ParseTags(list...); err != nil {
		return err
	}

	for i, tag := range list {
		normalized := tag == strings.ToLower(tag) && TagKey(tag) == TagKey(normalizeTag(tag)) && isTag(tag)
		if !normalized || slices.Contains(list[:i], tag) || i == MaxTags || string(t) != strings.Join(list, " ") {
			return InvalidField("tags", "Tags must be in lowercase, without duplicates.")
		}
	}

	return nil
}

// WithChange applies the difference between two other lists: it removes the tags that only before has, and adds those
// that only after has, as far as there is room.
func (t Tags) WithChange(before, after Tags) Tags {
	was := before.List()
	is := after.List()
	list := slices.DeleteFunc(t.List(), func(tag string) bool { return hasTag(was, tag) && !hasTag(is, tag) })
	for _, tag := range is {
		if !hasTag(was, tag) && !hasTag(list, tag) && len(list) < MaxTags {
			list = append(list, tag)
		}
	}
	return Tags(strings.Join(list, " "))
}

// ruleLine returns what the tags add to the text that rules read. A tag with hyphens is repeated with spaces, because a
// word list can have either spelling.
func (t Tags) ruleLine() string {
	if t == "" {
		return ""
	}
	list := t.List()
	for _, tag := range list {
		if strings.Contains(tag, "-") {
			list = append(list, strings.ReplaceAll(tag, "-", " "))
		}
	}
	return "\n\n" + strings.Join(list, ", ")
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
			if tags, _ := ParseTags(name); len(tags.List()) == 1 && !hasTag(byRules, string(tags)) {
				byRules = append(byRules, string(tags))
			}
		}
	}

	own := slices.DeleteFunc(t.List(), func(tag string) bool { return hasTag(byRules, tag) })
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
