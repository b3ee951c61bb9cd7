package config

import (
	"strings"
	"testing"
)

func TestCORSOrigins(t *testing.T) {
	for want, origins := range map[string]string{
		"valid": "* https://app.example.org http://localhost:5173 https://*.example.org http://[::1]:3000 " +
			"capacitor://localhost tauri://localhost chrome-extension://abcdefgh moz-extension://*",
		// Earlier releases start with these, so they are no errors.
		"warning": "https://* https://app*.example.org https://*.*.example.org https://example.org:443 " +
			"http://example.org:80 https://bücher.example",
		"error": "example.org null file:// https://example.org/ https://Example.org https://u@example.org tauri://a/b",
	} {
		for origin := range strings.FieldsSeq(origins) {
			c, got := Default(), "valid"
			if c.CORSOrigins = []string{origin}; c.Validate() != nil {
				got = "error"
			} else if len(c.Warnings()) > 0 {
				got = "warning"
			}
			if got != want {
				t.Errorf("%s: %s, want %s", origin, got, want)
			}
		}
	}
}
