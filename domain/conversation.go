package domain

import (
	"slices"
	"sort"
)

// Limits of a [Conversation]. The sizes count the bytes of the messages' texts.
const (
	MaxContextMessages = 20 // in one request
	MaxContextBytes    = 16 << 10

	MaxTicketContextMessages = 100 // in one ticket, from all of its reports
	MaxTicketContextBytes    = 64 << 10
)

// A Conversation holds the messages around external content, for the moderators of its ticket. They are other people's
// data, so they are never part of an [Item], of an [OutsideText] or of a [Ticket].
type Conversation struct {
	Messages []ContextMessage `cbor:"1,keyasint,omitempty"` // oldest first
}

// A ContextMessage is one message of a [Conversation].
type ContextMessage struct {
	// Author and Item are the hashes of Writer and Key, by which an [Erasure] finds the message.
	Author ID `cbor:"1,keyasint"`
	Item   ID `cbor:"2,keyasint"`

	Key       string `cbor:"3,keyasint"`
	Writer    string `cbor:"4,keyasint"`
	Name      string `cbor:"5,keyasint,omitempty"`
	Text      string `cbor:"6,keyasint,omitempty"`
	Truncated bool   `cbor:"7,keyasint,omitempty"`
	// Rev is the revision of the ticket's item with which the message arrived, and with which it expires.
	Rev uint32 `cbor:"9,keyasint,omitempty"`
}

// ContextMessage returns the content as a message of a conversation.
func (t *OutsideText) ContextMessage() ContextMessage {
	return ContextMessage{
		Author: t.Author().ID,
		Item:   t.ItemID(),
		Key:    t.Key,
		Writer: t.Writer,
		Name:   t.Name,
		Text:   t.Text,
	}
}

// NewConversation takes ownership of up to [MaxContextMessages] messages, and returns nil if there are none. It
// truncates the longest texts until all fit into [MaxContextBytes], so a long message cannot displace the others.
func NewConversation(messages []ContextMessage) *Conversation {
	if len(messages) == 0 {
		return nil
	}

	c := &Conversation{Messages: messages}
	longest := sort.Search(MaxContextBytes, func(n int) bool { return c.sizeUpTo(n+1) > MaxContextBytes })
	for i := range messages {
		if m := &messages[i]; len(m.Text) > longest {
			m.Text = (&Item{Text: m.Text}).Excerpt(longest)
			m.Truncated = true
		}
	}
	return c
}

// All returns the messages of c, which may be nil.
func (c *Conversation) All() []ContextMessage {
	if c == nil {
		return nil
	}
	return c.Messages
}

// Size returns the bytes of all texts in c, which may be nil.
func (c *Conversation) Size() int { return c.sizeUpTo(MaxContextBytes) }

// sizeUpTo returns the size that c would have if each text were truncated to limit bytes.
func (c *Conversation) sizeUpTo(limit int) (size int) {
	for _, m := range c.All() {
		size += min(len(m.Text), limit)
	}
	return size
}

// Merge adds the messages that c lacks, as far as the limits of a ticket allow, and never changes the others. A new
// message goes before the next known one of its list, or else at the end. rev becomes its [ContextMessage.Rev].
func (c *Conversation) Merge(messages []ContextMessage, rev uint32) {
	size := c.Size()
	at := len(c.Messages)
	for _, m := range slices.Backward(messages) {
		same := func(known ContextMessage) bool { return known.Item == m.Item && known.Author == m.Author }
		if i := slices.IndexFunc(c.Messages, same); i >= 0 {
			at = i
			continue
		}

		if len(c.Messages) < MaxTicketContextMessages && size+len(m.Text) <= MaxTicketContextBytes {
			m.Rev = rev
			c.Messages = slices.Insert(c.Messages, at, m)
			size += len(m.Text)
		}
	}
}

// Redact implements [Redactable]. It removes deleted messages and those of erased authors from c, which may be nil.
func (c *Conversation) Redact(es Erasures) bool {
	erased := func(m ContextMessage) bool { return es.Covers(m.Author, m.Item) }
	if !slices.ContainsFunc(c.All(), erased) {
		return false
	}

	c.Messages = slices.DeleteFunc(slices.Clone(c.Messages), erased)
	return true
}
