package spaces_test

import (
	"maps"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"ticketing/client"
	"ticketing/domain"
)

// widgetJWT signs a JWT for the user Kim. changes replace claims.
func (s *site) widgetJWT(app client.App, changes jwt.MapClaims) string {
	claims := jwt.MapClaims{"iss": app.ID, "sub": "7", "name": "Kim", "aud": s.URL + "/embed",
		"iat": time.Now().Unix(), "exp": time.Now().Add(9 * time.Minute).Unix()}
	maps.Copy(claims, changes)
	return must(jwt.NewWithClaims(jwt.SigningMethodHS256, claims).SignedString([]byte(app.Secret)))
}

func TestStoryWidgetSingleSignOn(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	app, b := must(s.Operator.CreateApp(s.ctx, client.NewApp{Name: "Blog"})), s.embedding("", domain.GuestsOff)
	comments := commentsOf(s.post(s.person("ada", ""), "", "An article"))
	inPage := s.widgetJWT(app, jwt.MapClaims{"jti": "1", "iat": time.Now().Add(-time.Minute).Unix()})
	first, refresh := b.Tokens("assertion", inPage)
	second, _ := b.Tokens("assertion", inPage)
	s.responds("first widget", b.Fetch(first, "POST", comments, `{"text":"Thank you."}`), 201)
	s.responds("second widget", b.Fetch(second, "POST", comments, `{"text":"Me again."}`), 201)

	visitor := s.as("", "")
	s.equal("full session", statusOf(nil, visitor.SignInByApp(s.ctx, inPage)), 401)
	s.equal("account deletion", statusOf(nil, visitor.RemoveAppUser(s.ctx, inPage)), 401)
	for what, claims := range map[string]jwt.MapClaims{
		"the server's audience": {"aud": s.URL}, "both audiences": {"aud": []string{s.URL, s.URL + "/embed"}},
		"no iat": {"iat": nil}, "expired": {"exp": time.Now().Add(-time.Hour).Unix()},
	} {
		s.responds(what, b.Exchange("assertion", s.widgetJWT(app, claims)), 401)
	}
	s.responds("private space", s.embedding("chess", domain.GuestsOff).Exchange("assertion", inPage), 403)

	must(0, visitor.SignOutOfWidgets(s.ctx, s.widgetJWT(app, nil)))
	s.responds("access token", b.Fetch(second, "POST", comments, `{"text":"Still here?"}`), 401)
	s.responds("refresh token", b.Exchange("refreshToken", refresh), 401)
	s.responds("JWT of a cached page", b.Exchange("assertion", inPage), 401)
	b.Tokens("assertion", s.widgetJWT(app, nil))
}

func TestSpaceApps(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ola, gus := s.person("ola", "operator", "chess"), s.person("gus", "operator", "golf")
	global := must(s.Operator.CreateApp(s.ctx, client.NewApp{Name: "Everywhere"}))
	app := must(ola.CreateApp(s.ctx, client.NewApp{Name: "Club", Space: "chess"}))
	s.equal("server-wide", statusOf(ola.CreateApp(s.ctx, client.NewApp{Name: "A"})), 403)
	s.equal("another space", statusOf(gus.CreateApp(s.ctx, client.NewApp{Name: "A", Space: "chess"})), 400)
	s.equal("email claim",
		statusOf(ola.CreateApp(s.ctx, client.NewApp{Name: "A", Space: "chess", Claims: []string{"email"}})), 400)
	s.equal("listed", []int{len(must(ola.Apps(s.ctx))), len(must(gus.Apps(s.ctx))), len(must(s.Operator.Apps(s.ctx)))},
		[]int{1, 0, 2})
	s.equal("revoked by another space", statusOf(nil, gus.EndApp(s.ctx, app.ID)), 404)
	status, _ := s.request(ola.Token(), "POST", "/programs/apps/"+global.ID.String()+"/end?space=chess", "")
	s.equal("revoking the server's app on the page", status, 404)
	s.pageShows(ola.Token(), "en", "/programs/apps?space=chess", app.ID.String())

	b, comments := s.embedding("chess", domain.GuestsOff), commentsOf(s.post(ola, "chess", "Openings"))
	access, refresh := b.Tokens("assertion", s.widgetJWT(app, nil))
	s.responds("comment", b.Fetch(access, "POST", comments, `{"text":"I like the Sicilian."}`), 201)
	s.equal("members", len(must(ola.SpaceMembers(s.ctx, "chess", client.Page{})).Items), 2)
	s.responds("default space", s.embedding("", domain.GuestsOff).Exchange("assertion", s.widgetJWT(app, nil)), 403)

	kim := s.as("", "")
	must(0, kim.SignInByApp(s.ctx, s.widgetJWT(app, jwt.MapClaims{"aud": s.URL, "jti": "1"})))
	s.refusesUnlistedRoutes(kim.Token())
	s.equal("API, elsewhere", statusOf(kim.CreateComment(s.ctx, "", s.post(gus, "", "Hi").ID, domain.ID{}, "Hi")), 403)

	must(0, ola.EndApp(s.ctx, app.ID))
	s.responds("refresh after revocation", b.Exchange("refreshToken", refresh), 401)
}
