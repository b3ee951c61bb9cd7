package node

import (
	"slices"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
)

// Moderator actions on accounts are authorized by role and logged, and suspensions expire.
func TestPeopleService(t *testing.T) {
	n := open(t, vfs.NewMem(), &later{})
	b := &bench{T: t, users: n.users, at: time.Now().UTC().Truncate(time.Millisecond)}
	ann := b.signUp("ann@example.org", "h", domain.RoleUser)
	mod := b.signUp("mod@example.org", "h", domain.RoleUser|domain.RoleModerator)
	op := b.signUp("op@example.org", "h", domain.RoleUser|domain.RoleOperator)
	by := func(u domain.User) domain.Principal {
		return domain.Principal{ID: u.ID, Name: u.Name, Roles: u.Roles}
	}
	suspend := func(who, whom domain.User, until time.Time, why string) (domain.User, error) {
		return n.users.Suspend(t.Context(), domain.Suspend{Meta: b.meta(), By: by(who), User: whom.ID,
			Until: until, Reason: why})
	}
	until := b.at.Add(time.Hour)
	for _, tc := range []struct {
		who, whom domain.User
		until     time.Time
		why       string
		want      domain.Kind
	}{
		{ann, mod, until, "x", domain.Forbidden}, {mod, op, until, "x", domain.Forbidden}, {op, op, until,
			"x", domain.Forbidden},
		{mod, ann, b.at.Add(-time.Hour), "x", domain.Invalid}, {mod, ann, until, " ", domain.Invalid}, {mod,
			ann, until, "Insults.", domain.OK},
		{op, mod, until, "x", domain.OK},
	} {
		if _, err := suspend(tc.who, tc.whom, tc.until, tc.why); domain.KindOf(err) != tc.want {
			t.Errorf("%s suspends %s: %v", tc.who.Email, tc.whom.Email, err)
		}
	}
	u, err := n.users.User(t.Context(), ann.ID)
	if b.must(err); !u.Suspension.Active(b.at) || u.Suspension.Active(until) || u.Suspension.Reason != "Insults." {
		t.Errorf("%+v", u.Suspension)
	}
	_, err = n.users.WishName(t.Context(), domain.WishName{Meta: b.meta(), User: ann.ID,
		Wish: domain.NameWish{Name: "Queen"}})
	b.must(err)
	u, err = n.users.GiveName(t.Context(), domain.GiveName{Meta: b.meta(), By: by(mod), User: ann.ID, Name: "Queen"})
	if b.must(err); u.Name != "Queen" || u.Wish.Name != "" {
		t.Errorf("%+v", u)
	}
	// A reset link from an operator sets the password, but does not verify the email address.
	_, err = n.users.StartHandover(t.Context(), domain.StartHandover{Meta: b.meta(), By: by(op), User: ann.ID,
		Token: hashOf("t")})
	b.must(err)
	reset := domain.ResetPassword{Meta: b.meta(), User: ann.ID, Token: hashOf("t"), PasswordHash: "new"}
	if u, err = n.users.ResetPassword(t.Context(), reset); err != nil || u.Verified {
		t.Errorf("%+v, %v", u, err)
	}
	if reset.Meta = b.meta(); domain.KindOf(second(n.users.ResetPassword(t.Context(), reset))) != domain.Invalid {
		t.Error("the link works twice")
	}
	log, err := n.users.AccountLog(t.Context(), ann.ID)
	var acts []string
	for _, e := range log {
		acts = append(acts, e.Act)
	}
	if want := []string{domain.ActHandover, domain.ActNamed, domain.ActSuspended}; err != nil ||
		!slices.Equal(acts, want) || log[2].By.ID != mod.ID {
		t.Errorf("%+v, %v", log, err)
	}
}

// An account stays marked as renamed from when a moderator resets its name until a moderator approves another.
func TestNameThatWasTakenAway(t *testing.T) {
	n := open(t, vfs.NewMem(), &later{})
	b := &bench{T: t, users: n.users, at: time.Now().UTC().Truncate(time.Millisecond)}
	ann := b.signUp("ann@example.org", "h", domain.RoleUser)
	plain := domain.PlainName(ann.ID)
	for _, step := range []struct {
		wish, given string
		want        bool
	}{{"Queen", "Queen", false}, {"", plain, true}, {"Queen", plain, true}, {"Ann", "Ann", false}} {
		if step.wish != "" {
			b.must(second(n.users.WishName(t.Context(), domain.WishName{Meta: b.meta(), User: ann.ID,
				Wish: domain.NameWish{Name: step.wish}})))
		}
		u, err := n.users.GiveName(t.Context(), domain.GiveName{Meta: b.meta(), User: ann.ID, Name: step.given,
			By: domain.Principal{Roles: domain.RoleModerator}})
		if b.must(err); u.Renamed != step.want {
			t.Errorf("%+v: %+v", step, u)
		}
	}
}

func second[T any](_ T, err error) error { return err }

// An email address can change across slots. The old address stays reserved while the change can be undone.
func TestAddressMoves(t *testing.T) {
	n := open(t, vfs.NewMem(), &later{})
	b := &bench{T: t, users: n.users, at: time.Now().UTC().Truncate(time.Millisecond)}
	ann, bob := b.signUp("ann@example.org", "h", domain.RoleUser), b.signUp("bob@example.org", "h",
		domain.RoleUser)
	_, err := n.users.StartProof(t.Context(), domain.StartProof{Meta: b.meta(), User: ann.ID,
		Kind: domain.ProveVerify, Token: hashOf("v")})
	b.must(err)
	_, err = n.users.VerifyEmail(t.Context(), domain.VerifyEmail{Meta: b.meta(), User: ann.ID, Token: hashOf("v")})
	b.must(err)
	move := func(u domain.User, email, token string) (domain.EmailChanged, error) {
		_, err := n.users.MoveEmail(t.Context(), domain.MoveEmail{Meta: b.meta(), User: u.ID,
			PasswordHash: "h", Email: email, Token: hashOf(token)})
		b.must(err)
		return n.users.ChangeEmail(t.Context(), domain.ChangeEmail{Meta: b.meta(), User: u.ID,
			Token: hashOf(token), Undo: hashOf("undo " + token)})
	}
	lives := func(email string, want domain.ID) {
		t.Helper()
		if c, err := n.users.Credentials(t.Context(), email); c.User.ID != want ||
			want.IsZero() != (domain.KindOf(err) == domain.NotFound) {
			t.Errorf("%s leads to %v, %v", email, c.User.ID, err)
		}
	}
	_, err = move(ann, "bob@example.org", "1")
	b.kind(err, domain.Conflict)
	r, err := move(ann, "ann@example.net", "2")
	if b.must(err); r.Before != "ann@example.org" || !r.Proved || r.User.Email != "ann@example.net" {
		t.Errorf("%+v", r)
	}
	lives("ann@example.net", ann.ID)
	lives("ann@example.org", domain.ID{})
	_, err = move(bob, "ann@example.org", "3")
	b.kind(err, domain.Conflict) // Ann can still undo her change
	signUp := func(email string) error {
		id, err := n.users.UserID(t.Context(), email, b.at)
		b.must(err)
		return second(n.users.SignUp(t.Context(), domain.SignUp{Meta: b.meta(), ID: id, Email: email,
			Name: "X", PasswordHash: "h"}))
	}
	b.kind(signUp("ann@example.org"), domain.Conflict)
	b.kind(signUp("ann@example.net"), domain.Conflict)

	s := b.session(ann)
	r, err = n.users.RestoreEmail(t.Context(), domain.RestoreEmail{Meta: b.meta(), User: ann.ID,
		Token: hashOf("undo 2"), PasswordHash: "new"})
	if b.must(err); r.User.Email != "ann@example.org" {
		t.Errorf("%+v", r)
	}
	b.kind(second(n.users.Session(t.Context(), ann.ID, s.ID)), domain.Unauthorized)
	lives("ann@example.org", ann.ID)
	lives("ann@example.net", domain.ID{})
	b.must(signUp("ann@example.net")) // it is free again
	_, err = move(bob, "bob@example.net", "4")
	b.must(err)
	b.must(second(n.users.RemoveUser(t.Context(), domain.RemoveUser{Meta: b.meta(), User: bob.ID,
		PasswordHash: "h"})))
	b.must(signUp("bob@example.net"))
	b.at = b.at.Add(domain.UndoLife + time.Second)
	b.must(signUp("bob@example.org"))
}

// Cleanup deletes expired data: previous email addresses, unused links and sessions.
func TestOldAddressesAreForgotten(t *testing.T) {
	const mark = "sesame"
	clock := &later{}
	n := open(t, vfs.NewMem(), clock)
	b := &bench{T: t, users: n.users, at: clock.now().UTC().Truncate(time.Millisecond)}
	move := func(u domain.User, email string) {
		b.must(second(n.users.MoveEmail(t.Context(), domain.MoveEmail{Meta: b.meta(), User: u.ID,
			PasswordHash: "h", Email: email, Token: hashOf(email)})))
	}
	change := func(u domain.User, email string) {
		move(u, email)
		b.must(second(n.users.ChangeEmail(t.Context(), domain.ChangeEmail{Meta: b.meta(), User: u.ID,
			Token: hashOf(email), Undo: hashOf("undo")})))
	}
	ann, bob := b.signUp(mark+"@example.org", "h", domain.RoleUser), b.signUp("bob."+mark+"@example.org", "h",
		domain.RoleUser)
	change(ann, "ann@example.org")
	move(ann, "ann."+mark+"@example.org") // the link is never opened
	b.must(second(n.users.StartSession(t.Context(), domain.StartSession{Meta: b.meta(), User: ann.ID,
		ID: domain.NewID(ann.ID.Slot(), b.at, 1), Agent: mark})))
	left := func() int {
		for _, g := range n.replicas() {
			g.actor.Tidy()
		}
		return len(holding(t, n.store.State("users"), mark))
	}
	change(bob, "bob@example.org")
	b.must(second(n.users.RemoveUser(t.Context(), domain.RemoveUser{Meta: b.meta(), User: bob.ID,
		PasswordHash: "h"})))
	again := b.signUp("bob."+mark+"@example.org", "h", domain.RoleUser) // released immediately
	b.must(second(n.users.RemoveUser(t.Context(), domain.RemoveUser{Meta: b.meta(), User: again.ID,
		PasswordHash: "h"})))
	clock.by.Add(int64(domain.UndoLife - time.Hour))
	eventually(t, "what can be taken back is all that is left", func() bool { return left() == 2 })
	clock.by.Add(int64(3 * time.Hour))
	eventually(t, "the old address is forgotten", func() bool { return left() == 0 })
	lives, err := n.users.Credentials(t.Context(), "ann@example.org")
	if b.must(err); lives.User.ID != ann.ID {
		t.Errorf("%+v", lives.User)
	}
}
