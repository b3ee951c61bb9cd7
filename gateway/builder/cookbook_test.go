package builder

import (
	"flag"
	"slices"
	"strconv"
	"strings"
	"testing"

	"ticketing/gateway/conditionform"
	"ticketing/internal/text/links"
	"ticketing/test/testutil/doctable"
)

var update = flag.Bool("update", false, "rewrite the tables of the cookbook")

func TestCookbookListsTheTemplates(t *testing.T) {
	for _, group := range templateGroups {
		table := doctable.Table{Path: "../../docs/guides/rule-cookbook.md", Name: group.Title, Wide: true,
			Head: []string{"Template", "What it does", "Conditions, which must all be true"}}
		for _, template := range group.Templates {
			var sentences []string
			for _, c := range conditionform.Of(&template.When).Children {
				sentences = append(sentences, describe(c))
			}
			table.Add(template.Name, template.About, strings.Join(sentences, " "))
		}

		if *update {
			table.Write(t)
		}
		table.Check(t)
	}
}

// describe returns a leaf as the builder's list shows it, in Markdown.
func describe(c *conditionform.Condition) string {
	s := c.Sentence()
	if slices.Equal(s.Entries, links.Patterns()) { // too long for a table
		return s.Subject + " " + s.Verb + " for links."
	}

	if slices.Equal(s.Entries, pricePatterns) {
		return s.Subject + " " + s.Verb + " for prices."
	}
	if slices.Equal(s.Entries, vagueTitlePatterns) {
		return s.Subject + " " + s.Verb + " for one short word, or only words such as “help”."
	}
	if c.Blank() {
		return s.Subject + " " + s.Verb + " your choice."
	}

	values := s.Terms
	for _, entry := range s.Entries {
		if strings.Contains(entry, "`") {
			entry = "` " + entry + " `"
		}
		values = append(values, "`"+entry+"`")
	}
	if s.More > 0 {
		values = append(values, strconv.Itoa(s.More)+" more")
	}

	sentence := s.Subject
	if s.Param != "" {
		sentence += " `" + s.Param + "`"
	}
	return strings.TrimSpace(sentence+" "+s.Verb+" "+strings.Join(values, " or ")) + "."
}
