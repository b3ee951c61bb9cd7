package edge

import (
	"context"
	"crypto/ed25519"
	"crypto/tls"
	"errors"
	"io"
	"net/netip"
	"time"

	"go.opentelemetry.io/otel/trace"

	"ticketing/domain"
)

// Backups makes backups of the whole cluster.
type Backups interface {
	// BeginBackup takes a snapshot of every shard. recipient is an optional age public key to which the cluster's keys
	// are encrypted; a malformed key is Invalid. The error is Unavailable if a shard is unreachable or another backup
	// is starting. The caller must close the backup.
	BeginBackup(ctx context.Context, recipient string) (Backup, error)
}

// Backup is a set of shard snapshots that is ready to be written.
type Backup interface {
	// WriteTar writes the backup as a tar archive. After an error, the archive has no end marker.
	WriteTar(w io.Writer) error
	// Context is canceled when the node stops. Shutdown waits until the backup is closed.
	Context() context.Context
	Close()
}

// Cluster is the operator's interface to cluster status and membership.
type Cluster interface {
	// ClusterStatus returns the state of all nodes and shards. If the cluster's leader is unreachable, it returns this
	// node's local view, with a fault that says so.
	ClusterStatus(ctx context.Context) (domain.ClusterStatus, error)
	// SetMember changes a node's desired state: drain it, reactivate it, let it leave, or remove it if it is dead. It
	// fails with Conflict, NotFound or Forbidden.
	SetMember(ctx context.Context, c domain.SetMember) error
	// RaiseFormat raises the cluster format to the newest one that all members support, and returns it. It fails with
	// Conflict or Forbidden.
	RaiseFormat(ctx context.Context, c domain.RaiseFormat) (int, error)
	// DeadLetters returns the events that services failed to process, oldest first.
	DeadLetters(ctx context.Context, limit int) ([]domain.DeadLetter, error)
	// Redeliver delivers a dead letter again. It fails with Conflict if processing still fails, or with NotFound or
	// Forbidden.
	Redeliver(ctx context.Context, c domain.Redeliver) error

	// VerifyShard starts a comparison, or reports on the one that q.ID names. It returns within seconds, so the caller
	// repeats it with the result's ID, on any node, while the state is [VerificationRunning]. An unknown shard is NotFound.
	VerifyShard(ctx context.Context, q domain.VerifyShard) (domain.ShardVerification, error)

	// RaiseReplication fails with Invalid unless the number is 1, 3 or 5, with Forbidden unless an operator asks, and
	// with Conflict if the number is below the current one.
	RaiseReplication(ctx context.Context, c domain.RaiseReplication) error
}

// Suggestions stores the scores that Perspective API clients suggest for texts.
type Suggestions interface {
	Suggest(ctx context.Context, c domain.Suggest) error
	// Suggestions lists suggestions oldest first, starting after the given ID, or at the beginning if it is zero.
	Suggestions(ctx context.Context, after domain.ID, limit int) ([]domain.Suggestion, error)
	// ForgetSuggestions deletes all suggestions. It is Forbidden for non-operators.
	ForgetSuggestions(ctx context.Context, c domain.ForgetSuggestions) error
}

// Locator finds personal information in a text, with a configuration of the built-in rule personal-info.
type Locator interface {
	// Locate returns the start and end of each finding in bytes, or nothing if the rule fails. It stores nothing.
	Locate(config []byte, text string) [][2]int
}

// Scorer runs the rule that serves the Perspective API.
type Scorer interface {
	// Languages returns the supported languages, such as "en". It is Unavailable if the rule has no active version.
	Languages() ([]string, error)
	// Score evaluates each text independently and stores nothing. It is Limited if there are too many concurrent
	// requests.
	Score(ctx context.Context, language string, texts []string) ([]domain.RuleOutcome, error)
}

// ModelEstimator applies the conditions of model endpoints to past content.
type ModelEstimator interface {
	// PastCalls returns the times at which the last of the endpoints would have been called, if content went to the
	// first one that selects it. The result is complete back to from, which is later than since if there is more
	// history than one call reads, or than the context's deadline allows.
	PastCalls(ctx context.Context, endpoints []domain.ModelEndpoint,
		since time.Time) (calls []time.Time, from time.Time, err error)
}

// Keys provides the cluster's secrets, which are the same on every node. Its methods are on the hot path and must be
// safe for concurrent use.
type Keys interface {
	// Signing returns the newest signing key and its key ID.
	Signing() (kid string, key ed25519.PrivateKey)
	// Verifying returns the public key with the given ID, if it is still accepted. It must be a local lookup without
	// I/O.
	Verifying(kid string) (ed25519.PublicKey, bool)
	// Published returns all accepted public keys, newest first.
	Published() []PublicKey
	// Rotate creates a signing key and returns its ID. Older keys are accepted until the tokens that they signed have
	// expired. Rotate is Forbidden for non-operators.
	Rotate(ctx context.Context, by domain.Principal, m domain.Meta) (kid string, err error)
	// Secret returns the 32-byte master secret from which other keys, such as the cursor key, are derived. A restore
	// may replace it. RestoredKey keeps the durable keys in that case.
	Secret() []byte

	// RestoredKey returns nil if the key is derived from the cluster's own secret.
	RestoredKey(name domain.DurableKey) []byte
}

// Health reports this node's readiness and replication state.
type Health interface {
	// Ready reports whether the node can serve requests. /readyz shows detail as JSON, so it must not contain secrets.
	Ready() (ok bool, detail any)
	// Behind reports whether the local read model may be stale, because a shard that feeds it has had no known leader
	// for several seconds. It runs on every request that uses the read model, and must not block.
	Behind() bool
	// HearsOf reports whether this node is up to date with the user's session revocations and role changes, to within a
	// few seconds. If not, each of the user's requests queries the users service. HearsOf must not block.
	HearsOf(user domain.ID) bool
	// Format returns the cluster format as known to this node.
	Format() int
	// Reevaluating reports whether the cluster is still re-evaluating Markdown that release 916abab approved without
	// seeing all of it.
	Reevaluating() bool

	// HasQuorum reports whether the node has reached a majority within the last few seconds, and no broken link or
	// slow disk has made it give up its shards. It must not block.
	HasQuorum() bool
}

// Config holds the gateway's listener settings and limits. Zero values select the defaults.
type Config struct {
	// Dev serves plain HTTP on loopback. The session cookie is then named "session" and is not Secure.
	Dev  bool
	HTTP string // host:port of the listener; with Dev, its host is allowed
	// Hosts are the allowed values of the Host header, such as "example.org". [Edge.SetHosts] adds the loopback names.
	Hosts []string
	// Origins may call the API from a browser with bearer tokens, such as "https://app.example.org". "*" allows all.
	Origins        []string
	TLS            *tls.Config    // nil with Dev, or behind a proxy that terminates TLS
	HSTS           bool           // send Strict-Transport-Security; only with a certificate that browsers trust
	HSTSAge        time.Duration  // its max-age; default 7 days; a negative value clears the policy
	ReadTimeout    time.Duration  // for a whole request; default 10 s
	WriteTimeout   time.Duration  // for a whole response; default 15 s
	IdleTimeout    time.Duration  // for keep-alive; default 75 s, longer than that of most load balancers
	RequestTimeout time.Duration  // for service calls; default 10 s
	Proxies        []netip.Prefix // trusted to set X-Forwarded-For and X-Forwarded-Proto
	// Limits scales the rate limits; the default is 1. A negative value, which is the default with Dev, disables them
	// all except the backoff after wrong passwords.
	Limits          float64
	Access          bool             // log every request
	Tracer          trace.Tracer     // creates request spans; nil disables tracing
	MaxConns        int              // default 10,000, or what MemoryLimit allows; capped by the open file limit
	PublicURL       string           // base of absolute links, such as "https://example.org"; see [PublicURL]
	PasswordMin     int              // minimum length of a new password in characters; default 8
	ReplyEmailDelay time.Duration    // how long an email waits for its recipient to read the reply instead
	PasswordMemory  uint32           // argon2id memory for new hashes in KiB; default 19 MiB; lower it only in tests
	MemoryLimit     int64            // of the process in bytes; bounds uploads and password hashing; 0 is unlimited
	Language        string           // of pages if no requested language is available; default "en"
	SignUpStrict    bool             // sign-up does not reveal whether an email address is taken
	ModuleSize      int              // maximum size of an uploaded module in bytes; default 8 MiB
	AnalyzeKeys     []AnalyzeKey     // for the Perspective API; if empty and with Dev, local clients need no key
	OIDC            OIDCConfig       // single sign-on
	AnalyzeKeep     bool             // store the scores that Perspective API clients suggest
	ProgramIdle     time.Duration    // idle timeout of an API client's session; default 30 days
	Now             func() time.Time // default time.Now

	// ToxicityModule is the built-in toxicity module, whose scores the Perspective API can map to Google's scale.
	ToxicityModule domain.Digest
	// StaffSecondFactor requires a second factor for staff, whatever the site's settings say.
	StaffSecondFactor bool
	// Clustered reports that the node can have peers. The admin navigation lists the Cluster page only then.
	Clustered bool
}

// AnalyzeKey is a key for the Perspective API.
type AnalyzeKey struct {
	Key  string
	Rate int // requests per second
}

// Complete fills in the defaults and returns all validation errors.
func (c *Config) Complete() error {
	set := func(d *time.Duration, v time.Duration) {
		if *d == 0 {
			*d = v
		}
	}
	set(&c.ReadTimeout, 10*time.Second)
	set(&c.WriteTimeout, 15*time.Second)
	set(&c.IdleTimeout, 75*time.Second)
	set(&c.HSTSAge, 7*24*time.Hour)
	set(&c.RequestTimeout, 10*time.Second)
	set(&c.ProgramIdle, domain.ProgramIdle)
	if c.PasswordMin == 0 {
		c.PasswordMin = domain.MinPassword
	}
	if c.ModuleSize == 0 {
		c.ModuleSize = domain.DefaultModuleSize
	}
	if c.Limits == 0 {
		c.Limits = 1
		if c.Dev {
			c.Limits = -1
		}
	}
	if c.MaxConns == 0 {
		c.MaxConns = defaultConnections
	}
	if c.MaxConns == defaultConnections && c.MemoryLimit > 0 {
		c.MaxConns = min(c.MaxConns, max(1, int(c.MemoryLimit/memoryPerConnection)))
	}
	c.MaxConns = min(c.MaxConns, fileLimit())
	if c.Now == nil {
		c.Now = time.Now
	}
	var faults []error
	if !c.Dev && len(c.Hosts) == 0 {
		faults = append(faults, errors.New("gateway: no allowed host names"))
	}
	if c.ReadTimeout < 0 || c.WriteTimeout < 0 || c.IdleTimeout < 0 || c.RequestTimeout < 0 || c.MaxConns < 0 {
		faults = append(faults, errors.New("gateway: timeouts and connection limits must not be negative"))
	}
	return errors.Join(faults...)
}

// PublicKey verifies the tokens that carry its key ID.
type PublicKey struct {
	Kid string
	Key ed25519.PublicKey
}

// Mailer sends email.
type Mailer interface {
	// SendMessage returns once the mail server has accepted the message, which it sends at most once. It calls begin
	// when the mail server is reachable. If begin fails, it sends nothing and returns that error. Only Unavailable is
	// worth retrying, and guarantees that the message was not accepted. m.To must be normalized by
	// [domain.NormalizeEmail].
	SendMessage(ctx context.Context, m domain.EmailMessage, begin func() error) error
}

// Setup creates the first operator with a one-time token that the server prints at startup.
type Setup interface {
	// Open reports whether token is the setup token and no operator exists yet.
	Open(token string) bool
	// Claim creates the operator account that c describes. It is Forbidden unless Open(token), and Conflict if the
	// email address is taken. It succeeds only once per cluster.
	Claim(ctx context.Context, token string, c domain.SignUp) (domain.User, error)
}
