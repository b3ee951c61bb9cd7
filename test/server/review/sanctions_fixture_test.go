package review_test

import (
	"fmt"
	"net/url"
	"regexp"
	"strings"
	"sync/atomic"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func sanctionOf(p testserver.Member, kind string) client.NewSanction {
	return client.NewSanction{User: p.ID, Kind: kind, Hours: new(24.0), Reason: "Be polite."}
}

func itemByKim(id, text string, keep bool) client.JudgedText {
	return client.JudgedText{ID: id, Text: text, Keep: keep, Author: client.Writer{ID: "kim"}}
}

func sanctionsIn(s *testserver.Site, c *client.Client, space string, f client.SanctionFilter) (states []string) {
	for _, one := range must(c.Sanctions(s.Ctx, space, f, client.Page{})).Items {
		states = append(states, one.Kind.String()+" "+one.State)
	}
	return states
}

func banWithRemoval(user domain.ID, author string) client.NewSanction {
	return client.NewSanction{
		User:          user,
		Author:        client.SanctionedAuthor{ID: author},
		Kind:          "ban",
		Policy:        "spam",
		RemoveContent: true,
	}
}

func banExternal(s *testserver.Site, id string) client.Sanction {
	ban := client.NewSanction{Author: client.SanctionedAuthor{ID: id}, Kind: "ban", Reason: "Spam."}
	return must(s.Operator.CreateSanction(s.Ctx, "chess", ban))
}

// actionFor stores an item of an external author, and returns the verdict's action.
func actionFor(s *testserver.Site, item string, w client.Writer) string {
	text := client.JudgedText{ID: w.ID + item, Text: fmt.Sprintf("Day %d.", serial.Add(1)), Keep: true, Author: w}
	text.Revision = uint32(serial.Add(1))
	return must(s.Operator.Judge(s.Ctx, "chess", text)).Action
}

// awaitShown waits until a reader sees a post with a title, or with an empty title no longer sees it.
func awaitShown(s *testserver.Site, reader testserver.Member, p client.Post, title string) {
	s.T.Helper()
	s.Until("the reader sees "+title, func() bool {
		seen, _ := reader.Post(s.Ctx, p.ID)
		return seen.Title == title
	})
}

// awaitPostStatus waits until a background job, such as that of a ban or a recall, has given a post a status.
func awaitPostStatus(s *testserver.Site, p client.Post, want domain.Status) {
	s.T.Helper()
	s.Until(p.Title+" is "+want.String(), func() bool { return must(s.Operator.Post(s.Ctx, p.ID)).Status == want })
}

func deleteAccount(s *testserver.Site, m testserver.Member) {
	s.T.Helper()
	s.DoJSON(m.Token(), "DELETE", "/api/users/me", map[string]any{"password": testserver.Password}).Want(200)
}

var hiddenInput = regexp.MustCompile(`type="hidden" name="(\w+)" value="([^"]*)"`)

// hiddenFields returns the hidden inputs of the form that contains a text.
func hiddenFields(page, text string) url.Values {
	at := strings.Index(page, text)
	markup, _, _ := strings.Cut(page[strings.LastIndex(page[:at], "<form"):], "</form>")
	form := url.Values{}
	for _, input := range hiddenInput.FindAllStringSubmatch(markup, -1) {
		form.Set(input[1], input[2])
	}
	return form
}

// serial numbers the texts, addresses and networks that must differ from all earlier ones.
var serial atomic.Int64

// A remoteMember is an account whose requests have an X-Forwarded-For header.
type remoteMember struct {
	testserver.Member
	from string
	site *testserver.Site
}

// signUpFrom signs up an account from an IP address.
func signUpFrom(s *testserver.Site, email, from string) remoteMember {
	s.T.Helper()
	name, _, _ := strings.Cut(email, "@")
	r := s.Do("", "POST", "/api/users/signup", fmt.Sprintf(`{"email":%q,"name":%q,"password":%q,"tokens":true}`, email,
		name, testserver.Password), "X-Forwarded-For", from)
	c := s.Client("", "")
	must(0, c.SignIn(s.Ctx, email, testserver.Password))
	id := must(domain.ParseID(r.Want(201).Field("id")))
	return remoteMember{testserver.Member{Client: c, ID: id, Email: email}, from, s}
}

// wantNewPost creates a post that matches no rule, and checks its status.
func (v remoteMember) wantNewPost(space string, want domain.Status) client.Post {
	s := v.site
	s.T.Helper()
	r := s.Do(v.Token(), "POST", "/api/posts?space="+space,
		fmt.Sprintf(`{"title":"Hello","body":"Day %d."}`, serial.Add(1)), "X-Forwarded-For", v.from)
	p := must(s.Operator.Post(s.Ctx, must(domain.ParseID(r.Want(201).Field("id")))))
	assert.Equal(s.T, "the post from "+v.from, p.Status, want)
	return p
}

// An authorLink is what a ticket shows about an account that is linked to its author.
type authorLink struct {
	name     string
	sanction string
	kinds    []domain.LinkKind
}

func linkedBy(name, sanction string, kinds ...domain.LinkKind) authorLink {
	return authorLink{name, sanction, kinds}
}

func linkedAuthors(s *testserver.Site, by *client.Client, t client.Ticket) (all []authorLink) {
	for _, a := range must(by.LinkedAuthors(s.Ctx, t.ID)) {
		all = append(all, linkedBy(a.Name, a.Sanction, a.Kinds...))
	}
	return all
}
