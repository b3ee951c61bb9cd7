package browser

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"net/http"
	"net/url"
	"strings"
)

// Fetch sends a JSON request from the embedding page. The token may be empty.
func (b *Browser) Fetch(token, method, path, body string) Response {
	b.tb.Helper()
	if token != "" {
		token = "Bearer " + token
	}
	return b.Do(method, path, body, "Origin", b.Origin, "Authorization", token, "Content-Type", "application/json",
		"If-Match", "*")
}

// Open opens the pop-up with a new verifier, and returns its first page.
func (b *Browser) Open(page string) Response {
	b.tb.Helper()
	b.Verifier = rand.Text() + rand.Text()
	sum := sha256.Sum256([]byte(b.Verifier))
	challenge := base64.RawURLEncoding.EncodeToString(sum[:])
	query := url.Values{"space": {b.Space}, "return": {page}, "challenge": {challenge}}
	return b.Do("GET", "/embed/signin?"+query.Encode(), "")
}

// Authorize goes through the pop-up, signing in if necessary, and returns the code.
func (b *Browser) Authorize(email, password string) string {
	b.tb.Helper()
	page := b.Open(b.Origin + "/article")
	if strings.Contains(page.Body, `action="/login"`) {
		page = b.Submit(page, "/login", url.Values{"email": {email}, "password": {password}})
	}
	return Code(b.Submit(page, "/embed/authorize", url.Values{"allow": {"1"}}))
}

// Code returns the code in a redirect to the embedding page, or "".
func Code(redirect Response) string {
	_, fragment, _ := strings.Cut(redirect.Header.Get("Location"), "#")
	result, _ := url.ParseQuery(fragment) // a malformed fragment has no code
	return result.Get("ticketing-code")
}

// Exchange requests tokens for one kind of credential. A code is sent with the verifier.
func (b *Browser) Exchange(kind, credential string) Response {
	b.tb.Helper()
	grant := map[string]string{kind: credential}
	if kind == "code" {
		grant["verifier"] = b.Verifier
	}
	body, _ := json.Marshal(grant) // strings always encode
	return b.Fetch("", "POST", "/api/embed/token?space="+b.Space, string(body))
}

// Tokens is Exchange for a credential that must be accepted.
func (b *Browser) Tokens(kind, credential string) (access, refresh string) {
	b.tb.Helper()
	r := b.Exchange(kind, credential)
	if r.Status != http.StatusOK {
		b.tb.Fatalf("exchanging a %s: %d %s", kind, r.Status, r.Body)
	}
	return r.Field("accessToken"), r.Field("refreshToken")
}
