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

// Handlers answer requests, in JSON and as pages. Which request a handler answers stands in the routes of package
// gateway.
type Handlers struct {
	*web.Web
	account *account.Handlers
	secret  []byte
}

// New returns the handlers.
func New(w *web.Web, account *account.Handlers) *Handlers {
	return &Handlers{w, account, edge.Derive(w.Keys.Secret(), "ticketing api key 1")}
}

// keyText makes the text of a key. It follows from the command, so that a repeated request gets the same text again
// although it is stored nowhere.
func (g *Handlers) keyText(m domain.Meta) string {
	mac := hmac.New(sha256.New, g.secret)
	mac.Write(m.ID[:])
	return domain.NewKeyText(mac.Sum(nil))
}
