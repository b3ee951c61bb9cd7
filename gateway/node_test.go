package gateway

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/test/testutil/cleanup"
)

// Node is what these tests use of a node.Node.
type Node interface {
	Health
	Services() Services
	WaitIdle(ctx context.Context) error
	Close(ctx context.Context) error
}

// OpenNode opens a real node, which has one operator and holds [heldText]. TestMain sets it from an external test file,
// because package node imports this package.
var OpenNode func(now func() time.Time) (Node, error)

// StartTime is the time on a new node's clock.
var StartTime = time.Date(2026, 11, 23, 12, 0, 0, 0, time.UTC)

// heldText is held for review by the rule links.
const heldText = "There is more about it at bit.ly/abc"

// asOperator is the caller of commands that tests send directly to a service.
var asOperator = domain.Principal{ID: domain.ID{15: 1}, Roles: domain.RoleOperator}

// A testNode is a real node whose own gateway serves nothing. The gateways that tests put in front of it receive no
// revocations, so a test decides whether they hear of one.
type testNode struct {
	// Services are given to new gateways. A test can wrap one before it calls [newSiteOf].
	edge.Services
	faults

	real  edge.Services // without any wrapper
	node  Node
	clock *clock
}

func openTestNode() (*testNode, error) {
	n := &testNode{clock: &clock{t: StartTime}}
	var err error
	if n.node, err = OpenNode(n.clock.now); err != nil {
		return nil, err
	}

	n.real = n.node.Services()
	n.Services = n.wrap(n.real)
	return n, nil
}

// newNode opens a node that ends with the test.
func newNode(t testing.TB) *testNode {
	t.Helper()
	n, err := openTestNode()
	if err != nil {
		t.Fatal(err)
	}
	cleanup.Add(t, func() {
		if err := n.node.Close(context.Background()); err != nil {
			t.Error(err)
		}
	})
	return n
}

// shared is opened on first use.
var shared struct {
	once sync.Once
	node *testNode
	err  error
}

// sharedNode returns a view of the one node for all tests that store nothing. It has its own wrappers and clock.
func sharedNode(t testing.TB) *testNode {
	t.Helper()
	shared.once.Do(func() { shared.node, shared.err = openTestNode() })
	if shared.err != nil {
		t.Fatal(shared.err)
	}

	n := &testNode{real: shared.node.real, node: shared.node.node, clock: &clock{t: StartTime}}
	n.Services = n.wrap(n.real)
	return n
}

// CloseSharedNode closes the node of [sharedNode], if a test has opened it.
func CloseSharedNode() error {
	if shared.node == nil {
		return nil
	}
	return shared.node.node.Close(context.Background())
}

// waitIdle waits until earlier writes have reached every service and the read model.
func (n *testNode) waitIdle(t testing.TB) {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
	defer cancel()
	if err := n.node.WaitIdle(ctx); err != nil {
		t.Fatal(err)
	}
}

func (n *testNode) meta() domain.Meta {
	at := n.clock.now()
	return domain.Meta{ID: domain.NewCommandID(at, edge.Entropy()), At: at}
}

// signUp creates an account without a password, and starts a session.
func (n *testNode) signUp(t testing.TB, name string, roles domain.Roles) domain.UserSession {
	t.Helper()
	ctx := context.Background()
	email := must(NormalizeEmail(name + "@example.org"))
	u := must(n.real.Users.SignUp(ctx, domain.SignUp{
		Meta:  n.meta(),
		ID:    must(n.real.Users.UserID(ctx, email, n.clock.now())),
		Email: email,
		Name:  name,
		Roles: roles | domain.RoleUser,
	}))
	us := must(n.real.Users.StartSession(ctx, domain.StartSession{
		Meta: n.meta(),
		User: u.ID,
		ID:   domain.NewID(u.ID.Slot(), n.clock.now(), edge.Entropy()),
	}))
	n.waitIdle(t)
	return us
}

// endSessions ends a user's sessions without telling a gateway.
func (n *testNode) endSessions(user domain.ID) {
	must(0, n.real.Users.EndSession(context.Background(), domain.EndSession{Meta: n.meta(), User: user}))
}

// setRoles changes a user's roles without telling a gateway.
func (n *testNode) setRoles(user domain.ID, roles domain.Roles) {
	must(n.real.Users.SetRoles(context.Background(),
		domain.SetRoles{Meta: n.meta(), By: asOperator, User: user, Roles: roles}))
}

// posts returns the first posts of the feed, as a moderator sees it.
func (n *testNode) posts() []domain.FeedPost {
	return must(n.real.Query.Feed(context.Background(), domain.Viewer{Moderates: true}, domain.Page{Limit: 100})).Posts
}

func (n *testNode) tickets(f domain.TicketFilter) []domain.Ticket {
	return must(n.real.Query.Tickets(context.Background(), f, domain.Page{Limit: 100})).Tickets
}

// newAccounts counts the accounts other than the first operator's.
func (n *testNode) newAccounts() int {
	found := must(n.real.Query.People(context.Background(), domain.PeopleFilter{}, domain.Page{Limit: 100}))
	return len(found.People) - 1
}

func (n *testNode) queuedEmails() []domain.Mail {
	return must(n.real.Users.Mails(context.Background(), n.clock.now().AddDate(1, 0, 0)))
}

// review decides the open ticket of a held post or comment.
func (s *site) review(item domain.ID, outcome, note string) {
	s.t.Helper()
	for _, ticket := range s.node.tickets(domain.TicketFilter{State: domain.TicketOpen}) {
		if ticket.Subject != item {
			continue
		}
		must(s.node.real.Tickets.DecideTicket(s.t.Context(), domain.DecideTicket{
			Meta:    s.node.meta(),
			By:      asOperator,
			ID:      ticket.ID,
			Outcome: outcome,
			Note:    note,
			IfMatch: domain.AnyMatch,
		}))
		s.node.waitIdle(s.t)
		return
	}
	s.t.Fatalf("%s is not held", item)
}

// nodeState is the health of a node, with the parts that tests set.
type nodeState struct {
	edge.Health
	behind            atomic.Bool
	missesRevocations atomic.Bool
	oldFormat         atomic.Bool // as during a rolling upgrade
}

func (n *nodeState) Behind() bool           { return n.behind.Load() }
func (n *nodeState) HearsOf(domain.ID) bool { return !n.missesRevocations.Load() }

func (n *nodeState) Format() int {
	if n.oldFormat.Load() {
		return domain.FloorFormat
	}
	return n.Health.Format()
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}
