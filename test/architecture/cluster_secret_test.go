package architecture

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// usesClusterSecret lists the files whose use of the cluster's secret is known to be safe across a restore, or is named
// by the restore command and in docs/operations/backup.md.
var usesClusterSecret = []string{
	"gateway/account/emails.go", "gateway/account/factor_codes.go", "gateway/account/handlers.go",
	"gateway/account/identity_signin.go", "gateway/account/invitations.go", "gateway/account/notice_emails.go",
	"gateway/account/passkey_signin.go", "gateway/account/signin.go", "gateway/account/sso_assertion.go",
	"gateway/account/totp_pages.go", "gateway/account/widget_authorize.go", "gateway/account/widget_token.go",
	"gateway/audit/api.go", "gateway/edge/challenge.go", "gateway/edge/durable_key.go", "gateway/edge/edge.go",
	"gateway/edge/preserved_form.go", "gateway/edge/request_identity.go",
	"gateway/gateway.go", "gateway/integrations/handlers.go", "gateway/legalnotices/send.go",
	"gateway/legalnotices/status.go", "gateway/moderation/appeal.go", "gateway/moderation/verdict.go",
	"gateway/notifications/unsubscribe.go", "gateway/sso/flow.go", "gateway/sso/handlers.go",
	"gateway/web/statement.go", "gateway/webhooks/chat.go", "gateway/webhooks/webhooks.go", "node/models.go",
	"node/webhooks.go", "gateway/account/guest_email.go", "gateway/notifications/guests.go",
	"gateway/notifications/guest_unsubscribe.go", "gateway/sso/recheck.go",
}

func TestUsesOfTheClusterSecretAreCheckedAgainstRestores(t *testing.T) {
	use := regexp.MustCompile(`\b(k|[kK]eys)\.Secret\(\)`)
	root := os.DirFS("../..")
	for _, dir := range []string{"gateway", "node"} {
		err := fs.WalkDir(root, dir, func(name string, _ fs.DirEntry, err error) error {
			if err != nil || filepath.Ext(name) != ".go" || strings.HasSuffix(name, "_test.go") ||
				slices.Contains(usesClusterSecret, name) {
				return err
			}

			source, err := fs.ReadFile(root, name)
			if use.Match(source) {
				t.Errorf("%s uses the cluster's secret, which a restore may replace: use a domain.DurableKey, or "+
					"document what ends and add the file to usesClusterSecret", name)
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}
