package accounts_test

import (
	"bufio"
	"net/http"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testimage"
	"ticketing/test/testutil/testserver"
)

func TestBanEndsReadingOfPrivateSites(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "game", "news"))
	s.MakePublic("news")
	ann := s.MemberOf("ann", "member", "chess", "game", "news")
	vic := s.MemberOf("vic", "moderator", "chess", "game", "news")
	topic := func(space string) string { return "/api/feed/" + s.Post(ann, space, "Rooks in "+space).ID.String() }
	chess, game, news := topic("chess"), topic("game"), topic("news")
	s.Post(vic, "chess", "My own opening")

	ban := s.Ban("chess", vic)
	s.Get(vic.Token(), chess).Want(403, "banned").Lacks("Rooks")
	s.Get(vic.Token(), "/spaces/chess").Want(403, "banned").Lacks("Rooks")
	s.Get(vic.Token(), "/api/search?spaces=all&q=rooks").Want(200, "in game", "in news").Lacks("in chess")
	s.Get(vic.Token(), game).Want(200)

	for _, own := range []string{"/api/users/me/posts", "/api/users/me/export", "/dashboard/posts"} {
		s.Get(vic.Token(), own).Want(200, "My own opening")
	}
	s.Get(vic.Token(), "/statements/"+ban.ID.String()).Want(200, "cannot read the private sites")
	s.Do(vic.Token(), "POST", "/api/sanctions/"+ban.ID.String()+"/appeal", `{"text":"I was hacked."}`).Want(201)

	s.Do(s.Operator.Token(), "DELETE", "/api/sanctions/"+ban.ID.String(), "").WantSuccess()
	s.Get(vic.Token(), chess).Want(200)

	s.Ban("", vic)
	s.RenewSessions(vic)
	s.Get(vic.Token(), chess).Want(403)
	s.Get(vic.Token(), game).Want(403)
	s.Get(vic.Token(), news).Want(200)
}

func TestBanEndsImagesAndLiveEvents(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	op := s.Operator.Token()
	s.Do(op, "PATCH", "/api/spaces/chess", `{"imageUploads":true}`, "If-Match", "*").Want(200)
	vic := s.MemberOf("vic", "member", "chess")
	image := must(s.In("chess", s.Operator).UploadImage(s.Ctx, testimage.JPEG(testimage.Photo(1, 64, 48)))).ID
	post := s.DoJSON(op, "POST", "/api/posts", map[string]any{"space": "chess", "title": "Board", "body": "Look.",
		"images": []client.AttachmentRef{{ID: image}}}).Want(201).Field("id")
	file := "/images/" + image.String() + "/full"
	s.Get(vic.Token(), file).Want(200)

	req := must(http.NewRequestWithContext(s.Ctx, "GET", s.URL+"/api/events?post="+post, nil))
	req.Header.Set("Authorization", "Bearer "+vic.Token())
	stream := must(http.DefaultClient.Do(req))
	defer stream.Body.Close()

	s.Ban("chess", vic)
	s.Get(vic.Token(), file).Want(404)
	comment := s.Comment(s.Operator, must(domain.ParseID(post)), "Check.")
	topic := s.Post(s.Operator, "chess", "Mate")
	public := s.Post(s.Operator, "", "Open day")

	events := ""
	for lines := bufio.NewReader(stream.Body); !strings.Contains(events, public.ID.String()); {
		events += must(lines.ReadString('\n'))
	}
	assert.Lacks(t, "the stream", events, comment.ID.String(), topic.ID.String())
}

func TestReadingResumesWhenBanExpires(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	vic := s.MemberOf("vic", "member", "chess")
	s.DoJSON(s.Operator.Token(), "POST", "/api/spaces/chess/sanctions",
		map[string]any{"user": vic.ID, "kind": "ban", "reason": "Rude.", "until": s.Now().Add(time.Hour)}).Want(201)
	s.Get(vic.Token(), "/api/feed?space=chess").Want(403)

	s.Advance(time.Hour + time.Second)
	s.RenewSessions(vic)
	must(s.In("chess", vic).Feed(s.Ctx, client.Page{}))
}

func TestBanSuspendsOperatorRole(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "news"))
	s.MakePublic("news")
	topic := "/api/feed/" + s.Post(s.Operator, "chess", "Rooks").ID.String()
	pat := setServerRole(s, s.MemberOf("pat", "member", "chess"), "operator")
	wantAccess := func(status int) {
		t.Helper()
		for _, path := range []string{topic, "/api/export", "/api/backup", "/api/keys", "/api/webhooks"} {
			s.Get(pat.Token(), path).Want(status)
		}
	}

	s.Ban("news", pat)
	wantAccess(200)

	ban := s.Ban("chess", pat)
	wantAccess(403)
	s.Get(pat.Token(), "/spaces/chess").Want(403, "/sanctions/"+ban.ID.String())
	s.Get(pat.Token(), "/sanctions/"+ban.ID.String()).Want(200, "cannot read the private sites").Lacks("You can read")
	s.Do(s.Operator.Token(), "DELETE", "/api/sanctions/"+ban.ID.String(), "").WantSuccess()
	wantAccess(200)

	s.Ban("", pat)
	s.RenewSessions(pat)
	wantAccess(403)
	s.Get(pat.Token(), "/queue").Want(403)
	assert.Equal(t, "demoting the owner", testserver.StatusOf(pat.SetRoles(s.Ctx, s.Owner().ID, "user")), 403)
}

func TestBanCannotLockOutEveryOperator(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "news"))
	s.MakePublic("news")
	owner := s.Owner()
	pat := setServerRole(s, s.Member("pat"), "operator")
	s.Ban("news", pat)
	s.DoJSON(pat.Token(), "POST", "/api/sanctions", map[string]any{"user": owner.ID, "kind": "ban", "reason": "Rude."}).
		Want(201)

	s.RenewSessions()
	s.Get(s.Operator.Token(), "/api/feed?space=chess").Want(200)
	must(s.Operator.SetRoles(s.Ctx, pat.ID, "user"))
}
