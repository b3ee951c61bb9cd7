package integrations_test

import (
	"context"
	"errors"
	"net/http"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func callAccount(t *testing.T, s *testserver.Site) {
	const email, newPassword = "ann@example.org", "staple horse correct"
	ann := s.Client("", "")
	created := must(ann.SignUp(s.Ctx, email, testserver.Password, "Ann"))
	must(0, ann.SignIn(s.Ctx, email, testserver.Password))
	me := must(ann.Me(s.Ctx))
	assert.Equal(t, "the ID", me.ID, created.ID)
	assert.Equal(t, "the name", me.Name, "Ann")
	must(ann.SetName(s.Ctx, "Anna"))
	must(ann.CSRFToken(s.Ctx))
	must(ann.Export(s.Ctx))

	s.EmailedToken(email, "/verify") // from the sign-up
	s.Advance(15 * time.Minute)
	must(0, ann.AskVerification(s.Ctx))
	assert.Equal(t, "verified", must(ann.ConfirmVerification(s.Ctx, s.EmailedToken(email, "/verify"))).Verified, true)

	must(0, ann.SetPassword(s.Ctx, testserver.Password, newPassword))
	s.Advance(15 * time.Minute) // the client must use its refresh token
	assert.Equal(t, "the session is the current one", onlyItem(t, must(ann.Sessions(s.Ctx))).Current, true)

	must(0, ann.ChangeEmail(s.Ctx, "anna@example.org", newPassword))
	changed := must(ann.ConfirmEmail(s.Ctx, s.EmailedToken("anna@example.org", "/address")))
	assert.Equal(t, "the new address", changed.Email, "anna@example.org")
	restored := must(ann.UndoEmail(s.Ctx, s.EmailedToken(email, "/address/undo"), newPassword))
	assert.Equal(t, "the restored address", restored.Email, email)
	s.Advance(time.Second)
	must(0, ann.SignIn(s.Ctx, email, newPassword))

	must(0, ann.AskReset(s.Ctx, email))
	must(ann.ConfirmReset(s.Ctx, s.EmailedToken(email, "/reset"), testserver.Password))
	s.Advance(time.Second)
	must(0, ann.SignIn(s.Ctx, email, testserver.Password))
	must(0, ann.RemoveMe(s.Ctx, testserver.Password))
	s.RenewSessions()
}

func callSessions(t *testing.T, s *testserver.Site) {
	sam := s.Member("Sam")
	must(0, sam.EndOtherSessions(s.Ctx))
	must(0, sam.EndSession(s.Ctx, must(sam.Sessions(s.Ctx))[0].ID))

	s.Advance(time.Second)
	must(0, sam.SignIn(s.Ctx, sam.Email, testserver.Password))
	must(0, sam.SignOut(s.Ctx))

	s.Advance(time.Second)
	must(0, sam.SignIn(s.Ctx, sam.Email, testserver.Password))
	must(0, sam.EndAllSessions(s.Ctx))
	tokenOnly := s.In("", sam) // sam would sign in again
	assert.Equal(t, "a call without a session", testserver.StatusOf(tokenOnly.Me(s.Ctx)), http.StatusUnauthorized)
}

func callDeviceGrant(t *testing.T, s *testserver.Site) {
	ctx, cancel := context.WithCancel(s.Ctx)
	defer cancel()

	err := s.Client("", "").SignInWithBrowser(ctx, func(client.DeviceAuthorization) { cancel() })
	if !errors.Is(err, context.Canceled) {
		t.Errorf("a canceled sign-in returned %v", err)
	}
}

func callTOTP(t *testing.T, s *testserver.Site) {
	tom := s.Member("Tom")
	first := must(tom.ConfirmTOTP(s.Ctx, beginTOTPSetup(s, tom)))
	assert.Equal(t, "recovery codes", len(first), domain.RecoveryCodeCount)
	must(0, tom.SignInWithCode(s.Ctx, tom.Email, testserver.Password, first[0]))

	proof := client.FactorProof{Password: testserver.Password}
	assert.Equal(t, "new recovery codes", len(must(tom.ReplaceRecoveryCodes(s.Ctx, proof))), len(first))
	must(0, tom.RemoveTOTP(s.Ctx, proof))

	must(tom.ConfirmTOTP(s.Ctx, beginTOTPSetup(s, tom)))
	must(0, s.Operator.ResetFactors(s.Ctx, tom.ID))
	must(0, s.Operator.DeletePerson(s.Ctx, tom.ID, client.PersonDeletion{Comments: true}))
}

func callPasskeys(t *testing.T, s *testserver.Site) {
	pat := s.Member("Pat")
	must(0, pat.Reauthenticate(s.Ctx, client.FactorProof{Password: testserver.Password}))
	id := registerPasskey(s, pat)
	assert.Equal(t, "the passkey's name", must(pat.RenamePasskey(s.Ctx, id, "Phone")).Name, "Phone")
	must(0, pat.RemovePasskey(s.Ctx, id))

	registerPasskey(s, pat)
	must(0, pat.RemovePassword(s.Ctx))

	policy := must(s.Operator.SetStaffMFA(s.Ctx, false))
	assert.Equal(t, "the security policy", must(s.Operator.SecurityPolicy(s.Ctx)), policy)
}

func callOIDC(t *testing.T, s *testserver.Site) {
	google := domain.OIDCProvider{Name: "google", ClientID: "forum"} // only a sign-in would contact it
	must(s.Operator.PutOIDCProvider(s.Ctx, client.NewOIDCProvider{OIDCProvider: google}))
	must(s.Operator.ChangeOIDCSettings(s.Ctx, api.OIDCSettingsChange{PasswordSignIn: new(true)}))
	assert.Equal(t, "the default label", onlyItem(t, must(s.Operator.OIDCSettings(s.Ctx)).Providers).Label, "Google")
	must(0, s.Operator.DeleteOIDCProvider(s.Ctx, "google"))

	ida := s.Member("Ida")
	id := linkOIDCIdentity(s, ida)
	assert.Equal(t, "the linked identity", onlyItem(t, must(ida.LinkedIdentities(s.Ctx))).ID, id)
	must(0, ida.UnlinkIdentity(s.Ctx, id))
}

func callProfiles(t *testing.T, s *testserver.Site) {
	lee := s.Member("Lee")
	must(lee.SetHandle(s.Ctx, "ann_lee"))
	must(lee.SetBio(s.Ctx, "I grow ferns."))
	profile := must(lee.Profile(s.Ctx, "ann_lee"))
	assert.Equal(t, "the handle", profile.Handle, "ann_lee")
	assert.Equal(t, "the bio", profile.Bio, "I grow ferns.")

	other := s.Member("Otto").ID
	must(0, lee.Mute(s.Ctx, other))
	assert.Equal(t, "the muted account", onlyItem(t, must(lee.Mutes(s.Ctx))).ID, other)
	must(0, lee.Unmute(s.Ctx, other))

	post := s.Post(lee, "", "Which ferns like shade?").ID
	must(0, lee.AddBookmark(s.Ctx, post))
	assert.Equal(t, "bookmarks", len(must(lee.Bookmarks(s.Ctx, client.Page{})).Items), 1)
	must(0, lee.RemoveBookmark(s.Ctx, post))
}

func callPeople(t *testing.T, s *testserver.Site) {
	id := s.Member("Anneliese").ID
	found := must(s.Operator.People(s.Ctx, client.PeopleFilter{Text: "anneliese"}, client.Page{}))
	assert.Equal(t, "the account found", onlyItem(t, found.Items).ID, id)
	assert.Equal(t, "its name", onlyItem(t, must(s.Operator.Names(s.Ctx, id))).Name, "Anneliese")

	suspended := must(s.Operator.Suspend(s.Ctx, id, s.Now().Add(time.Hour), "Why not."))
	assert.Equal(t, "the suspension's reason", suspended.Suspension.Reason, "Why not.")
	assert.Equal(t, "the lifted suspension", must(s.Operator.Unsuspend(s.Ctx, id)).Suspension, nil)

	assert.Equal(t, "the new name", must(s.Operator.NameUser(s.Ctx, id, "Liese")).Name, "Liese")
	must(0, s.Operator.RemoveBio(s.Ctx, id))
	assert.Equal(t, "the stored name", must(s.Operator.Person(s.Ctx, id)).Name, "Liese")
	must(s.Operator.ReportUser(s.Ctx, id, "The name."))

	assert.Contains(t, "the password link", must(s.Operator.PasswordLink(s.Ctx, id)).Link, "/reset?token=")
	must(0, s.Operator.EndSessionsOf(s.Ctx, id))
	must(s.Operator.SetRoles(s.Ctx, id, "moderator"))
	must(s.Operator.Disable(s.Ctx, id))
	must(s.Operator.Enable(s.Ctx, id))
}
