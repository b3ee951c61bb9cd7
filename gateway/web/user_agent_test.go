package web

import "testing"

func TestAgentText(t *testing.T) {
	const webkit = "AppleWebKit/537.36 (KHTML, like Gecko) "
	for agent, want := range map[string]string{
		"Mozilla/5.0 (X11; Linux x86_64) " + webkit + "Chrome/140.0.0.0 Safari/537.36":                                            "Chrome on Linux",
		"Mozilla/5.0 (Windows NT 10.0; Win64; x64) " + webkit + "Chrome/140.0.0.0 Safari/537.36 Edg/140.0.0.0":                    "Edge on Windows",
		"Mozilla/5.0 (iPhone; CPU iPhone OS 18_0 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.0 Safari/604": "Safari on iPhone",
		"Mozilla/5.0 (Android 15; Mobile; rv:140.0) Gecko/140.0 Firefox/140.0":                                                    "Firefox on Android",
		"curl/8.5.0": "curl", "": "Unknown client", "my program": "my program",
	} {
		if got := AgentText(agent); got != want {
			t.Errorf("%s: %q, want %q", agent, got, want)
		}
	}
}

func TestAddressText(t *testing.T) {
	for email, want := range map[string]string{
		"anna@xn--mller-kva.example": "anna@müller.example", "ann@example.org": "ann@example.org", "x@xn--a.example": "x@xn--a.example", "": "",
	} {
		if got := AddressText(email); got != want {
			t.Errorf("%s: %s, want %s", email, got, want)
		}
	}
}
