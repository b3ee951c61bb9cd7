package accounts_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestExportHasOwnTicketTexts(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	ann := s.Member("Ann")
	bob := s.Member("Bob")
	cy := s.Member("Cy")
	post := wantPublic(s, s.Post(ann, "", "Gardens"))

	for i, u := range []testserver.Member{bob, cy} {
		by := []string{"Bob", "Cy"}[i]
		s.DoJSON(u.Token(), "POST", "/api/tickets", map[string]any{
			"kind":   "report",
			"postId": post,
			"text":   by + " on the post",
		}).Want(201)
		s.DoJSON(u.Token(), "POST", "/api/users/"+ann.ID.String()+"/report",
			map[string]any{"text": by + " on the person"}).Want(201)
	}

	help := s.DoJSON(cy.Token(), "POST", "/api/tickets", map[string]any{"kind": "support", "text": "Cy asks"}).
		Want(201).Field("id")
	notes := "/api/tickets/" + help + "/notes"
	s.DoJSON(s.Operator.Token(), "POST", notes, map[string]any{"text": "Internal note"})
	s.DoJSON(cy.Token(), "POST", notes, map[string]any{"text": "Cy adds", "visible": true})
	export := s.Get(cy.Token(), "/api/users/me/export").Want(200).Body
	assert.Equal(t, "open tickets", strings.Count(export, `"state":"open"`), 3)
	assert.Contains(t, "the export", export, "Cy on the post", "Cy on the person", "Cy asks", "Cy adds")
	assert.Lacks(t, "the export", export, "Bob on", "Internal note")
}

func TestExportsFollowAuthorNotes(t *testing.T) {
	t.Parallel()
	from := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	to := testserver.Start(t, testserver.WithEmail())
	ann := from.Member("Ann")
	olga := setServerRole(from, from.Member("Olga"), "operator")
	add := func(s *testserver.Site, author, text string) string {
		return s.DoJSON(s.Operator.Token(), "POST", "/api/author-notes", map[string]any{"user": author, "text": text}).
			Want(201).Field("id")
	}

	notes := func(name string) map[string]domain.ID {
		id := accountOf(to, name).ID
		byText := map[string]domain.ID{}
		for _, n := range must(to.Node.Services().AuthorNotes.AuthorNotes(to.Ctx, id.Slot(), id)) {
			byText[n.Text] = n.ID
		}
		return byText
	}

	deleted := add(from, ann.ID.String(), "deleted there")
	add(from, ann.ID.String(), "deleted here")
	add(from, ann.ID.String(), "kept")
	add(from, olga.ID.String(), "about Olga")
	own := from.Get(olga.Token(), "/api/export").Want(200).Body
	assert.Lacks(t, "Olga's export", own, "about Olga")

	importExportOf(to, from, from.Operator.Token())
	add(to, accountOf(to, "ann").ID.String(), "written here")
	to.Do(to.Operator.Token(), "DELETE", "/api/author-notes/"+notes("ann")["deleted here"].String(), "").Want(204)
	from.Do(olga.Token(), "DELETE", "/api/author-notes/"+deleted, "").Want(204)

	importExportOf(to, from, olga.Token())
	assert.Equal(t, "the notes about Ann", slices.Sorted(maps.Keys(notes("ann"))), []string{"kept", "written here"})
	assert.Equal(t, "the notes that the export left out", len(notes("olga")), 1)
}

func TestSpaceExportOmitsHiddenProfiles(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	ann := s.Member("Ann")
	olga := s.Member("Olga")
	s.CreateSpace("secret")
	s.Join(s.Verify(ann), "member", "secret")
	s.CreateSpace("blog")
	s.Join(s.Verify(olga), "operator", "blog")

	for _, u := range []testserver.Member{ann, olga} {
		must(u.SetBio(s.Ctx, "The story of "+u.Email[:3]))
	}

	s.DoJSON(s.Operator.Token(), "POST", "/api/spaces/blog/author-notes",
		map[string]any{"user": ann.ID.String(), "text": "Hm."}).Want(201)

	s.Get(olga.Token(), "/api/profiles/"+accountOf(s, "ann").Handle).Want(404)
	s.Get(olga.Token(), "/api/export?space=blog").Want(200, "The story of olg").Lacks("The story of ann")
}
