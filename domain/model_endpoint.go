package domain

import (
	"context"
	"net/url"
	"slices"
	"strings"
	"time"
	"unicode/utf8"
)

// Limits of external model endpoints.
const (
	MaxModelEndpoints   = 10
	MaxModelPolicy      = 16_000 // characters
	MaxModelSecret      = 4_000  // bytes
	MaxModelConcurrency = 64
	MaxModelQueue       = 20_000
	MaxModelTimeout     = 120   // seconds
	MaxModelWait        = 3_600 // seconds
	MaxModelBudget      = 100_000_000
	MaxModelTokens      = 128_000
	MinModelTextBytes   = 1_000
	MaxModelTextBytes   = 1_000_000
	MaxReviewedSamples  = 200

	maxModelName   = 200 // bytes of a model's or a category's name
	maxModelList   = 32  // categories or score bands
	maxModelEffort = 20  // bytes
	maxModelSpaces = 1_000
)

// The request formats that an endpoint can speak.
const (
	ModelFormatChat        = "chat"        // OpenAI chat completions, with a written policy
	ModelFormatModerations = "moderations" // OpenAI moderations
	ModelFormatPerspective = "perspective" // Perspective comments:analyze
)

// Values of [ModelSettings.OnFailure].
const (
	ModelFailureKeep = "keep" // the rules' decision stands
	ModelFailureHold = "hold" // a moderator decides
)

// ModelSettings are the settings of an external model endpoint. Start from [DefaultModelSettings].
type ModelSettings struct {
	Enabled bool   `cbor:"1,keyasint,omitempty" json:"enabled"`
	Format  string `cbor:"2,keyasint" json:"format"`
	URL     string `cbor:"3,keyasint" json:"url"`
	Model   string `cbor:"4,keyasint,omitempty" json:"model"`
	Policy  string `cbor:"5,keyasint,omitempty" json:"policy"` // required by the chat format, and ignored by the others
	// Categories and Threshold (in percent) define a violation in the formats that return scores. Without categories
	// all count, and with a threshold of 0 the endpoint's default applies.
	Categories []string `cbor:"6,keyasint,omitempty" json:"categories,omitempty"`
	Threshold  int      `cbor:"7,keyasint,omitempty" json:"threshold"`

	// Content is sent only from the default space if DefaultSpace is set, and from the other spaces that Spaces lists.
	// AllSpaces covers both, and spaces that are created later.
	DefaultSpace bool     `cbor:"8,keyasint,omitempty" json:"defaultSpace"`
	Spaces       []string `cbor:"9,keyasint,omitempty" json:"spaces,omitempty"`
	AllSpaces    bool     `cbor:"10,keyasint,omitempty" json:"allSpaces"`

	// Content is sent if any of these conditions is true.
	ScoreBands          []ScoreBand `cbor:"11,keyasint,omitempty" json:"scoreBands,omitempty"`
	UnsupportedLanguage bool        `cbor:"12,keyasint,omitempty" json:"unsupportedLanguage"`
	MinReports          int         `cbor:"13,keyasint,omitempty" json:"minReports"` // distinct reporters; 0: never
	SamplePercent       int         `cbor:"14,keyasint,omitempty" json:"samplePercent"`

	// HideWhileWaiting delays the publication of content that the rules approved until the answer arrives.
	HideWhileWaiting bool `cbor:"15,keyasint,omitempty" json:"hideWhileWaiting"`
	// Hold lets a violation hold content. Release lets a clean answer publish content that only a score in ScoreBands
	// held. Without either, the answer is only recorded and shown to the rules.
	Hold    bool `cbor:"16,keyasint,omitempty" json:"hold"`
	Release bool `cbor:"17,keyasint,omitempty" json:"release"`
	// OnFailure applies whenever there is no usable answer, except to content that was sent because of a report.
	OnFailure string `cbor:"18,keyasint" json:"onFailure"`

	TimeoutSeconds int `cbor:"19,keyasint" json:"timeoutSeconds"` // of one call
	MaxWaitSeconds int `cbor:"20,keyasint" json:"maxWaitSeconds"` // in the queue, unless the content is published
	Concurrency    int `cbor:"21,keyasint" json:"concurrency"`    // calls at once, in the whole cluster
	QueueLimit     int `cbor:"22,keyasint" json:"queueLimit"`     // divided evenly among the shards
	DailyBudget    int `cbor:"23,keyasint" json:"dailyBudget"`    // calls per UTC day, in the whole cluster

	ModelTuning `cbor:"24,keyasint,omitzero"`
}

// ModelTuning holds the optional settings of an endpoint. Their zero values are the defaults.
type ModelTuning struct {
	// KeepRefused treats a text that the endpoint refuses as a failure. Otherwise Hold also applies to such a text,
	// unless it was sent because of a report.
	KeepRefused bool `cbor:"1,keyasint,omitempty" json:"keepRefused"`
	// MaxTextBytes is the most text in one call. A longer text is sent in parts.
	MaxTextBytes int `cbor:"2,keyasint,omitempty" json:"maxTextBytes"`
	// MaxTokens limits a chat model's answer, including its reasoning.
	MaxTokens int `cbor:"3,keyasint,omitempty" json:"maxTokens"`
	// ReasoningEffort is sent to a chat model as reasoning_effort. The provider defines the values, such as "low".
	ReasoningEffort string `cbor:"4,keyasint,omitempty" json:"reasoningEffort"`
	// Newcomers is a further condition: it selects the content of authors with fewer than [ModelNewcomerItems] approved
	// items.
	Newcomers bool `cbor:"5,keyasint,omitempty" json:"newcomers"`
	// SendImages sends stored images along with the text, in the chat and moderations formats.
	SendImages bool `cbor:"260,keyasint,omitempty" json:"sendImages"`
	// WithImages is a further condition: it selects content that has a stored image. It needs SendImages.
	WithImages bool `cbor:"261,keyasint,omitempty" json:"withImages"`
}

func (t *ModelTuning) check(f *Fields) {
	if t.MaxTextBytes != 0 {
		checkRange(f, "maxTextBytes", "The text size", t.MaxTextBytes, MinModelTextBytes, MaxModelTextBytes)
	}
	checkRange(f, "maxTokens", "The token limit", t.MaxTokens, 0, MaxModelTokens)
	if len(t.ReasoningEffort) > maxModelEffort || strings.Trim(t.ReasoningEffort, "abcdefghijklmnopqrstuvwxyz") != "" {
		f.Add("reasoningEffort", "The reasoning effort must be one lowercase word, such as none, low or high.")
	}
}

// A ScoreBand selects content to which a plugin gave a score from Min to Max percent, inclusive.
type ScoreBand struct {
	Plugin string `cbor:"1,keyasint" json:"plugin"`
	Min    int    `cbor:"2,keyasint" json:"min"`
	Max    int    `cbor:"3,keyasint" json:"max"`
}

// Contains reports whether a score from 0 to [FullScore] is in the band.
func (b ScoreBand) Contains(score uint16) bool {
	return int(score) >= 100*b.Min && int(score) <= 100*b.Max
}

// DefaultModelSettings returns the settings of a new endpoint. It is disabled, and still needs a URL.
func DefaultModelSettings() ModelSettings {
	return ModelSettings{
		Format:              ModelFormatModerations,
		DefaultSpace:        true,
		ScoreBands:          []ScoreBand{{Plugin: "toxicity", Min: 30, Max: 95}},
		UnsupportedLanguage: true,
		MinReports:          1,
		Hold:                true,
		Release:             true,
		OnFailure:           ModelFailureKeep,
		TimeoutSeconds:      10,
		MaxWaitSeconds:      30,
		Concurrency:         4,
		QueueLimit:          1_000,
		DailyBudget:         10_000,
	}
}

// Covers reports whether content of a space may be sent to the endpoint.
func (s *ModelSettings) Covers(space string) bool {
	return s.AllSpaces || (space == FirstSpace && s.DefaultSpace) || slices.Contains(s.Spaces, space)
}

// PolicyDigest identifies the policy of a chat endpoint. It is zero for the other formats.
func (s *ModelSettings) PolicyDigest() Digest {
	if s.Format != ModelFormatChat {
		return Digest{}
	}
	return DigestOf([]byte(s.Policy))
}

// Validate reports every invalid setting, by its JSON name.
func (s *ModelSettings) Validate() error {
	var f Fields
	s.checkRequest(&f)
	s.checkRouting(&f)
	s.checkImages(&f)
	s.ModelTuning.check(&f)
	if s.OnFailure != ModelFailureKeep && s.OnFailure != ModelFailureHold {
		f.Add("onFailure", "The action on failure must be keep or hold.")
	}
	checkRange(&f, "threshold", "The threshold", s.Threshold, 0, 100)
	checkRange(&f, "minReports", "The number of reports", s.MinReports, 0, 100)
	checkRange(&f, "samplePercent", "The sample percentage", s.SamplePercent, 0, 100)
	checkRange(&f, "timeoutSeconds", "The timeout", s.TimeoutSeconds, 1, MaxModelTimeout)
	checkRange(&f, "maxWaitSeconds", "The longest wait", s.MaxWaitSeconds, 1, MaxModelWait)
	checkRange(&f, "concurrency", "The number of concurrent calls", s.Concurrency, 1, MaxModelConcurrency)
	checkRange(&f, "queueLimit", "The queue limit", s.QueueLimit, 1, MaxModelQueue)
	checkRange(&f, "dailyBudget", "The daily budget", s.DailyBudget, 1, MaxModelBudget)
	return f.Err()
}

func checkRange(f *Fields, field, subject string, n, least, most int) {
	if n < least || n > most {
		f.Add(field, "%s must be from %d to %d.", subject, least, most)
	}
}

func (s *ModelSettings) checkRequest(f *Fields) {
	formats := []string{ModelFormatChat, ModelFormatModerations, ModelFormatPerspective, ModelFormatLocal}
	if !slices.Contains(formats, s.Format) {
		f.Add("format", "The format must be chat, moderations, perspective or local.")
	}
	switch u, err := url.Parse(s.URL); {
	case s.Format == ModelFormatLocal:
		if s.URL != "" {
			f.Add("url", "The local model has no URL.")
		}
	case len(s.URL) > MaxWebhookURL:
		f.Say(CodeTooLong, "url", "The URL must be at most %d bytes.", MaxWebhookURL)
	case err != nil || (u.Scheme != "https" && u.Scheme != "http") || u.Hostname() == "" || !printable(s.URL, false):
		f.Add("url", "The URL must start with https:// or http://.")
	case u.User != nil || u.Query().Has("key"):
		f.Add("url", "The URL must not contain a password or key. Enter it as the API key, which is stored encrypted.")
	case strings.Contains(s.URL, "#"):
		f.Add("url", "The URL must not contain a fragment (#).")
	}

	invalidName := func(name string) bool { return len(name) > maxModelName || !printable(name, false) }
	if invalidName(s.Model) {
		f.Add("model", "The model's name must be one line of at most %d bytes.", maxModelName)
	}
	if len(s.Categories) > maxModelList || slices.Contains(s.Categories, "") ||
		slices.ContainsFunc(s.Categories, invalidName) {
		f.Add("categories", "List at most %d categories, each of 1 to %d bytes.", maxModelList, maxModelName)
	}
	switch {
	case s.Format == ModelFormatChat && strings.TrimSpace(s.Policy) == "":
		f.Say(CodeRequired, "policy", "A chat model needs a policy.")
	case utf8.RuneCountInString(s.Policy) > MaxModelPolicy:
		f.Say(CodeTooLong, "policy", "The policy must be at most %d characters.", MaxModelPolicy)
	case !printable(s.Policy, true):
		f.Add("policy", "The policy must be plain text without control characters.")
	}
}

func (s *ModelSettings) checkImages(f *Fields) {
	switch {
	case s.SendImages && s.Format != ModelFormatChat && s.Format != ModelFormatModerations:
		f.Add("sendImages", "Only the chat and moderations formats can take images.")
	case s.WithImages && !s.SendImages:
		f.Add("withImages", "To select content with images, also turn on sending images.")
	}
}

func (s *ModelSettings) checkRouting(f *Fields) {
	switch {
	case len(s.Spaces) > maxModelSpaces:
		f.Add("spaces", "List at most %d spaces, or choose all spaces.", maxModelSpaces)
	case slices.Contains(s.Spaces, FirstSpace):
		f.Add("spaces", "A space's slug must not be empty. Set defaultSpace to include the default space.")
	case s.Enabled && !s.AllSpaces && !s.DefaultSpace && len(s.Spaces) == 0:
		f.Add("spaces", "Choose at least one space whose content may be sent.")
	}

	invalid := func(b ScoreBand) bool { return b.Min < 0 || b.Min > b.Max || b.Max > 100 }
	switch {
	case len(s.ScoreBands) > maxModelList:
		f.Add("scoreBands", "List at most %d score bands.", maxModelList)
	case slices.ContainsFunc(s.ScoreBands, func(b ScoreBand) bool { return !ValidPluginName(b.Plugin) }):
		f.Add("scoreBands", "Each score band needs the name of a plugin, such as toxicity.")
	case slices.ContainsFunc(s.ScoreBands, invalid):
		f.Add("scoreBands", "A score band must lie between 0 and 100, with its minimum not above its maximum.")
	case s.Enabled && len(s.ScoreBands) == 0 && !s.UnsupportedLanguage && s.MinReports == 0 && s.SamplePercent == 0 &&
		!s.Newcomers && !s.WithImages:
		f.Add("scoreBands", "Choose at least one condition for sending content.")
	}
}

// A ModelEndpoint is a registered external model. Its API key is never returned.
type ModelEndpoint struct {
	Name          string `cbor:"1,keyasint" json:"name"` // spelled like a plugin's name
	ModelSettings `cbor:"2,keyasint"`
	HasSecret     bool `cbor:"3,keyasint,omitempty" json:"hasSecret"`
	// NeedsSecret means that the API key was lost in a restore. The endpoint cannot be enabled until a key is set.
	NeedsSecret bool        `cbor:"4,keyasint,omitempty" json:"needsSecret,omitzero"`
	Version     uint64      `cbor:"5,keyasint" json:"version"` // increases with every change
	ChangedAt   time.Time   `cbor:"6,keyasint" json:"changedAt"`
	Status      ModelStatus `cbor:"7,keyasint,omitzero" json:"status"`
}

// ModelStatus describes an endpoint's traffic in the whole cluster. CallsToday includes the calls in progress. The
// rest is about a second behind, and a failover can lose that second's counts.
type ModelStatus struct {
	Queued     int       `cbor:"1,keyasint,omitempty" json:"queued"` // including calls in progress
	CallsToday int       `cbor:"2,keyasint,omitempty" json:"callsToday"`
	Day        time.Time `cbor:"3,keyasint,omitzero" json:"-"` // the start of the UTC day that CallsToday counts
	// Results counts finished requests by their verdict or, if there was none, by their failure. Requests that were no
	// longer needed count as [ModelDropped].
	Results map[string]uint64 `cbor:"4,keyasint,omitempty" json:"results,omitempty"`
	// CircuitOpen means that calls are suspended, apart from occasional probes, because several failed in a row.
	CircuitOpen bool      `cbor:"5,keyasint,omitempty" json:"circuitOpen"`
	LastError   string    `cbor:"6,keyasint,omitempty" json:"lastError,omitempty"` // a sentence for operators
	LastErrorAt time.Time `cbor:"7,keyasint,omitzero" json:"lastErrorAt,omitzero"`
	LastAnswer  time.Time `cbor:"8,keyasint,omitzero" json:"lastAnswerAt,omitzero"`
}

// A ModelDraft describes an endpoint that is about to be saved or tried.
type ModelDraft struct {
	Name     string
	Settings ModelSettings
	// Secret is the API key; "" means none. If it is nil, the key that is stored under Name is used, which is Invalid
	// if the URL's scheme, host or port has changed.
	Secret *string
}

// SaveModelEndpoint creates an endpoint or replaces its settings.
type SaveModelEndpoint struct {
	Meta
	ModelDraft
	By      Principal
	New     bool   // an endpoint with the same name is a Conflict; without New, a missing one is NotFound
	IfMatch uint64 // the Version that is replaced, or AnyMatch; ignored with New
}

// A ReviewedSample is content that a moderator approved or rejected.
type ReviewedSample struct {
	Decision ID // the automatic one, which has the evidence
	Item     Item
	Rules    Status // what the rules decided
	Human    Status // Approved or Rejected
}

// ModelService manages external model endpoints. Callers check that the user is an operator.
type ModelService interface {
	// ModelEndpoints lists all endpoints by name, the local ones last. Content goes to the first enabled one whose
	// conditions match.
	ModelEndpoints(ctx context.Context) ([]ModelEndpoint, error)
	// SaveModelEndpoint also closes the endpoint's circuit breaker. A stale IfMatch is a Precondition error.
	SaveModelEndpoint(ctx context.Context, c SaveModelEndpoint) (ModelEndpoint, error)
	// DeleteModelEndpoint removes an endpoint. Its queued requests fail with [ModelFailedDisabled].
	DeleteModelEndpoint(ctx context.Context, m Meta, by Principal, name string) error
	// AskModel sends an item's content to a draft, and stores nothing. A failed call is an answer with a
	// Failure, whose Rationale explains it. If an endpoint has the draft's name, the call counts toward its budget.
	AskModel(ctx context.Context, draft ModelDraft, item *Item) (ModelAnswer, error)
	// ReviewedSamples returns up to limit recently reviewed revisions from the spaces that the settings cover, newest
	// first. The limit is at most MaxReviewedSamples.
	ReviewedSamples(ctx context.Context, s *ModelSettings, limit int) ([]ReviewedSample, error)

	// CompleteChecks replaces each verdict that has a ModelCheck with the final one.
	CompleteChecks(ctx context.Context, texts []JudgeText, verdicts []Verdict)
	// LocalSettings returns nil unless this node has the model and it is enabled.
	LocalSettings(ctx context.Context) (settings *ModelSettings, languages []string)
	// ScoreLocally returns all labels of each text, or one of the values of [ModelAnswer.Failure].
	ScoreLocally(ctx context.Context, settings *ModelSettings, language string,
		texts []string) (all []RuleOutcome, failure string)
}
