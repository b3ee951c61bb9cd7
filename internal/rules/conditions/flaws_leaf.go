package conditions

import (
	"cmp"
	"fmt"
	"regexp"
	"regexp/syntax"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/internal/text/langdetect"
	"ticketing/internal/text/lists"
	"ticketing/internal/text/words"
)

// leafFlaw checks a leaf's field and each of its entries.
func (env Environment) leafFlaw(path string, n *Node) error {
	f, param, _ := FieldOf(n.Field)
	op, _ := f.Operator(n.Op)
	entries := n.Strings()
	isFilled := func(list string) bool { return !slices.Contains(env.EmptyLists, list) }
	switch {
	case f.Param == "attribute" && !domain.ValidAttributeName(param):
		return errorAt(path+".field", "no attribute can have the name %q; use up to %d letters, digits, hyphens and "+
			"underscores", param, domain.MaxAttributeName)
	case f.Name == FieldType && n.Op == OpEquals && slices.Equal(entries, []string{"post"}) && env.Advisory,
		f.Name == FieldType && n.Op == OpEquals && slices.Equal(entries, []string{"comment"}) && env.Advisory:
		return errorAt(path+".field", `posts and comments have a type only if the Moderation API gives them one; `+
			`did you mean %q?`, FieldKind)
	case f.Name == FieldCategory:
		return env.categoryFlaw(path+".value", entries)
	case f.Name == FieldScore && param == Plugin:
		return errorAt(path+".field", "a rule cannot read the score of its own plugin; name another plugin")
	case f.Name == FieldScore && env.Plugins != nil && param != domain.ModelRule &&
		!slices.Contains(env.Plugins, param):
		return unknown(path+".field", "plugin", param, env.Plugins)
	case (n.Op == OpOutsideList || (n.Op == OpInList && env.Advisory)) && !slices.ContainsFunc(entries, isFilled):
		return errorAt(path+".value", "the list %q has no entry; add one to it", entries[0])
	}
	for i, entry := range entries {
		if problem := entryFlaw(f.Name, op, entry, n.Except); problem != "" && len(entries) == 1 {
			return errorAt(path+".value", "%s", problem)
		} else if problem != "" {
			return errorAt(index(path+".value", i), "%s", problem)
		}
	}
	return nil
}

// entryFlaw returns the problem of an entry, or "".
func entryFlaw(field string, op Operator, entry string, except []string) string {
	switch op.Value {
	case Patterns:
		return patternFlaw(field, entry)
	case Words:
		return cmp.Or(WordFlaw(entry), alphabetFlaw(field, entry), edgeFlaw(op.Name, entry),
			exceptionFlaw(op.Name, entry, except))
	case Domains:
		return domainFlaw(field, op.Name, entry)
	case Languages:
		if !langdetect.Knows(entry) {
			return fmt.Sprintf(`the language %q is never detected; use an ISO 639-1 code such as "en", "ja" or "zh"`,
				entry)
		}
	case Identifiers, Labels:
		if plain := strings.TrimSpace(entry); plain != entry {
			return fmt.Sprintf("%q has spaces around it; use %q", entry, plain)
		} else if op.Value == Identifiers && IdentifierOf(field, entry) == "" {
			return `"@" is not part of a handle; add the handle`
		}
	}
	return ""
}

// fold returns a text in the form in which word operators compare it.
func fold(text string) string {
	if words.IsASCII(text) {
		text = strings.ToLower(text)
	} else {
		text = string(new(words.Folder).Append(nil, text))
	}
	return strings.Join(strings.Fields(text), " ")
}

// WordFlaw says why a word or phrase can never match, in lowercase and without a final period. It returns "" if it can.
func WordFlaw(entry string) string {
	switch {
	case fold(strings.TrimSuffix(strings.TrimPrefix(entry, "*"), "*")) == "":
		return fmt.Sprintf("%+q has only characters that matching ignores; remove it, or use a regular expression",
			entry)
	case strings.ContainsFunc(entry, func(r rune) bool { return !isTextChar(r) }):
		return fmt.Sprintf("%q has a control character, which content never has; remove that character", entry)
	}
	return ""
}

// addressParts matches what precedes a host in a URL or an email address, the host, its port, and the rest.
var addressParts = regexp.MustCompile(`(?s)^(?:[\w+.-]*://)?(?:[^/@]*@)?([^/?#:]*)(:\d+)?(.*)$`)

// alphabetFlaw finds an entry with a character that the field never has.
func alphabetFlaw(field, entry string) string {
	a := alphabetOf(field)
	fits := func(s string) bool {
		return s != "" && !strings.ContainsFunc(fold(strings.Trim(s, "*")), func(r rune) bool { return !a.allows(r) })
	}
	if fits(entry) {
		return ""
	}
	parts := addressParts.FindStringSubmatch(entry)
	for _, repaired := range []string{parts[1] + parts[3], parts[1] + strings.TrimSuffix(parts[3], "/")} {
		if fits(repaired) {
			return fmt.Sprintf("%q can never match, because it has parts that the field leaves out; use %q", entry,
				repaired)
		}
	}
	return fmt.Sprintf("%q can never match: %s", entry, a.hint)
}

// edgeFlaw finds spaces and stars at the ends of an entry that the operator would ignore.
func edgeFlaw(op, entry string) string {
	openStart := op == OpContains || op == OpEndsWith
	openEnd := op == OpContains || op == OpStartsWith
	rest := entry
	if op == OpContainsWord {
		openStart = strings.HasPrefix(entry, "*")
		openEnd = strings.HasSuffix(entry, "*")
	}
	if openStart {
		rest = strings.TrimPrefix(rest, "*")
	}
	if openEnd {
		rest = strings.TrimSuffix(rest, "*")
	}
	switch plain := strings.TrimSpace(rest); {
	case openStart && !strings.HasPrefix(rest, plain), openEnd && !strings.HasSuffix(rest, plain):
		return fmt.Sprintf("the spaces around %q are ignored, so it also matches inside words; remove them, and match "+
			`a whole word with "contains the word" (containsWord) or a regular expression`, entry)
	case op != OpContainsWord && strings.Trim(rest, "*") != rest:
		return fmt.Sprintf("the stars around %q are ignored here; remove them, or use a regular expression",
			entry)
	}
	return ""
}

// exceptionFlaw finds an exception that covers every match of an entry.
func exceptionFlaw(op, entry string, except []string) string {
	if len(except) == 0 {
		return ""
	}
	word := strings.Trim(entry, "*")
	start := strings.HasPrefix(entry, "*")
	end := strings.HasSuffix(entry, "*")
	for _, x := range except {
		if strings.EqualFold(strings.Trim(x, "*"), word) && (strings.HasPrefix(x, "*") || (!start && op != OpContains)) &&
			(strings.HasSuffix(x, "*") || (!end && op != OpContains)) {
			return fmt.Sprintf("%q can never match, because the exception %q covers it; remove one of them", entry, x)
		}
	}
	return ""
}

// domainFlaw finds a port or a path where a host name or an address is compared, and not the text.
func domainFlaw(field, op, entry string) string {
	if field == FieldLinkDomain && op == OpInDomains {
		return ""
	}
	a := alphabetOf(FieldLinkURL)
	spelled := fold(lists.Spellings(entry)[0])
	if field == FieldEmailDomain {
		a = alphabetOf(field)
	}
	if !strings.ContainsFunc(spelled, func(r rune) bool { return !a.allows(r) }) {
		return ""
	}
	return fmt.Sprintf("%q can never match: %s; use %q", entry, a.hint, addressParts.FindStringSubmatch(entry)[1])
}

var startsWithAt = regexp.MustCompile(`^(\(\?\w+\))?\^@[^?*]`)

// patternFlaw finds a regular expression that matches everything, or that has an alternative which matches nothing.
func patternFlaw(field, pattern string) string {
	parsed, err := ParseUnicodePattern(pattern)
	if err != nil || len(pattern) > MaxPattern {
		return "" // loading reports it
	}
	a := alphabetOf(field)
	prog := programOf(parsed)
	hint := cmp.Or(a.hint, "check its anchors and character classes")
	if strings.Contains(pattern, "\b") {
		hint = `it has a backspace character, so write \b as \\b in JSON`
	}
	switch {
	case matchesNoCharacters(prog):
		return fmt.Sprintf("the regular expression %.80q always matches, because it needs no character; remove the "+
			"empty alternative, or replace * or ? with +; %s", pattern, catchAllHint)
	case field == FieldHandle && startsWithAt.MatchString(pattern):
		return fmt.Sprintf("the regular expression %.80q can never match; remove the @, which is not part of a handle",
			pattern)
	case !a.matchesSome(prog):
		return fmt.Sprintf("the regular expression %.80q can never match: %s", pattern, hint)
	case a.normalized().matchesAll(prog):
		return fmt.Sprintf("the regular expression %.80q always matches; make it more specific; %s", pattern,
			catchAllHint)
	}
	for _, sub := range parsed.Sub {
		if parsed.Op == syntax.OpAlternate && !a.matchesSome(programOf(sub)) {
			return fmt.Sprintf("the alternative %.40q of the regular expression can never match: %s", sub, hint)
		}
	}
	return ""
}
