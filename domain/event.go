package domain

import "time"

// Event is a fact that a shard has committed. Consumers route it by Subject and Author, so they need not decode the
// Data of events for other shards.
type Event struct {
	Seq     uint64 // the sequence number within the shard, from 1 and without gaps
	Type    EventType
	At      time.Time // the time of the command that caused the event
	Subject ID        // the item that the event is about
	Author  ID        // the subject's author, if any
	Rev     uint32    // the subject's revision
	Data    any       // the payload for Type; see [NewEventData]
}

// EventData is the payload that a service emits. The shard adds the sequence number and the time.
type EventData interface {
	// Header returns the event's type and routing fields.
	Header() (t EventType, subject, author ID, rev uint32)
}

// Events of the users service.
type (
	// UserSignedUp records the creation of an account.
	UserSignedUp struct {
		User User `cbor:"1,keyasint"`
	}
	// UserChanged records a change to an account, such as its name or roles. Tokens that were issued before the event
	// may carry outdated roles.
	UserChanged struct {
		User User `cbor:"1,keyasint"`
		// Imported marks a change of the suspension that comes from an export.
		Imported bool `cbor:"190,keyasint,omitempty"`
	}
	// SessionEnded revokes a session. If Session is zero, it revokes all of the user's sessions that started up to At.
	SessionEnded struct {
		User    ID        `cbor:"1,keyasint"`
		Session ID        `cbor:"2,keyasint,omitzero"`
		At      time.Time `cbor:"3,keyasint"`
	}
	// NoticesRead records the time up to which a user has read their notifications.
	NoticesRead struct {
		User ID        `cbor:"1,keyasint"`
		UpTo time.Time `cbor:"2,keyasint"`
	}
)

// Events of the posts and comments services. They carry the item's state after the change.
type (
	// PostCreated records a new post, which either awaits its first decision or was imported with a [Standing].
	PostCreated struct {
		Post Post `cbor:"1,keyasint"`
		By   ID   `cbor:"2,keyasint,omitzero"` // the importing user, if there is a Standing
		// Email describes the author's address.
		Email AuthorEmail `cbor:"8,keyasint,omitzero"`
		// Restored is the history of content from an export.
		Restored *Restored `cbor:"43,keyasint,omitempty"`
	}
	// PostEdited records that a new revision awaits a decision, or that an earlier revision is no longer published. If
	// Removal is set, it records a moderator's removal of the post instead.
	PostEdited struct {
		Post    Post     `cbor:"1,keyasint"`
		Removal *Removal `cbor:"2,keyasint,omitempty"`
		By      ID       `cbor:"3,keyasint,omitzero"` // the user who imported the revision with its [Standing]
		// Email describes the author's address.
		Email AuthorEmail `cbor:"9,keyasint,omitzero"`
		// Restored is the history from a later export of the item.
		Restored *Restored `cbor:"43,keyasint,omitempty"`
		// SpaceChanged says that the post was moved, and that nothing else has changed. See [MovePost].
		SpaceChanged bool `cbor:"200,keyasint,omitempty"`
		// TagsChanged says that a moderator has changed the tags, and nothing else. See [EditPost].
		TagsChanged bool `cbor:"230,keyasint,omitempty"`
		// CategoryChanged says that the post was moved within its space, and that nothing else has changed.
		CategoryChanged bool `cbor:"231,keyasint,omitempty"`
		// AddedTags are the tags that a moderator has added with this change.
		AddedTags Tags `cbor:"700,keyasint,omitempty"`
		// OriginalErased says that a moderator has erased the earlier revisions, and that nothing else has changed.
		OriginalErased bool `cbor:"1256,keyasint,omitempty"`
		// Topic is as in [EditPost].
		Topic *TopicFacts `cbor:"810,keyasint,omitempty"`
	}
	// PostDeleted records the deletion of a post.
	PostDeleted struct {
		Post Post `cbor:"1,keyasint"`
		// Merged says that the post's comments stay, in the thread that it was merged into.
		Merged bool `cbor:"2,keyasint,omitempty"`
		// Disowned says that the thread stays, and that a [PostEdited] for the post's stand-in author follows.
		Disowned bool `cbor:"1210,keyasint,omitempty"`
		// KeepIfAnswered asks the comments service for the check of [RemainsIfAnswered].
		KeepIfAnswered bool `cbor:"1211,keyasint,omitempty"`
	}
	// PostModerated records that the posts service has applied a decision.
	PostModerated struct {
		Ref        PostRef   `cbor:"1,keyasint"`
		Reason     string    `cbor:"2,keyasint,omitempty"`
		ReviewedAt time.Time `cbor:"3,keyasint,omitzero"`
		// Tags are those of the revision, including any that the rules have added.
		Tags Tags `cbor:"200,keyasint,omitempty"`
		// StoredCode is that of the post's [Content].
		StoredCode ReasonCode `cbor:"240,keyasint,omitempty"`
	}
	// CommentCreated is like [PostCreated], for a comment.
	CommentCreated struct {
		Comment Comment `cbor:"1,keyasint"`
		By      ID      `cbor:"2,keyasint,omitzero"`
		// Email describes the author's address.
		Email AuthorEmail `cbor:"8,keyasint,omitzero"`
		// OnTopicLink is as in [Signals].
		OnTopicLink bool     `cbor:"290,keyasint,omitempty"`
		Quotes      QuoteSet `cbor:"490,keyasint,omitempty"`
		// Attributions is as in [CreateComment].
		Attributions QuoteSet `cbor:"491,keyasint,omitempty"`
		// Topic is as in [CreateComment].
		Topic *TopicFacts `cbor:"810,keyasint,omitempty"`
		// Epoch is the epoch of the event log when the comment was created. It is zero in events from before format 6.
		Epoch uint64 `cbor:"3,keyasint,omitempty"`
		// Restored is the history of content from an export.
		Restored *Restored `cbor:"43,keyasint,omitempty"`
	}
	// CommentEdited is like [PostEdited], for a comment.
	CommentEdited struct {
		Comment Comment  `cbor:"1,keyasint"`
		Removal *Removal `cbor:"2,keyasint,omitempty"`
		By      ID       `cbor:"3,keyasint,omitzero"`
		// Email describes the author's address.
		Email AuthorEmail `cbor:"9,keyasint,omitzero"`
		// OnTopicLink is as in [Signals].
		OnTopicLink bool     `cbor:"290,keyasint,omitempty"`
		Quotes      QuoteSet `cbor:"490,keyasint,omitempty"`
		// Attributions is as in [CreateComment].
		Attributions QuoteSet `cbor:"491,keyasint,omitempty"`
		// Topic is as in [CreateComment].
		Topic *TopicFacts `cbor:"810,keyasint,omitempty"`
		// Restored is the history from a later export of the item.
		Restored *Restored `cbor:"43,keyasint,omitempty"`
		// OriginalErased is as in [PostEdited].
		OriginalErased bool `cbor:"1256,keyasint,omitempty"`
	}
	// CommentDeleted records the deletion of a comment.
	CommentDeleted struct {
		Comment Comment `cbor:"1,keyasint"`
	}
	// CommentModerated records that the comments service has applied a decision.
	CommentModerated struct {
		ID     ID     `cbor:"1,keyasint"`
		Post   ID     `cbor:"2,keyasint"`
		Author ID     `cbor:"3,keyasint"`
		Rev    uint32 `cbor:"4,keyasint"`
		Moved  uint64 `cbor:"5,keyasint"`
		Status Status `cbor:"6,keyasint"`
		Reason string `cbor:"7,keyasint,omitempty"`
		// ReviewedAt is the comment's [Content.ReviewedAt] after the decision.
		ReviewedAt time.Time `cbor:"8,keyasint,omitzero"`
		// StoredCode is that of the comment's [Content].
		StoredCode ReasonCode `cbor:"240,keyasint,omitempty"`
	}
)

// Events of the moderation, tickets and control services.
type (
	// Moderated carries a decision to the service that owns the item. If Removal is set, the decision is a moderator's
	// removal whose ticket does not exist yet. The decision's Rules may be limited to the findings, without versions,
	// digests and costs.
	Moderated struct {
		Decision Decision `cbor:"1,keyasint"`
		Removal  *Removal `cbor:"2,keyasint,omitempty"`
		// Undone means that a moderator has undone their decision in Decision.Ticket. Decision is the restored outcome.
		Undone bool `cbor:"3,keyasint,omitempty"`
		// Text is an excerpt of external content, which consumers cannot fetch from the posts or comments service.
		Text *OutsideText `cbor:"4,keyasint,omitempty"`
		// Recall is the recall that made the decision or, with Undone, whose undo restored it.
		Recall ID `cbor:"10,keyasint,omitzero"`
		// BulkAction is the same for a bulk action.
		BulkAction ID `cbor:"11,keyasint,omitzero"`
		// First guarantees that no Moderated event about the item came before this one, not even in a lost part of the log.
		First bool `cbor:"5,keyasint,omitempty"`
		// Imported marks a decision from an export. It only opens or closes the item's ticket.
		Imported bool `cbor:"190,keyasint,omitempty"`
		// Retains lists the earlier revisions of reported content from which an edit has taken nothing out. Only the
		// edit's first decision has it.
		Retains []uint32 `cbor:"640,keyasint,omitempty"`
		// Messages are what rules tell the author now that the revision is published. No other event repeats them.
		Messages []string `cbor:"710,keyasint,omitempty"`
		// Context is for the ticket that a first decision about external content opens. No other consumer reads it.
		Context *Conversation `cbor:"740,keyasint,omitempty"`
	}
	// Withdrawn records that an item was deleted, which closes its tickets.
	Withdrawn struct {
		Kind    ItemKind `cbor:"1,keyasint"`
		Subject ID       `cbor:"2,keyasint"`
		Author  ID       `cbor:"3,keyasint"`
		// Rev is the revision of external content whose retention period has expired. A deleted post or comment has its
		// last revision here, and also Post and Space.
		Rev   uint32 `cbor:"4,keyasint,omitempty"`
		Post  ID     `cbor:"9,keyasint,omitzero"`
		Space string `cbor:"10,keyasint,omitempty"`
		// ImportUndone says that the item was deleted by undoing its import.
		ImportUndone bool `cbor:"45,keyasint,omitempty"`
		// AccountDeleted says that the item still exists, but that its newest revision can never be published. Without
		// a Subject, the event is about all of the author's rejected content.
		AccountDeleted bool `cbor:"60,keyasint,omitempty"`
		EarlierShown   bool `cbor:"61,keyasint,omitempty"` // readers still see an earlier revision
		Decided        ID   `cbor:"62,keyasint,omitzero"`  // a ticket whose approval had no effect for that reason
		// Imported says that the deletion comes from an export.
		Imported bool `cbor:"190,keyasint,omitempty"`
		// HadReasons says that decisions about the post or comment had reasons. They can quote it, so consumers remove
		// their copies.
		HadReasons bool `cbor:"46,keyasint,omitempty"`
	}
	// TicketOpened records a new ticket for human review.
	TicketOpened struct {
		Ticket Ticket `cbor:"1,keyasint"`
	}
	// TicketChanged records a change to a ticket other than a decision about its item, such as another report.
	TicketChanged struct {
		Ticket Ticket `cbor:"1,keyasint"`
		// Reported means that another report has joined the ticket.
		Reported bool `cbor:"2,keyasint,omitempty"`
	}
	// TicketDecided records a moderator's decision. The moderation service applies the outcomes approve and reject. If
	// the ticket is open, the moderator has undone their decision.
	TicketDecided struct {
		Ticket Ticket `cbor:"1,keyasint"`
	}
	// PluginUploaded records the registration of a module.
	PluginUploaded struct {
		Version PluginVersion `cbor:"1,keyasint"`
	}
	// RuleSetChanged records a new generation of the rule set.
	RuleSetChanged struct {
		Set RuleSet `cbor:"1,keyasint"`
	}
	// ClusterChanged tells nodes to reload the cluster map, because the members or the replica placement changed.
	ClusterChanged struct {
		Version uint64 `cbor:"1,keyasint"`
	}
	// PluginChanged records a state transition of a plugin version, with its time, user and reason.
	PluginChanged struct {
		Change VersionChange `cbor:"1,keyasint"`
	}
	// BacktestChanged records that a backtest started, ended or was canceled.
	BacktestChanged struct {
		Backtest Backtest `cbor:"1,keyasint"`
	}
	// SiteChanged tells nodes to reload the site settings.
	SiteChanged struct {
		Version uint64 `cbor:"1,keyasint"`
	}
)

func (e UserSignedUp) Header() (EventType, ID, ID, uint32) {
	return EvUserSignedUp, e.User.ID, e.User.ID, 0
}
func (e UserChanged) Header() (EventType, ID, ID, uint32) {
	return EvUserChanged, e.User.ID, e.User.ID, 0
}
func (e SessionEnded) Header() (EventType, ID, ID, uint32) { return EvSessionEnded, e.User, e.User, 0 }
func (e NoticesRead) Header() (EventType, ID, ID, uint32)  { return EvNoticesRead, e.User, e.User, 0 }
func (e PostCreated) Header() (EventType, ID, ID, uint32) {
	return EvPostCreated, e.Post.ID, e.Post.Author.ID, e.Post.Rev
}
func (e PostEdited) Header() (EventType, ID, ID, uint32) {
	return EvPostEdited, e.Post.ID, e.Post.Author.ID, e.Post.Rev
}
func (e PostDeleted) Header() (EventType, ID, ID, uint32) {
	return EvPostDeleted, e.Post.ID, e.Post.Author.ID, e.Post.Rev
}
func (e PostModerated) Header() (EventType, ID, ID, uint32) {
	return EvPostModerated, e.Ref.ID, e.Ref.Author, e.Ref.Rev
}
func (e CommentCreated) Header() (EventType, ID, ID, uint32) {
	return EvCommentCreated, e.Comment.ID, e.Comment.Author.ID, e.Comment.Rev
}
func (e CommentEdited) Header() (EventType, ID, ID, uint32) {
	return EvCommentEdited, e.Comment.ID, e.Comment.Author.ID, e.Comment.Rev
}
func (e CommentDeleted) Header() (EventType, ID, ID, uint32) {
	return EvCommentDeleted, e.Comment.ID, e.Comment.Author.ID, e.Comment.Rev
}
func (e CommentModerated) Header() (EventType, ID, ID, uint32) {
	return EvCommentModerated, e.ID, e.Author, e.Rev
}
func (e Moderated) Header() (EventType, ID, ID, uint32) {
	if e.Decision.Kind == KindPost {
		return EvPostDecided, e.Decision.Subject, e.Decision.Author, e.Decision.Rev
	}
	return EvModerated, e.Decision.Subject, e.Decision.Author, e.Decision.Rev
}
func (e Withdrawn) Header() (EventType, ID, ID, uint32) { return EvWithdrawn, e.Subject, e.Author, 0 }
func (e TicketOpened) Header() (EventType, ID, ID, uint32) {
	return EvTicketOpened, e.Ticket.ID, e.Ticket.ID, e.Ticket.Rev
}
func (e TicketChanged) Header() (EventType, ID, ID, uint32) {
	return EvTicketChanged, e.Ticket.ID, e.Ticket.ID, e.Ticket.Rev
}
func (e TicketDecided) Header() (EventType, ID, ID, uint32) {
	return EvTicketDecided, e.Ticket.ID, e.Ticket.ID, e.Ticket.Rev
}
func (e PluginUploaded) Header() (EventType, ID, ID, uint32) { return EvPluginUploaded, ID{}, ID{}, 0 }
func (e RuleSetChanged) Header() (EventType, ID, ID, uint32) { return EvRuleSetChanged, ID{}, ID{}, 0 }
func (e ClusterChanged) Header() (EventType, ID, ID, uint32) { return EvClusterChanged, ID{}, ID{}, 0 }
func (e PluginChanged) Header() (EventType, ID, ID, uint32)  { return EvPluginChanged, ID{}, ID{}, 0 }
func (e BacktestChanged) Header() (EventType, ID, ID, uint32) {
	return EvBacktestChanged, e.Backtest.ID, ID{}, 0
}
func (e SiteChanged) Header() (EventType, ID, ID, uint32) { return EvSiteChanged, ID{}, ID{}, 0 }
