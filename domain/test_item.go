package domain

import (
	"bytes"
	"encoding/json"
	"time"
)

// A TestItem describes content for a golden test, a test of a builder rule, or a dry run. The zero value is an empty
// comment by a new member.
type TestItem struct {
	Kind   string `json:"kind,omitzero"` // post or comment
	Title  string `json:"title,omitzero"`
	Text   string `json:"text,omitzero"`   // as it is typed, unless Body is set
	Format string `json:"format,omitzero"` // text, markdown or html
	Tags   Tags   `json:"tags,omitzero"`
	// Body turns off all conversion: rules read exactly Text, which must start with Body.
	Body           *string `json:"body,omitzero"`
	Source         string  `json:"source,omitzero"`         // replaces the text as it was typed
	PreviousSource *string `json:"previousSource,omitzero"` // makes the item an edit

	IsEdit     bool              `json:"isEdit,omitzero"`
	Rev        uint32            `json:"revision,omitzero"`
	IsReply    bool              `json:"isReply,omitzero"`
	Origin     string            `json:"origin,omitzero"` // forum, site or api; an author with an ID makes it api
	Locale     string            `json:"locale,omitzero"` // a BCP 47 tag
	Type       string            `json:"type,omitzero"`
	StaffTags  Tags              `json:"staffTags,omitzero"`
	Attributes map[string]string `json:"attributes,omitempty"`
	Images     []RuleImage       `json:"images,omitempty"`
	AltTexts   []string          `json:"altTexts,omitempty"` // in the order of Images
	Author     TestAuthor        `json:"author,omitzero"`

	Category         string    `json:"category,omitzero"` // a slug
	Topic            TestTopic `json:"topic,omitzero"`
	UnfamiliarScript bool      `json:"unfamiliarScript,omitzero"`

	// Without NewDomains, only well-known domains are familiar.
	NewDomains      *uint32 `json:"newDomains,omitzero"`
	UnfamiliarTopic bool    `json:"unfamiliarTopic,omitzero"`

	Reports        uint32     `json:"reports,omitzero"`
	SimilarAuthors uint32     `json:"similarAuthors,omitzero"`
	DomainAuthors  uint32     `json:"domainAuthors,omitzero"`
	OnTopicLink    bool       `json:"onTopicLink,omitzero"`
	Linked         *TestLinks `json:"linked,omitzero"`

	// The results of other rules, in percent: by plugin, by label, and by plugin and then label.
	Scores       map[string]float64            `json:"scores,omitempty"`
	Labels       map[string]float64            `json:"labels,omitempty"`
	PluginLabels map[string]map[string]float64 `json:"pluginLabels,omitempty"`
	Model        *TestModel                    `json:"model,omitzero"`

	At  time.Time `json:"at,omitzero"`
	IDs TestIDs   `json:"ids,omitzero"`

	// Repeat is the number of evaluations, 1 by default. They are one second apart, and the last one counts.
	Repeat int `json:"repeat,omitzero"`
	// Earlier are items by the same author that the rule evaluates first, oldest first. Only they have SecondsAgo,
	// which defaults to just before the next item.
	Earlier    []TestItem `json:"earlier,omitempty"`
	SecondsAgo uint32     `json:"secondsAgo,omitzero"`
	State      *TestState `json:"state,omitzero"`

	// Decision refers to stored content by the ID of a decision, instead of copying it. Only the rule builder runs such
	// a test.
	Decision string `json:"decision,omitzero"`

	// These are older spellings of parts of Author, which takes precedence.
	AuthorAge int64  `json:"authorAge,omitzero"` // ms
	Counts    Counts `json:"counts,omitzero"`
	Moderator bool   `json:"moderator,omitzero"`
	Operator  bool   `json:"operator,omitzero"`
}

// A TestAuthor is the author of a [TestItem]. In JSON, it is an object, or a string with the name.
type TestAuthor struct {
	Name            string            `json:"name,omitzero"`
	Handle          string            `json:"handle,omitzero"`
	ID              string            `json:"id,omitzero"`  // in the system that calls the Moderation API
	URL             string            `json:"url,omitzero"` // their website, which only that API has
	AgeHours        float64           `json:"ageHours,omitzero"`
	AgeUnknown      bool              `json:"ageUnknown,omitzero"`
	Approved        uint32            `json:"approved,omitzero"`
	Rejected        uint32            `json:"rejected,omitzero"`
	Held            uint32            `json:"held,omitzero"`
	Reports         uint32            `json:"reports,omitzero"`
	Role            string            `json:"role,omitzero"` // member, moderator or operator
	EmailVerified   *bool             `json:"emailVerified,omitzero"`
	EmailDomain     string            `json:"emailDomain,omitzero"`
	Attributes      map[string]string `json:"attributes,omitempty"`
	ChallengePassed *bool             `json:"challengePassed,omitzero"`
	Labels          []string          `json:"labels,omitempty"`

	// OnProbation and Vouched are as in [Signals].
	OnProbation bool `json:"onProbation,omitzero"`
	Vouched     bool `json:"vouched,omitzero"`

	// AsString selects the string form. Older golden tests have only that, and older builder rules only the object.
	AsString bool `json:"-"`
}

type testAuthorObject TestAuthor

// MarshalJSON writes the form that AsString selects.
func (a TestAuthor) MarshalJSON() ([]byte, error) {
	if a.AsString {
		return json.Marshal(a.Name)
	}
	return json.Marshal(testAuthorObject(a))
}

// UnmarshalJSON reads both forms, and refuses unknown properties.
func (a *TestAuthor) UnmarshalJSON(data []byte) error {
	a.AsString = bytes.HasPrefix(data, []byte(`"`))
	if a.AsString {
		return json.Unmarshal(data, &a.Name)
	}

	d := json.NewDecoder(bytes.NewReader(data))
	d.DisallowUnknownFields()
	return d.Decode((*testAuthorObject)(a))
}

// A TestTopic describes the topic of a [TestItem]; see [TopicFacts]. By default, a post is its own topic, and a comment
// is in somebody else's.
type TestTopic struct {
	ID       ID    `json:"id,omitzero"`
	ByAuthor *bool `json:"byAuthor,omitzero"`
	Tags     Tags  `json:"tags,omitzero"`
	// Without it, the topic was started at the time in its ID.
	AgeHours float64 `json:"ageHours,omitzero"`
	// Unknown says that neither the topic nor the category was recorded, as for old evidence.
	Unknown bool `json:"unknown,omitzero"`
}

// TestIDs replace the made-up IDs of a [TestItem]. Item also seeds a rule's random numbers.
type TestIDs struct {
	Item   ID `json:"item,omitzero"`
	Post   ID `json:"post,omitzero"`
	Parent ID `json:"parent,omitzero"`
	Author ID `json:"author,omitzero"`
}

// TestLinks are the [LinkCounts] of a [TestItem]. A missing network count is unknown.
type TestLinks struct {
	MailboxBanned      uint8  `json:"mailboxBanned,omitzero"`
	KeyBanned          uint8  `json:"keyBanned,omitzero"`
	NetworkBanned      *uint8 `json:"networkBanned,omitzero"`
	NetworkNewcomers   *uint8 `json:"networkNewcomers,omitzero"`
	NetworkEstablished *uint8 `json:"networkEstablished,omitzero"`
}

// A TestModel is the [ModelAnswer] about a [TestItem]. Scores are in percent.
type TestModel struct {
	Verdict   string             `json:"verdict"`
	Score     float64            `json:"score,omitzero"`
	Labels    map[string]float64 `json:"labels,omitempty"`
	Embedding []int8             `json:"embedding,omitempty"`
}

// TestState is a rule's state at the start of a test. None of it expires. A key or a value is either text, or "hex:"
// followed by its bytes.
type TestState struct {
	Counters []TestCounter     `json:"counters,omitempty"`
	Values   map[string]string `json:"values,omitempty"`
	Full     bool              `json:"full,omitzero"` // there is no room for other counters and keys
}

// A TestCounter is the count from which a counter starts, in any window.
type TestCounter struct {
	Name      string `json:"name,omitzero"` // a script's name for the counter, in place of Namespace
	Namespace uint32 `json:"namespace,omitzero"`
	Key       string `json:"key,omitzero"` // the value of the counted field; empty for any
	Count     int64  `json:"count"`
}

// A Scenario is what precedes the evaluation of a made-up [Item].
type Scenario struct {
	State    *TestState // may be nil
	Earlier  []*Item    // evaluated first; each has a Scenario with only Outcomes
	Outcomes []RuleOutcome
}
