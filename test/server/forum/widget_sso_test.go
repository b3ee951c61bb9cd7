package forum_test

import (
	"maps"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// widgetJWT signs a JWT for the user Kim. changes replace claims.
func widgetJWT(s *testserver.Site, app client.App, changes jwt.MapClaims) string {
	claims := jwt.MapClaims{
		"iss":  app.ID,
		"sub":  "7",
		"name": "Kim",
		"aud":  s.URL + "/embed",
		"iat":  s.Now().Unix(),
		"exp":  s.Now().Add(9 * time.Minute).Unix(),
	}
	maps.Copy(claims, changes)
	return must(jwt.NewWithClaims(jwt.SigningMethodHS256, claims).SignedString([]byte(app.Secret)))
}

func TestStoryWidgetSingleSignOn(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	app := s.App("Blog")
	b := s.Embed("", domain.GuestsOff)
	comments := testserver.CommentsPath(s.Post(s.Member("ada"), "", "An article"))
	inPage := widgetJWT(s, app, jwt.MapClaims{"jti": "1", "iat": s.Now().Add(-time.Minute).Unix()})
	first, refresh := b.Tokens("assertion", inPage)
	second, _ := b.Tokens("assertion", inPage)

	b.Fetch(first, "POST", comments, `{"text":"Thank you."}`).Want(201)
	b.Fetch(second, "POST", comments, `{"text":"Me again."}`).Want(201)

	visitor := s.Client("", "")
	assert.Equal(t, "full session", testserver.StatusOf(nil, visitor.SignInByApp(s.Ctx, inPage)), 401)
	assert.Equal(t, "account deletion", testserver.StatusOf(nil, visitor.RemoveAppUser(s.Ctx, inPage)), 401)

	for what, claims := range map[string]jwt.MapClaims{
		"the server's audience": {"aud": s.URL},
		"both audiences":        {"aud": []string{s.URL, s.URL + "/embed"}},
		"no iat":                {"iat": nil},
		"expired":               {"exp": s.Now().Add(-time.Hour).Unix()},
	} {
		assert.Equal(t, what, b.Exchange("assertion", widgetJWT(s, app, claims)).Status, 401)
	}

	assert.Equal(t, "private space", s.Embed("chess", domain.GuestsOff).Exchange("assertion", inPage).Status, 403)

	must(0, visitor.SignOutOfWidgets(s.Ctx, widgetJWT(s, app, nil)))
	assert.Equal(t, "access token", b.Fetch(second, "POST", comments, `{"text":"Still here?"}`).Status, 401)
	assert.Equal(t, "refresh token", b.Exchange("refreshToken", refresh).Status, 401)
	assert.Equal(t, "JWT of a cached page", b.Exchange("assertion", inPage).Status, 401)
	b.Tokens("assertion", widgetJWT(s, app, nil))
}

func TestSpaceApps(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	ola := s.MemberOf("ola", "operator", "chess")
	gus := s.MemberOf("gus", "operator", "golf")
	global := s.App("Everywhere")
	app := must(ola.CreateApp(s.Ctx, client.NewApp{Name: "Club", Space: "chess"}))

	assert.Equal(t, "server-wide", testserver.StatusOf(ola.CreateApp(s.Ctx, client.NewApp{Name: "A"})), 403)
	assert.Equal(t, "another space",
		testserver.StatusOf(gus.CreateApp(s.Ctx, client.NewApp{Name: "A", Space: "chess"})), 400)
	assert.Equal(t, "email claim", testserver.StatusOf(ola.CreateApp(s.Ctx, client.NewApp{
		Name:   "A",
		Space:  "chess",
		Claims: []string{"email"},
	})), 400)
	assert.Equal(t, "listed",
		[]int{len(must(ola.Apps(s.Ctx))), len(must(gus.Apps(s.Ctx))), len(must(s.Operator.Apps(s.Ctx)))},
		[]int{1, 0, 2})
	assert.Equal(t, "revoked by another space", testserver.StatusOf(nil, gus.EndApp(s.Ctx, app.ID)), 404)
	assert.Equal(t, "revoking the server's app on the page",
		s.Do(ola.Token(), "POST", "/programs/apps/"+global.ID.String()+"/end?space=chess", "").Status, 404)
	s.Get(ola.Token(), "/programs/apps?space=chess").Want(200, app.ID.String())

	b := s.Embed("chess", domain.GuestsOff)
	comments := testserver.CommentsPath(s.Post(ola, "chess", "Openings"))
	access, refresh := b.Tokens("assertion", widgetJWT(s, app, nil))
	b.Fetch(access, "POST", comments, `{"text":"I like the Sicilian."}`).Want(201)
	assert.Equal(t, "members", len(must(ola.SpaceMembers(s.Ctx, "chess", client.Page{})).Items), 2)
	assert.Equal(t, "default space",
		s.Embed("", domain.GuestsOff).Exchange("assertion", widgetJWT(s, app, nil)).Status, 403)

	kim := s.Client("", "")
	must(0, kim.SignInByApp(s.Ctx, widgetJWT(s, app, jwt.MapClaims{"aud": s.URL, "jti": "1"})))
	wantOnlyWidgetRoutes(s, kim.Token())
	assert.Equal(t, "API, elsewhere",
		testserver.StatusOf(kim.CreateComment(s.Ctx, "", s.Post(gus, "", "Hi").ID, domain.ID{}, "Hi")), 403)

	must(0, ola.EndApp(s.Ctx, app.ID))
	assert.Equal(t, "refresh after revocation", b.Exchange("refreshToken", refresh).Status, 401)
}
