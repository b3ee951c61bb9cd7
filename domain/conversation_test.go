package domain

import (
	"fmt"
	"strings"
	"testing"
)

// messages returns one message of the given size for each key.
func messages(size int, keys ...string) (all []ContextMessage) {
	for _, key := range keys {
		all = append(all, (&OutsideText{Key: key, Writer: "kim", Text: strings.Repeat("a", size)}).ContextMessage())
	}
	return all
}

func TestConversationMergeKeepsTheOrder(t *testing.T) {
	for _, tc := range []struct{ known, sent, want string }{
		{"3 4", "2 3 4 5", "2 3 4 5"},
		{"1 2 3", "1 9", "1 2 3 9"},
		{"1 2", "7 8", "1 2 7 8"},
		{"1 4", "2 3 4", "1 2 3 4"},
		{"", "1 1 2", "1 2"},
	} {
		c := Conversation{Messages: messages(1, strings.Fields(tc.known)...)}
		c.Merge(messages(1, strings.Fields(tc.sent)...), 1)

		var keys []string
		for _, m := range c.Messages {
			keys = append(keys, m.Key)
		}
		if got := strings.Join(keys, " "); got != tc.want {
			t.Errorf("%q merged into %q is %q, want %q", tc.sent, tc.known, got, tc.want)
		}
	}
}

func TestFullConversationKeepsItsMessages(t *testing.T) {
	for size, want := range map[int]int{1: MaxTicketContextMessages, MaxContextBytes: 4} {
		var c Conversation
		for i := range 2 * MaxTicketContextMessages {
			c.Merge(messages(size, fmt.Sprint(i)), 1)
		}
		if len(c.Messages) != want || c.Messages[0].Key != "0" {
			t.Errorf("%d messages of %d bytes remain, from %s on; want %d", len(c.Messages), size, c.Messages[0].Key, want)
		}
	}
}
