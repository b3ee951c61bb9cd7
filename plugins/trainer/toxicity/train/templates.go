package main

import (
	"embed"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"ticketing/plugins/trainer/toxicity"
)

// The files in templates generate synthetic training sentences, one file per language. A line is a comment, a list or
// a template:
//
//	@pet = cat | dog                     adds alternatives to the list @pet
//	harmless 50: my @pet {naps|is here}  generates up to 50 distinct sentences with the labels of "harmless"
//
// The list @word has the common words of harmless training text. Synthetic sentences are never
// used for validation or testing.
//
//go:embed templates/*.txt
var templateFiles embed.FS

const unknown = toxicity.Unknown

// templateLabels maps the kinds of template to labels, in the order of [toxicity.Names]. English hate teaches only
// identity_attack: if it also teaches toxicity, that label fires on counter-speech.
var templateLabels = map[string]toxicity.Labels{
	"harmless": {},
	"swearing": {unknown, 0, 0, 1, 0, 0},
	"hate":     {unknown, unknown, unknown, unknown, unknown, 1},
	"unaimed":  {unknown, unknown, unknown, unknown, unknown, 0},
	"slur":     {1, unknown, unknown, unknown, unknown, 1},
	"insult":   {1, unknown, 1, unknown, 0, unknown},
	"threat":   {1, unknown, unknown, unknown, 1, 0},
}

var (
	listLine     = regexp.MustCompile(`^(@[a-z]+) =(.*)$`)
	templateLine = regexp.MustCompile(`^([a-z]+) (\d+): (.*)$`)
	listName     = regexp.MustCompile(`@[a-z]+`)
	innerChoice  = regexp.MustCompile(`\{[^{}]*\}`)
)

// A grammar maps list names to their alternatives.
type grammar map[string][]string

// expand returns a random sentence for a template.
func (g grammar) expand(template string, r *rand.Rand) string {
	pick := func(from []string) string { return from[r.IntN(len(from))] }
	template = listName.ReplaceAllStringFunc(template, func(name string) string { return g.expand(pick(g[name]), r) })
	for innerChoice.MatchString(template) {
		template = innerChoice.ReplaceAllStringFunc(template, func(choice string) string {
			return pick(strings.Split(choice[1:len(choice)-1], "|"))
		})
	}
	return strings.Join(strings.Fields(template), " ")
}

// synthesize returns the sentences and the lists of a language's templates.
func synthesize(language string, words []string) (all []example, g grammar, err error) {
	file, err := templateFiles.ReadFile("templates/" + language + ".txt")
	if err != nil {
		return nil, nil, err
	}
	g, r, seen := grammar{"@word": words}, rand.New(rand.NewPCG(1, 1)), map[string]bool{}
	for line := range strings.SplitSeq(string(file), "\n") {
		if m := listLine.FindStringSubmatch(line); m != nil {
			g[m[1]] = append(g[m[1]], strings.Split(m[2], "|")...)
			continue
		}
		if line == "" || line[0] == '#' {
			continue
		}
		m := templateLine.FindStringSubmatch(line)
		if m == nil {
			return nil, nil, fmt.Errorf("%s.txt: %q is neither a list nor a template", language, line)
		}
		labels, ok := templateLabels[m[1]]
		if !ok {
			return nil, nil, fmt.Errorf("%s.txt: unknown kind of template %q", language, m[1])
		}
		count, _ := strconv.Atoi(m[2])
		for range count {
			if text := g.expand(m[3], r); !seen[text] {
				seen[text] = true
				all = append(all, example{source: "templates", text: text, labels: labels})
			}
		}
	}
	return all, g, nil
}

// commonWords returns the words of at least four letters that are frequent in harmless Reddit comments.
func commonWords(examples []example) (words []string) {
	harmless := slices.DeleteFunc(slices.Clone(examples), func(e example) bool {
		return e.source != "reddit" || e.labels != toxicity.Labels{}
	})
	for word, frequency := range countWords(harmless, "en") {
		if frequency > 3e-5 && len(word) >= 4 && strings.Trim(word, "abcdefghijklmnopqrstuvwxyz") == "" {
			words = append(words, word)
		}
	}
	slices.Sort(words)
	return words
}

// groupNames returns the plural names of groups of people in the English templates.
func groupNames(g grammar) (names []string) {
	for _, name := range g["@group"] {
		names = append(names, strings.TrimSpace(name))
	}
	for _, adjective := range g["@adjective"] {
		names = append(names, strings.TrimSpace(adjective)+" people")
	}
	return names
}
