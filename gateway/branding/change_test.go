package branding

import (
	"regexp"
	"testing"
)

func FuzzIsLinkTarget(f *testing.F) {
	for _, seed := range []string{"https://example.org/a?b#c", "mailto:a@example.org", "/rules", "//example.org",
		`/\example.org`, "javascript:alert(1)", "/\t/example.org", "https:///", "HTTP://example.org"} {
		f.Add(seed)
	}

	allowed := regexp.MustCompile(`(?i)^(https?://[^/]|mailto:|/$|/[^/\\\t\n\r])`)
	f.Fuzz(func(t *testing.T, address string) {
		if isLinkTarget(address) && !allowed.MatchString(address) {
			t.Errorf("%q is accepted", address)
		}
	})
}
