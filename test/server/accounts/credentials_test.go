package accounts_test

import (
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// keyOf returns a key for the space "game" that an operator has created.
func keyOf(s *testserver.Site, holder testserver.Member) client.Key {
	scopes := []string{"read", "write", "moderate", "judge", "events"}
	return must(holder.CreateKey(s.Ctx, client.NewKey{Name: "Robot", Space: "game", Scopes: scopes}))
}

func wantWorking(s *testserver.Site, key string) {
	s.T.Helper()
	s.Get(key, "/api/feed?space=game").Want(200)
}

func wantPaused(s *testserver.Site, key string) {
	s.T.Helper()
	s.Get(key, "/api/feed?space=game").Want(403, string(domain.CodeKeyPaused))
}

func credentialsCheck(s *testserver.Site) domain.HealthCheck {
	checks := must(s.Operator.Status(s.Ctx)).Checks
	return checks[slices.IndexFunc(checks, func(c domain.HealthCheck) bool { return c.Name == domain.CheckCredentials })]
}

func TestKeyIsPausedWhileItsHolderIsGone(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("game"))
	op := s.Operator.Token()
	for name, leave := range map[string]func(testserver.Member) (undo func()){
		"demoted": func(m testserver.Member) func() {
			s.Join(m, "moderator", "game")
			return func() { s.Join(m, "operator", "game") }
		},
		"disabled": func(m testserver.Member) func() {
			s.Do(op, "POST", "/api/users/"+m.ID.String()+"/disable", "").WantSuccess()
			return func() { s.Do(op, "POST", "/api/users/"+m.ID.String()+"/enable", "").WantSuccess() }
		},
		"banned": func(m testserver.Member) func() {
			ban := s.Ban("game", m)
			return func() { s.Do(op, "DELETE", "/api/sanctions/"+ban.ID.String(), "").WantSuccess() }
		},
		"expelled": func(m testserver.Member) func() {
			ban := s.Ban("", m)
			return func() { s.Do(op, "DELETE", "/api/sanctions/"+ban.ID.String(), "").WantSuccess() }
		},
	} {
		t.Log(name)
		holder := s.MemberOf(name, "operator", "game")
		key := keyOf(s, holder)
		assert.Equal(t, "the holder", key.Holder, holder.ID)
		wantWorking(s, key.Key)

		undo := leave(holder)
		wantPaused(s, key.Key)
		undo()
		wantWorking(s, key.Key)
	}
}

func TestPausedKeyStillGetsVerdictsAndFilesReports(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("game"))
	olga := s.MemberOf("olga", "operator", "game")
	key := keyOf(s, olga).Key
	post := s.Post(s.MemberOf("ann", "member", "game"), "game", "A secret plan")
	s.Join(olga, "member", "game")

	s.Do(key, "POST", "/api/spaces/game/judge", testserver.StatelessJSON(`"text":"Hello"`)).Want(200, "action")
	s.Do(key, "POST", "/api/spaces/game/judge", testserver.StoredJSON("m1", `"text":"Hello"`)).Want(200, "action")
	report := s.DoJSON(key, "POST", "/api/tickets",
		map[string]any{"kind": "report", "postId": post.ID, "text": "Rude."}).Want(201).Lacks("secret")

	ticket := "/api/tickets/" + report.Field("id")
	s.Get(key, ticket).Want(403)
	s.Get(key, "/api/spaces/game/items?id=m1&author=author-m1").Want(403)
	s.Do(key, "POST", ticket+"/decide", `{"outcome":"approve"}`, "If-Match", "*").Want(403, "paused")
	s.Do(key, "POST", "/api/tickets", `{"kind":"support","text":"Please."}`).Want(403, "paused")

	assert.Contains(t, "the health check", credentialsCheck(s).Detail, "The API key Robot is paused")
	s.Get(s.Operator.Token(), "/programs").WantText(200, "Paused, because its holder olga is banned")
}

func TestAnotherOperatorTakesKeyOverAtTheConfirmation(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("game"))
	olga := s.MemberOf("olga", "operator", "game")
	adopted, rotated := keyOf(s, olga), keyOf(s, olga)
	adopt := "/programs/credentials/" + adopted.ID.String() + "/adopt"
	rotate := "/programs/keys/" + rotated.ID.String() + "/rotate"

	op, person := s.Operator.Token(), "/people/"+olga.ID.String()
	for _, page := range []string{person, "/spaces/game/members", "/moderation/sanctions/new?user=" + olga.ID.String()} {
		s.Get(op, page).Want(200, "These credentials are paused while", adopt, rotate)
	}
	s.Get(s.Moderator("mia").Token(), person).Want(200).Lacks("Robot")
	s.Do(s.MemberOf("ann", "moderator", "game").Token(), "POST", adopt, "").Want(403)

	assert.Equal(t, "the next page", s.Do(op, "POST", adopt, "next="+person).WantRedirect().Location(), person)
	replacement := must(s.Operator.RotateKey(s.Ctx, rotated.ID, time.Hour))
	wantWorking(s, rotated.Key)

	s.Join(olga, "member", "game")
	wantWorking(s, adopted.Key)
	wantWorking(s, replacement.Key)
	wantPaused(s, rotated.Key) // she has seen this secret, whatever its overlap
	assert.Equal(t, "the health check", credentialsCheck(s).State, domain.HealthOK)
}

func TestOperatorOfAnotherSiteCannotAdopt(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("game", "chess"))
	key := keyOf(s, s.MemberOf("olga", "operator", "game"))
	other := s.MemberOf("otto", "operator", "chess")
	assert.Equal(t, "the status", testserver.StatusOf(0, other.AdoptCredential(s.Ctx, key.ID)), 404)
}

func TestPausedWebhookKeepsItsEvents(t *testing.T) {
	t.Parallel()
	var first, second atomic.Int32
	receiver := func(count *atomic.Int32) *string {
		server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
			if body, _ := io.ReadAll(r.Body); strings.Contains(string(body), domain.HookItemHeld) {
				count.Add(1)
			}
		}))
		t.Cleanup(server.Close)
		return &server.URL
	}

	s := testserver.Start(t, testserver.WithSpaces("game"))
	olga := s.MemberOf("olga", "operator", "game")
	hers := must(olga.CreateWebhook(s.Ctx, client.NewWebhook{URL: receiver(&first), Space: "game"}))
	must(s.Operator.CreateWebhook(s.Ctx, client.NewWebhook{URL: receiver(&second), Space: "game"}))

	s.Join(olga, "member", "game")
	s.HeldTicket(s.MemberOf("ann", "member", "game"), "game")
	s.Until("the other webhook has delivered the event", func() bool { return second.Load() == 1 })
	paused := must(s.Operator.Webhook(s.Ctx, hers.ID))
	assert.Equal(t, "paused, with events", paused.Paused && paused.Waiting > 0, true)
	assert.Equal(t, "the deliveries during the pause", first.Load(), 0)

	must(0, s.Operator.AdoptCredential(s.Ctx, hers.ID))
	s.Until("the kept event arrives", func() bool { return first.Load() == 1 })
}

func TestPausedAppSignsNobodyIn(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	olga := setServerRole(s, s.Member("olga"), "operator")
	app := must(olga.CreateApp(s.Ctx, client.NewApp{Name: "Garden Club"}))
	session := s.DoJSON("", "POST", "/api/token", s.Assertion(app, "7", nil)).Want(200)

	must(s.Operator.SetRoles(s.Ctx, olga.ID, "user"))
	s.DoJSON("", "POST", "/api/token", s.Assertion(app, "7", nil)).Want(401, "paused")
	s.DoJSON("", "POST", "/api/token", map[string]any{"refreshToken": session.Field("refreshToken")}).Want(401)

	rotated := must(s.Operator.RotateApp(s.Ctx, app.ID))
	s.DoJSON("", "POST", "/api/token", s.Assertion(app, "7", nil)).Want(401)
	s.DoJSON("", "POST", "/api/token", s.Assertion(rotated, "7", nil)).Want(200)
}

func TestLapsedRolePausesNothing(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithIdentityProvider(), testserver.WithSpaces("game"))
	configureProvider(s, domain.OIDCProvider{Roles: []domain.OIDCRoleMapping{{Group: "admins", Role: "operator"}}})
	olga := providerSession(s, claimsOf("olga", "groups", []string{"admins"}))
	id := currentUser(olga).ID
	key := postWithCookies(olga, "/api/keys",
		map[string]any{"name": "Robot", "space": "game", "scopes": []string{"read"}}).Want(201).Field("key")

	s.Advance(domain.MappedRoleLife + time.Hour)
	s.Until("the role lapses", func() bool {
		return !must(s.Node.Services().Users.User(s.Ctx, id)).Roles.Has(domain.RoleOperator)
	})
	wantWorking(s, key)

	providerSession(s, claimsOf("olga", "groups", []string{"staff"})) // now the provider has taken the role away
	wantPaused(s, key)
}

// asOfEarlierRelease removes the holder of a key.
func asOfEarlierRelease(s *testserver.Site, k client.Key) {
	must(0, s.Node.Services().Programs.RecordCustody(s.Ctx,
		domain.RecordCustody{Meta: domain.Meta{At: s.Now()}, ID: k.ID, Replaces: k.Holder}))
}

func TestUpgradeGivesKeysOfFormerOperatorsThirtyDays(t *testing.T) {
	t.Parallel()
	old := testserver.Start(t, testserver.WithSpaces("game"))
	olga := old.MemberOf("olga", "operator", "game")
	known := keyOf(old, olga)
	unknown := must(olga.RotateKey(old.Ctx, keyOf(old, olga).ID, 0))
	old.Join(olga, "member", "game")
	asOfEarlierRelease(old, known)
	asOfEarlierRelease(old, unknown)

	s := old.Restore("a long enough passphrase")
	s.Until("the health check fails", func() bool { return credentialsCheck(s).State == domain.HealthFailing })
	assert.Contains(t, "the health check", credentialsCheck(s).Detail, "The API key Robot will be paused on")
	s.Get(s.Operator.Token(), "/programs").WantText(200, "It will be paused on", "Its holder is unknown")

	s.Advance(domain.CredentialGrace - time.Hour)
	wantWorking(s, known.Key)
	s.Advance(2 * time.Hour)
	wantPaused(s, known.Key)
	wantWorking(s, unknown.Key)
}

func TestKeyPageShowsTrueTimes(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("game"))
	op := s.Operator.Token()
	s.Do(op, "POST", "/programs/keys", "name=Robot&days=30").Want(400, `<option value="30" selected>`)

	expiry := s.Now().Add(30 * 24 * time.Hour).UTC()
	key := must(s.Operator.CreateKey(s.Ctx,
		client.NewKey{Name: "Robot", Space: "game", Scopes: []string{"read"}, ExpiresAt: expiry}))
	overlap := must(s.Operator.RotateKey(s.Ctx, key.ID, 24*time.Hour)).FormerEndsAt
	s.Get(op, "/programs").WantText(200, "expiration: "+expiry.Format("2 Jan 2006"),
		"The previous key works until "+overlap.Format("2 Jan 2006")).Lacks("just now")

	wantWorking(s, key.Key)
	s.Do(op, "POST", "/programs/credentials/"+key.ID.String()+"/end-previous", "next=/programs").WantRedirect()
	s.Get(key.Key, "/api/feed").Want(401)
	s.Get(op, "/programs").Want(200).Lacks("previous key works")
}
