package accounts_test

import (
	"crypto/sha256"
	"fmt"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/passkeytest"
	"ticketing/test/testutil/shortrun"
	"ticketing/test/testutil/testserver"
)

const passwordPrompt = "<h1>Confirm your identity</h1>"

// sensitiveForms returns a path for each form in the route table that needs a recent proof of identity.
func sensitiveForms(space string) (paths []string) {
	parameter := regexp.MustCompile(`\{\w+\}`)
	for line := range strings.Lines(string(must(os.ReadFile("../../../gateway/testdata/routes.txt")))) {
		row := strings.Fields(line)
		if slices.Contains(row, "POST") && slices.Contains(row, "Page") && slices.Contains(row, "RecentAuth") {
			paths = append(paths, parameter.ReplaceAllString(strings.ReplaceAll(row[0], "{space}", space), "missing"))
		}
	}
	return paths
}

func TestEveryFormResumesAfterThePrompt(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	s.CreateSpace("garden")
	b := operatorBrowser(s)
	form := url.Values{"csrf_token": {csrfTokenIn(b.Body)}}
	paths := sensitiveForms("garden")
	if len(paths) < 60 {
		t.Fatalf("the route table has only %d sensitive forms", len(paths))
	}

	s.Advance(16 * time.Minute)
	var prompts []*passkeytest.Browser
	for _, path := range paths {
		prompts = append(prompts, b.Post(path, form).Want(401, passwordPrompt).Clone())
		b.Post(path, url.Values{"csrf_token": {"forged"}}).Want(403, "did not come from it")
	}

	title := regexp.MustCompile(`<title>.*</title>`)
	for i, prompt := range prompts {
		if shortrun.Omits(i, 8) {
			continue
		}

		prompt.Cookies["session"] = b.Cookies["session"]
		b = prompt.Submit("/login/confirm", "password", testserver.OperatorPassword)
		statusClass := b.Status / 100
		resumedTitle := title.FindString(b.Body)

		b.Post(paths[i], url.Values{"csrf_token": {csrfTokenIn(b.Body)}})
		assert.Equal(t, "the status class of "+paths[i], statusClass, b.Status/100)
		assert.Equal(t, "the title of "+paths[i], resumedTitle, title.FindString(b.Body))
	}
}

func TestLargeUploadResumesAfterThePrompt(t *testing.T) {
	shortrun.Skip(t, "it sends and compiles a large list")
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	b := s.SignedInBrowser(testserver.OperatorEmail, testserver.OperatorPassword)

	var list []byte
	for i := range 24_000 {
		list = fmt.Appendf(list, "%.20x.example\n", sha256.Sum256(fmt.Append(nil, i)))
	}

	body, contentType := testserver.Multipart("sites.txt", list, "name", "sites", "kind", "domains",
		"csrf_token", csrfTokenIn(b.Get("/account").Body))

	s.Advance(16 * time.Minute)
	page := b.Do("POST", "/moderation/lists", body, "Content-Type", contentType).Want(401)
	page = b.Submit(page, "/login/confirm", url.Values{"password": {"a wrong password"}}).Want(400)
	b.Submit(page, "/login/confirm", url.Values{"password": {testserver.OperatorPassword}})

	if lists := b.Get("/moderation/lists").Body; !regexp.MustCompile(`24,?000`).MatchString(lists) {
		t.Errorf("the list was not saved: %s", lists)
	}
}

func TestPreservedFormBelongsToItsSender(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	ann := s.Member("Ann")
	bob := s.Member("Bob")
	b := passwordSignIn(s, ann)

	b.Post("/account/password", url.Values{"csrf_token": {csrfTokenIn(b.Body)}, "new": {newPassword}})
	if strings.Contains(b.Want(401, passwordPrompt).Body, newPassword) {
		t.Error("the prompt reveals the new password")
	}

	other := b.Clone()
	other.Cookies["session"] = passwordSignIn(s, bob).Cookies["session"]
	other.Submit("/login/confirm", "password", testserver.Password).Want(409, "was not submitted")
	s.SignIn(credentials(bob.Email, testserver.Password))

	altered := b.Clone()
	altered.Cookies["session"] = passwordSignIn(s, ann).Cookies["session"]
	altered.Submit("/login/confirm", "password", testserver.Password, "kept", "/account/password").
		Want(409, "was not submitted")

	b.Clone().Submit("/login/confirm", "password", testserver.Password, "csrf_token", "forged").Want(403, "")
	b.Submit("/login/confirm", "password", testserver.Password).Want(200, "")
	s.SignIn(credentials(ann.Email, newPassword))
}

func TestFormOfAnEndedSessionNeedsConfirmation(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	const target = "not-a-valid-address"
	b := operatorBrowser(s).Open("/webhooks")
	delete(b.Cookies, "session")

	b.Submit("/webhooks", "url", target).Want(401, "You have been signed out")
	b.Submit("/login", "email", testserver.OperatorEmail, "password", testserver.OperatorPassword)
	b.Want(200, "has not been submitted yet").Submit("/login/resume").Want(400, target)
}
