package edge

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"log/slog"

	"ticketing/domain"
)

// Audit writes an event that somebody who guards the site wants to know. No secret goes in, and no e-mail address of
// somebody who did not prove that it is theirs: that one is named by [LogNames]. The user is who it is about.
func (g *Edge) Audit(c *Call, level slog.Level, event string, user domain.ID, attrs ...slog.Attr) {
	all := make([]slog.Attr, 0, 4+len(attrs))
	all = append(all, slog.String("event", event))
	if !user.IsZero() {
		all = append(all, slog.String("user", user.String()))
	}
	all = append(all, attrs...)
	if c != nil {
		all = append(all, slog.String("address", g.addressOf(c)), slog.String("request", RequestID(c.RequestCtx)))
	}
	g.Log.LogAttrs(context.Background(), level, "security", slog.Attr{Key: "security", Value: slog.GroupValue(all...)})
}

// auditRefusal writes that somebody may not do what they asked for, and who if that is known.
func (g *Edge) auditRefusal(c *Call, why domain.Code) {
	var user domain.ID
	if c.Who != nil {
		user = c.Who.User
	}
	g.Audit(c, slog.LevelInfo, "access refused", user, slog.String("method", c.Route.Method), slog.String("route", c.Route.Pattern), slog.String("why", string(why)))
}

// SessionAttr names a session in an event of Audit.
func SessionAttr(id domain.ID) slog.Attr { return slog.String("session", id.String()) }

// LogNames names e-mail addresses in the log: the same address has the same name, from which nobody without the cluster's
// secret finds the address.
type LogNames struct{ key []byte }

func newLogNames(secret []byte) *LogNames { return &LogNames{Derive(secret, "ticketing log 1")} }

// Of returns the name of a normalized address.
func (n *LogNames) Of(email string) string {
	mac := hmac.New(sha256.New, n.key)
	mac.Write([]byte(email))
	return hex.EncodeToString(mac.Sum(nil)[:8])
}

// Derive makes a key for one purpose from the cluster's secret.
func Derive(secret []byte, purpose string) []byte {
	mac := hmac.New(sha256.New, secret)
	mac.Write([]byte(purpose))
	return mac.Sum(nil)
}
