package content

import (
	"strings"

	"golang.org/x/text/unicode/norm"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// parseTags is [domain.ParseTags] for user input, in which one tag can have several Unicode spellings.
func parseTags(names []string) (domain.Tags, error) {
	composed := make([]string, len(names))
	for i, name := range names {
		composed[i] = norm.NFKC.String(name)
	}
	return domain.ParseTags(composed...)
}

// joinTags is the inverse of [api.SplitTags].
func joinTags(names []string) string {
	trimmed := make([]string, len(names))
	for i, name := range names {
		trimmed[i] = strings.TrimSpace(name)
	}
	return strings.Join(trimmed, ", ")
}

// editedTags parses the tags of an edit. Nil keeps the post's tags, and an empty list removes them.
func editedTags(names *[]string) (*domain.Tags, error) {
	if names == nil {
		return nil, nil
	}
	tags, err := parseTags(*names)
	return &tags, err
}

// tagFilter returns the normalized tag that ?tag= names, or "" if there is none. If no post can have such a tag, it
// returns the beginning of the name, and possible is false.
func tagFilter(c *edge.Call) (tag string, possible bool, err error) {
	name, err := c.Query("tag")
	if err != nil || name == "" {
		return "", true, err
	}
	if tags, _ := parseTags([]string{name}); len(tags.List()) == 1 {
		return string(tags), true, nil
	}
	runes := []rune(name)
	return string(runes[:min(len(runes), domain.MaxTag+1)]), false, nil
}
