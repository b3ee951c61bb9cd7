package node

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"ticketing/config"
	"ticketing/domain"
	"ticketing/test/testutil/mailtest"
)

func TestSMTPCA(t *testing.T) {
	relay, other := mailtest.New(t, mailtest.STARTTLS), mailtest.New(t, mailtest.STARTTLS)
	for content, want := range map[string]string{string(relay.CA): "", string(other.CA): "certificate",
		"text": "smtp.ca"} {
		cfg := config.Config{SMTPURL: "smtp://" + relay.Addr, SMTPFrom: "noreply@example.org",
			SMTPCA: filepath.Join(t.TempDir(), "ca.pem")}
		if err := os.WriteFile(cfg.SMTPCA, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		m, err := newMailer(cfg, nil)
		if err == nil {
			message := domain.EmailMessage{To: "ann@example.org", Subject: "s", Text: "t"}
			err = m.SendMessage(t.Context(), message, func() error { return nil })
		}
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %q", err, want)
		}
	}
}
