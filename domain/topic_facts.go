package domain

import "time"

// TopicFacts tell rules where a post or a comment was written. The topic is the post that opens the thread, so after a
// merge it is the one that the others were merged into. They exist, and are immutable.
//
// They are stored with other authors' evidence, so they have neither the topic's text nor its author.
type TopicFacts struct {
	// ID is zero if the topic is the item itself or the comment's own post.
	ID ID `cbor:"1,keyasint,omitzero"`
	// Category is a slug. It is empty for a topic without a category, and for one whose category has been deleted.
	Category string `cbor:"2,keyasint,omitempty"`
	// ByAuthor says that the item's author started the topic.
	ByAuthor bool `cbor:"3,keyasint,omitempty"`
	// Tags are those of the published revision.
	Tags Tags `cbor:"4,keyasint,omitempty"`
	// Started is when an imported topic was created, in Unix milliseconds. The IDs of other topics have that time.
	Started int64 `cbor:"1110,keyasint,omitempty"`
}

// Dated returns the facts with the creation time of their topic, if its ID lacks that.
func (f *TopicFacts) Dated(topic *Post) *TopicFacts {
	if !topic.ID.Timeless() {
		return f
	}

	dated := *f
	dated.Started = topic.CreatedAt.UnixMilli()
	return &dated
}

// FactsFor describes the post as the topic of an author's item. post is the item itself, or the comment's own post.
func (p *Post) FactsFor(post, author ID, deleted Categories) *TopicFacts {
	facts := &TopicFacts{ByAuthor: p.Author.ID == author}
	if p.ID != post {
		facts.ID = p.ID
	}
	if _, gone := deleted.Find(p.Category); !gone {
		facts.Category = p.Category
	}
	if shown, published := p.Public(); published {
		facts.Tags = shown.Tags
	}
	return facts
}

// Topic returns the facts about the item's topic, always with an ID. A post that is its own topic has the tags with
// which it would be published. known is false for external content, and for evidence from before format 10.
func (it *Item) Topic() (facts TopicFacts, known bool) {
	if it.Signals == nil || it.Signals.Topic == nil {
		return facts, false
	}

	facts = *it.Signals.Topic
	switch {
	case !facts.ID.IsZero():
	case it.Kind == KindPost:
		facts.ID = it.ID
		facts.ByAuthor = true
		facts.Tags = it.CurrentTags().All
	default:
		facts.ID = it.Post
	}
	return facts, true
}

// TopicAge returns how old the item's topic was when the item was written. known is false if the item has no topic, and
// for an imported topic whose time was not recorded.
func (it *Item) TopicAge() (age time.Duration, known bool) {
	facts, known := it.Topic()
	if !known || (facts.Started == 0 && facts.ID.Timeless()) {
		return 0, false
	}

	started := facts.ID.Time()
	if facts.Started != 0 {
		started = time.UnixMilli(facts.Started)
	}
	return max(it.At.Sub(started), 0).Truncate(time.Second), true
}
