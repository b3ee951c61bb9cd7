package users

import (
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/runtime/wire"
)

func TestUserInReply(t *testing.T) {
	at := time.UnixMilli(1_700_000_000_000)
	user := domain.User{ID: domain.NewID(1, at, 1), Email: "ann@example.org", Name: "Ann", CreatedAt: at}
	session := domain.UserSession{
		Session: domain.Session{ID: domain.NewID(1, at, 2), User: user.ID, StartedAt: at, SeenAt: at},
		User:    user,
	}

	for _, reply := range []any{
		user,
		session,
		signUpReply{User: user},
		sessionReply{UserSession: session},
		restoredAccount{User: user, Outcome: domain.RestoreUpdated},
		domain.Refreshed{UserSession: session},
		domain.Refreshed{UserSession: session, Reused: true},
		domain.EmailChanged{User: user, Before: "old@example.org"},
		domain.PasskeyChanged{User: user},
		domain.PictureChange{User: user},
	} {
		if got := userInReply(wire.Marshal(reply)); got.ID != user.ID {
			t.Errorf("%T has the account %v, want %v", reply, got.ID, user.ID)
		}
	}

	for _, reply := range []any{
		struct{}{},
		domain.User{ID: user.ID, Name: domain.RemovedName, Removed: true},
		signUpReply{Previous: []domain.ID{user.ID}},
		claimReply{Previous: []domain.ID{user.ID}},
		handleClaim{User: user.ID},
		domain.EmailSettings{Language: "de"},
	} {
		if got := userInReply(wire.Marshal(reply)); !got.ID.IsZero() {
			t.Errorf("%T has the account %v, want none", reply, got.ID)
		}
	}
}
