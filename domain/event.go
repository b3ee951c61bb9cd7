package domain

import "time"

// Event is a fact that a shard committed. Subject and Author say where consumers route it, so that nobody decodes Data
// only to find out that it is not theirs.
type Event struct {
	Seq     uint64 // 1, 2, 3… without a gap within the shard
	Type    EventType
	At      time.Time // of the command that caused it
	Subject ID        // the item that it is about
	Author  ID        // the subject's author; zero where there is none
	Rev     uint32    // the subject's revision
	Data    any       // one of the types below, by Type
}

// EventData is the part of an event that a service emits; the shard adds sequence number and time.
type EventData interface {
	// Header returns the event's type, and what it is routed by.
	Header() (t EventType, subject, author ID, rev uint32)
}

// The events of users.
type (
	// UserSignedUp says that an account exists.
	UserSignedUp struct {
		User User `cbor:"1,keyasint"`
	}
	// UserChanged says that an account's name or roles changed. Tokens of the account issued before At name old roles.
	UserChanged struct {
		User User `cbor:"1,keyasint"`
		// Imported marks a change of the suspension that comes from an export, from Format7 on.
		Imported bool `cbor:"190,keyasint,omitempty"`
	}
	// SessionEnded revokes a session, or all sessions of the user that began until At if Session is zero.
	SessionEnded struct {
		User    ID        `cbor:"1,keyasint"`
		Session ID        `cbor:"2,keyasint,omitzero"`
		At      time.Time `cbor:"3,keyasint"`
	}
	// NoticesRead says up to when a user has read their notices.
	NoticesRead struct {
		User ID        `cbor:"1,keyasint"`
		UpTo time.Time `cbor:"2,keyasint"`
	}
)

// The events of posts and comments carry the item as it is after the change.
type (
	// PostCreated says that a post waits for its first decision, or that somebody has imported it with its [Standing].
	PostCreated struct {
		Post Post `cbor:"1,keyasint"`
		By   ID   `cbor:"2,keyasint,omitzero"` // of the standing
		// Email describes the author's address, from Format6 on.
		Email AuthorEmail `cbor:"8,keyasint,omitzero"`
		// Restored is the history of content from an export.
		Restored *Restored `cbor:"43,keyasint,omitempty"`
	}
	// PostEdited says that a new revision waits for a decision, or that the older one beside it is no longer shown. With a Removal it says
	// instead that a moderator has taken the post down.
	PostEdited struct {
		Post    Post     `cbor:"1,keyasint"`
		Removal *Removal `cbor:"2,keyasint,omitempty"`
		By      ID       `cbor:"3,keyasint,omitzero"` // who has imported the revision with its [Standing]
		// Email describes the author's address, from Format6 on.
		Email AuthorEmail `cbor:"9,keyasint,omitzero"`
		// Restored is the history from a later export of the item, from Format7 on.
		Restored *Restored `cbor:"43,keyasint,omitempty"`
		// SpaceChanged says that the post was moved, and that nothing else has changed. See [MovePost].
		SpaceChanged bool `cbor:"200,keyasint,omitempty"`
		// TagsChanged says that a moderator has changed the tags, and nothing else. See [EditPost].
		TagsChanged bool `cbor:"230,keyasint,omitempty"`
	}
	// PostDeleted says that the post was withdrawn.
	PostDeleted struct {
		Post Post `cbor:"1,keyasint"`
		// Merged says that the post's comments stay, in the thread that it was merged into. It is set from Format7 on.
		Merged bool `cbor:"2,keyasint,omitempty"`
	}
	// PostModerated says that posts took a decision over.
	PostModerated struct {
		Ref        PostRef   `cbor:"1,keyasint"`
		Reason     string    `cbor:"2,keyasint,omitempty"`
		ReviewedAt time.Time `cbor:"3,keyasint,omitzero"`
		// Tags are those of the revision, including any that the rules have added.
		Tags Tags `cbor:"200,keyasint,omitempty"`
		// StoredCode is that of the post's [Content].
		StoredCode ReasonCode `cbor:"240,keyasint,omitempty"`
	}
	// CommentCreated says of a comment what PostCreated says of a post.
	CommentCreated struct {
		Comment Comment `cbor:"1,keyasint"`
		By      ID      `cbor:"2,keyasint,omitzero"`
		// Email describes the author's address, from Format6 on.
		Email AuthorEmail `cbor:"8,keyasint,omitzero"`
		// OnTopicLink is as in [Signals].
		OnTopicLink bool     `cbor:"290,keyasint,omitempty"`
		Quotes      QuoteSet `cbor:"490,keyasint,omitempty"`
		// Epoch is the epoch of the event log when the comment was created. It is zero before Format6.
		Epoch uint64 `cbor:"3,keyasint,omitempty"`
		// Restored is the history of content from an export.
		Restored *Restored `cbor:"43,keyasint,omitempty"`
	}
	// CommentEdited says of a comment what PostEdited says of a post.
	CommentEdited struct {
		Comment Comment  `cbor:"1,keyasint"`
		Removal *Removal `cbor:"2,keyasint,omitempty"`
		By      ID       `cbor:"3,keyasint,omitzero"`
		// Email describes the author's address, from Format6 on.
		Email AuthorEmail `cbor:"9,keyasint,omitzero"`
		// OnTopicLink is as in [Signals].
		OnTopicLink bool     `cbor:"290,keyasint,omitempty"`
		Quotes      QuoteSet `cbor:"490,keyasint,omitempty"`
		// Restored is the history from a later export of the item, from Format7 on.
		Restored *Restored `cbor:"43,keyasint,omitempty"`
	}
	// CommentDeleted says that the comment was withdrawn.
	CommentDeleted struct {
		Comment Comment `cbor:"1,keyasint"`
	}
	// CommentModerated says that comments took a decision over.
	CommentModerated struct {
		ID     ID     `cbor:"1,keyasint"`
		Post   ID     `cbor:"2,keyasint"`
		Author ID     `cbor:"3,keyasint"`
		Rev    uint32 `cbor:"4,keyasint"`
		Moved  uint64 `cbor:"5,keyasint"`
		Status Status `cbor:"6,keyasint"`
		Reason string `cbor:"7,keyasint,omitempty"`
		// ReviewedAt is the comment's after the decision.
		ReviewedAt time.Time `cbor:"8,keyasint,omitzero"`
		// StoredCode is that of the comment's [Content].
		StoredCode ReasonCode `cbor:"240,keyasint,omitempty"`
	}
)

// The events of moderation, tickets and control.
type (
	// Moderated is the decision travelling back to the item's owner. With a Removal it is a moderator's, for which there is no ticket yet.
	// From Format6 on, the decision's Rules may be limited to the findings, without versions, digests and costs.
	Moderated struct {
		Decision Decision `cbor:"1,keyasint"`
		Removal  *Removal `cbor:"2,keyasint,omitempty"`
		// Undone says that a person has taken back what they decided by the decision's ticket: this is what counts again.
		Undone bool `cbor:"3,keyasint,omitempty"`
		// Text is the beginning of a text of another system, which has no owner here to ask for it.
		Text *OutsideText `cbor:"4,keyasint,omitempty"`
		// Recall is the recall that made the decision or, with Undone, whose undo restored it.
		Recall ID `cbor:"10,keyasint,omitzero"`
		// BulkAction is the same for a bulk action, from Format7 on.
		BulkAction ID `cbor:"11,keyasint,omitzero"`
		// First guarantees that no Moderated event about the item came before this one, not even in a lost part of the log.
		First bool `cbor:"5,keyasint,omitempty"`
		// Imported marks a decision from an export, from Format7 on. It only opens or closes the item's ticket.
		Imported bool `cbor:"190,keyasint,omitempty"`
	}
	// Withdrawn says that an item is gone; its tickets close.
	Withdrawn struct {
		Kind    ItemKind `cbor:"1,keyasint"`
		Subject ID       `cbor:"2,keyasint"`
		Author  ID       `cbor:"3,keyasint"`
		// Rev is the one revision of a text of another system whose time of retention is over. From Format6 on, a deleted
		// post or comment has its last revision here, and also Post and Space.
		Rev   uint32 `cbor:"4,keyasint,omitempty"`
		Post  ID     `cbor:"9,keyasint,omitzero"`
		Space string `cbor:"10,keyasint,omitempty"`
		// ImportUndone says that the item was deleted by undoing its import.
		ImportUndone bool `cbor:"45,keyasint,omitempty"`
		// AccountDeleted says, from [Format7] on, that the item still exists, but that its newest revision can never be
		// published. Without a Subject, the event is about all of the author's rejected content.
		AccountDeleted bool `cbor:"60,keyasint,omitempty"`
		EarlierShown   bool `cbor:"61,keyasint,omitempty"` // readers still see an earlier revision
		Decided        ID   `cbor:"62,keyasint,omitzero"`  // a ticket whose approval had no effect for that reason
		// Imported says that the deletion comes from an export, from Format7 on.
		Imported bool `cbor:"190,keyasint,omitempty"`
		// HadReasons says that decisions about the post or comment had reasons. They can quote it, so consumers remove
		// their copies.
		HadReasons bool `cbor:"46,keyasint,omitempty"`
	}
	// TicketOpened says that a case waits for a human.
	TicketOpened struct {
		Ticket Ticket `cbor:"1,keyasint"`
	}
	// TicketChanged says that a ticket got another report, or was closed without a decision about its item.
	TicketChanged struct {
		Ticket Ticket `cbor:"1,keyasint"`
		// Reported says that it got another report.
		Reported bool `cbor:"2,keyasint,omitempty"`
	}
	// TicketDecided says that a human decided; Outcome approve and reject travel to moderation. If the ticket is open, they have taken
	// their decision back.
	TicketDecided struct {
		Ticket Ticket `cbor:"1,keyasint"`
	}
	// PluginUploaded says that a module was registered.
	PluginUploaded struct {
		Version PluginVersion `cbor:"1,keyasint"`
	}
	// RuleSetChanged says that there is a new generation.
	RuleSetChanged struct {
		Set RuleSet `cbor:"1,keyasint"`
	}
	// ClusterChanged says that the members or the shard map changed; it is for the nodes, which read the map again.
	ClusterChanged struct {
		Version uint64 `cbor:"1,keyasint"`
	}
	// PluginChanged says that a plugin version went from one state to another: when, by whom and why.
	PluginChanged struct {
		Change VersionChange `cbor:"1,keyasint"`
	}
	// BacktestChanged says that a backtest began, ended or was cancelled.
	BacktestChanged struct {
		Backtest Backtest `cbor:"1,keyasint"`
	}
	// SiteChanged says that operators have changed what they say about their site; the nodes read it again.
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
