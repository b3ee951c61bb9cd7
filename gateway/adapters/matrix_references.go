package adapters

import (
	"bytes"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// Matrix writes its references to users, rooms, events and files with domains and URIs, which rules would count as web
// links. The grammar follows the appendices of the specification, except that a local part cannot contain a slash.
const (
	localPart  = `[\pL\pM\pN._=+#-]+`
	port       = `(?::\d{1,5})?`
	serverName = `(?:[A-Za-z0-9-]+(?:\.[A-Za-z0-9-]+)*|\[[0-9A-Fa-f:.]+\])` + port
	parameter  = `(?:via=` + serverName + `|action=[a-z]+)`
)

var (
	// candidate finds a URI, which may turn out to be malformed, or an ID whose server name is a domain.
	candidate = regexp.MustCompile(`((?:(?:https?://)?matrix\.to/#/|matrix:|mxc://)` +
		`[\pL\pM\pN_%!$@#:./?&=+-]*[\pL\pM\w=-])|[@#!]` + localPart + `:[A-Za-z0-9-]+(?:\.[A-Za-z0-9-]+)+` + port)
	permalink = regexp.MustCompile(`^([@#!]` + localPart + `(?::` + serverName + `)?)` +
		`(/\$[\w+/=-]+(?::` + serverName + `)?)?(?:\?` + parameter + `(?:&` + parameter + `)*)?$`)
	contentURI = regexp.MustCompile(`^mxc://` + serverName + `/[\w-]+$`)
	// continuesURL matches what follows a domain in a web address, but not an ID.
	continuesURL = regexp.MustCompile(`^(?:/\S|[?#@]\w)`)
	// generatedPart matches a local part that a program has made up, as a bridge does of a phone number.
	generatedPart = regexp.MustCompile(`(?:\d\D*){5}`)
	partSeparator = regexp.MustCompile(`[:/]|[?&]\w+=`)
	randomWord    = regexp.MustCompile(`\p{Ll}\p{Lu}|\d\pL|\pL\d`)

	uriSigils = strings.NewReplacer("matrix:u/", "@", "matrix:r/", "#", "matrix:roomid/", "!", "/e/", "/$")
)

// A reference points to something inside Matrix.
type reference struct {
	kind  string // user, room, message or file
	id    string
	whole string // all that its sender has chosen: the ID and the parameters
}

// parseURI reads a matrix.to link, a matrix: URI or an mxc: URI.
func parseURI(s string) (ref reference, ok bool) {
	if contentURI.MatchString(s) {
		return reference{"file", s, strings.TrimPrefix(s, "mxc://")}, true
	}
	if strings.HasPrefix(s, "matrix:") {
		s = uriSigils.Replace(s)
	} else if s, ok = strings.CutPrefix(strings.TrimPrefix(strings.TrimPrefix(s, "https://"), "http://"),
		"matrix.to/#/"); !ok {
		return ref, false
	}
	s, _ = url.PathUnescape(s) // empty if it is malformed
	return parseID(s)
}

// parseID reads the ID of a user or a room, and what follows it in a link.
func parseID(s string) (ref reference, ok bool) {
	switch m := permalink.FindStringSubmatch(s); {
	case m == nil || strings.Contains(strings.ToLower(s), ":www."):
		return ref, false
	case m[2] != "":
		return reference{"message", m[1] + m[2], s}, true
	case s[0] == '@':
		return reference{"user", m[1], s}, true
	default:
		return reference{"room", m[1], s}, true
	}
}

// The spam model takes a row of names, or a compound one such as "free-software", for advertising.
const (
	maxLabeledNames = 2
	maxLabelBytes   = 12
)

// label returns what stands for a reference in the text. The first simple names stay, because they help moderators.
func (r *reading) label(ref reference) string {
	name, _, _ := strings.Cut(strings.TrimPrefix(ref.id, "@"), ":")
	if ref.kind == "message" || ref.kind == "file" || name[0] == '!' || len(name) > maxLabelBytes ||
		strings.ContainsAny(name, "_-") || generatedPart.MatchString(name) {
		return placeholder(ref.kind, ref.id)
	}
	r.labeled.add(ref.id)
	if r.labeled[ref.id] >= maxLabeledNames {
		return placeholder(ref.kind, ref.id)
	}
	return strings.ReplaceAll(name, ".", "_")
}

// note adds a reference's words to the names and addresses, so that neither an insult nor a listed domain hides in it.
func (r *reading) note(ref reference) {
	for _, part := range partSeparator.Split(ref.whole, -1) { // apart, so that a repeated server name is read once
		words := slices.DeleteFunc(strings.FieldsFunc(part, separatesWords), randomWord.MatchString)
		r.names.add(strings.Join(words, " "))
	}
	r.addresses.add(strings.Join(strings.FieldsFunc(ref.whole, func(c rune) bool {
		return separatesWords(c) && c != '.' && c != '-'
	}), " "))
	if ref.kind == "user" {
		r.users.add(ref.id)
	}
}

// withoutTargets removes the references that rendered HTML has on lines of their own, as the targets of its links and
// images. If the HTML shows nothing else, the first of them stays.
func (r *reading) withoutTargets(rendered string) string {
	lines := slices.DeleteFunc(strings.Split(rendered, "\n"), func(line string) bool {
		ref, ok := parseURI(line)
		if ok {
			r.note(ref)
		}
		return ok
	})
	if len(lines) == 0 {
		first, _, _ := strings.Cut(rendered, "\n")
		return first
	}
	return strings.Join(lines, "\n")
}

// withoutReferences replaces each reference by its label. Of a Markdown link to one, only the link's text stays.
func (r *reading) withoutReferences(text string) string {
	if !strings.Contains(text, ":") && !strings.Contains(text, "matrix.to/") {
		return text
	}
	var out []byte
	done := 0
	for _, f := range findReferences(text) {
		r.note(f.reference)
		out = append(out, text[done:f.start]...)
		done = f.end
		if bytes.HasSuffix(out, []byte("](")) &&
			strings.HasPrefix(text[f.end:], ")") {
			out = withoutBrackets(out, text[f.end+1:])
			done = f.end + 1
			continue
		}
		if f.joined {
			out = append(out, ' ') // two labels must not form a word or a domain
		}
		out = append(out, r.label(f.reference)...)
	}
	return string(out) + text[done:]
}

// A foundReference is a reference and its place in a text.
type foundReference struct {
	reference
	start, end int
	joined     bool // to the previous one
}

// findReferences returns the references that are not part of a word or a web address. It accepts or rejects a run such
// as "@ann:example.org/@bob:example.org" as a whole, so that a link cannot hide at either end of it.
func findReferences(text string) (found []foundReference) {
	matches := candidate.FindAllStringSubmatchIndex(text, -1)
	var run []foundReference
	valid := true
	for i, m := range matches {
		parse := parseID
		if m[2] >= 0 {
			parse = parseURI
		}
		ref, ok := parse(text[m[0]:m[1]])
		run = append(run, foundReference{ref, m[0], m[1], len(run) > 0})
		valid = valid && ok
		if i+1 < len(matches) && matches[i+1][2] < 0 && joinsIDs(text, m[1], matches[i+1][0]) {
			continue
		}
		start := run[0].start
		if valid && (start == 0 || !continuesWord(text[start-1])) && !continuesURL.MatchString(text[m[1]:]) {
			found = append(found, run...)
		}
		run = run[:0]
		valid = true
	}
	return found
}

// joinsIDs reports whether text[from:to] is only punctuation, and makes its neighbors look like one web address.
func joinsIDs(text string, from, to int) bool {
	return !strings.ContainsFunc(text[from:to], func(c rune) bool { return c <= ' ' || !separatesWords(c) }) &&
		(continuesWord(text[to-1]) || continuesURL.MatchString(text[from:]))
}

// continuesWord reports whether a byte joins what follows it to a word or a web address.
func continuesWord(c byte) bool {
	return c <= unicode.MaxASCII && (!separatesWords(rune(c)) || strings.IndexByte("./-=&%", c) >= 0)
}

// withoutBrackets turns the "[text](" at the end of out into the text. Spaces keep it apart from its neighbors, since
// joining them could hide a word or a domain.
func withoutBrackets(out []byte, next string) []byte {
	out = out[:len(out)-len("](")]
	tail := max(len(out)-maxNameBytes, 0)
	if i := tail + bytes.LastIndexByte(out[tail:], '['); i >= tail {
		out[i] = ' '
		if i == 0 || out[i-1] == ' ' {
			out = slices.Delete(out, i, i+1)
		}
	}
	if next != "" && !strings.ContainsAny(next[:1], " \n,;:!?") {
		out = append(out, ' ')
	}
	return out
}
