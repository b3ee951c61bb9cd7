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
	// BeginBackup fixes what is backed up, of all shards. recipient, if not empty, is a public key of age, for which the cluster's keys are
	// encrypted; a malformed one is Invalid. Unavailable says that not every shard could be reached, or that another backup is being begun.
	// The caller closes the backup.
	BeginBackup(ctx context.Context, recipient string) (Backup, error)
}

// Backup is one that was begun.
type Backup interface {
	// WriteTar writes all of it. After an error the tar lacks its end.
	WriteTar(w io.Writer) error
	// Context ends when the node stops, which waits for the backup to be closed.
	Context() context.Context
	Close()
}

// Cluster is what operators see and change of the nodes.
type Cluster interface {
	// ClusterStatus says how the nodes and shards are. If the cluster's leader cannot be reached it is what this node knows by itself, and a
	// fault says so.
	ClusterStatus(ctx context.Context) (domain.ClusterStatus, error)
	// SetMember changes what is intended with a node: drain, take back, let leave, or remove one that is dead. Refusals are Conflict,
	// NotFound and Forbidden.
	SetMember(ctx context.Context, c domain.SetMember) error
	// RaiseFormat lets the cluster use the newest format that all its members know, and returns it. Refusals are Conflict and Forbidden.
	RaiseFormat(ctx context.Context, c domain.RaiseFormat) (int, error)
	// DeadLetters returns events that services could not take, the oldest first.
	DeadLetters(ctx context.Context, limit int) ([]domain.DeadLetter, error)
	// Redeliver lets a service take one of them once more. Refusals are Conflict, if it still cannot, NotFound and Forbidden.
	Redeliver(ctx context.Context, c domain.Redeliver) error
}

// Services are what the gateway serves.
type Services struct {
	Users      domain.UserService
	Posts      domain.PostService
	Comments   domain.CommentService
	Moderation domain.ModerationService
	Tickets    domain.TicketService
	Queue      domain.QueueQuery // nil: urgent and overdue tickets are not counted
	Plugins    domain.PluginService
	Query      domain.QueryService
	Mail       Mailer  // nil: there is no mail system
	Setup      Setup   // nil: operators are made elsewhere
	Cluster    Cluster // nil: this node is not one of a cluster's
	Backups    Backups // nil: this node makes none
	Backtests  domain.BacktestService
	Previews   domain.RulePreviewService
	Scripts    domain.ScriptService
	Logos      domain.LogoSource
	Sitemap    domain.SitemapQuery
	Imports    domain.ImportService
	Scorer     Scorer // nil: texts cannot be scored here

	Investigations domain.InvestigationService

	ImageDecoder domain.ImageDecoder
	ImageMatcher domain.ImageMatcher
	HashLists    domain.HashListService
	Images       domain.ImageService

	ImportUndoer domain.ImportUndoer
	Jobs         domain.JobGuard
	DeviceGrants domain.DeviceGrantService

	Explanations domain.ExplanationService

	Quality domain.QualityService // nil: there is no quality sampling

	Audit domain.AuditService // nil: staff actions are not recorded

	SpamTrainer SpamTrainer
	Tuner       Tuner
	Factors     domain.FactorService // nil: there are no second factors
	Forum       domain.ForumQuery
	ReadMarkers domain.ReadMarkerService
	Suggestions Suggestions
	Spaces      domain.SpaceService
	ThreadState domain.ThreadStateService
	Likes       domain.LikeQuery
	Site        domain.SiteService // nil: nobody says anything about the site
	Programs    Programs
	Apps        Apps
	Webhooks    domain.WebhookService
	RuleEditor  domain.RuleEditor
	Raids       Raids
	Models      domain.ModelService
	LocalModel  LocalModel // may be nil

	Policies domain.PolicyService // nil: policies cannot be edited
	Strikes  domain.StrikeService // nil: there are no strikes and no statements of reasons

	Passkeys         domain.PasskeyService  // nil: there are no passkeys
	Identities       domain.IdentityService // nil: there is no OpenID Connect
	MembershipMapper domain.MembershipMapper

	Exports       domain.ExportSource // nil: this node makes no exports
	SpaceDeletion domain.SpaceDeletionService
	External      domain.ExternalContentService

	CallerDecisions domain.CallerDecisionService
	Trials          domain.TrialService

	AccountRestorer  domain.AccountRestorer // nil: imports work as in format 6, and SanctionRestorer is nil too
	SanctionRestorer domain.SanctionRestorer

	Sanctions     domain.SanctionService // nil: there are no sanctions, and SanctionLists is nil too
	SanctionLists domain.SanctionQuery

	Follows           domain.FollowQuery // nil: there are no follows and no email settings
	Notifications     domain.NotificationService
	NotificationQueue domain.NotificationQueue // nil: notifications are not emailed
	Pages             domain.PageLinkQuery     // nil: threads cannot be embedded, and PageLinks is nil too
	PageLinks         domain.PageLinkService

	Profiles     domain.ProfileQuery // nil: there are no profiles, and ProfileEdits is nil too
	ProfileEdits domain.ProfileService
	Pictures     domain.PictureService
	Bios         domain.BioService // nil: profiles have no bio
}

// Raids changes raid tickets.
type Raids interface {
	// SeparateCopy takes one copy out of an open raid ticket. The copy stays held, and gets a ticket of its own.
	SeparateCopy(ctx context.Context, m domain.Meta, by domain.Principal, ticket, subject domain.ID) (
		domain.TicketChange, error)
}

// Suggestions are what people elsewhere say of texts.
type Suggestions interface {
	// Suggest keeps one.
	Suggest(ctx context.Context, c domain.Suggest) error
	// Suggestions returns the oldest after one, or of all if it is zero.
	Suggestions(ctx context.Context, after domain.ID, limit int) ([]domain.Suggestion, error)
	// ForgetSuggestions takes all away. Whoever is no operator is Forbidden.
	ForgetSuggestions(ctx context.Context, c domain.ForgetSuggestions) error
}

// Scorer is the rule that scores texts for programs elsewhere.
type Scorer interface {
	// Languages returns the languages that it reads, such as "en"; Unavailable says that no version of it judges.
	Languages() ([]string, error)
	// Score judges texts of a language, each as if it were the only one ever, and nothing of them stays. Limited says that too many ask at once.
	Score(ctx context.Context, language string, texts []string) ([]domain.RuleOutcome, error)
}

// LocalModel serves the requests that wait for the model inside the server. Its methods return before the context's
// deadline.
type LocalModel interface {
	// CompleteChecks replaces each verdict that has a ModelCheck with the final one.
	CompleteChecks(ctx context.Context, texts []domain.JudgeText, verdicts []domain.Verdict)
	// LocalSettings returns nil unless this node has the model and it is enabled.
	LocalSettings(ctx context.Context) (settings *domain.ModelSettings, languages []string)
	// ScoreLocally returns all labels of each text, or one of the values of [domain.ModelAnswer.Failure].
	ScoreLocally(ctx context.Context, settings *domain.ModelSettings, language string,
		texts []string) (all []domain.RuleOutcome, failure string)
}

// Keys are the cluster's secrets, the same on every node. All methods are called often and from many goroutines.
type Keys interface {
	// Signing returns the newest key and its name.
	Signing() (kid string, key ed25519.PrivateKey)
	// Verifying finds the public half of a key that is still accepted. It must not do more than look the name up.
	Verifying(kid string) (ed25519.PublicKey, bool)
	// Published returns the public halves of all keys that are accepted, the newest first.
	Published() []PublicKey
	// Rotate makes a new signing key and returns its name; those before are accepted while tokens signed by them can live.
	// Whoever is no operator is Forbidden.
	Rotate(ctx context.Context, by domain.Principal, m domain.Meta) (kid string, err error)
	// Secret returns 32 bytes, from which the keys for page cursors and the like are derived.
	Secret() []byte
}

// Health says whether this node can serve.
type Health interface {
	// Ready returns false with the reasons; detail is shown on /readyz as JSON and holds no secret.
	Ready() (ok bool, detail any)
	// Behind reports whether what this node reads from its own copies may be old: for some seconds it has known no leader of a shard that
	// they follow. It is asked with every request that reads them, so it must not do more than look.
	Behind() bool
	// HearsOf reports whether this node would have heard by now if a session of the user had ended, or the roles had changed, some seconds
	// ago. If not, users is asked with each of the user's requests, so it must not do more than look.
	HearsOf(user domain.ID) bool
	// Format is the cluster's format as far as this node knows it.
	Format() int
}

// Config is how a gateway listens and what it bears. Zero values stand for the defaults.
type Config struct {
	Dev            bool             // plain HTTP on loopback: the session cookie has no Secure and is named "session"
	HTTP           string           // host:port of the listener; its host counts as allowed with Dev
	Hosts          []string         // allowed values of Host, such as "example.org"; see [Edge.SetHosts]; with Dev: also the loopback names
	Origins        []string         // whose pages may use the API with bearer tokens, such as "https://app.example.org"; "*": all
	TLS            *tls.Config      // of the listener; nil with Dev, or where somebody else speaks TLS
	HSTS           bool             // tell browsers to insist on HTTPS: not with a certificate that they do not trust
	HSTSAge        time.Duration    // for how long, 7 days; negative: they forget it
	ReadTimeout    time.Duration    // for a whole request, 10 s
	WriteTimeout   time.Duration    // for a whole reply, 15 s
	IdleTimeout    time.Duration    // between two requests of a connection, 75 s, more than most load balancers keep theirs
	RequestTimeout time.Duration    // for the services to answer, 10 s
	Proxies        []netip.Prefix   // whose X-Forwarded-For and X-Forwarded-Proto are believed
	Limits         float64          // scale of the rate limits, 1; negative, and by default with Dev: none but the back-off after wrong passwords
	Access         bool             // log every request
	Tracer         trace.Tracer     // makes the spans of requests; nil: none
	MaxConns       int              // open connections, 10,000, at most what the limit on open files leaves
	PublicURL      string           // base of absolute links, such as "https://example.org"; see [PublicURL]
	PasswordMin    int              // characters of a new password, 8
	PasswordMemory uint32           // KiB that argon2id uses for a new hash, 19 MiB; only tests should lower it
	MemoryLimit    int64            // of the process, in bytes, which bounds uploads and password hashes; 0 is none
	Language       string           // of pages for those who ask for none that there is, "en"
	SignUpStrict   bool             // a sign-up does not tell whether the address is taken
	ModuleSize     int              // bytes of an uploaded module, 4 MiB
	AnalyzeKeys    []AnalyzeKey     // of programs that have texts scored; none: with Dev, programs of this machine need no key
	OIDC           OIDCConfig       // single sign-on
	AnalyzeKeep    bool             // keep what these programs suggest
	ProgramIdle    time.Duration    // how long a program's session lives without use, 30 days
	Now            func() time.Time // the clock, time.Now

	// StaffSecondFactor requires a second factor for staff, whatever the site's settings say.
	StaffSecondFactor bool
}

// AnalyzeKey is a key of a program that has texts scored.
type AnalyzeKey struct {
	Key  string
	Rate int // requests a second
}

// Complete fills the defaults in and reports every fault.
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
		c.ModuleSize = domain.UsualModule
	}
	if c.Limits == 0 {
		if c.Limits = 1; c.Dev {
			c.Limits = -1
		}
	}
	if c.MaxConns == 0 {
		c.MaxConns = 10_000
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

// PublicKey verifies tokens that name it.
type PublicKey struct {
	Kid string
	Key ed25519.PublicKey
}

// Mailer sends mail.
type Mailer interface {
	// Send hands a text over to the mail system, and returns when that has taken responsibility. Unavailable is worth
	// another try; any other error is not. to is an address that [domain.NormalizeEmail] returned.
	Send(ctx context.Context, to, subject, text string) error
	// SendOnce is Send for what nobody may get twice. It calls begin when the mail system is there, and sends nothing if
	// that fails, but returns its error. Whoever is Unavailable has not taken the text.
	SendOnce(ctx context.Context, to, subject, text string, begin func() error) error
}

// Setup lets whoever reads the server's output become the first operator.
type Setup interface {
	// Open reports whether a token is the one that was printed, and no operator exists yet.
	Open(token string) bool
	// Claim makes the operator that c describes, with the roles of one. A token that is not open is Forbidden, a taken
	// e-mail Conflict. It succeeds once in a cluster's life.
	Claim(ctx context.Context, token string, c domain.SignUp) (domain.User, error)
}
