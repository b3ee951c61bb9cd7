package config

import (
	"net/mail"
	"net/url"
	"strings"
)

// mailFaults returns a message for each invalid email setting. It never quotes smtp.url, which may contain a password.
func (c Config) mailFaults() (faults []string) {
	fault := func(s string) { faults = append(faults, s) }
	if c.SMTPURL != "" {
		if !validSMTPURL(c.SMTPURL) {
			fault("smtp.url: expected a URL such as smtp://user:password@host:587 or smtps://user:password@host:465; " +
				"in the password, write # as %23, / as %2F, ? as %3F, % as %25 and a space as %20")
		}
		if c.SMTPFrom == "" {
			fault("smtp.from: required with smtp.url; set a sender such as \"Ticketing <noreply@example.org>\"")
		}
		if c.PublicURL == "" && !c.Dev {
			fault(
				"public.url: required with smtp.url; set the base URL for links in emails, such as https://example.org")
		}
	}
	if c.SMTPFrom != "" {
		if _, err := mail.ParseAddress(c.SMTPFrom); err != nil {
			fault("smtp.from: expected an address such as \"Ticketing <noreply@example.org>\"")
		}
	}
	if c.PublicURL != "" {
		u, err := url.Parse(c.PublicURL)
		switch {
		case err != nil || u.Host == "" || u.User != nil || (u.Scheme != "https" && u.Scheme != "http"):
			fault("public.url: expected a URL such as https://example.org")
		case u.Scheme == "http" && !c.Dev:
			fault("public.url: HTTPS is required, except with --dev; use a URL such as https://example.org")
		case strings.Trim(u.Path, "/") != "" || u.RawQuery != "" || u.Fragment != "":
			fault("public.url: expected a URL without a path, such as https://example.org")
		}
	}
	if c.SignUpStrict && c.SMTPURL == "" && !c.Dev {
		fault("signup.strict: requires smtp.url, because new accounts are confirmed by email")
	}
	return faults
}

// validSMTPURL also refuses an @ in the fragment: a # in the password would make a part of the user name the host.
func validSMTPURL(address string) bool {
	u, err := url.Parse(address)
	return err == nil && (u.Scheme == "smtp" || u.Scheme == "smtps") && u.Hostname() != "" &&
		strings.Trim(u.Path, "/") == "" && u.RawQuery == "" && !strings.Contains(u.Fragment, "@")
}
