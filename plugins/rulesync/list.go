package rulesync

import (
	"cmp"
	"strings"

	"ticketing/domain"
	"ticketing/internal/text/lists"
)

type namedList struct {
	Kind        string   `json:"kind"`
	Description string   `json:"description,omitempty"`
	Entries     []string `json:"entries,omitempty"`
}

// descriptionPrefix starts the optional first line of a list file.
const descriptionPrefix = "# Description:"

func (l namedList) text() string {
	if l.Description == "" {
		return lists.Text(l.Entries)
	}
	return descriptionPrefix + " " + l.Description + "\n" + lists.Text(l.Entries)
}

// parseList reads a list file, and also returns the parser's notes.
// stored has the entries that the list has on the server.
func parseList(kind, text string, stored []string) (namedList, *lists.List) {
	parse := lists.Limit(domain.MaxNamedList).Words
	if kind == domain.ListDomains {
		parse = func(text string) *lists.List { return lists.Limit(domain.MaxNamedList).EditedDomains(text, stored) }
	}
	read := parse(text)

	l := namedList{Kind: kind, Entries: read.Entries}
	first, _, _ := strings.Cut(strings.TrimSpace(text), "\n")
	if description, ok := strings.CutPrefix(first, descriptionPrefix); ok {
		l.Description = strings.TrimSpace(description)
	}
	return l, read
}

// textKeepingComments is like text, but keeps the comments and blank lines of the old file, which the server does not
// store. A line of them stays above the next entry that the list still has, and one after an entry stays with it.
func (l namedList) textKeepingComments(old string) string {
	above := make(map[string]string, len(l.Entries))
	for _, entry := range l.Entries {
		above[entry] = ""
	}

	var pending strings.Builder
	commented := map[string]string{} // lines, by their entry
	for line := range strings.Lines(old) {
		line = strings.TrimSpace(line)
		var stored []string
		if _, isEntry := above[line]; isEntry {
			stored = []string{line}
		}
		parsed, _ := parseList(l.Kind, line, stored)
		if len(parsed.Entries) == 0 && !strings.HasPrefix(line, descriptionPrefix) {
			pending.WriteString(line + "\n")
		}
		if len(parsed.Entries) == 1 && strings.Contains(line, "#") {
			commented[parsed.Entries[0]] = line + "\n"
		}
		for _, entry := range parsed.Entries {
			if comments, stays := above[entry]; stays && comments == "" {
				above[entry] = pending.String()
				pending.Reset()
			}
		}
	}

	var b strings.Builder
	b.WriteString(namedList{Description: l.Description}.text())
	for _, entry := range l.Entries {
		b.WriteString(above[entry] + cmp.Or(commented[entry], lists.Text([]string{entry})))
	}
	return b.String() + pending.String()
}
