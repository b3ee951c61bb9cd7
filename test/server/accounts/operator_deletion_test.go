package accounts_test

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

func (s *server) findPerson(text string) domain.ID {
	return must(s.Operator.People(s.t.Context(), client.PeopleFilter{Text: text}, client.Page{})).Items[0].ID
}

// wantExported checks whether an export with email addresses contains each text.
func (s *server) wantExported(want bool, texts ...string) {
	s.t.Helper()
	export := s.do(s.Operator.Token(), "GET", "/api/export?emails=true", nil).want(200).Body
	for _, text := range texts {
		s.equal("the export contains "+text, strings.Contains(export, text), want)
	}
}

func TestStoryOperatorErasesAnImportedCommenter(t *testing.T) {
	s := newServer(t)
	rows := []client.Row{
		{Type: "user", Key: "owner", Name: "Blogger"},
		{Type: "user", Key: "robin", Name: "Robin", Email: "robin@example.org"},
		{Type: "post", Key: "post", Author: "owner", Title: "Gardens", Body: "About gardens.", Status: "approved"},
		{Type: "post", Key: "own", Author: "robin", Title: "My shed", Body: "It leaks.", Status: "approved"},
		{Type: "comment", Key: "other", Post: "post", Author: "owner", Text: "Thanks, all.", Status: "approved"},
	}
	for i := range domain.MaxLimit + 1 {
		rows = append(rows, client.Row{Type: "comment", Key: fmt.Sprint(i), Post: "post", Author: "robin",
			Text: fmt.Sprint("Elm Street ", i), Status: []string{"approved", "rejected"}[i%2]})
	}
	must(s.Operator.Import(t.Context(), rows))
	robin := s.findPerson("robin@example.org")
	s.wantExported(true, "Robin", "robin@example.org")

	must(0, s.Operator.DeletePerson(t.Context(), robin, client.PersonDeletion{}))
	s.wantExported(false, "Robin", "robin@example.org")
	s.wantExported(true, "Elm Street")

	must(0, s.Operator.DeletePerson(t.Context(), robin, client.PersonDeletion{Comments: true}))
	s.wantExported(false, "Elm Street")
	s.wantExported(true, "My shed")

	must(0, s.Operator.DeletePerson(t.Context(), robin, client.PersonDeletion{Posts: true}))
	s.do(s.Operator.Token(), "GET", "/api/audit", nil).has(`"user.delete"`, `"user.delete_content"`)

	must(s.Operator.Import(t.Context(), rows))
	s.wantExported(false, "Robin", "robin@example.org", "Elm Street", "My shed")
	s.wantExported(true, "Gardens", "Thanks, all.")
}

func TestOperatorErasesAGuest(t *testing.T) {
	s := newServer(t)
	widget := s.guestWidget()
	comment := func(token string, status int) {
		widget.Fetch(token, "POST", "/api/embed/comments",
			`{"url":"https://blog.example/a","title":"Tents","text":"I live on Elm Street."}`).Want(status)
	}
	token := widget.Exchange("guestName", "Robin").Want(200).Field("accessToken")
	comment(token, 201)
	s.wantExported(true, "Robin", "Elm Street")

	must(0, s.Operator.DeletePerson(t.Context(), s.findPerson("Robin"), client.PersonDeletion{Comments: true}))
	s.wantExported(false, "Robin", "Elm Street")
	comment(token, 401)

	// The site's own account is listed among the people too. New pages still get threads without it.
	must(0, s.Operator.DeletePerson(t.Context(), s.findPerson("blog.example"), client.PersonDeletion{}))
	widget.Fetch(widget.Exchange("guestName", "Kim").Field("accessToken"), "POST", "/api/embed/comments",
		`{"url":"https://blog.example/b","title":"Stoves","text":"Mine burns wood."}`).Want(201)
	s.do("", "GET", "/api/embed/thread?url=https://blog.example/b", nil).has("Mine burns wood.")
}

func TestOperatorCannotDeleteStaffOrKeys(t *testing.T) {
	s := newServer(t)
	operator := s.Operator.Token()
	moderator := s.setServerRole(s.signUp("mia@example.org"), "moderator")
	s.publish(moderator, "House rules")
	local := s.signUp("lee@example.org")
	s.join("club", local)
	must(s.Operator.SetSpaceMember(t.Context(), "club", client.NewSpaceMember{Email: local.email, Role: "moderator"}))
	s.do(operator, "POST", "/api/keys", object{"name": "Herald", "scopes": []string{"read"}}).want(201)
	self := s.do(operator, "GET", "/api/users/me", nil).Field("id")

	for _, id := range []string{self, moderator.id, local.id, s.findPerson("Herald").String()} {
		s.do(operator, "DELETE", "/api/users/"+id, object{"posts": true}).want(409)
	}
	s.wantExported(true, "House rules")

	member := s.signUp("ann@example.org")
	s.do(moderator.token, "DELETE", "/api/users/"+member.id, nil).want(403)
	s.do(operator, "POST", "/api/users/"+member.id+"/disable", object{}).want(200)
	s.do(operator, "DELETE", "/api/users/"+member.id, nil).want(204)
	s.signUp(member.email)
}
