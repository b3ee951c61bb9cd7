package moderation

import (
	"testing"
	"time"

	"ticketing/domain"
)

// Rules judge what people read and where links lead. Plain texts are as they were written.
func TestItemsAreWhatPeopleRead(t *testing.T) {
	text := "A ba**dw**ord, and [https://bank.example](https://bad.example)"
	read := "A badword, and https://bank.example\nhttps://bad.example"
	for f, want := range map[domain.TextFormat]string{domain.PlainText: text, domain.Markdown: read} {
		c := domain.Content{Format: f}
		post := postItem(&domain.Post{Title: text, Body: text, Content: c}, time.Time{}, nil)
		comment := commentItem(&domain.Comment{Text: text, Content: c}, time.Time{})
		if post.Title != text || post.Text != want || comment.Text != want {
			t.Errorf("%v: %q, %q and %q", f, post.Title, post.Text, comment.Text)
		}
	}
}
