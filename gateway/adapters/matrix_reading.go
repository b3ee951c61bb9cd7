package adapters

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
	"unicode"

	"ticketing/domain"
	"ticketing/internal/text/hypertext"
	"ticketing/internal/text/links"
)

// A reading collects what the rules get of an event. [domain.ChatEvent] explains names and addresses.
type reading struct {
	text             string
	names, addresses set
	users            set    // who are mentioned
	labeled          set    // the IDs that have a short name
	kind             string // of the attachment, if there is one
	err              error
}

// A set numbers its strings in the order in which they were added.
type set map[string]int

func (s *set) add(v string) {
	if _, known := (*s)[v]; known || v == "" {
		return
	} else if *s == nil {
		*s = set{}
	}
	n := len(*s)
	(*s)[v] = n
}

func (s set) lines() string {
	all := make([]string, len(s))
	for v, i := range s {
		all[i] = v
	}
	return strings.Join(all, "\n")
}

// placeholder stands for something that has no words. The number keeps different things from counting as repetitions,
// and is too short for a phone number.
func placeholder(kind, id string) string {
	return "[" + kind + " " + strconv.FormatUint(100_000+domain.Hash64([]byte(id))%900_000, 10) + "]"
}

func (r *reading) add(rendering string) { r.text = appendRendering(r.text, rendering) }

// merged returns one text for the renderings of a message, of which each client shows one.
func (r *reading) merged(plain, html []string) (text string) {
	for _, source := range html {
		if source != "" {
			rendered, err := hypertext.ForRules(source)
			r.err = cmp.Or(r.err, err)
			text = appendRendering(text, r.withoutReferences(r.withoutTargets(rendered)))
		}
	}
	for _, source := range plain {
		text = appendRendering(text, r.withoutReferences(source))
	}
	return text
}

var (
	// linkPattern finds whatever rules may count as a link.
	linkPattern = regexp.MustCompile(`[^\s()\[\]<>]*(?:://|\w\.[A-Za-z]{2})[^\s()\[\]<>]*`)
	wordPattern = regexp.MustCompile(`[\pL\pM\pN]*\pL[\pL\pM\pN]*|\pN{3,}`) // not the numbers of a list
)

// appendRendering appends a rendering to a text, unless it only repeats the text's words in their order. Renderings
// usually say the same, and rules count links, so it leaves out the links that the text already has.
func appendRendering(text, rendering string) string {
	if rendering = strings.TrimSpace(rendering); text == "" || rendering == "" || rendering == text {
		return cmp.Or(text, rendering)
	}
	trim := func(link string) string {
		return strings.TrimFunc(link, func(c rune) bool { return !unicode.IsLetter(c) && !unicode.IsDigit(c) })
	}
	var seen set
	known := linkPattern.ReplaceAllStringFunc(text, func(link string) string {
		seen.add(trim(link))
		return ""
	})
	rendering = linkPattern.ReplaceAllStringFunc(rendering, func(link string) string {
		if _, repeated := seen[trim(link)]; repeated {
			return ""
		}
		return link
	})
	words := func(s string) string { return " " + strings.Join(wordPattern.FindAllString(s, -1), " ") + " " }
	if added := words(rendering); added == "  " || (!linkPattern.MatchString(rendering) &&
		strings.Contains(words(known), added)) {
		return text
	}
	return text + "\n\n" + rendering
}

const (
	maxNameBytes = 255
	maxNameWords = 5 // of a file name without an extension
)

var extension = regexp.MustCompile(`\.[A-Za-z0-9]{1,8}$`)

// endsWithSite reports whether the last of several words is a link, which would otherwise pass for a file name. Perl
// scripts have the ending of Polish sites, and count as files.
func endsWithSite(s string) bool {
	space := strings.LastIndexFunc(s, unicode.IsSpace)
	return space >= 0 && !strings.HasSuffix(s, ".pl") && len(links.Find(s[space:])) > 0
}

// isName reports whether a string can be the name or the description of an attachment. Any other is read as prose.
func isName(s, kind string) bool {
	switch {
	case len(s) > maxNameBytes || strings.ContainsAny(s, "/\n") || endsWithSite(s):
		return false
	case isFile("m." + kind):
		return extension.MatchString(s) || len(strings.Fields(s)) <= maxNameWords
	}
	return !linkPattern.MatchString(s)
}

// name adds a file name. A name of one word is never a link, even if it ends like a domain, as "script.pl" does.
func (r *reading) name(s string) {
	if strings.Contains(s, ".") {
		r.addresses.add(s)
		r.addresses.add(extension.ReplaceAllString(s, ""))
	}
	if strings.Contains(s, " ") {
		r.names.add(strings.ReplaceAll(s, "_", " "))
	} else {
		r.names.add(strings.Join(strings.FieldsFunc(s, separatesWords), " "))
	}
}

func separatesWords(c rune) bool {
	return c <= unicode.MaxASCII && !unicode.IsLetter(c) && !unicode.IsDigit(c)
}
