package conditions_test

import (
	"testing"

	"ticketing/domain"
)

func TestContradictionsAboutTheTopic(t *testing.T) {
	expectFlaws(t, map[string][]string{
		"can never be true together": {
			allOf(is(`category is "help"`), is(`category is "news"`)),
			allOf(is(`topic.byAuthor is true`), is(`topic.byAuthor is false`)),
			allOf(is(`topic.tags includes "a"`), not(is(`topic.tags includes "a"`))),
		},
		"": {
			allOf(is(`category is "help-desk"`), not(is(`category is "help"`))),
			allOf(is(`topic.tags includes "a"`), is(`topic.tags includes "b"`)),
		},
	})
}

func TestOnlyOlderForumContentLacksItsTopic(t *testing.T) {
	older := &domain.Item{}
	older.SetBody("", "")
	external := *older
	external.ExternalAuthor = "ann"
	recent := *older
	recent.EnsureSignals().Topic = &domain.TopicFacts{}

	for _, c := range []struct {
		leaf, name string
		item       *domain.Item
		want       bool
	}{
		{`category is "help"`, "older", older, true},
		{`category is "help"`, "external", &external, false},
		{`category is "help"`, "recent", &recent, false},
		{`source contains "a"`, "older", older, false},
		{`source contains "a"`, "oldest", &domain.Item{}, true},
		{`text contains "a"`, "oldest", &domain.Item{}, false},
	} {
		if got := parsed(t, when(is(c.leaf))).DeclaredFields().Unrecorded(c.item); got != c.want {
			t.Errorf("%s on %s content: unrecorded is %v", c.leaf, c.name, got)
		}
	}
}
