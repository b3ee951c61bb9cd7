package api

import (
	"time"

	"ticketing/domain"
)

// NewSpace is the request to create a space.
type NewSpace struct {
	Slug   string `json:"slug"`
	Name   string `json:"name"`
	Link   string `json:"link,omitempty"`
	Public bool   `json:"public,omitzero"`
	Preset string `json:"preset,omitempty"` // forum, chat, strict, prompts or classifieds; empty is forum
	// Purpose selects the defaults: for comments and moderation, only staff start threads.
	Purpose     domain.Purpose `json:"purpose,omitempty"`
	Description string         `json:"description,omitempty"`
}

// Space is a space with the caller's role in it. Only its moderators and operators get its limits and rule settings.
type Space struct {
	domain.Space
	Role string `json:"role,omitempty"` // member, moderator or operator; empty for non-members
}

// NewSpaceMember adds an account to a space, or changes its role. It identifies the account by ID or email address.
type NewSpaceMember struct {
	ID    domain.ID `json:"id,omitzero"`
	Email string    `json:"email,omitempty"`
	Role  string    `json:"role,omitempty"` // empty: member
}

// SpaceMember is an account in a space.
type SpaceMember struct {
	ID    domain.ID `json:"id"`
	Name  string    `json:"name"`
	Role  string    `json:"role"`
	Since time.Time `json:"since"`
	// Provider names the identity provider whose groups grant the role. It is empty if the role was granted by hand.
	Provider string `json:"provider,omitempty"`
}

// Judged is an item of external content that is submitted to the Moderation API.
type Judged struct {
	ID       string          `json:"id"`                // the item's ID in the caller's system
	Revision uint32          `json:"revision,omitzero"` // default: 1
	Kind     domain.ItemKind `json:"kind,omitzero"`     // post or comment; default: post if there is a title
	Parent   Answered        `json:"parent,omitzero"`
	Title    string          `json:"title,omitempty"`
	Text     string          `json:"text"`
	Language string          `json:"language,omitempty"` // a BCP 47 tag
	Author   Writer          `json:"author"`
	Link     string          `json:"link,omitempty"` // the item's URL
	Keep     bool            `json:"keep,omitzero"`  // store the item, and queue it for review if it is held
	// Images has up to four images. Text may be empty if there is one.
	Images []JudgedImage `json:"images,omitempty"`
	// Type is the caller's name for this kind of item, such as "listing". An item with a type, but without a title, a
	// text or an image, is an event, such as "signup".
	Type string `json:"type,omitempty"`
	// Attributes are facts about the item for rules to test. Values are strings, numbers or booleans.
	Attributes map[string]any `json:"attributes,omitempty"`
	// Context is the conversation around the item, oldest first. Only the moderators of its ticket see it.
	Context []ContextMessage `json:"context,omitempty"`
	// Format is "html" if Text, Parent.Text and the texts of Context are HTML. The default is "text".
	Format string `json:"format,omitempty"`
	// CreatedAt is when the revision was written. The default is when it arrives.
	CreatedAt time.Time `json:"createdAt,omitzero"`
	// Incumbent is the verdict of the caller's current filter. It is ignored outside a trial.
	Incumbent Incumbent `json:"incumbent,omitzero"`
	// TimeoutMs is how long the caller waits for a verdict, and OnTimeout is the action to return after that time.
	TimeoutMs int    `json:"timeoutMs,omitzero"`
	OnTimeout string `json:"onTimeout,omitempty"`
	// FromZero makes the Go client send a Revision of 0. Without it, 0 is left out, which means revision 1.
	FromZero bool `json:"-"`
}

// Incumbent is the verdict of the filter that a trial compares the rules with.
type Incumbent struct {
	Action string `json:"action"` // allow, flag, hold or reject
}

// Writer is the author of external content.
type Writer struct {
	ID        string    `json:"id"`
	Name      string    `json:"name,omitempty"`
	Handle    string    `json:"handle,omitempty"`   // a unique user name, for rules to test
	URL       string    `json:"url,omitempty"`      // the author's website, which rules read with the text
	CreatedAt time.Time `json:"createdAt,omitzero"` // when the author's account was created
	Roles     []string  `json:"roles,omitempty"`    // rules recognize moderator and operator
	// Established says that the author is a known member, whom rules must not treat as a newcomer.
	Established bool `json:"established,omitzero"`
	// Attributes are facts about the author for rules to test. Values are strings, numbers or booleans.
	Attributes map[string]any `json:"attributes,omitempty"`
	// IP, Email and LinkKeys link the author to others who share them. The server stores only keyed hashes.
	IP       string   `json:"ip,omitempty"`
	Email    string   `json:"email,omitempty"`
	LinkKeys []string `json:"linkKeys,omitempty"`
}

// Answered is the parent item that external content replies to.
type Answered struct {
	ID   string `json:"id"`
	Text string `json:"text,omitempty"` // context for moderators; rules do not evaluate it
}

// ContextMessage is a message of the conversation around external content.
type ContextMessage struct {
	ID     string `json:"id"`
	Author Writer `json:"author"` // only the ID and the name are stored
	Text   string `json:"text"`
}

// Outside is the external content in a ticket.
type Outside struct {
	Space  string   `json:"space"`
	ID     string   `json:"id"`
	Title  string   `json:"title,omitempty"`
	Text   string   `json:"text"` // truncated if long; empty after the retention period
	Parent Answered `json:"parent,omitzero"`
	Link   string   `json:"link,omitempty"`
	Author Writer   `json:"author"`
	Type   string   `json:"type,omitempty"`

	Images []ItemImage `json:"images,omitempty"`
	// Attributes, like those of the Author, are set only when a moderator reads one ticket.
	Attributes map[string]any `json:"attributes,omitempty"`
}

// Verdict is the Moderation API's response for one item.
type Verdict struct {
	ID       string         `json:"id,omitempty"` // the item's ID, in batch responses
	Action   string         `json:"action"`       // allow, flag, hold or reject
	Labels   []VerdictLabel `json:"labels"`
	Hits     []string       `json:"hits,omitempty"`   // the words that matched the rules' lists
	Places   []Place        `json:"places,omitempty"` // the locations of those words
	Reason   string         `json:"reason,omitempty"`
	Decision domain.ID      `json:"decision,omitzero"`
	Appeal   string         `json:"appeal,omitempty"`  // the appeal page's URL, if the item is stored and rejected
	TimedOut bool           `json:"timedOut,omitzero"` // Action is the request's OnTimeout
	By       string         `json:"by,omitempty"`      // "moderator" after human review
	// Images describes the item's images, in the order of the request.
	Images []ItemImage `json:"images,omitempty"`
	// Sanction is the mute or ban that caused the rejection.
	Sanction domain.ID `json:"sanction,omitzero"`
	// Superseded means that a newer revision of the item is stored, so this verdict should not change the item.
	Superseded bool `json:"superseded,omitzero"`
	// ModelResult is set if a stateless check was meant for the local model: "violation", "clean", or why the verdict
	// is the rules' alone, such as "timeout".
	ModelResult string `json:"modelResult,omitempty"`
	// Helpline is a URL to show privately to the author, who may intend to harm themselves.
	Helpline string `json:"helpline,omitempty"`
	// Trial means that Action repeats the incumbent's, and that the verdict says nothing about what the rules found.
	Trial bool `json:"trial,omitzero"`
	// Messages are for the author of published content. Show them privately. They are no restriction.
	Messages []string `json:"messages,omitempty"`
	// Error is set for an item of a batch that has no verdict. Action is then "hold", and no event follows.
	Error *ItemError `json:"error,omitempty"`
}

// ItemError is the error that an item of a batch would have gotten as a request of its own.
type ItemError struct {
	Status int         `json:"status"`
	Code   domain.Code `json:"code"`
	Detail string      `json:"detail"`
}

// VerdictLabel is a label that a rule assigned, with its confidence from 0 to 1.
type VerdictLabel struct {
	Name  string  `json:"name"`
	Score float64 `json:"score"`
}

// Place is a range in a title or text. Offsets count Unicode code points from 0, and End is exclusive.
type Place struct {
	Field string `json:"field"` // title or text
	Start int    `json:"start"`
	End   int    `json:"end"`
}

// AttributesOf converts stored attributes, whose values are all strings. It returns nil if there are none.
func AttributesOf(stored map[string]string) map[string]any {
	if len(stored) == 0 {
		return nil
	}

	out := make(map[string]any, len(stored))
	for name, value := range stored {
		out[name] = value
	}
	return out
}
