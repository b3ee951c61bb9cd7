package domain

import (
	"slices"
	"time"
)

// MaxDailyMessages is how many messages rules can send to one author in one space within 24 hours.
const MaxDailyMessages = 10

// AppliedEffects are the [RuleEffects] of a decision that the moderation service has carried out. Copies of a decision
// share them, so they are replaced and never changed in place.
type AppliedEffects struct {
	Messages []SentMessage `cbor:"1,keyasint,omitempty" json:"messages,omitempty"`
	Labels   []AddedLabel  `cbor:"2,keyasint,omitempty" json:"authorLabels,omitempty"`
}

// A SentMessage is an [AuthorMessage] that the author has received.
type SentMessage struct {
	Rule  string `cbor:"1,keyasint" json:"rule"`
	Match string `cbor:"2,keyasint,omitempty" json:"match,omitempty"`
	Text  string `cbor:"3,keyasint" json:"text"`
}

// An AddedLabel is an author label that a decision has set.
type AddedLabel struct {
	Rule      string    `cbor:"1,keyasint" json:"rule"`
	Match     string    `cbor:"2,keyasint,omitempty" json:"match,omitempty"`
	Name      string    `cbor:"3,keyasint" json:"name"`
	ExpiresAt time.Time `cbor:"4,keyasint" json:"expiresAt"`
}

// SentMessages returns the messages that the author has received because of the decision's rules.
func (d *Decision) SentMessages() []SentMessage {
	if d.Applied == nil {
		return nil
	}
	return d.Applied.Messages
}

// AddedLabels returns the labels that the decision has set, whether or not they are still in force.
func (d *Decision) AddedLabels() []AddedLabel {
	if d.Applied == nil {
		return nil
	}
	return d.Applied.Labels
}

// SetApplied replaces the decision's applied effects.
func (d *Decision) SetApplied(messages []SentMessage, labels []AddedLabel) {
	d.Applied = nil
	if len(messages)+len(labels) > 0 {
		d.Applied = &AppliedEffects{Messages: messages, Labels: labels}
	}
}

// MessageTexts returns the texts of messages, or nil if there are none.
func MessageTexts(messages []SentMessage) (texts []string) {
	for _, m := range messages {
		texts = append(texts, m.Text)
	}
	return texts
}

// AddMessages gives the verdict about a published revision the messages that were sent about it. all are the decisions
// about the revision, because a moderator's approval has no rules of its own.
func (v *Verdict) AddMessages(all []Decision) {
	if v.Action >= ActionHold || v.Trial {
		return
	}

	v.Messages = nil
	for i := range all {
		if sent := all[i].SentMessages(); sent != nil {
			v.Messages = append(v.Messages, MessageTexts(sent)...)
			v.Author = all[i].Author
			v.Subject = all[i].Subject
		}
	}
}

// maxItemMessages is how many messages a post or comment keeps.
const maxItemMessages = MaxDailyMessages

// ItemMessages are what rules have told the author of a post or comment, oldest first. The value is immutable, and its
// methods accept nil.
type ItemMessages struct {
	List []ItemMessage `cbor:"1,keyasint"`
}

// An ItemMessage is one of [ItemMessages].
type ItemMessage struct {
	Text string    `cbor:"1,keyasint"`
	At   time.Time `cbor:"2,keyasint"`
	Rev  uint32    `cbor:"3,keyasint"` // the item's latest revision at that time
}

// LatestAt returns the time of the newest message, or zero if there is none.
func (m *ItemMessages) LatestAt() time.Time {
	if m == nil || len(m.List) == 0 {
		return time.Time{}
	}
	return m.List[len(m.List)-1].At
}

// Texts returns the texts of all messages.
func (m *ItemMessages) Texts() []string { return m.texts(func(ItemMessage) bool { return true }) }

// SentAt returns the texts of the messages that were sent at a time, in Unix milliseconds.
func (m *ItemMessages) SentAt(ms int64) []string {
	return m.texts(func(one ItemMessage) bool { return one.At.UnixMilli() == ms })
}

func (m *ItemMessages) texts(selects func(ItemMessage) bool) (texts []string) {
	if m == nil {
		return nil
	}
	for _, one := range m.List {
		if selects(one) {
			texts = append(texts, one.Text)
		}
	}
	return texts
}

// CurrentMessages returns the messages that the author sees below the published item. An edit ends them there, because
// it may have done what they ask for.
func (c *Content) CurrentMessages() []string {
	return c.Messages.texts(func(one ItemMessage) bool { return one.Rev == c.Rev && c.Visible() })
}

// AddMessages stores the messages of a [Moderated] event, and reports whether that has changed the item.
func (c *Content) AddMessages(texts []string, at time.Time) bool {
	if len(texts) == 0 || c.Deleted {
		return false
	}

	var list []ItemMessage
	if c.Messages != nil {
		list = slices.Clone(c.Messages.List)
	}
	for _, text := range texts {
		list = append(list, ItemMessage{Text: text, At: at, Rev: c.Rev})
	}

	c.Messages = &ItemMessages{List: list[max(len(list)-maxItemMessages, 0):]}
	c.Moved++
	return true
}
