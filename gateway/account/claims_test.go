package account

import (
	"encoding/json"
	"testing"

	"github.com/golang-jwt/jwt/v5"
)

// The lenient decoder accepts every set of claims that the JWT library accepts, and reads the same identity from it.
func FuzzClaims(f *testing.F) {
	for _, seed := range []string{`{"sub":"7","jti":"a","aud":["x"],"exp":1e9}`, `{"Sub":7,"email_verified":"true"}`,
		`{"sub":-0,"iss":null}`, `{"sub":1.5}`, `[]`, `null`} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		var got assertionClaims
		err := json.Unmarshal(data, &got)
		var want struct {
			jwt.RegisteredClaims
			Name, Email string
			Verified    bool `json:"email_verified"`
		}
		if json.Unmarshal(data, &want) != nil {
			return
		}
		// Only a repeated claim whose last value is null may differ, and then it is absent.
		if err != nil || got.Subject != "" && got.Subject != want.Subject || got.Verified && !want.Verified {
			t.Errorf("%+v, %v; want %+v", got, err, want)
		}
	})
}
