// Package fakeidp is an identity provider for tests, on loopback. It speaks OpenID Connect, the parts of Microsoft
// Graph that list groups, and GitHub's OAuth and REST API. It signs the current user in without showing a page, and
// checks the client secret, the redirect URI and PKCE as a real provider does.
package fakeidp

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"
)

// The credentials of the provider's only client.
const (
	ClientID     = "forum"
	ClientSecret = "fake-client-secret"
)

// tokenValidity is long, because tests set the clock of the relying party ahead.
const tokenValidity = 100 * 24 * time.Hour

// Claims are the members of a JSON object.
type Claims = map[string]any

// User is what the provider says about the user who signs in.
type User struct {
	// IDToken adds to the standard claims, or replaces them. A nil value removes a claim.
	IDToken  Claims
	UserInfo Claims // adds to sub
}

// Server is a running provider. Every path that ends in /.well-known/openid-configuration is an issuer.
type Server struct {
	*httptest.Server

	mu        sync.Mutex
	key       *ecdsa.PrivateKey
	keyID     string
	user      User
	grants    map[string]url.Values // authorization requests, by code
	overrides map[string]http.HandlerFunc

	tokenLife time.Duration     // zero unless it issues refresh tokens
	refreshes map[string]string // subjects, by unused refresh token
	subjects  map[string]User   // those who are not disabled
	refreshed int
}

// Start starts a provider that ends with the test.
func Start(tb testing.TB) *Server {
	s := &Server{
		grants:    map[string]url.Values{},
		overrides: map[string]http.HandlerFunc{},
		refreshes: map[string]string{},
		subjects:  map[string]User{},
	}
	s.RotateKey()
	s.Server = httptest.NewServer(http.HandlerFunc(s.serve))
	tb.Cleanup(s.Close)
	return s
}

// SetUser chooses who signs in next, and what later refreshes say about that user.
func (s *Server) SetUser(u User) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.user = u
	s.subjects[u.subject()] = u
}

// RotateKey replaces the signing key.
func (s *Server) RotateKey() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.key, _ = ecdsa.GenerateKey(elliptic.P256(), rand.Reader) // never fails
	s.keyID = rand.Text()
}

// Handle serves a path with h instead. A nil handler restores the default.
func (s *Server) Handle(path string, h http.HandlerFunc) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.overrides[path] = h
}

// JSON returns a handler with a fixed response.
func JSON(status int, body any) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(status)
		json.NewEncoder(w).Encode(body)
	}
}

func (s *Server) serve(w http.ResponseWriter, r *http.Request) {
	s.mu.Lock()
	h := s.overrides[r.URL.Path]
	if h == nil {
		h = s.respond(r)
	}
	s.mu.Unlock()
	h(w, r)
}

func (s *Server) respond(r *http.Request) http.HandlerFunc {
	if issuer, ok := strings.CutSuffix(r.URL.Path, "/.well-known/openid-configuration"); ok {
		return JSON(http.StatusOK, s.Metadata(s.URL+strings.Replace(issuer, "/organizations/", "/{tenantid}/", 1)))
	}
	switch r.URL.Path {
	case "/authorize", "/login/oauth/authorize":
		request := r.URL.Query()
		code := rand.Text()
		s.grants[code] = request
		back := url.Values{"code": {code}, "state": {request.Get("state")}}
		return http.RedirectHandler(request.Get("redirect_uri")+"?"+back.Encode(), http.StatusFound).ServeHTTP
	case "/token", "/login/oauth/access_token":
		return s.token(r)
	case "/keys":
		point, _ := s.key.PublicKey.Bytes() // 4, x, y
		encode := base64.RawURLEncoding.EncodeToString
		return JSON(http.StatusOK, Claims{"keys": []Claims{{
			"kty": "EC",
			"crv": "P-256",
			"kid": s.keyID,
			"x":   encode(point[1:33]),
			"y":   encode(point[33:]),
		}}})
	case "/userinfo", "/api/v3/user":
		if r.Header.Get("Authorization") != "Bearer access-token" {
			return JSON(http.StatusUnauthorized, nil)
		}
		info := Claims{"sub": s.user.IDToken["sub"]}
		maps.Copy(info, s.user.UserInfo)
		return JSON(http.StatusOK, info)
	}
	return http.NotFound
}

// Metadata returns the discovery document for an issuer.
func (s *Server) Metadata(issuer string) Claims {
	return Claims{
		"issuer":                                issuer,
		"authorization_endpoint":                s.URL + "/authorize",
		"token_endpoint":                        s.URL + "/token",
		"jwks_uri":                              s.URL + "/keys",
		"userinfo_endpoint":                     s.URL + "/userinfo",
		"id_token_signing_alg_values_supported": []string{"ES256"},
	}
}

func (s *Server) token(r *http.Request) http.HandlerFunc {
	id, secret, basic := r.BasicAuth()
	if !basic {
		id, secret = r.PostFormValue("client_id"), r.PostFormValue("client_secret")
	}
	if id != ClientID || secret != ClientSecret {
		return JSON(http.StatusUnauthorized, Claims{"error": "invalid_client"})
	}
	if r.PostFormValue("grant_type") == "refresh_token" {
		return s.refresh(r.PostFormValue("refresh_token"))
	}

	request := s.grants[r.PostFormValue("code")]
	delete(s.grants, r.PostFormValue("code"))
	challenge := sha256.Sum256([]byte(r.PostFormValue("code_verifier")))
	if request.Get("code_challenge") != base64.RawURLEncoding.EncodeToString(challenge[:]) ||
		request.Get("redirect_uri") != r.PostFormValue("redirect_uri") {
		return JSON(http.StatusBadRequest, Claims{"error": "invalid_grant"})
	}
	response := s.tokens(s.user)
	if r.URL.Path == "/token" {
		response["id_token"] = s.sign(Claims{"auth_time": time.Now().Unix(), "nonce": request.Get("nonce")}, s.user.IDToken)
	}
	return JSON(http.StatusOK, response)
}

// sign returns a JWT with the standard claims and those of each set. A nil value removes a claim.
func (s *Server) sign(sets ...Claims) string {
	now := time.Now().Unix()
	claims := jwt.MapClaims{"iss": s.URL, "aud": ClientID, "iat": now, "exp": now + int64(tokenValidity/time.Second)}
	for _, set := range sets {
		maps.Copy(claims, set)
	}
	maps.DeleteFunc(claims, func(_ string, value any) bool { return value == nil })

	token := jwt.NewWithClaims(jwt.SigningMethodES256, claims)
	token.Header["kid"] = s.keyID
	signed, _ := token.SignedString(s.key) // never fails with an ECDSA key
	return signed
}

// Authorize follows a response that sends the browser to this provider, by a redirect or a Refresh header. It returns
// the path and query to which the provider sends the browser back.
func (s *Server) Authorize(tb testing.TB, from http.Header) string {
	tb.Helper()
	address := from.Get("Location") + strings.TrimPrefix(from.Get("Refresh"), "0; url=")
	if !strings.HasPrefix(address, s.URL+"/") {
		tb.Fatalf("the response leads to %q, not to the provider", address)
	}
	response := httptest.NewRecorder()
	s.serve(response, httptest.NewRequest(http.MethodGet, address, nil))
	back, err := response.Result().Location()
	if err != nil {
		tb.Fatal(err)
	}
	return back.RequestURI()
}
