package moderation

import (
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// A rule's message is sent when its revision is published, which for held or rejected content is at its approval. The
// decision whose rules asked for the message then lists it as sent. That keeps the rule from sending another about the
// same item, and erases the text with the decision's other reasons. [domain.Moderated.Messages] carries it to the item.

const tableMessageCounts = 'm' // author id, slug → messageCount

// A messageCount counts the messages to an author in the 24 hours after the first.
type messageCount struct {
	Sent  int       `cbor:"1,keyasint"`
	Until time.Time `cbor:"2,keyasint"`
}

// requestedMessages returns the messages that the rules of a decision ask for, if it publishes its revision.
func requestedMessages(d *domain.Decision) []domain.SentMessage {
	if d.Status != domain.Approved {
		return nil
	}
	return messagesOf(d.Rules)
}

func messagesOf(outcomes []domain.RuleOutcome) (all []domain.SentMessage) {
	for i := range outcomes {
		effects := effectsOf(&outcomes[i])
		if effects == nil {
			continue
		}
		for _, m := range effects.Messages {
			all = append(all, domain.SentMessage{Rule: outcomes[i].Rule, Match: m.Match, Text: m.Text})
		}
	}
	return all
}

// sendMessages lists the messages of d's rules as sent, and returns them. It leaves out those that exceed the author's
// limit, those of a rule that has sent one in the item's stored decisions, and repeated greetings. counts are the
// author's counts as the rules saw them. The caller stores d.
func sendMessages(tx *shard.Tx, d *domain.Decision, counts domain.Counts,
	stored []domain.Decision) []domain.SentMessage {
	messages := slices.DeleteFunc(messagesOf(d.Rules), func(m domain.SentMessage) bool {
		return alreadySent(stored, m) || (counts.Approved == 0 && repeatsGreeting(tx, d, m))
	})
	if len(messages) == 0 {
		return nil
	}

	messages = messages[:reserveMessages(tx, d, len(messages))]
	d.SetApplied(slices.Concat(d.SentMessages(), messages), d.AddedLabels())
	return messages
}

func alreadySent(stored []domain.Decision, m domain.SentMessage) bool {
	sameRule := func(other domain.SentMessage) bool { return other.Rule == m.Rule && other.Match == m.Match }
	for i := range stored {
		if slices.ContainsFunc(stored[i].SentMessages(), sameRule) {
			return true
		}
	}
	return false
}

// messagePeriod is the period of [domain.MaxDailyMessages].
const messagePeriod = 24 * time.Hour

func (c *messageCount) expired(now time.Time) bool {
	return !domain.WithinLifetime(now, c.Until, messagePeriod)
}

// reserveMessages counts up to n messages toward the limit of a decision's author, and returns how many fit.
func reserveMessages(tx *shard.Tx, d *domain.Decision, n int) int {
	var count messageCount
	key := shard.KeyOf(tableMessageCounts, d.Author, []byte(d.Space))
	tx.Get(key, &count)

	n = count.reserve(n, tx.Now())
	if n > 0 {
		tx.Put(key, &count)
	}
	return n
}

// reserve counts up to n messages, and returns how many fit.
func (c *messageCount) reserve(n int, now time.Time) int {
	if c.expired(now) {
		*c = messageCount{Until: now.Add(messagePeriod)}
	}

	n = min(n, max(domain.MaxDailyMessages-c.Sent, 0))
	c.Sent += n
	return n
}

// withMessages adds the unsent messages about a revision to the event of a later decision that publishes it. The
// decision must be stored. A moderator's approval sends the messages of the rules' last decision.
func withMessages(tx *shard.Tx, event *domain.Moderated) *domain.Moderated {
	d := &event.Decision
	if d.Status != domain.Approved || event.Undone {
		return event
	}
	if !d.ByPerson() && !hasEffects(d.Rules) {
		return event
	}

	stored := historyOfSubject(&tx.View, d.Author, d.Subject)
	source := lastAutomatic(stored, d.Rev)
	if source == nil || !hasEffects(source.Rules) || !mayAffectAuthor(tx, source) {
		return event
	}
	if source.Reports > 0 && d.ByPerson() { // the revision was published before, and a moderator has kept it
		return event
	}

	input, _ := storedInput(&tx.View, source.ID)
	if sent := sendMessages(tx, source, input.Item.Counts, stored); len(sent) > 0 {
		tx.Put(keyOf(source), source)
		event.Messages = domain.MessageTexts(sent)
	}
	return event
}

// lastAutomatic returns the rules' last decision about a revision, or nil if there is none or the revision is not the
// item's newest. stored are the item's decisions in the order of their keys.
func lastAutomatic(stored []domain.Decision, rev uint32) *domain.Decision {
	for i := range slices.Backward(stored) {
		switch d := &stored[i]; {
		case d.Rev != rev:
			return nil
		case !d.ByPerson():
			return d
		}
	}
	return nil
}

// revisionDecisions returns the decisions about one revision, oldest first.
func revisionDecisions(tx *shard.Tx, author, subject domain.ID, rev uint32) (all []domain.Decision) {
	tx.Scan(revisionPrefix(author, subject, rev), func(_ shard.Key, decode func(any)) bool {
		var d domain.Decision
		decode(&d)
		all = append(all, d)
		return true
	})
	return all
}

// addEarlierMessages completes the verdict of a stored decision that follows other decisions about its revision.
func addEarlierMessages(tx *shard.Tx, v *domain.Verdict, d *domain.Decision) {
	if d.Status == domain.Approved && (d.ByPerson() || d.Late()) {
		v.AddMessages(revisionDecisions(tx, d.Author, d.Subject, d.Rev))
	}
}
