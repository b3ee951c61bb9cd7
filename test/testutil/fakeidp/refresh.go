package fakeidp

import (
	"crypto/rand"
	"fmt"
	"net/http"
	"time"
)

// RefreshTokenPrefix starts each refresh token, so that a test can search for them.
const RefreshTokenPrefix = "fake-refresh-"

func (u User) subject() string { return fmt.Sprint(u.IDToken["sub"]) }

// IssueRefreshTokens adds a refresh token to each token response, and sets how long an access token lasts. A refresh
// token works once.
func (s *Server) IssueRefreshTokens(life time.Duration) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.tokenLife = life
}

// Disable refuses a user's refresh tokens until [Server.SetUser] names the user again.
func (s *Server) Disable(subject string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.subjects, subject)
}

// Refreshes returns how many times the client has presented a refresh token.
func (s *Server) Refreshes() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.refreshed
}

// LogoutToken returns a back-channel logout token with further claims. A nil value removes a claim.
func (s *Server) LogoutToken(claims Claims) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	events := Claims{"http://schemas.openid.net/event/backchannel-logout": Claims{}}
	return s.sign(Claims{"jti": rand.Text(), "events": events}, claims)
}

// tokens returns a token response without its ID token.
func (s *Server) tokens(u User) Claims {
	response := Claims{"access_token": "access-token", "token_type": "bearer"}
	if s.tokenLife > 0 {
		token := RefreshTokenPrefix + rand.Text()
		s.refreshes[token] = u.subject()
		response["refresh_token"] = token
		response["expires_in"] = int(s.tokenLife / time.Second)
	}
	return response
}

func (s *Server) refresh(token string) http.HandlerFunc {
	s.refreshed++
	subject, issued := s.refreshes[token]
	delete(s.refreshes, token)
	u, enabled := s.subjects[subject]
	if !issued || !enabled {
		return JSON(http.StatusBadRequest, Claims{"error": "invalid_grant"})
	}

	s.user = u // for the next request to the user info endpoint
	response := s.tokens(u)
	response["id_token"] = s.sign(u.IDToken)
	return JSON(http.StatusOK, response)
}
