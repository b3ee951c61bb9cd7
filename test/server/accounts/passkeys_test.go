package accounts_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"ticketing/test/testutil/passkeytest"
	"ticketing/test/testutil/testserver"
)

func TestStoryPasskeySignIn(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	ann := s.Member("Ann")
	bob := s.Member("Bob")
	home := passwordSignIn(s, ann)
	key, codes := enrollPasskey(home)
	bobsKey, _ := enrollPasskey(passwordSignIn(s, bob))

	alone := passkeytest.NewBrowser(t, s.URL).Open("/login?next=/account").Present(key).Want(200, "ann@example.org")
	if !regexp.MustCompile(`passkey</span>\s*<span class="badge approved">this browser`).MatchString(alone.Body) {
		t.Error("the account page does not say how this session signed in")
	}

	passwordSignIn(s, ann).Want(200, "Use a passkey").Present(bobsKey).Want(400, "not registered here").
		Present(key).Want(200, signedInText)
	passwordSignIn(s, ann).Submit("/login/verify", "code", codes[0]).Want(200, signedInText)
	s.DoJSON("", "POST", "/api/token", credentials(ann.Email, testserver.Password)).Want(401)

	// A second passkey keeps the recovery codes, and its name stays text.
	phone := passkeytest.New()
	phone.Flags |= passkeytest.BackupEligible
	home.Open("/account/passkeys/add").Present(key).Want(409, "already registered").
		Present(phone, "name", "<b>Phone").Want(200, "&lt;b&gt;Phone").Want(200, "9 left")
	phone.Flags |= passkeytest.BackedUp
	loginPage(s).Present(phone).Want(200, signedInText)
	listed := passkeysIn(home)[1]
	if !listed.Synced || listed.UsedAt.IsZero() || listed.Host != "localhost" {
		t.Errorf("after its use, the passkey is %+v", listed)
	}

	path := "/passkeys/" + listed.ID.String()
	s.Do(s.Member("Eve").Token(), "DELETE", "/api/users/me"+path, "").Want(404)
	home.Submit(path, "name", " ").Want(400, "visible characters").Submit(path, "name", "Tablet").Want(200, "Tablet")
	home.Submit(path+"/remove").Want(200, "The passkey was removed")
	loginPage(s).Present(phone).Want(400, "not registered here")

	s.Do(s.Operator.Token(), "POST", "/api/users/"+ann.ID.String()+"/disable", "").Want(200)
	loginPage(s).Present(key).Want(403, "has been disabled")
}

func TestPasskeyResponsesAreChecked(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	home := passwordSignIn(s, s.Member("Ann"))

	unverified := passkeytest.New()
	unverified.Flags = passkeytest.UserPresent
	home.Open("/account/passkeys/add").Present(unverified).Want(400, "could not be verified")
	key, _ := enrollPasskey(home)

	b := loginPage(s)
	replay := b.Clone()
	action, form := b.Ceremony(key)
	other := loginPage(s)
	_, othersForm := other.Ceremony(key)
	othersForm["passkey"] = form["passkey"]
	other.Post(action, othersForm).Want(400, "could not be verified")
	b.Post(action, form).Want(200, signedInText)
	replay.Post(action, form).Want(400, "has expired")

	elsewhere := loginPage(s)
	elsewhere.Origin = "http://localhost:1"
	action, form = elsewhere.Ceremony(key)
	elsewhere.Origin = b.Origin
	elsewhere.Post(action, form).Want(400, "could not be verified")

	for _, flags := range []byte{passkeytest.UserPresent, key.Flags | passkeytest.BackedUp} {
		changed := *key
		changed.Flags = flags
		loginPage(s).Present(&changed).Want(400, "could not be verified")
	}

	// A password manager may start or stop syncing a passkey.
	for _, backup := range []byte{passkeytest.BackupEligible | passkeytest.BackedUp, 0} {
		changed := *key
		changed.Flags |= backup
		loginPage(s).Present(&changed).Want(200, signedInText)
		if synced := passkeysIn(home)[0].Synced; synced != (backup != 0) {
			t.Errorf("with the backup flags %b, synced is %v", backup, synced)
		}
	}

	key.Count = 7
	clone := *key
	loginPage(s).Present(key).Want(200, signedInText)
	loginPage(s).Present(&clone).Want(409, "may have been copied")

	late := loginPage(s)
	s.Advance(16 * time.Minute)
	late.Present(key).Want(400, "has expired").Present(key).Want(200, signedInText)
}

func TestPasskeysExplainAnIPAddress(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	ann := s.Member("Ann")
	b := passkeytest.NewBrowser(t, s.URL)
	link := `href="` + b.Origin + `/account"`

	b.Origin = s.URL
	b.Open("/login").Want(200, link).Submit("/login", "email", ann.Email, "password", testserver.Password).
		Open("/account/passkeys/add").Want(200, "do not work at an IP address").Want(200, link)
	if strings.Contains(b.Body, "data-passkey") {
		t.Error("the page offers a ceremony that cannot work")
	}
}

func TestPasskeyOnlyAccount(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	ann := s.Member("Ann")

	s.Do(ann.Token(), "DELETE", "/api/users/me/password", "").Want(409)
	b := passwordSignIn(s, ann)
	key, codes := enrollPasskey(b)
	removal := "/passkeys/" + passkeysIn(b)[0].ID.String() + "/remove"
	b.Open("/account").Submit("/password/remove").Want(200, "Your password was removed").
		Submit(removal).Want(409, "only way to sign in")
	passwordSignIn(s, ann).Want(401, "Incorrect email address or password")

	// A form that needs a fresh proof is kept, and submitted afterwards.
	s.Advance(16 * time.Minute)
	b.Open("/account").Submit("/account/email", "email", "ann@example.net").Want(401, "Confirm your identity").
		Present(key).Want(200, "We sent a confirmation link")
	confirmEmailChange(s, s.EmailedToken("ann@example.net", "/address")).Want(200)

	s.Advance(16 * time.Minute)
	b.Open("/account").Submit("/account/remove").Want(401, "Confirm your identity").
		Submit("/login/confirm", "code", codes[0]).Want(200, "Your account was deleted")
	loginPage(s).Present(key).Want(400, "not registered here")
}

// An intruder's passkey must not outlast the owner's recovery of the account.
func TestPasskeyNeedsThePasswordAfterAReset(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	ann := s.Member("Ann")
	b := passwordSignIn(s, ann)
	key, codes := enrollPasskey(b)

	b.Open("/account").Submit("/password/remove").Submit("/account/password", "new", newPassword).
		Want(200, "Change password")

	confirmReset(s, requestReset(s, ann.Email), testserver.Password).Want(200)
	loginPage(s).Present(key).Want(409, "Your password was reset")
	passwordSignIn(s, ann).Submit("/login/verify", "code", codes[0]).Want(200, signedInText)
	passwordSignIn(s, ann).Present(key).Want(200, signedInText)
	loginPage(s).Present(key).Want(200, signedInText)
}
