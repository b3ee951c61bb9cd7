package node

import (
	"log/slog"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"ticketing/config"
	"ticketing/gateway/certificate"
)

func TestMismatchedAddressesAreNamed(t *testing.T) {
	dir := t.TempDir()
	if _, err := certificate.SelfSigned(dir, []string{"a.example"}, slog.New(slog.DiscardHandler), time.Now); err != nil {
		t.Fatal(err)
	}

	for name, tc := range map[string]struct {
		public, hosts, proxies string
		ownCertificate         bool
		want                   string
	}{
		"one setting":           {public: "https://a.example"},
		"the port in hosts":     {hosts: "a.example:443"},
		"both agree":            {public: "https://a.example", hosts: "a.example:443", ownCertificate: true},
		"a guessed port":        {hosts: "a.example", want: "will use https://a.example:8443"},
		"no name":               {want: "will use https://localhost:8443"},
		"other hosts":           {public: "https://b.example", hosts: "a.example", want: "hosts lists only a.example"},
		"another certificate":   {public: "https://b.example", ownCertificate: true, want: "not valid for that name"},
		"a proxy's certificate": {public: "https://b.example", proxies: "127.0.0.1", ownCertificate: true},
	} {
		cfg := config.Default()
		cfg.PublicURL = tc.public
		cfg.Hosts = strings.Fields(tc.hosts)
		cfg.Proxies = strings.Fields(tc.proxies)
		if tc.ownCertificate {
			cfg.TLSCert = filepath.Join(dir, "cert.pem")
			cfg.TLSKey = filepath.Join(dir, "key.pem")
		}

		got := strings.Join(Warnings(cfg), "\n")
		if !strings.Contains(got, tc.want) || (tc.want == "" && got != "") {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}
