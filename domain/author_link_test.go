package domain

import "testing"

func TestMailbox(t *testing.T) {
	for address, want := range map[string]string{
		"Sam.Doe+2@Example.org":     "sam.doe@example.org",
		"sam+a+b@example.org":       "sam@example.org",
		"s.a.m+x@googlemail.com":    "sam@gmail.com",
		" sam@gmail.com. ":          "sam@gmail.com",
		"+15550100@sms.example.org": "+15550100@sms.example.org",
		"x@guest.invalid":           "",
		"@example.org":              "",
		"sam@":                      "",
	} {
		if got := Mailbox(address); got != want {
			t.Errorf("Mailbox(%q) = %q, want %q", address, got, want)
		}
	}
}
