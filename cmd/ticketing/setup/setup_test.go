package setup

import (
	"os"
	"slices"
	"strings"
	"testing"
)

func TestAddressesAsPeopleTypeThem(t *testing.T) {
	for typed, want := range map[string]string{
		"example.org":             "https://example.org",
		"https://Example.org/":    "https://example.org",
		"HTTPS://example.org:443": "https://example.org",
		"example.org.:8443":       "https://example.org:8443",
		"bücher.example":          "https://xn--bcher-kva.example",
		"[::1]":                   "https://[::1]",
	} {
		if got, err := parseSiteAddress(typed); err != nil || got.String() != want {
			t.Errorf("%s: got %v, %v; want %s", typed, got, err, want)
		}
	}
	for typed, want := range map[string]string{
		"smtp.example.org:587":      "smtp://smtp.example.org:587",
		"SMTP.example.org":          "smtp://smtp.example.org:587",
		"smtp.example.org:465":      "smtps://smtp.example.org:465",
		"smtps://smtp.example.org/": "smtps://smtp.example.org:465",
		"localhost":                 "smtp://localhost:25",
		"[::1]:2525":                "smtp://[::1]:2525",
	} {
		if got, err := parseMailServer(typed); err != nil || got.String() != want {
			t.Errorf("%s: got %v, %v; want %s", typed, got, err, want)
		}
	}
}

// The generated nginx configuration has everything that the integration tests check in the example.
func TestNginxTemplateFollowsTheExample(t *testing.T) {
	example, err := os.ReadFile("../../../deploy/proxy/nginx.conf")
	if err != nil {
		t.Fatal(err)
	}
	filledIn := []string{"server", "listen", "server_name", "ssl_certificate", "ssl_certificate_key",
		"proxy_ssl_trusted_certificate"}
	for line := range strings.Lines(string(example)) {
		directive, _, found := strings.Cut(strings.TrimSpace(line), ";")
		if name, _, _ := strings.Cut(directive, " "); found && name != "#" && !slices.Contains(filledIn, name) {
			if !strings.Contains(nginxTemplate, directive) {
				t.Errorf("the template lacks %q", directive)
			}
		}
	}
}
