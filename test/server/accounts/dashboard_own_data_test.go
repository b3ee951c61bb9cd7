package accounts_test

import (
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestOwnRoutes(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann, bob, mia := s.Member("ann"), s.Member("bob"), s.Moderator("mia")
	post := s.Post(ann, "", "A title")
	comment := s.Comment(ann, post.ID, "A text.")
	must(mia.RemoveComment(s.Ctx, post.ID, comment.ID, "*", "No."))
	items := func(m testserver.Member, path string) []map[string]any {
		var list client.List[map[string]any]
		s.Get(m.Token(), "/api/users/me/"+path).Want(200).Decode(&list)
		return list.Items
	}

	for path, want := range map[string]int{
		"posts":                    1,
		"posts?status=approved":    1,
		"posts?status=held":        0,
		"comments":                 1,
		"comments?status=rejected": 1,
		"comments?status=approved": 0,
		"notices":                  1,
	} {
		s.Get("", "/api/users/me/"+path).Want(401)
		assert.Equal(t, "ann's "+path, len(items(ann, path)), want)
		assert.Equal(t, "bob's "+path, items(bob, path), nil)
	}
	s.Get(ann.Token(), "/api/users/me/posts?status=lost").Want(400)

	const notices = "/api/users/me/notices"
	s.Get(ann.Token(), notices).Want(200, `"kind":"rejected"`, `"reason":"No."`, `"subjectKind":"comment"`,
		`"subject":"`+comment.ID.String(), `"postId":"`+post.ID.String(), `"excerpt":"A text."`, `"unread":1`)
	for _, bad := range []string{`{}`, `{"upTo":"yesterday"}`, `{"upTo":"2026-01-01T00:00:00Z","x":1}`} {
		s.Do(ann.Token(), "POST", notices+"/read", bad).Want(400)
	}
	s.DoJSON(ann.Token(), "POST", notices+"/read", map[string]any{"upTo": items(ann, "notices")[0]["at"]}).Want(204)
	s.Get(ann.Token(), notices).Want(200, `"unread":0`)

	history := "/api/users/" + ann.ID.String() + "/history"
	s.Get(ann.Token(), history).Want(403)
	s.Get(mia.Token(), "/api/users/"+comment.ID.String()+"/history").Want(404)
	s.Get(mia.Token(), history).Want(200, `"rejected":1`, `"recent":[{"item":{"comment":`)
}

func TestExport(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	b := s.Browser()
	b.Do("POST", "/api/users/signup", `{"email":"ann@example.org","password":"`+testserver.Password+`"}`,
		"Content-Type", "application/json", "User-Agent", "curl/8").Want(201)
	headers := []string{"Content-Type", "application/json", "X-CSRF-Token", b.Get("/api/csrf").Field("csrfToken")}
	other := s.Post(s.Member("bob"), "", "Not mine")
	b.Do("POST", "/api/posts", `{"title":"Mine","body":"A body."}`, headers...).Want(201)
	b.Do("POST", testserver.CommentsPath(other), `{"text":"My remark"}`, headers...).Want(201)

	var export struct {
		Account  struct{ Email string }
		Posts    []struct{ Title string }
		Comments []struct{ Text string }
		Sessions []struct{ Agent string }
	}
	response := b.Get("/api/users/me/export").Want(200).Lacks("argon2")
	response.Decode(&export)
	assert.Equal(t, "the address", export.Account.Email, "ann@example.org")
	assert.Equal(t, "the posts", export.Posts, []struct{ Title string }{{"Mine"}})
	assert.Equal(t, "the comments", export.Comments, []struct{ Text string }{{"My remark"}})
	assert.Equal(t, "the sessions", export.Sessions, []struct{ Agent string }{{"curl/8"}})
	assert.Contains(t, "Content-Disposition", response.Header.Get("Content-Disposition"), "attachment")
	s.Get("", "/api/users/me/export").Want(401)
}
