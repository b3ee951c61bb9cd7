package accounts_test

import (
	"fmt"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

func findPerson(s *testserver.Site, text string) domain.ID {
	return must(s.Operator.People(s.Ctx, client.PeopleFilter{Text: text}, client.Page{})).Items[0].ID
}

// exportWithEmails exports the whole server, including email addresses.
func exportWithEmails(s *testserver.Site) browser.Response {
	s.T.Helper()
	return s.Get(s.Operator.Token(), "/api/export?emails=true").Want(200)
}

func TestStoryOperatorErasesAnImportedCommenter(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	rows := []client.Row{
		{Type: "user", Key: "owner", Name: "Blogger"},
		{Type: "user", Key: "robin", Name: "Robin", Email: "robin@example.org"},
		{Type: "post", Key: "post", Author: "owner", Title: "Gardens", Body: "About gardens.", Status: "approved"},
		{Type: "post", Key: "own", Author: "robin", Title: "My shed", Body: "It leaks.", Status: "approved"},
		{Type: "comment", Key: "other", Post: "post", Author: "owner", Text: "Thanks, all.", Status: "approved"},
	}

	for i := range domain.MaxLimit + 1 {
		rows = append(rows, client.Row{
			Type:   "comment",
			Key:    fmt.Sprint(i),
			Post:   "post",
			Author: "robin",
			Text:   fmt.Sprint("Elm Street ", i),
			Status: []string{"approved", "rejected"}[i%2],
		})
	}

	must(s.Operator.Import(s.Ctx, rows))
	robin := findPerson(s, "robin@example.org")
	exportWithEmails(s).Want(200, "Robin", "robin@example.org")

	must(0, s.Operator.DeletePerson(s.Ctx, robin, client.PersonDeletion{}))
	exportWithEmails(s).Want(200, "Elm Street").Lacks("Robin", "robin@example.org")

	must(0, s.Operator.DeletePerson(s.Ctx, robin, client.PersonDeletion{Comments: true}))
	exportWithEmails(s).Want(200, "My shed").Lacks("Elm Street")

	must(0, s.Operator.DeletePerson(s.Ctx, robin, client.PersonDeletion{Posts: true}))
	s.Get(s.Operator.Token(), "/api/audit").Want(200, `"user.delete"`, `"user.delete_content"`)

	must(s.Operator.Import(s.Ctx, rows))
	exportWithEmails(s).Want(200, "Gardens", "Thanks, all.").
		Lacks("Robin", "robin@example.org", "Elm Street", "My shed")
}

func TestOperatorErasesAGuest(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	widget := s.Embed("", domain.GuestsAllowed)
	comment := func(token string, status int) {
		widget.Fetch(token, "POST", "/api/embed/comments",
			`{"url":"https://default.example/a","title":"Tents","text":"I live on Elm Street."}`).Want(status)
	}

	token := widget.Exchange("guestName", "Robin").Want(200).Field("accessToken")
	comment(token, 201)
	exportWithEmails(s).Want(200, "Robin", "Elm Street")

	must(0, s.Operator.DeletePerson(s.Ctx, findPerson(s, "Robin"), client.PersonDeletion{Comments: true}))
	exportWithEmails(s).Lacks("Robin", "Elm Street")
	comment(token, 401)

	// The site's own account is listed among the people too. New pages still get threads without it.
	must(0, s.Operator.DeletePerson(s.Ctx, findPerson(s, "default.example"), client.PersonDeletion{}))
	widget.Fetch(widget.Exchange("guestName", "Kim").Field("accessToken"), "POST", "/api/embed/comments",
		`{"url":"https://default.example/b","title":"Stoves","text":"Mine burns wood."}`).Want(201)
	s.Get("", "/api/embed/thread?url=https://default.example/b").Want(200, "Mine burns wood.")
}

func TestOperatorCannotDeleteStaffOrKeys(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	operator := s.Operator.Token()
	moderator := s.Moderator("Mia")

	wantPublic(s, s.Post(moderator, "", "House rules"))
	local := s.Member("Lee")
	s.CreateSpace("club")
	s.Join(s.Verify(local), "moderator", "club")
	s.DoJSON(operator, "POST", "/api/keys", map[string]any{"name": "Herald", "scopes": []string{"read"}}).Want(201)

	for _, id := range []domain.ID{s.Owner().ID, moderator.ID, local.ID, findPerson(s, "Herald")} {
		s.DoJSON(operator, "DELETE", "/api/users/"+id.String(), map[string]any{"posts": true}).Want(409)
	}
	exportWithEmails(s).Want(200, "House rules")

	member := s.Member("Ann")
	s.Do(moderator.Token(), "DELETE", "/api/users/"+member.ID.String(), "").Want(403)
	s.DoJSON(operator, "POST", "/api/users/"+member.ID.String()+"/disable", map[string]any{}).Want(200)
	s.Do(operator, "DELETE", "/api/users/"+member.ID.String(), "").Want(204)
	s.MemberWithEmail("", member.Email)
}
