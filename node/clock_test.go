package node

import (
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/node/rollout"
)

const clockErrorSize = 365 * 24 * time.Hour

// clockBench is a standalone node with one member and a movable clock.
type clockBench struct {
	bench
	fs    vfs.FS
	clock later
	node  *Node
	user  domain.User
}

func newClockBench(t *testing.T) *clockBench {
	b := &clockBench{bench: bench{T: t}, fs: vfs.NewMem()}
	copyTemplate(t, b.fs, 1)
	b.open()
	t.Cleanup(func() { closeNode(t, b.node) })
	b.user = b.signUp("ann@example.org", "hash", domain.RoleUser)
	return b
}

func (b *clockBench) open() {
	opts := quietOptions(b.T, b.fs)
	opts.Now = b.clock.now
	n, err := Open(b.Context(), smallConfig(1), opts)
	b.must(err)
	b.node = n
	b.users = n.users
	b.move(0)
}

// move moves the clock, and waits for the shards' periodic work.
func (b *clockBench) move(d time.Duration) {
	b.clock.by.Add(int64(d))
	b.at = b.clock.now().UTC().Truncate(time.Millisecond)
	for _, g := range b.node.replicas() {
		g.actor.Tidy()
		b.must(g.actor.Thaw(b.Context(), "none"))
	}
}

func (b *clockBench) invite(lifetime time.Duration) {
	meta := b.meta()
	invitation := domain.Invitation{ID: domain.NewID(0, b.at, b.ids), ExpiresAt: b.at.Add(lifetime), MaxUses: 1}
	b.must(second(b.node.users.ChangeInvitation(b.Context(), domain.ChangeInvitation{Meta: meta, Invitation: invitation})))
}

func (b *clockBench) wantInvitations(want int) {
	b.Helper()
	if all, err := b.node.users.Invitations(b.Context()); len(all) != want || err != nil {
		b.Fatalf("%d invitations are valid, want %d: %v", len(all), want, err)
	}
}

func healthCheck(t *testing.T, n *Node, name string) domain.HealthCheck {
	checks := n.health.CheckHealth(t.Context()).Checks
	return checks[slices.IndexFunc(checks, func(c domain.HealthCheck) bool { return c.Name == name })]
}

func (b *clockBench) wantCheck(want domain.HealthState) {
	b.Helper()
	if got := healthCheck(b.T, b.node, domain.CheckClock); got.State != want {
		b.Fatalf("got %+v, want %s", got, want)
	}
}

func (b *clockBench) backUp() {
	b.Helper()
	backup, err := b.node.backups.begin(b.Context(), "")
	b.must(err)
	backup.Close()
}

func TestStartWithClockAheadDoesNoLastingHarm(t *testing.T) {
	t.Parallel()
	b := newClockBench(t)
	before := b.session(b.user)
	b.invite(48 * time.Hour)

	closeNode(t, b.node)
	b.clock.by.Add(int64(clockErrorSize))
	b.open()
	b.backUp()
	during := b.session(b.user)
	b.move(-clockErrorSize)
	b.wantCheck(domain.HealthFailing)
	b.backUp()

	after := b.session(b.user)
	b.invite(48 * time.Hour)
	b.move(2 * time.Hour)
	b.alive(b.user, before, after, during)
	b.wantInvitations(2)

	b.move(23 * time.Hour)
	b.wantCheck(domain.HealthOK)
}

func TestClockBehindDoesNoLastingHarm(t *testing.T) {
	t.Parallel()
	b := newClockBench(t)
	session := b.session(b.user)
	b.invite(48 * time.Hour)

	b.move(-clockErrorSize)
	b.move(2 * time.Hour)
	b.wantCheck(domain.HealthFailing)

	b.move(clockErrorSize)
	b.wantCheck(domain.HealthOK)
	b.alive(b.user, session)
	b.wantInvitations(1)
}

func TestClockBehindForDaysEndsNothingEarly(t *testing.T) {
	t.Parallel()
	b := newClockBench(t)
	session := b.session(b.user)
	b.invite(7 * 24 * time.Hour)

	b.move(-clockErrorSize)
	for range 6 {
		b.move(8 * time.Hour)
		renewal := domain.RenewSession{Meta: b.meta(), User: b.user.ID, Session: session.ID}
		b.must(second(b.users.RenewSession(t.Context(), renewal)))
	}

	b.move(clockErrorSize)
	b.move(2 * time.Hour)
	b.alive(b.user, session)
	b.wantInvitations(1)
	b.move(5 * 24 * time.Hour)
	b.wantInvitations(0)
}

func TestClockSetBackRevivesNothing(t *testing.T) {
	t.Parallel()
	b := newClockBench(t)
	b.session(b.user)
	b.invite(domain.SessionIdle)
	key := domain.APIKey{ID: domain.NewID(0, b.at, 1), Name: "bot", ExpiresAt: b.at.Add(domain.SessionIdle)}
	b.must(second(b.node.control.CreateKey(t.Context(), domain.CreateKey{Meta: b.meta(), By: rollout.System, Key: key})))

	b.move(domain.SessionIdle - time.Minute)
	b.move(2 * time.Minute) // before the next cleanup
	b.move(-3 * time.Hour)

	b.alive(b.user)
	b.wantInvitations(0)
	if keys, err := b.node.control.APIKeys(t.Context()); err != nil || !keys[0].Over(b.at) {
		t.Errorf("the API key is valid again: %+v, %v", keys, err)
	}
}

func TestRestartWithClockSetBackRevivesNothing(t *testing.T) {
	t.Parallel()
	b := newClockBench(t)
	b.invite(10 * time.Minute)
	key := domain.APIKey{ID: domain.NewID(0, b.at, 1), Name: "bot", ExpiresAt: b.at.Add(10 * time.Minute)}
	b.must(second(b.node.control.CreateKey(t.Context(), domain.CreateKey{Meta: b.meta(), By: rollout.System, Key: key})))

	b.clock.by.Add(int64(20 * time.Minute)) // without a write
	closeNode(t, b.node)
	b.clock.by.Store(0)
	b.open()

	b.wantInvitations(0)
	if keys, err := b.node.control.APIKeys(t.Context()); err != nil || !keys[0].Over(b.at) {
		t.Errorf("the API key is valid again: %+v, %v", keys, err)
	}
}

func TestUsedJWTStaysUsedAfterClockSetBack(t *testing.T) {
	t.Parallel()
	b := newClockBench(t)
	user := domain.NewID(0, b.at, 1)
	redeem := func(jti string) error {
		return second(b.node.users.EnterByApp(t.Context(), domain.EnterByApp{
			Meta:      b.meta(),
			ID:        user,
			Foreign:   domain.ForeignUser(user, "bob"),
			Name:      "Bob",
			Assertion: []byte(jti),
			Until:     b.at.Add(5 * time.Minute),
		}))
	}
	b.must(redeem("first"))
	b.must(redeem("second"))

	b.move(48 * time.Hour)
	b.move(-48 * time.Hour)
	for _, jti := range []string{"first", "second"} {
		if err := redeem(jti); err == nil || !strings.Contains(err.Error(), "already been used") {
			t.Errorf("the %s JWT was not refused as used: %v", jti, err)
		}
	}

	for i := range 128 { // fills the archive, which must not grow any further
		b.must(redeem(strconv.Itoa(i)))
	}
	b.move(48 * time.Hour)
	b.must(redeem("first"))
}

func TestFutureDatedRecordsDoNotWaitForTheirDate(t *testing.T) {
	t.Parallel()
	b := newClockBench(t)
	spend := func(holder uint64) domain.Spent {
		use := domain.Spend{Key: "emails", Limit: 1, Until: b.at.Add(24 * time.Hour), Holder: holder}
		spent, err := b.node.users.Spend(t.Context(), use)
		b.must(err)
		return spent
	}

	b.move(clockErrorSize)
	b.session(b.user)
	b.invite(48 * time.Hour)
	spend(1)
	mail := domain.Mail{ID: domain.NewID(0, b.at, 1), Next: b.at.Add(time.Minute), Until: b.at.Add(time.Hour), Change: 1}
	b.must(b.node.users.KeepMail(t.Context(), domain.KeepMail{Meta: b.meta(), Mail: mail}))

	b.move(-clockErrorSize)
	if spend(2) != domain.SpentNow || spend(3) != domain.SpendRefused {
		t.Error("the quota did not begin a new period")
	}
	queued, err := b.node.users.Mails(t.Context(), mail.Until)
	b.must(err)
	if len(queued) > 0 && queued[0].Next.Equal(mail.Next) {
		t.Error("the email waits for a year")
	}

	b.move(47 * time.Hour)
	b.alive(b.user)
	b.wantInvitations(1)
	b.move(2 * time.Hour)
	b.wantInvitations(0)
}
