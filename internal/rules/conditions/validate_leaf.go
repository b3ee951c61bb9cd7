package conditions

import (
	"maps"
	"math"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"ticketing/domain"
	"ticketing/internal/text/lists"
	"ticketing/internal/text/words"
)

// maxParam bounds a field's parameter, and a label in a leaf, in bytes.
const maxParam = 64

// synonyms map names from other rule languages to ours, for suggestions.
var synonyms = map[string]string{
	"body":          FieldText,
	"title+body":    FieldContent,
	"account_age":   FieldAge,
	"is":            OpEquals,
	"equals":        OpIs,
	"<":             OpLess,
	"<=":            OpAtMost,
	">=":            OpAtLeast,
	">":             OpMore,
	"==":            OpEq,
	"lessThan":      OpLess,
	"greaterThan":   OpMore,
	"regex":         OpMatches,
	"prefix":        OpStartsWith,
	"suffix":        OpEndsWith,
	"includes-word": OpContainsWord,
}

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }

func (v *validator) leaf(path string, n *Node) error {
	v.leaves++
	if v.leaves > MaxLeaves {
		return errorAt(path, "the %s have more than %d conditions in total", v.counted(), MaxLeaves)
	}
	f, err := checkField(path+".field", n.Field)
	if err != nil {
		return err
	}
	op, ok := f.Operator(n.Op)
	if !ok {
		var names []string
		for _, o := range f.Operators {
			names = append(names, o.Name)
		}
		return unknownOrSynonym(path+".op", "operator", n.Op, names)
	}
	if len(n.Except) > 0 {
		if !op.Except {
			return errorAt(path+".except", "the operator %q takes no exceptions for this field", n.Op)
		}
		if err := v.entries(path+".except", n.Except, f, Words); err != nil {
			return err
		}
	}
	return v.value(path+".value", n, f, op.Value)
}

func unknownOrSynonym(path, what, name string, valid []string) error {
	if ours := synonyms[name]; slices.Contains(valid, ours) {
		return errorAt(path, "unknown %s %q; did you mean %q?", what, name, ours)
	}
	return unknown(path, what, name, valid)
}

func checkField(path, name string) (Field, error) {
	f, param, ok := FieldOf(name)
	switch {
	case !ok:
		var names []string
		for _, f := range catalog {
			names = append(names, f.Name+strings.ToUpper(f.Param))
		}
		return f, unknownOrSynonym(path, "field", name, names)
	case f.Param != "" && (param == "" || len(param) > maxParam):
		return f, errorAt(path, "%q must be followed by the %s's name, of at most %d bytes", f.Name, f.Param, maxParam)
	case f.Name == FieldImageDistance && !domain.ValidPluginName(param):
		return f, errorAt(path, "%q is not the name of an image list", param)
	case f.Name == FieldScore && !domain.ValidPluginName(param):
		return f, errorAt(path, "%q is not the name of a plugin", param)
	}
	return f, checkLine(path, param, maxParam)
}

func (v *validator) value(path string, n *Node, f Field, t ValueType) error {
	switch t {
	case Boolean:
		_, ok := n.Bool()
		return expect(path, ok, "true or false")
	case Number:
		value, ok := n.Number()
		switch {
		case !ok || math.IsNaN(value) || math.IsInf(value, 0):
			return errorAt(path, "must be a number")
		case f.Max > 0 && (value < 0 || value > f.Max):
			return errorAt(path, "must be from 0 to %.0f", f.Max)
		}
		return expect(path, !f.Whole || value == math.Trunc(value), "a whole number")
	}
	entries := n.Strings()
	switch {
	case entries == nil:
		return errorAt(path, "must be a string or a list of strings")
	case len(entries) == 0:
		return errorAt(path, "the list is empty; add an entry")
	}
	return v.entries(path, entries, f, t)
}

func (v *validator) entries(path string, entries []string, f Field, t ValueType) error {
	if len(entries) > MaxEntries {
		return errorAt(path, "has more than %d entries; move them to a named list", MaxEntries)
	}
	for i, entry := range entries {
		at := path
		if len(entries) > 1 {
			at = index(path, i)
		}
		if err := v.entry(at, entry, f, t); err != nil {
			return err
		}
	}
	return nil
}

var languageCode = regexp.MustCompile(`^[a-z]{2,3}$`)

func (v *validator) entry(path, entry string, f Field, t ValueType) error {
	isTag := f.Name == FieldStaffTags || f.Name == FieldTopicTags
	switch {
	case t == Patterns:
		return v.pattern(path, entry)
	case strings.TrimSpace(entry) == "":
		return errorAt(path, "the entry is empty")
	case utf8.RuneCountInString(entry) > MaxEntry:
		return errorAt(path, "has more than %d characters", MaxEntry)
	case t == Choice && !slices.Contains(f.Choices, entry):
		return unknown(path, "value", entry, f.Choices)
	case t == Languages && !languageCode.MatchString(entry):
		return errorAt(path, `%q is not a language code such as "en" or "de"`, entry)
	case f.Name == FieldAuthorLabels && !domain.ValidAuthorLabel(entry):
		return errorAt(path, "%s", authorLabelProblem(entry))
	case t == Categories && !domain.ValidSlug(entry):
		return errorAt(path, `%q is not the slug in a category's address, such as "marketplace"`, entry)
	case t == TopicIDs && !isID(entry):
		return errorAt(path, "%s", topicIDProblem(entry))
	case isTag && (domain.Tags(entry).Check() != nil || strings.Contains(entry, " ")):
		return errorAt(path, `%q is not a tag as a post has it, such as "bug-report"`, entry)
	case t == Labels && !isTag && len(entry) > maxParam:
		return errorAt(path, "a label has at most %d bytes", maxParam)
	case t == HashLists && !domain.ValidPluginName(entry):
		return errorAt(path, "%q is not the name of an image list", entry)
	case t == Domains:
		if _, err := lists.Domain(entry); err != nil {
			return errorAt(path, "%v", err)
		}
	case t == Words && words.NewList(words.Newest).Add(0, 0, entry, false) != nil:
		return errorAt(path, "%q has no characters to match", entry)
	}
	return nil
}

func (v *validator) pattern(path, pattern string) error {
	size, err := PatternSize(pattern)
	if err != nil {
		return errorAt(path, "%v", err)
	}
	v.patterns++
	if v.patterns > MaxPatterns {
		return errorAt(path, "the %s have more than %d regular expressions in total", v.counted(), MaxPatterns)
	}
	v.patternSize += size
	if v.patternSize > MaxPatternSize {
		return errorAt(path, "the regular expressions have a total size of %d up to this one, and the limit is %d; "+
			"use fewer alternatives and repetitions, or word operators", v.patternSize, MaxPatternSize)
	}
	return nil
}
