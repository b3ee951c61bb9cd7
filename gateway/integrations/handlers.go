// Package integrations handles the management of API keys and of single sign-on apps.
package integrations

import (
	"crypto/hmac"
	"crypto/sha256"

	"ticketing/domain"
	"ticketing/gateway/account"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// Handlers serves this package's API endpoints and pages. Its routes are declared in routes.go.
type Handlers struct {
	*web.Web
	account *account.Handlers
	secret  []byte
}

// New returns the handlers.
func New(w *web.Web, account *account.Handlers) *Handlers {
	return &Handlers{w, account, edge.Derive(w.Keys.Secret(), "ticketing api key 1")}
}

// keyText derives an API key's secret from the command ID, so that a retried request gets the same secret although it
// is never stored.
func (g *Handlers) keyText(m domain.Meta) string {
	mac := hmac.New(sha256.New, g.secret)
	mac.Write(m.ID[:])
	return domain.NewKeyText(mac.Sum(nil))
}
