package gateway

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// memory has in-memory fakes of the services that the request pipeline needs. Tests use them to inject failures and
// to inspect the gateway. Features are tested on a real server, in test/server.
//
// Each fake embeds its interface, and implements only the methods that these tests reach. A test that needs another
// service puts a small stub into Services before it calls [newSiteOf].
type memory struct {
	edge.Services

	mu sync.Mutex

	// Injected failures.
	down        bool                      // the users service and the cluster status return Unavailable
	leaderless  bool                      // no shard has a leader
	dropReplies bool                      // commands take effect, but return Unavailable
	unknown     map[domain.ID]bool        // posts that have not reached the comments service or the read model
	stalePosts  map[domain.ID]domain.Post // the read model's outdated posts; if there are any, waits for it fail
	stalled     chan struct{}             // if set, Judge waits until it is closed

	// Commands.
	results map[domain.CommandID]commandResult
	version uint64
	seq     uint64

	// Accounts.
	users          map[domain.ID]domain.User
	hashes         map[domain.ID]string
	emails         map[string]domain.ID
	sessions       map[domain.ID]domain.Session
	refresh        map[domain.ID][]byte
	proofs         map[proofKey]proofHash
	mails          map[domain.ID]domain.Mail
	keys           []domain.APIKey
	proofsStarted  int
	sessionLookups int // calls of Session and RenewSession

	// Content and its moderation.
	posts       map[domain.ID]*domain.Post
	comments    map[domain.ID]*domain.Comment
	order       []domain.ID               // posts, oldest first
	replies     map[domain.ID][]domain.ID // comments, by post
	tickets     []*domain.Ticket
	decisions   []domain.Decision
	judged      atomic.Int64 // external items
	forum       memoryForum
	suggestions suggestionStore

	// Event streams.
	hints   []domain.Hint
	wake    chan struct{} // closed by the next hint
	watches int           // currently open

	// The cluster.
	cluster     domain.ClusterStatus
	deadLetters []domain.DeadLetter
	now         func() time.Time
}

type commandResult struct {
	requestHash uint64
	value       any
}

func newMemory() *memory {
	m := &memory{
		unknown:  map[domain.ID]bool{},
		results:  map[domain.CommandID]commandResult{},
		version:  1,
		users:    map[domain.ID]domain.User{},
		hashes:   map[domain.ID]string{},
		emails:   map[string]domain.ID{},
		sessions: map[domain.ID]domain.Session{},
		refresh:  map[domain.ID][]byte{},
		proofs:   map[proofKey]proofHash{},
		mails:    map[domain.ID]domain.Mail{},
		posts:    map[domain.ID]*domain.Post{},
		comments: map[domain.ID]*domain.Comment{},
		replies:  map[domain.ID][]domain.ID{},
		wake:     make(chan struct{}),
		now:      time.Now,
	}

	m.forum.m = m
	m.Services = edge.Services{
		Users:       memoryUsers{memory: m},
		Posts:       memoryPosts{memory: m},
		Comments:    memoryComments{memory: m},
		Moderation:  memoryModeration{memory: m},
		Tickets:     memoryTickets{memory: m},
		Query:       memoryQuery{memory: m},
		Programs:    memoryKeys{memory: m},
		Cluster:     memoryCluster{memory: m},
		Replication: memoryCluster{memory: m},
		Forum:       &m.forum,
		Spaces:      &memorySpaces{},
		Site:        &memorySite{},
		Plugins:     noRules{},
	}
	return m
}

// once runs a command with mu held. A retry gets the first result.
func once[T any](m *memory, meta domain.Meta, do func() (T, error)) (T, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.leaderless {
		var zero T
		return zero, errNoLeader
	}
	if r, ok := m.results[meta.ID]; ok {
		if r.requestHash != meta.Body {
			var zero T
			return zero, domain.Errorf(domain.Reused, "The key was used for another request.")
		}
		return r.value.(T), nil
	}
	v, err := do()
	if err == nil {
		m.results[meta.ID] = commandResult{meta.Body, v}
		m.version++
		m.seq++
	}
	if m.dropReplies {
		return v, errNoLeader
	}
	return v, err
}

var errNoLeader = domain.Errorf(domain.Unavailable, "no leader")

// checkLeader fails a query while there is no leader, unless the caller accepts stale data. held: mu
func (m *memory) checkLeader(ctx context.Context) error {
	if !m.leaderless {
		return nil
	}
	if use := domain.StaleAllowed(ctx); use != nil {
		use()
		return nil
	}
	return errNoLeader
}

func (m *memory) position() domain.Position {
	return domain.Position{Service: "posts", Shard: 1, Epoch: 1, Seq: m.seq}
}
