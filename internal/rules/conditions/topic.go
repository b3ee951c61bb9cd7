package conditions

import (
	"fmt"
	"regexp"
	"slices"

	"ticketing/domain"
	"ticketing/internal/rules/rulefield"
	"ticketing/internal/rules/ruleitem"
)

// The names of the fields that say where content was written.
const (
	FieldCategory      = "category"
	FieldTopicByAuthor = "topic.byAuthor"
	FieldTopicTags     = "topic.tags"
	FieldTopicID       = "topic.id"
)

// UsesTopic reports whether a rule, even a disabled one, or one of its tests refers to a category or a topic.
func (c *Config) UsesTopic() bool {
	aboutTopic := func(f *rulefield.Field) bool { return f.ID >= rulefield.Category && f.ID != rulefield.NewDomains }
	inTest := func(t Test) bool { return ruleitem.HasTopic(t.Item) }
	return slices.ContainsFunc(c.Rules, func(r Rule) bool {
		return r.usesDeclared(aboutTopic) || slices.ContainsFunc(r.Tests, inTest)
	})
}

var topicAddress = regexp.MustCompile(`/posts/(\w+)`)

// TopicIDOf returns the ID in the address of a topic. It returns any other text unchanged.
func TopicIDOf(entry string) string {
	if match := topicAddress.FindStringSubmatch(entry); match != nil && isID(match[1]) {
		return match[1]
	}
	return entry
}

func isID(text string) bool {
	_, err := domain.ParseID(text)
	return err == nil
}

func topicIDProblem(entry string) string {
	if id := TopicIDOf(entry); id != entry {
		return fmt.Sprintf("%q is an address; use its ID %q", entry, id)
	}
	return fmt.Sprintf("%q is not the ID of a topic, which follows /posts/ in its address", entry)
}

// categoryFlaw finds a slug that no topic in the environment can have.
func (env Environment) categoryFlaw(path string, slugs []string) error {
	if env.Categories == nil {
		return nil
	}

	var existing []string
	for _, category := range *env.Categories {
		existing = append(existing, category.Slug)
	}
	for i, slug := range slugs {
		at := path
		if len(slugs) > 1 {
			at = index(path, i)
		}

		switch {
		case len(existing) == 0:
			return errorAt(at, "unknown category %q; this site has no categories", slug)
		case !slices.Contains(existing, slug):
			return unknown(at, "category", slug, existing)
		}
	}
	return nil
}
