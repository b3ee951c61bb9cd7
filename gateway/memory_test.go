package gateway

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"slices"
	"sync"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/images/imaging"
)

// memory is the root's interfaces over maps: what the services promise, without shards, logs or rules. Tests decide
// about items with [memory.judge].
type memory struct {
	mu        sync.Mutex
	users     map[domain.ID]domain.User
	hashes    map[domain.ID]string
	emails    map[string]domain.ID
	sessions  map[domain.ID]domain.Session
	refresh   map[domain.ID][]byte
	proofs    map[proofOf]proofHash
	mailer    edge.Mailer
	moving    *domain.MoveEmail // the change of address that waits, or can be undone
	proved    int               // proofs that were begun
	mails     map[domain.ID]domain.Mail
	posts     map[domain.ID]*domain.Post
	comments  map[domain.ID]*domain.Comment
	order     []domain.ID // posts, as created
	replayed  func(*domain.Replay)
	kept      map[domain.ID]domain.KeptText // by decision
	replies   map[domain.ID][]domain.ID
	tickets   []*domain.Ticket
	decisions []domain.Decision
	seen      map[domain.ID]domain.Item // posts, by the decision about them
	spaces    memorySpaces
	forum     memoryForum
	plugins   []domain.PluginVersion
	steps     []domain.VersionChange // oldest first
	signers   []domain.SignerKey
	lists     map[domain.Digest][]byte // long ones, of rules
	lines     []domain.RuleLog         // nil: one that is made up
	set       domain.RuleSet
	why       string // of its last change
	done      map[domain.CommandID]reply
	version   uint64
	seq       uint64
	unknown   map[domain.ID]bool        // posts that comments has not heard of
	shown     map[domain.ID]domain.Post // posts as query still shows them; with any, it reaches no position
	down      bool                      // users answers Unavailable
	lost      bool                      // nothing has a leader
	asked     int                       // calls of Session and RenewSession
	old       bool                      // moderation runs a program that knows no log of decisions
	silent    bool                      // commands take effect, and nobody hears of it
	timelines map[domain.ID][]domain.TicketEntry
	read      map[domain.ID]time.Time // notices
	hints     []domain.Hint
	wake      chan struct{} // closed by the next change
	watches   int           // that are open
	cluster   domain.ClusterStatus
	letters   []domain.DeadLetter
	backtests memoryBacktests
	webhooks  memoryWebhooks
	models    memoryModels
	recalls   []domain.Recall
	sanctions memorySanctions
	authors   memoryAuthors
	scorer    edge.Scorer
	suggested kept
	programs  memoryPrograms
	site      memorySite
}

type reply struct {
	body uint64
	v    any
}

func newMemory() *memory {
	m := &memory{
		users: map[domain.ID]domain.User{}, hashes: map[domain.ID]string{}, emails: map[string]domain.ID{},
		sessions: map[domain.ID]domain.Session{}, refresh: map[domain.ID][]byte{}, proofs: map[proofOf]proofHash{}, posts: map[domain.ID]*domain.Post{},
		mails:    map[domain.ID]domain.Mail{},
		comments: map[domain.ID]*domain.Comment{}, replies: map[domain.ID][]domain.ID{},
		done: map[domain.CommandID]reply{}, unknown: map[domain.ID]bool{}, version: 1, seen: map[domain.ID]domain.Item{},
		timelines: map[domain.ID][]domain.TicketEntry{}, read: map[domain.ID]time.Time{}, wake: make(chan struct{}),
	}
	m.backtests.m, m.webhooks.m, m.programs.m, m.programs.now = m, m, m, time.Now
	m.spaces.rules = m
	return m
}

func (m *memory) services() edge.Services {
	m.forum.m = m
	profiles := memoryProfiles{m, map[domain.ID]domain.Mutes{}, map[domain.ID]domain.Bookmarks{}}
	pages, images := &memoryPages{m: m}, memoryImages{m, map[domain.ID]domain.ImageUpload{}}
	notifications := &memoryNotifications{m: m, follows: map[domain.ID][]domain.Follow{}}
	return edge.Services{Users: m, Posts: m, Comments: m, Moderation: m, Tickets: m, Plugins: m, Query: m, Mail: m.mailer,
		Pages: pages, PageLinks: pages, Images: images, ImageMatcher: images, ImageDecoder: imaging.NewDecoder(),
		Pictures: images,
		Imports:  &memoryImports{}, ImportUndoer: &memoryImports{}, Jobs: memoryJobs{},
		External: rejectedItems{}, CallerDecisions: rejectedItems{}, Trials: rejectedItems{},
		Sanctions: &m.sanctions, SanctionLists: &m.sanctions,
		SpaceDeletion: &m.spaces, Exports: emptyExports{}, Likes: emptyExports{}, AccountDeleter: m,
		Investigations: &memoryInvestigations{old: &m.old},
		Audit:          fixedAudit{}, Quality: reviewedSamples{}, Tuner: memoryTuner{},
		Learning: newMemoryLearning(), SignUps: &m.authors, AuthorNotes: &m.authors, AuthorLinks: &m.authors,
		AuthorLabels: &m.authors,
		LinkLists:    &m.authors, Notices: anyNotices{}, Totals: anyNotices{},
		TopicCounts: &m.forum, RuleDebugger: memoryDebugger{},
		Forum: &m.forum, ReadMarkers: &m.forum, Factors: memoryFactors{m}, DeviceGrants: memoryDeviceGrants{},
		Deployments: &memoryDeployments{}, Previews: m, Explanations: m, HashLists: &memoryHashLists{},
		Passkeys: memoryPasskeys{m: m}, ThreadState: memoryThreadState{}, SpamTrainer: memoryTrainer{}, Models: &m.models,
		Profiles: profiles, ProfileEdits: profiles, Bios: profiles, Follows: notifications, Notifications: notifications,
		Cluster: m, Backtests: &m.backtests, Scorer: m.scorer, Suggestions: &m.suggested, Spaces: &m.spaces,
		Programs: &m.programs, Apps: &m.programs, RuleEditor: &memoryEditor{m: m}, Site: &m.site, Webhooks: &m.webhooks}
}

// once answers a repeated command as before, and else runs it.
func once[T any](m *memory, meta domain.Meta, do func() (T, error)) (T, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.lost {
		var zero T
		return zero, errLost
	}
	if r, ok := m.done[meta.ID]; ok {
		if r.body != meta.Body {
			var zero T
			return zero, domain.Errorf(domain.Reused, "The key was used for another request.")
		}
		return r.v.(T), nil
	}
	v, err := do()
	if err == nil {
		m.done[meta.ID] = reply{meta.Body, v}
		m.version++
		m.seq++
	}
	if m.silent {
		return v, errLost
	}
	return v, err
}

var errLost = domain.Errorf(domain.Unavailable, "nobody leads")

// reach refuses a question when nothing has a leader, unless an old answer will do. held: mu
func (m *memory) reach(ctx context.Context) error {
	if !m.lost {
		return nil
	}
	if use := domain.StaleAllowed(ctx); use != nil {
		use()
		return nil
	}
	return errLost
}

func (m *memory) position() domain.Position {
	return domain.Position{Service: "posts", Shard: 1, Epoch: 1, Seq: m.seq}
}

func (m *memory) UserID(_ context.Context, email string, at time.Time) (domain.ID, error) {
	return domain.NewID(domain.SlotOf([]byte(email)), at, domain.Hash64([]byte(email))), nil
}

func (m *memory) SignUp(_ context.Context, c domain.SignUp) (domain.User, error) {
	return once(m, c.Meta, func() (domain.User, error) {
		if id, ok := m.emails[c.Email]; ok {
			if c.Existing {
				return m.users[id], nil
			} else if c.Discreet {
				return domain.User{}, nil
			}
			return domain.User{}, domain.Errorf(domain.Conflict, "taken")
		}
		u := domain.User{ID: c.ID, Email: c.Email, Name: c.Name, Roles: c.Roles, CreatedAt: c.At, Verified: c.Verified}
		m.users[u.ID], m.hashes[u.ID], m.emails[u.Email] = u, c.PasswordHash, u.ID
		return u, nil
	})
}

func (m *memory) Credentials(_ context.Context, email string) (domain.Credentials, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	id, ok := m.emails[email]
	if !ok {
		return domain.Credentials{}, edge.NotFound()
	}
	return domain.Credentials{User: m.users[id], PasswordHash: m.hashes[id]}, nil
}

func (m *memory) User(ctx context.Context, id domain.ID) (domain.User, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if err := m.reach(ctx); err != nil {
		return domain.User{}, err
	}
	u, ok := m.users[id]
	if !ok {
		return u, edge.NotFound()
	}
	return u, nil
}

func (m *memory) CreatePost(_ context.Context, c domain.CreatePost) (domain.Created, error) {
	return once(m, c.Meta, func() (domain.Created, error) {
		at := c.At
		if !c.Dated.IsZero() {
			at = c.Dated
		}
		if p, ok := m.posts[c.ID]; ok && c.Import {
			return domain.Created{ID: c.ID, CreatedAt: p.CreatedAt, Status: p.Status, Existed: true}, nil
		} else if ok {
			return domain.Created{}, domain.Errorf(domain.Conflict, "there already")
		}
		p := &domain.Post{ID: c.ID, Author: c.Author, Title: c.Title, Body: c.Body,
			Content: domain.Content{Rev: 1, Moved: 1, Status: domain.Pending, CreatedAt: at, Locale: c.Locale,
				Format: c.Format}}
		if c.Standing != nil {
			p.Keep(c.Standing)
		}
		m.posts[c.ID] = p
		m.order = append(m.order, c.ID)
		return domain.Created{ID: c.ID, CreatedAt: at, Status: domain.Pending, Position: m.position()}, nil
	})
}

func (m *memory) Post(ctx context.Context, id domain.ID) (domain.Post, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if err := m.reach(ctx); err != nil {
		return domain.Post{}, err
	}
	if p := m.posts[id]; p != nil {
		return *p, nil
	}
	return domain.Post{}, edge.NotFound()
}

// may checks a change of an item by somebody.
func may(c *domain.Content, author domain.ID, by domain.Principal, match uint64) error {
	switch {
	case c.Deleted, c.ShownRev == 0 && by.ID != author && !by.Roles.Moderates():
		return edge.NotFound()
	case by.ID != author && !by.Roles.Moderates():
		return domain.Errorf(domain.Forbidden, "Only the author may do this.")
	case !c.Matches(match):
		return domain.Errorf(domain.Precondition, "The item has changed in the meantime.")
	}
	return nil
}

func (m *memory) EditPost(_ context.Context, c domain.EditPost) (domain.PostChange, error) {
	return once(m, c.Meta, func() (domain.PostChange, error) {
		p := m.posts[c.ID]
		if p == nil {
			return domain.PostChange{}, edge.NotFound()
		}
		if err := may(&p.Content, p.Author.ID, c.By, c.IfMatch); err != nil {
			return domain.PostChange{}, err
		}
		if p.ShownRev == p.Rev {
			p.ShownTitle, p.ShownBody = p.Title, p.Body
		}
		p.Title, p.Body = c.Title, c.Body
		p.Edit(c.At)
		return domain.PostChange{Post: *p, Position: m.position()}, nil
	})
}

func (m *memory) DeletePost(_ context.Context, c domain.DeleteItem) (domain.PostChange, error) {
	return once(m, c.Meta, func() (domain.PostChange, error) {
		p := m.posts[c.ID]
		if p == nil {
			return domain.PostChange{}, edge.NotFound()
		}
		if err := may(&p.Content, p.Author.ID, c.By, c.IfMatch); err != nil {
			return domain.PostChange{}, err
		}
		if p.Author.ID != c.By.ID {
			p.Remove(c.Reason, c.At)
			return domain.PostChange{Post: *p, Position: m.position(), Removal: domain.NewRemoval(&c, p.Author.ID, p.Rev, c.At)}, nil
		}
		p.Deleted, p.Moved = true, p.Moved+1
		return domain.PostChange{Post: *p, Position: m.position()}, nil
	})
}

func (m *memory) CreateComment(_ context.Context, c domain.CreateComment) (domain.Created, error) {
	return once(m, c.Meta, func() (domain.Created, error) {
		p := m.posts[c.Post]
		if p == nil || !c.OpenTo(p.Ref()) || m.unknown[c.Post] && c.Known == nil {
			return domain.Created{}, edge.NotFound()
		}
		at := c.At
		if !c.Dated.IsZero() {
			at = c.Dated
		}
		if old := m.comments[c.ID]; old != nil && c.Import {
			return domain.Created{ID: c.ID, CreatedAt: old.CreatedAt, Status: old.Status, Existed: true}, nil
		}
		n := &domain.Comment{ID: c.ID, Post: c.Post, Parent: c.Parent, Author: c.Author, Text: c.Text,
			Content: domain.Content{Rev: 1, Moved: 1, Status: domain.Pending, CreatedAt: at, Locale: c.Locale,
				Format: c.Format}}
		if c.Standing != nil {
			n.Keep(c.Standing)
		}
		m.comments[c.ID] = n
		m.replies[c.Post] = append(m.replies[c.Post], c.ID)
		return domain.Created{ID: c.ID, CreatedAt: at, Status: domain.Pending, Position: m.position()}, nil
	})
}

func (m *memory) EditComment(_ context.Context, c domain.EditComment) (domain.CommentChange, error) {
	return once(m, c.Meta, func() (domain.CommentChange, error) {
		x := m.comments[c.ID]
		if x == nil {
			return domain.CommentChange{}, edge.NotFound()
		}
		if err := may(&x.Content, x.Author.ID, c.By, c.IfMatch); err != nil {
			return domain.CommentChange{}, err
		}
		if x.ShownRev == x.Rev {
			x.ShownText = x.Text
		}
		x.Text = c.Text
		x.Edit(c.At)
		return domain.CommentChange{Comment: *x, Position: m.position()}, nil
	})
}

func (m *memory) DeleteComment(_ context.Context, c domain.DeleteItem) (domain.CommentChange, error) {
	return once(m, c.Meta, func() (domain.CommentChange, error) {
		x := m.comments[c.ID]
		if x == nil {
			return domain.CommentChange{}, edge.NotFound()
		}
		if err := may(&x.Content, x.Author.ID, c.By, c.IfMatch); err != nil {
			return domain.CommentChange{}, err
		}
		if x.Author.ID != c.By.ID {
			x.Remove(c.Reason, c.At)
			return domain.CommentChange{Comment: *x, Position: m.position(), Removal: domain.NewRemoval(&c, x.Author.ID, x.Rev, c.At)}, nil
		}
		x.Deleted, x.Moved = true, x.Moved+1
		return domain.CommentChange{Comment: *x, Position: m.position()}, nil
	})
}

func (m *memory) Comment(ctx context.Context, id domain.ID) (domain.Comment, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if err := m.reach(ctx); err != nil {
		return domain.Comment{}, err
	}
	if c := m.comments[id]; c != nil {
		return *c, nil
	}
	return domain.Comment{}, edge.NotFound()
}

// judge is moderation deciding about the latest revision of an item.
func (m *memory) judge(id domain.ID, s domain.Status, reason string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.version++
	d := domain.Decision{ID: domain.NewID(id.Slot(), time.UnixMilli(0), m.version), Subject: id, Status: s, Reason: reason, At: time.UnixMilli(0).UTC()}
	apply := func(c *domain.Content) {
		d.Rev = c.Rev
		c.Status, c.Reason, c.Moved, c.ReviewedAt = s, reason, c.Moved+1, c.Reviewed(s, time.UnixMilli(0).UTC())
		if s == domain.Approved {
			c.ShownRev = c.Rev
		}
	}
	if p := m.posts[id]; p != nil {
		d.Kind, d.Author, m.seen[d.ID] = domain.KindPost, p.Author.ID, domain.Item{Title: p.Title, Text: p.Body}
		apply(&p.Content)
	} else if c := m.comments[id]; c != nil {
		d.Kind, d.Author = domain.KindComment, c.Author.ID
		apply(&c.Content)
	}
	m.decisions = append(m.decisions, d)
}

func (m *memory) Decisions(_ context.Context, author, subject domain.ID) (out []domain.Decision, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, d := range m.decisions {
		if d.Author == author && d.Subject == subject {
			out = append(out, d)
		}
	}
	return out, nil
}

func (m *memory) DecisionLog(_ context.Context, f domain.DecisionFilter, p domain.Page) (out domain.DecisionPage, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.old {
		return out, domain.Errorf(domain.Unavailable, "This node does not know the operation.")
	}
	after := p.After != ""
	for _, d := range slices.Backward(m.decisions) {
		if after {
			after = d.ID.String() != p.After
			continue
		}
		if f.Status != 0 && d.Status != f.Status || f.Rule != "" || !f.Before.IsZero() && !d.At.Before(f.Before) {
			continue
		}
		if len(out.Decisions) == p.Limit {
			out.Next = out.Decisions[p.Limit-1].ID.String()
			break
		}
		out.Decisions = append(out.Decisions, d)
	}
	return out, nil
}

// keyring has one key, and the one before.
type keyring struct {
	kid  string
	keys map[string]ed25519.PrivateKey
}

func newKeyring() *keyring {
	k := &keyring{kid: "k2", keys: map[string]ed25519.PrivateKey{}}
	for _, kid := range []string{"k1", "k2"} {
		k.keys[kid] = ed25519.NewKeyFromSeed(bytes.Repeat([]byte(kid), ed25519.SeedSize/2))
	}
	return k
}

func (k *keyring) Signing() (string, ed25519.PrivateKey) { return k.kid, k.keys[k.kid] }

func (k *keyring) Verifying(kid string) (ed25519.PublicKey, bool) {
	key, ok := k.keys[kid]
	if !ok {
		return nil, false
	}
	return key.Public().(ed25519.PublicKey), true
}

func (k *keyring) Secret() []byte { return bytes.Repeat([]byte{7}, 32) }

func (k *keyring) Published() []edge.PublicKey {
	return []edge.PublicKey{{Kid: "k2", Key: k.keys["k2"].Public().(ed25519.PublicKey)}, {Kid: "k1", Key: k.keys["k1"].Public().(ed25519.PublicKey)}}
}

func (k *keyring) Rotate(context.Context, domain.Principal, domain.Meta) (string, error) {
	k.kid = "k1"
	return k.kid, nil
}
