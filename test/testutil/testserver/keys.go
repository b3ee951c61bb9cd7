package testserver

import (
	"crypto/rand"
	"maps"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"ticketing/client"
)

// Key creates an API key named Robot for a space, or for the whole server if the space is empty.
func (s *Site) Key(space string, scopes ...string) client.Key {
	return Must(s.Operator.CreateKey(s.Ctx, client.NewKey{Name: "Robot", Space: space, Scopes: scopes}))
}

// App registers an app that signs its own users in.
func (s *Site) App(name string) client.App {
	return Must(s.Operator.CreateApp(s.Ctx, client.NewApp{Name: name}))
}

// Assertion returns credentials with a JWT that an app has signed for one of its users. The claims in more replace the
// usual ones.
func (s *Site) Assertion(app client.App, subject any, more map[string]any) map[string]any {
	claims := jwt.MapClaims{
		"iss": app.ID,
		"aud": s.URL,
		"sub": subject,
		"jti": rand.Text(),
		"exp": s.Now().Add(time.Minute).Unix(),
	}
	maps.Copy(claims, more)

	signed := Must(jwt.NewWithClaims(jwt.SigningMethodHS256, claims).SignedString([]byte(app.Secret)))
	return map[string]any{"assertion": signed}
}
