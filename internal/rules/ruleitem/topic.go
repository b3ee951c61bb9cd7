package ruleitem

import (
	"cmp"
	"math"
	"slices"

	"ticketing/domain"
)

// HasTopic reports whether a test item, or one of those before it, describes a category or a topic.
func HasTopic(t domain.TestItem) bool {
	return describesTopic(&t) || slices.ContainsFunc(t.Earlier, HasTopic)
}

func describesTopic(t *domain.TestItem) bool {
	return t.Category != "" || t.Topic != domain.TestTopic{}
}

// isExternal reports whether a test item stands for content from the Moderation API.
func isExternal(t *domain.TestItem) bool {
	return t.Origin == OriginAPI || t.Author.ID != "" || needsAPI(t)
}

// isOwnTopic reports whether a test item is a post that was not merged into another topic.
func isOwnTopic(t *domain.TestItem) bool {
	sameID := t.Topic.ID.IsZero() || t.IDs.Item.IsZero() || t.Topic.ID == t.IDs.Item
	sameAuthor := t.Topic.ByAuthor == nil || *t.Topic.ByAuthor
	return t.Kind == domain.KindPost.String() && sameID && sameAuthor && t.Topic.Tags == ""
}

// addTopic gives an item the facts that the server would record. The item must have its kind and its post.
func addTopic(item *domain.Item, t *domain.TestItem) {
	if t.Topic.Unknown || isExternal(t) {
		return
	}

	facts := &domain.TopicFacts{Category: t.Category}
	item.Signals.Topic = facts
	if isOwnTopic(t) {
		item.ID = t.Topic.ID
		return
	}

	facts.ByAuthor = *cmp.Or(t.Topic.ByAuthor, new(item.Kind == domain.KindPost))
	facts.Tags = t.Topic.Tags
	if id := cmp.Or(t.Topic.ID, item.Post, defaultPost); id != item.Post {
		facts.ID = id
	}
}

// dateTopic gives the topic of an item its age. The item must have its time.
func dateTopic(item *domain.Item, ageHours float64) {
	if ageHours == 0 || item.Signals.Topic == nil {
		return
	}

	signals := *item.Signals // repetitions of an item share them
	signals.Topic = new(*signals.Topic)
	signals.Topic.Started = item.At.UnixMilli() - int64(math.Round(ageHours*millisPerHour))
	item.Signals = &signals
}

// describeTopic is the inverse of addTopic. It leaves out what follows from the item's other properties.
func describeTopic(t *domain.TestItem, item *domain.Item) {
	facts, known := item.Topic()
	if !known {
		t.Topic.Unknown = item.ExternalAuthor == ""
		return
	}

	if facts.Started != 0 {
		age, _ := item.TopicAge()
		t.Topic.AgeHours = age.Hours()
	}

	t.Category = facts.Category
	t.Topic.ID = item.Signals.Topic.ID
	isPost := item.Kind == domain.KindPost
	if isPost && t.Topic.ID.IsZero() {
		return
	}

	t.Topic.Tags = facts.Tags
	if facts.ByAuthor != isPost {
		t.Topic.ByAuthor = &facts.ByAuthor
	}
}

func checkTopic(t *domain.TestItem) *Problem {
	path := "topic"
	if t.Category != "" {
		path = "category"
	}

	switch {
	case !describesTopic(t):
		return nil
	case isExternal(t):
		return problem(path, "content from the Moderation API has neither a category nor a topic")
	case t.Topic.Unknown && (t.Category != "" || t.Topic != domain.TestTopic{Unknown: true}):
		return problem("topic.unknown", "cannot be combined with a category or with other properties of the topic")
	case !(t.Topic.AgeHours >= 0 && t.Topic.AgeHours <= maxAgeHours):
		return problem("topic.ageHours", "must be from 0 to %d", maxAgeHours)
	case t.Category != "" && !domain.ValidSlug(t.Category):
		return problem(path, `must be the slug in the category's address, such as "marketplace"`)
	case t.Category != "" && t.Origin == OriginSpace:
		return problem(path, "only topics of the main forum have a category")
	}
	return checkTags("topic.tags", t.Topic.Tags)
}
