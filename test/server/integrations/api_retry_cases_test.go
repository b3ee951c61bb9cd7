package integrations_test

import (
	"net/http"
	"net/url"
	"sync"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

const retryKey = "retry-0001"

func TestRetriesThatOverlapGetOneResponse(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	allowImageUploads(s)
	etag := must(s.Operator.Rule(s.Ctx, "spam")).ETag
	s.DisableBarrier()

	for _, tc := range []struct {
		method, path, body string
		header, value      string
		status             int
	}{
		{"DELETE", "/api/rules/spam", "", "If-Match", etag, http.StatusOK},
		{"POST", "/api/images", string(smallPNG()), "Content-Type", "image/png", http.StatusCreated},
	} {
		var responses [3]browser.Response
		var sent sync.WaitGroup
		for i := range responses {
			sent.Go(func() {
				responses[i] = s.Do(s.Operator.Token(), tc.method, tc.path, tc.body, tc.header, tc.value, keyHeader, retryKey)
			})
		}
		sent.Wait()

		responses[0].Want(tc.status)
		for _, r := range responses[1:] {
			wantSameResponse(t, responses[0], r)
		}
	}
}

func TestRetryIsAuthorizedFirst(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("club"))
	moe := s.MemberOf("Moe", "moderator", "club")
	eve := s.MemberOf("Eve", "moderator", "club")
	save := func(by testserver.Member, word string) browser.Response {
		list := client.NamedListChange{Kind: "words", Entries: []string{word}}
		return s.DoJSON(by.Token(), "PUT", "/api/lists/words?space=club", list, keyHeader, retryKey)
	}
	leave := func(key string) browser.Response {
		return s.Do(moe.Token(), "POST", "/api/spaces/club/leave", "", keyHeader, key)
	}

	save(moe, "casino").Want(http.StatusCreated)
	save(moe, "casino").Want(http.StatusCreated)
	save(moe, "poker").Want(http.StatusUnprocessableEntity, "idempotency_key_reused")
	save(eve, "casino").Want(http.StatusPreconditionRequired)

	leave(retryKey).Want(http.StatusNoContent)
	leave(retryKey).Want(http.StatusNoContent)
	leave("another-key").Want(http.StatusNotFound, "Space not found.")
	save(moe, "casino").Want(http.StatusForbidden)
}

func TestRetryOfSignInEndsSoon(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	token := func(body map[string]any, key string) browser.Response {
		return s.DoJSON("", "POST", "/api/token", body, keyHeader, key)
	}
	signInTwice := func(body map[string]any) browser.Response {
		first := token(body, retryKey)
		first.Want(http.StatusOK)
		wantSameResponse(t, first, token(body, retryKey))
		token(body, "another-key").Want(http.StatusUnauthorized)
		return first
	}

	assertion := s.Assertion(s.App("Chess Club"), "7", nil)
	refresh := map[string]any{"refreshToken": signInTwice(assertion).Field("refreshToken")}
	token(refresh, retryKey).Want(http.StatusOK)
	token(assertion, retryKey).Want(http.StatusUnauthorized, "already been used")

	ann := s.Member("Ann")
	secret := must(ann.BeginTOTP(s.Ctx, client.FactorProof{Password: testserver.Password})).Secret
	must(ann.ConfirmTOTP(s.Ctx, must(totp.GenerateCode(secret, s.Now()))))
	s.Advance(time.Minute)
	withCode := map[string]any{
		"email":    ann.Email,
		"password": testserver.Password,
		"code":     must(totp.GenerateCode(secret, s.Now())),
	}
	signInTwice(withCode)
	s.Advance(6 * time.Minute)
	token(withCode, retryKey).Want(http.StatusUnauthorized, "second_factor_invalid")
}

func TestRetryOfRuleFormSucceeds(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	b := s.SignedInBrowser(testserver.OperatorEmail, testserver.OperatorPassword)
	const path = "/plugins/spam/change/retire"
	page := b.Get(path)
	before := ruleGeneration(s, "spam")

	b.Submit(page, path, url.Values{}).Want(http.StatusOK, "was turned off")
	changed := ruleGeneration(s, "spam")
	assert.Equal(t, "the rule has changed", changed > before, true)

	b.Submit(page, path, url.Values{}).Want(http.StatusOK, "Saved.")
	assert.Equal(t, "the generation after the retry", ruleGeneration(s, "spam"), changed)
}
