package setup

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// configText builds a YAML file with comments.
type configText struct{ strings.Builder }

// comment starts a paragraph.
func (t *configText) comment(lines ...string) {
	t.WriteString("\n")
	for _, line := range lines {
		t.line("# " + line)
	}
}

func (t *configText) line(text string) { t.WriteString(text + "\n") }

// set writes a setting, unless its value is empty. The key includes its indentation.
func (t *configText) set(key, value string) {
	if value != "" {
		t.line(key + ": " + yamlString(value))
	}
}

// plainYAML matches strings that YAML reads unchanged without quotes, except for null.
var plainYAML = regexp.MustCompile(`^[\w/]([\w/.:@%-]*[\w/])?$`)

// yamlString quotes valid UTF-8 where necessary. YAML's double-quoted style has all of the escapes that Go uses for it.
func yamlString(s string) string {
	if plainYAML.MatchString(s) && !strings.EqualFold(s, "null") {
		return s
	}
	return strconv.Quote(s)
}

// configHeader returns the start of a new config file. The package's file has the same setting.
func (s *setup) configHeader() string {
	var t configText
	t.line(`# Settings for this server. Restart it after a change.`)
	t.line(`# "ticketing serve --help" lists all settings, and "ticketing config check --config FILE" validates them.`)
	t.set("data", s.cfg.Data)
	return t.String()
}

// configSections returns the settings for the answers.
func (s *setup) configSections() string {
	var t configText
	t.comment("The address that visitors use. Requests for other host names are refused.")
	t.line("public:")
	t.set("  url", s.cfg.PublicURL)
	t.set("hosts", s.cfg.Hosts[0])

	s.writeHTTPSSection(&t)
	s.writeMailSection(&t)
	s.writeBackupSection(&t)
	return t.String()
}

func (s *setup) writeHTTPSSection(t *configText) {
	switch s.https {
	case httpsACME:
		t.comment("The server gets its certificate from Let's Encrypt, and renews it.")
		t.line("acme:")
		t.set("  hosts", s.cfg.ACMEHosts[0])
	case httpsProxy:
		t.comment("Visitors connect to a reverse proxy, which verifies this server with the certificate below.")
		t.set("proxies", s.cfg.Proxies[0])
	case httpsFiles:
		t.comment("The server reloads the certificate when its files change.")
	case httpsSelfSigned:
		t.comment("Without the tls or acme settings, the server generates a self-signed certificate.")
	}

	t.set("http", s.cfg.HTTP)
	t.set("redirect", s.cfg.Redirect)
	if s.cfg.TLSCert != "" {
		t.line("tls:")
		t.set("  cert", s.cfg.TLSCert)
		t.set("  key", s.cfg.TLSKey)
	}
}

func (s *setup) writeMailSection(t *configText) {
	const encoding = "Percent-encode special characters in the user name and the password, such as %40 for @."
	if s.cfg.SMTPURL == "" {
		t.comment("Email is off. To turn it on, fill in and uncomment these lines.", encoding)
		t.line("#smtp:")
		t.line("#  url: smtp://USER:PASSWORD@smtp.example.org:587")
		t.line("#  from: noreply@example.org")
		return
	}

	t.comment("The mail server. " + encoding)
	t.line("smtp:")
	t.set("  url", s.cfg.SMTPURL)
	t.set("  from", s.cfg.SMTPFrom)
	t.set("  ca", s.cfg.SMTPCA)
}

func (s *setup) writeBackupSection(t *configText) {
	switch {
	case s.cfg.BackupTo == "":
		t.comment("Scheduled backups are off. To turn them on, uncomment these lines.")
		t.line("#backup:")
		t.set("#  to", s.target.Backups)
		return
	case s.cfg.BackupRecipient == "":
		t.comment("Scheduled backups. To encrypt them and include the signing keys, add recipient: AGE_PUBLIC_KEY.")
	default:
		t.comment("Scheduled backups. Restoring one requires the private key that belongs to the recipient.")
	}

	t.line("backup:")
	t.set("  to", s.cfg.BackupTo)
	t.set("  every", fmt.Sprintf("%gh", s.cfg.BackupEvery.Hours()))
	t.set("  keep", strconv.Itoa(s.cfg.BackupKeep))
	t.set("  recipient", s.cfg.BackupRecipient)
	if s.cfg.S3Endpoint != "" {
		t.line("s3:")
		t.set("  endpoint", s.cfg.S3Endpoint)
		t.set("  region", s.cfg.S3Region)
		t.set("  access_key", s.cfg.S3AccessKey)
		t.set("  secret_key", s.cfg.S3SecretKey)
	}
}
