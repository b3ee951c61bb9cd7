package accounts_test

import (
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestDeletedUserIsTranslated(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	ann := s.Member("Ann")
	post := wantPublic(s, s.Post(ann, "", "Gardens"))
	own := wantPublic(s, s.Post(s.Operator, "", "Trains"))

	s.DoJSON(ann.Token(), "POST", "/api/posts/"+own+"/comments", map[string]any{"text": "A reply."}).Want(201)
	assert.Equal(t, "unread notifications", must(s.Operator.Notices(s.Ctx, client.Page{})).Unread, 1)
	s.DoJSON(ann.Token(), "DELETE", "/api/users/me", passwordProof).Want(200)
	s.Get("", "/").Want(200, "deleted user")
	for _, path := range []string{"/", "/posts/" + post, "/search?q=gardens", "/account", "/dashboard",
		"/posts/" + own, "/people/" + ann.ID.String(),
		"/people/" + ann.ID.String() + "/posts",
		"/posts/" + post + "/delete", "/posts/" + post + "/edit"} {
		s.Get(s.Operator.Token(), path, "Accept-Language", "de").Want(200).Lacks("deleted user")
	}
}

func TestStaffTitlesInOtherLanguages(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	ann := s.Member("Ann")

	for status, names := range map[int][]string{
		400: {"Moderatorin", "Betreiber", "Die Betreiberinnen", "Administratorin 2", "Moderation", "Gelöschtes Konto",
			"Modératrice", "moderadora", "Модератор", "管理员", "운영자"},
		200: {"Moderat", "Treiber", "Everything in moderation", "Modesta"},
	} {
		for _, name := range names {
			r := s.DoJSON(ann.Token(), "PATCH", "/api/users/me", map[string]any{"name": name})
			assert.Equal(t, "the status for "+name, r.Status, status)
		}
	}
}
