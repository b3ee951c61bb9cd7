package main

import (
	"strings"
	"testing"
)

// Settings that earlier releases accept pass the check, with a warning where they are probably a mistake.
func TestConfigCheckWarns(t *testing.T) {
	const url = "public.url: https://forum.example.org\n"
	for settings, want := range map[string]string{
		url:           "",
		"dev: true\n": "",
		"hosts: forum.example.org\nproxies: 127.0.0.0/8\n":            "",
		"acme.hosts: forum.example.org\nhttp: ':443'\n":               "",
		"hosts: forum.example.org\n":                                  "will use https://forum.example.org:8443",
		"hosts: a.example.org, b.example.org\nproxies: 127.0.0.0/8\n": "will use https://a.example.org",
		"proxies: 127.0.0.0/8\nhttp: 127.0.0.1:8443\nhosts: n1\n":     "public.url: not set",
		url + "cache: 4096\nmemory: 256\n":                            "cache: 4096 MiB",
		url + "cors.origins: https://app*.example.org\n":              "matches no origin",
	} {
		file := write(t, "node.yaml", settings+"data: "+t.TempDir())
		_, out, said := command(t, "", "config", "check", "--config", file)
		if out != "ok\n" || strings.Contains(said, "warning: ") != (want != "") || !strings.Contains(said, want) {
			t.Errorf("%q: %q, %q", settings, out, said)
		}
	}
}
