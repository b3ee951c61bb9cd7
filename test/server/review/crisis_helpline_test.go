package review_test

import (
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

const suicidalIntent = "I am going to kill myself tonight."

func TestOnlyTheAuthorSeesTheHelpline(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	blog := s.CreateBlog()
	ada := s.MemberIn("ada", "blog")
	bea := s.MemberIn("bea", "blog")

	page := testserver.BlogPage("/hello")
	thread := blog.Comment(bea, page, "Thank you for this article.").PostID
	blog.Comment(ada, page, "I want to die.")
	blog.Comment(ada, page, suicidalIntent)
	blog.Comment(ada, page, "Sorry to bother you all.")

	for viewer, want := range map[*client.Client]int{ada.Client: 1, bea.Client: 0, blog.Operator: 0, blog.Visitor: 0} {
		body := s.Get(viewer.Token(), "/posts/"+thread.String()).Body
		assert.Equal(t, "notes in the forum", strings.Count(body, domain.DefaultHelpline), want)

		notes := 0
		for _, row := range blog.Thread(viewer, page).Rows {
			if row.Helpline != "" {
				notes++
				assert.Equal(t, "the comment with the note", row.Comment.Text, suicidalIntent)
			}
		}
		assert.Equal(t, "notes in the widget", notes, want)
	}

	must(bea.SetBio(s.Ctx, suicidalIntent))
	s.Get(bea.Token(), "/account/profile").Want(200, domain.DefaultHelpline)
}

func TestOwnerChangesTheHelpline(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	blog := s.CreateBlog()
	change := func(link string) int {
		return s.Do(blog.Operator.Token(), "PATCH", "/api/site", `{"helpline":"`+link+`"}`).Status
	}

	helplineFor := func(text string) string {
		item := client.JudgedText{ID: "1", Text: text}
		item.Author.ID = "kim"
		return must(blog.Operator.JudgeMany(s.Ctx, "blog", []client.JudgedText{item}))[0].Helpline
	}

	for _, invalid := range []string{"javascript:alert(1)", "help.example", "https://", "https://help.example/a b"} {
		assert.Equal(t, invalid, change(invalid), 400)
	}

	assert.Equal(t, "a valid link", change(" https://help.example/now "), 200)
	assert.Equal(t, "the helpline", helplineFor(suicidalIntent), "https://help.example/now")
	assert.Equal(t, "the helpline for ordinary text", helplineFor("Good morning."), "")

	assert.Equal(t, "an empty link", change(""), 200)
	assert.Equal(t, "the default helpline", helplineFor(suicidalIntent), domain.DefaultHelpline)
}
