package accounts_test

import (
	"regexp"
	"testing"

	"ticketing/test/testutil/testserver"
)

func TestSuspendedUsersSeeNoDeadControls(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	ann := s.Member("Ann")
	bob := s.Member("Bob")
	post := wantPublic(s, s.Post(ann, "", "Gardens"))
	quiet := wantPublic(s, s.Post(ann, "", "Trains"))

	s.DoJSON(ann.Token(), "POST", "/api/posts/"+post+"/comments", map[string]any{"text": "Wide tires."}).Want(201)
	s.Get("", "/posts/"+post).Want(200, "Wide tires.")
	s.CreateSpace("empty")
	s.MakePublic("empty")
	s.Join(s.Verify(ann), "member", "empty")
	dead := regexp.MustCompile(`href="[^"]*(/new|/edit|\?reply=)|action="/account/name"|Write the first|Be the first`)
	for u, paths := range map[testserver.Member][]string{
		ann: {"/", "/spaces/empty", "/posts/" + post, "/posts/" + quiet, "/dashboard", "/account"},
		bob: {"/dashboard", "/posts/" + post},
	} {
		s.Suspend(u)
		for _, path := range paths {
			if found := dead.FindAllString(s.Get(u.Token(), path).Want(200).Body, -1); found != nil {
				t.Errorf("%s offers %q", path, found)
			}
		}
	}

	// Anybody may report: only moderators read reports.
	s.DoJSON(bob.Token(), "POST", "/api/tickets",
		map[string]any{"kind": "report", "postId": post, "text": "A threat."}).Want(201)
}
