package account

import (
	"net/url"
	"testing"
	"time"

	"ticketing/domain"
)

// Only the exact text of a code opens. The verifier and challenge are the example of RFC 7636, appendix B.
func FuzzOpenCode(f *testing.F) {
	const (
		verifier  = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk"
		challenge = "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM"
	)
	secret, scope := []byte("secret"), domain.SessionScope{Space: "blog", Origin: "https://blog.example"}
	code := signInCode{domain.ID{1}, domain.ID{2}, time.UnixMilli(1_700_000_000_123)}
	sealed := code.seal(secret, scope, challenge)
	f.Add(sealed, verifier, scope.Space)
	f.Add(sealed+"\n", verifier, scope.Space)
	f.Add(sealed, challenge, scope.Space)
	f.Add(sealed, verifier, "")
	f.Fuzz(func(t *testing.T, text, proof, space string) {
		got, ok := openCode(secret, domain.SessionScope{Space: space, Origin: scope.Origin}, text, proof)
		if want := text == sealed && proof == verifier && space == scope.Space; ok != want || ok && got != code {
			t.Errorf("openCode = %v, %v", got, ok)
		}
	})
}

// A URL that passes for an allowed origin has that host for a URL parser, too.
func FuzzOriginOf(f *testing.F) {
	for _, page := range []string{"https://blog.example/", "https://blog.example/@a.example/", "https://blog.example",
		"https://blog.example@a.example/", `https://blog.example\@a.example/`, "//blog.example/"} {
		f.Add(page)
	}
	f.Fuzz(func(t *testing.T, page string) {
		u, err := url.Parse(page)
		if originOf(page) == "https://blog.example" && err == nil && (u.Host != "blog.example" || u.User != nil) {
			t.Errorf("%q leads to %q", page, u.Host)
		}
	})
}
