package node

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/node/credentials"
	"ticketing/test/testutil/cleanup"
)

// later is a clock that tests can advance.
type later struct{ by atomic.Int64 }

func (l *later) now() time.Time { return time.Now().Add(time.Duration(l.by.Load())) }

// open starts a node in memory.
func open(t *testing.T, fs vfs.FS, clock *later) *Node {
	t.Helper()
	copyTemplate(t, fs, 1)
	opts := quietOptions(t, fs)
	opts.Now = clock.now
	n, err := Open(t.Context(), smallConfig(1), opts)
	if err != nil {
		t.Fatal(err)
	}
	cleanup.Add(t, func() {
		if err := n.Close(context.Background()); err != nil {
			t.Error(err)
		}
	})
	return n
}

// bench wraps a node's user service with test helpers.
type bench struct {
	*testing.T
	users domain.UserService
	at    time.Time
	ids   uint64
}

func (b *bench) meta() domain.Meta {
	b.ids++
	return domain.Meta{ID: domain.NewCommandID(b.at, b.ids), At: b.at}
}

func (b *bench) signUp(email, hash string, roles domain.Roles) domain.User {
	b.Helper()
	id, err := b.users.UserID(b.Context(), email, b.at)
	b.must(err)
	u, err := b.users.SignUp(b.Context(), domain.SignUp{Meta: b.meta(), ID: id, Email: email, Name: "Ann", PasswordHash: hash, Roles: roles})
	b.must(err)
	return u
}

func (b *bench) start(u domain.User, hash string, refresh []byte) (domain.Session, error) {
	us, err := b.users.StartSession(b.Context(), domain.StartSession{Meta: b.meta(), User: u.ID, PasswordHash: hash,
		ID: domain.NewID(u.ID.Slot(), b.at, b.ids), Agent: "test", Address: "::1", Refresh: refresh})
	return us.Session, err
}

func (b *bench) session(u domain.User) domain.Session {
	b.Helper()
	s, err := b.start(u, "", nil)
	b.must(err)
	return s
}

func (b *bench) must(err error) {
	b.Helper()
	if err != nil {
		b.Fatal(err)
	}
}

func (b *bench) kind(err error, want domain.Kind) {
	b.Helper()
	if got := domain.KindOf(err); got != want {
		b.Fatalf("%v (%v), want %v", got, err, want)
	}
}

// alive fails the test unless the user has exactly these active sessions.
func (b *bench) alive(u domain.User, want ...domain.Session) {
	b.Helper()
	got, err := b.users.Sessions(b.Context(), u.ID)
	b.must(err)
	if len(got) != len(want) {
		b.Fatalf("%d sessions live, want %d", len(got), len(want))
	}
	for _, w := range want {
		_, err := b.users.Session(b.Context(), u.ID, w.ID)
		b.must(err)
	}
}

func hashOf(text string) []byte { h := sha256.Sum256([]byte(text)); return h[:] }

func TestSessions(t *testing.T) {
	n := open(t, vfs.NewMem(), &later{})
	b := &bench{T: t, users: n.users, at: time.Now().UTC().Truncate(time.Millisecond)}
	ann, bob := b.signUp("ann@example.org", "h", domain.RoleUser), b.signUp("bob@example.org", "h", domain.RoleUser)
	first, second, third := b.session(ann), b.session(ann), b.session(ann)
	his := b.session(bob)
	if first.Agent != "test" || first.Address != "::1" || !first.ProvenAt.Equal(b.at) {
		t.Errorf("%+v", first)
	}
	end := func(u domain.User, session, except domain.ID) {
		t.Helper()
		b.must(n.users.EndSession(t.Context(), domain.EndSession{Meta: b.meta(), User: u.ID, Session: session, Except: except}))
	}
	end(bob, first.ID, domain.ID{}) // another user's session
	b.alive(ann, first, second, third)
	end(ann, second.ID, domain.ID{})
	end(ann, second.ID, domain.ID{}) // idempotent
	b.alive(ann, first, third)
	end(ann, domain.ID{}, third.ID)
	b.alive(ann, third)
	end(ann, domain.ID{}, domain.ID{})
	b.alive(ann)
	b.alive(bob, his)
	// Exceeding the session limit evicts the least recently used session.
	oldest := b.session(ann)
	b.at = b.at.Add(time.Second)
	for range domain.MaxSessions {
		b.session(ann)
	}
	_, err := n.users.Session(t.Context(), ann.ID, oldest.ID)
	b.kind(err, domain.Unauthorized)
	if all, _ := n.users.Sessions(t.Context(), ann.ID); len(all) != domain.MaxSessions {
		t.Errorf("%d sessions", len(all))
	}
}

// A job that signs in on every run evicts its own sessions, but not those of the browser or the phone.
func TestSessionsEndByKind(t *testing.T) {
	n := open(t, vfs.NewMem(), &later{})
	b := &bench{T: t, users: n.users, at: time.Now().UTC().Truncate(time.Millisecond)}
	ann := b.signUp("ann@example.org", "h", domain.RoleUser)
	browser := b.session(ann)
	enter := func(agent string) domain.Session {
		t.Helper()
		us, err := b.users.StartSession(t.Context(), domain.StartSession{Meta: b.meta(), User: ann.ID, ID: domain.NewID(ann.ID.Slot(), b.at, b.ids),
			Agent: agent, Refresh: hashOf("1"), Idle: time.Hour * 24 * 90})
		b.must(err)
		return us.Session
	}
	phone := enter("phone")
	b.at = b.at.Add(domain.SessionIdle - time.Second)
	want := []domain.Session{browser, phone}
	for i := range domain.MaxSessions + 3 {
		if s := enter("job"); i >= 4 {
			want = append(want, s)
		}
	}
	b.alive(ann, want...)
	all, err := n.users.Sessions(t.Context(), ann.ID)
	b.must(err)
	if all[1].Alive(phone.SeenAt.Add(phone.Idle)) || !all[1].Alive(phone.SeenAt.Add(phone.Idle-1)) {
		t.Errorf("the phone's session lives for another time than %v", phone.Idle)
	}
}

func TestRefreshTokens(t *testing.T) {
	n := open(t, vfs.NewMem(), &later{})
	b := &bench{T: t, users: n.users, at: time.Now().UTC().Truncate(time.Millisecond)}
	ann := b.signUp("ann@example.org", "h", domain.RoleUser)
	s, err := b.start(ann, "h", hashOf("1"))
	b.must(err)
	refresh := func(m domain.Meta, old, next string) (domain.Refreshed, error) {
		return n.users.RefreshSession(t.Context(), domain.RefreshSession{Meta: m, User: ann.ID, Session: s.ID, Old: hashOf(old), New: hashOf(next)})
	}
	lost := b.meta()
	r, err := refresh(lost, "1", "2")
	b.must(err)
	if again, err := refresh(lost, "1", "2"); err != nil || again.Session.Refreshes != r.Session.Refreshes || again.Reused || r.Session.Refreshes != 2 {
		t.Errorf("the same command: %+v, %v", again, err)
	}
	if r, err = refresh(b.meta(), "2", "3"); err != nil || r.Reused || r.Session.Refreshes != 3 {
		t.Errorf("%+v, %v", r, err)
	}
	if r, err = refresh(b.meta(), "1", "2"); err != nil || !r.Reused {
		t.Errorf("an old token: %+v, %v", r, err)
	}
	_, err = refresh(b.meta(), "3", "4")
	b.kind(err, domain.Unauthorized)
	b.alive(ann)

	s = b.session(ann) // without a refresh token
	_, err = refresh(b.meta(), "", "1")
	b.kind(err, domain.Unauthorized)
	b.alive(ann, s)

	// Two concurrent refreshes with one token get the same response. A later reuse revokes the session.
	s, err = b.start(ann, "h", hashOf("1"))
	b.must(err)
	var wg sync.WaitGroup
	var good, reused atomic.Int32
	metas := []domain.Meta{b.meta(), b.meta()}
	for _, m := range metas {
		wg.Go(func() {
			if r, err := refresh(m, "1", "2"); err == nil && !r.Reused {
				good.Add(1)
			} else if err == nil {
				reused.Add(1)
			}
		})
	}
	wg.Wait()
	if good.Load() != 2 || reused.Load() != 0 {
		t.Errorf("%d good, %d reused", good.Load(), reused.Load())
	}
	b.at = b.at.Add(domain.RefreshAgain + time.Second)
	if r, err = refresh(b.meta(), "1", "2"); err != nil || !r.Reused {
		t.Errorf("late: %+v, %v", r, err)
	}
}

func TestPasswords(t *testing.T) {
	n := open(t, vfs.NewMem(), &later{})
	b := &bench{T: t, users: n.users, at: time.Now().UTC().Truncate(time.Millisecond)}
	ann := b.signUp("ann@example.org", "old", domain.RoleUser)
	b.session(ann)
	set := func(old, next string) (domain.UserSession, error) {
		start := domain.StartSession{User: ann.ID, ID: domain.NewID(ann.ID.Slot(), b.at, b.ids+1000)}
		return n.users.SetPassword(t.Context(), domain.SetPassword{Meta: b.meta(), User: ann.ID, Old: old, New: next, Session: start})
	}
	_, err := set("wrong", "new")
	b.kind(err, domain.Unauthorized)
	us, err := set("old", "new")
	b.must(err)
	b.alive(ann, us.Session)
	_, err = b.start(ann, "old", nil) // verified before the password change, but arrives after it
	b.kind(err, domain.Unauthorized)
	_, err = b.start(ann, "new", nil)
	b.must(err)

	proof := func(k domain.ProofKind, token string) error {
		_, err := n.users.StartProof(t.Context(), domain.StartProof{Meta: b.meta(), User: ann.ID, Kind: k, Token: hashOf(token)})
		return err
	}
	reset := func(token string) error {
		_, err := n.users.ResetPassword(t.Context(), domain.ResetPassword{Meta: b.meta(), User: ann.ID, Token: hashOf(token), PasswordHash: "reset"})
		return err
	}
	verify := func(token string) error {
		_, err := n.users.VerifyEmail(t.Context(), domain.VerifyEmail{Meta: b.meta(), User: ann.ID, Token: hashOf(token)})
		return err
	}
	b.kind(reset(""), domain.Invalid)
	b.must(proof(domain.ProveReset, "a"))
	b.must(proof(domain.ProveVerify, "v"))
	b.kind(reset("v"), domain.Invalid) // a token for another purpose
	b.at = b.at.Add(domain.ResetLife)
	b.kind(reset("a"), domain.Invalid) // expired
	b.must(proof(domain.ProveReset, "b"))
	b.must(proof(domain.ProveReset, "c"))
	b.kind(reset("b"), domain.Invalid) // replaced
	b.at = b.at.Add(domain.ResetLife - time.Millisecond)
	b.must(reset("c"))
	b.kind(reset("c"), domain.Invalid)
	b.alive(ann)
	if known, err := n.users.Credentials(t.Context(), ann.Email); err != nil || known.PasswordHash != "reset" || !known.User.Verified {
		t.Errorf("%+v, %v", known, err)
	}
	b.kind(verify("v"), domain.Invalid) // the reset has verified the address
	b.kind(proof(domain.ProveVerify, "w"), domain.Conflict)
}

func TestRemovedAndDisabled(t *testing.T) {
	n := open(t, vfs.NewMem(), &later{})
	b := &bench{T: t, users: n.users, at: time.Now().UTC().Truncate(time.Millisecond)}
	ann := b.signUp("ann@example.org", "h", domain.RoleUser)
	op := b.signUp("op@example.org", "h", domain.RoleUser|domain.RoleOperator)
	by := domain.Principal{ID: op.ID, Roles: op.Roles}
	disable := func(by domain.Principal, id domain.ID, disabled bool) error {
		_, err := n.users.SetDisabled(t.Context(), domain.SetDisabled{Meta: b.meta(), By: by, User: id, Disabled: disabled})
		return err
	}
	remove := func(u domain.User, hash string) error {
		_, err := n.users.RemoveUser(t.Context(), domain.RemoveUser{Meta: b.meta(), User: u.ID, PasswordHash: hash})
		return err
	}
	b.session(ann)
	b.kind(disable(domain.Principal{ID: ann.ID, Roles: ann.Roles}, op.ID, true), domain.Forbidden)
	b.kind(disable(by, op.ID, true), domain.Conflict)
	b.must(disable(by, ann.ID, true))
	b.alive(ann)
	_, err := b.start(ann, "h", nil)
	b.kind(err, domain.Unauthorized)
	_, err = n.users.SetName(t.Context(), domain.SetName{Meta: b.meta(), User: ann.ID, Name: "x"})
	b.kind(err, domain.Unauthorized)
	_, err = n.users.StartProof(t.Context(), domain.StartProof{Meta: b.meta(), User: ann.ID, Kind: domain.ProveReset, Token: hashOf("a")})
	b.kind(err, domain.Forbidden)
	b.must(disable(by, ann.ID, false))

	s := b.session(ann)
	b.kind(remove(ann, "wrong"), domain.Unauthorized)
	b.kind(remove(op, "h"), domain.Conflict)
	b.alive(ann, s)
	b.must(remove(ann, "h"))
	b.alive(ann)
	if u, err := n.users.User(t.Context(), ann.ID); err != nil || u.Name != domain.RemovedName || u.Email != "" || !u.Removed {
		t.Errorf("%+v, %v", u, err)
	}
	b.kind(disable(by, ann.ID, false), domain.Conflict)
	again := b.signUp("ann@example.org", "h2", domain.RoleUser)
	if again.ID == ann.ID {
		t.Error("the new account is the old one")
	}

	// A discreet sign-up with an address that is in use has no effect, and returns no error.
	id, err := n.users.UserID(t.Context(), again.Email, b.at)
	b.must(err)
	u, err := n.users.SignUp(t.Context(), domain.SignUp{Meta: b.meta(), ID: id, Email: again.Email, Name: "Eve", PasswordHash: "h3", Discreet: true})
	if known, _ := n.users.Credentials(t.Context(), again.Email); err != nil || !u.ID.IsZero() || known.PasswordHash != "h2" || known.User.Name != "Ann" {
		t.Errorf("%+v, %v, %+v", u, err, known)
	}
}

// A signing key is published before its first use, and accepted for as long as its tokens can be valid.
func TestKeyRotation(t *testing.T) {
	clock, fs := &later{}, vfs.NewMem()
	n := open(t, fs, clock)
	rotate := func(roles domain.Roles) (string, error) {
		return n.keys.Rotate(t.Context(), domain.Principal{Roles: roles}, domain.Meta{At: clock.now().UTC().Truncate(time.Millisecond)})
	}
	if _, err := rotate(domain.RoleModerator); domain.KindOf(err) != domain.Forbidden {
		t.Errorf("%v", err)
	}
	first, _ := n.keys.Signing()
	public, _ := n.keys.Verifying(first)
	second, err := rotate(domain.RoleOperator)
	if err != nil {
		t.Fatal(err)
	}
	verifies := func(kid string, want bool) {
		t.Helper()
		if _, ok := n.keys.Verifying(kid); ok != want {
			t.Errorf("%s verifies: %v", kid, ok)
		}
	}
	signs := func(want string) {
		t.Helper()
		if kid, _ := n.keys.Signing(); kid != want {
			t.Errorf("%s signs, want %s", kid, want)
		}
	}
	signs(first)
	verifies(second, true)
	third, err := rotate(domain.RoleOperator) // before the second key is in use
	if err != nil {
		t.Fatal(err)
	}
	signs(first)
	clock.by.Add(int64(credentials.RotationDelay))
	signs(third)
	for _, kid := range []string{first, second, third} {
		verifies(kid, true)
	}
	if got, _ := n.keys.Verifying(first); !got.Equal(public) {
		t.Error("the first key has changed")
	}
	if all := n.keys.Published(); len(all) != 3 || all[0].Kid != third {
		t.Errorf("%v", all)
	}
	if err := n.Close(t.Context()); err != nil {
		t.Fatal(err)
	}
	n = open(t, fs, clock)
	signs(third)
	verifies(first, true)
	clock.by.Add(int64(domain.SessionIdle + time.Hour))
	verifies(first, false)
	verifies(third, true)
	if all := n.keys.Published(); len(all) != 1 {
		t.Errorf("%v", all)
	}
	if _, err := rotate(domain.RoleOperator); err != nil {
		t.Fatal(err)
	}
	var k control.Keys
	if k, err = n.control.Keys(t.Context()); err != nil || len(k.Past) != 1 || k.Past[0].Kid != third {
		t.Errorf("%v, %v", k.Past, err) // the first two keys were deleted
	}
}

// The setup link creates exactly one operator in a cluster's lifetime, even under concurrent use.
func TestSetup(t *testing.T) {
	fs := vfs.NewMem()
	n := open(t, fs, &later{})
	link := n.SetupLink(t.Context(), "http://127.0.0.1:1")
	token := n.setup.printable()
	if link != "http://127.0.0.1:1/setup?token="+token || len(token) < 43 {
		t.Fatalf("%s", link)
	}
	claim := func(token string, i int) error {
		email := fmt.Sprintf("op%d@example.org", i)
		id, err := n.users.UserID(t.Context(), email, time.Now())
		if err != nil {
			return err
		}
		_, err = n.setup.Claim(t.Context(), token, domain.SignUp{ID: id, Email: email, Name: "Op", PasswordHash: "h", Roles: domain.RoleOperator})
		return err
	}
	for _, bad := range []string{"", "x", token + "x"} {
		if err := claim(bad, 0); domain.KindOf(err) != domain.Forbidden || n.setup.Open(bad) {
			t.Errorf("%q: %v", bad, err)
		}
	}
	var wg sync.WaitGroup
	var made atomic.Int32
	for i := range 20 {
		wg.Go(func() {
			if err := claim(token, i); err == nil {
				made.Add(1)
			} else if domain.KindOf(err) != domain.Forbidden {
				t.Error(err)
			}
		})
	}
	wg.Wait()
	if made.Load() != 1 || n.SetupLink(t.Context(), "http://x") != "" || n.setup.Open(token) || n.setup.Open("") {
		t.Errorf("%d operators were made", made.Load())
	}
	if err := n.Close(t.Context()); err != nil {
		t.Fatal(err)
	}
	if n = open(t, fs, &later{}); n.SetupLink(t.Context(), "http://x") != "" {
		t.Error("a second life has a link again")
	}
}

// The first operator's configured address may already have an account. If that is an operator, it was created just
// before a crash. Any other account gains no role, and the setup link remains valid.
func TestOperatorsAddressIsTaken(t *testing.T) {
	for roles, want := range map[domain.Roles]bool{domain.RoleUser: true, domain.RoleOperator: false} {
		fs := vfs.NewMem()
		cfg := smallConfig(1)
		n := openShards(t, fs, 1)
		before, err := n.CreateUser(t.Context(), "op@example.org", "Ann", "correct-horse-battery", roles)
		if err != nil {
			t.Fatal(err)
		}
		closeNode(t, n)
		cfg.OperatorEmail, cfg.OperatorPassword = "Op@example.org", "another-horse-battery"
		var log bytes.Buffer
		opts := quietOptions(t, fs)
		opts.Log = slog.New(slog.NewTextHandler(&log, &slog.HandlerOptions{Level: slog.LevelError}))
		if n, err = Open(t.Context(), cfg, opts); err != nil {
			t.Fatal(err)
		}
		after, err := n.users.Credentials(t.Context(), before.Email)
		if err != nil || after.User.Roles != before.Roles {
			t.Errorf("%v: now %v, %v", before.Roles, after.User.Roles, err)
		}
		if link := n.SetupLink(t.Context(), "http://x"); (link != "") != want {
			t.Errorf("%v: the link is %q", before.Roles, link)
		}
		closeNode(t, n)
		if told := strings.Contains(log.String(), "operator.email"); told != want {
			t.Errorf("%v: the log says %q", before.Roles, &log)
		}
	}
}
