package edge

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"log/slog"

	"ticketing/domain"
)

// Audit writes an event about user to the security log. attrs must not contain secrets. An email address whose owner
// has not confirmed it must be pseudonymized with [LogNames].
func (g *Edge) Audit(c *Call, level slog.Level, event string, user domain.ID, attrs ...slog.Attr) {
	all := make([]slog.Attr, 0, 4+len(attrs))
	all = append(all, slog.String("event", event))
	if !user.IsZero() {
		all = append(all, slog.String("user", user.String()))
	}
	all = append(all, attrs...)
	if c != nil && c.Route.Pattern != "" { // see [Edge.InBackground]
		all = append(all, slog.String("address", g.addressOf(c)), slog.String("request", RequestID(c.RequestCtx)))
	}
	g.Log.LogAttrs(context.Background(), level, "security", slog.Attr{Key: "security", Value: slog.GroupValue(all...)})
}

// auditRefusal logs a Forbidden response, with the caller if known.
func (g *Edge) auditRefusal(c *Call, why domain.Code) {
	var user domain.ID
	if c.Caller != nil {
		user = c.Caller.User
	}
	g.Audit(c, slog.LevelInfo, "access refused", user, slog.String("method", c.Route.Method), slog.String("route", c.Route.Pattern), slog.String("why", string(why)))
}

// SessionAttr returns the attribute that identifies a session in [Edge.Audit].
func SessionAttr(id domain.ID) slog.Attr { return slog.String("session", id.String()) }

// LogNames pseudonymizes email addresses for the log with a keyed hash. An address always gets the same pseudonym,
// which cannot be reversed without the cluster's secret.
type LogNames struct{ key []byte }

func newLogNames(secret []byte) *LogNames { return &LogNames{Derive(secret, "ticketing log 1")} }

// Of returns the pseudonym of a normalized email address.
func (n *LogNames) Of(email string) string {
	mac := hmac.New(sha256.New, n.key)
	mac.Write([]byte(email))
	return hex.EncodeToString(mac.Sum(nil)[:8])
}

// Derive derives a key for one purpose from the cluster's secret.
func Derive(secret []byte, purpose string) []byte {
	mac := hmac.New(sha256.New, secret)
	mac.Write([]byte(purpose))
	return mac.Sum(nil)
}
