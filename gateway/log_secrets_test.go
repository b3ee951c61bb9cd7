package gateway

import (
	"context"
	"strings"
	"testing"

	"ticketing/domain"
)

// anyWebhook accepts a webhook without storing or calling it.
type anyWebhook struct{ domain.WebhookService }

func (anyWebhook) SetWebhook(_ context.Context, c domain.SetWebhook) (domain.Webhook, error) {
	return domain.Webhook{ID: c.ID, URL: *c.URL}, nil
}

func TestSecretsInURLsReachNoLog(t *testing.T) {
	t.Parallel()
	n := newNode(t)
	n.Webhooks = anyWebhook{n.Webhooks}
	s := newSiteOf(t, n)
	op := s.signedIn("op", domain.RoleOperator)

	op.do("POST", "/api/webhooks", `{"url":"https://hooks.example.org/services/SECRET?key=SECRET"}`).want(201)
	s.anonymous().do("GET", "/appeals/SECRET", "")
	s.anonymous().do("GET", "/legal-notices/SECRET", "")

	log := s.logs.String()
	if strings.Contains(log, "SECRET") || !strings.Contains(log, "hooks.example.org") {
		t.Errorf("want hosts but no secrets in the log:\n%s", log)
	}
}
