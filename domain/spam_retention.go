package domain

// The default of [Site.SpamRetentionDays] on a new server, and its limits.
const (
	DefaultSpamRetentionDays = 180
	MinSpamRetentionDays     = 30
	MaxSpamRetentionDays     = 3_650
)

func checkSpamRetention(f *Fields, days int) {
	if days != 0 && (days < MinSpamRetentionDays || days > MaxSpamRetentionDays) {
		f.Add("spamRetentionDays", "The period must be %d to %d days, or 0 to keep spam.",
			MinSpamRetentionDays, MaxSpamRetentionDays)
	}
}

// DeletesUnreviewedSpam reports whether the spam retention period ends with the deletion of unreviewed spam.
func (s *Site) DeletesUnreviewedSpam() bool {
	return s.DeleteUnreviewedSpam && s.SpamRetentionDays != 0
}

// Expired reports whether the ticket has left the queue because nobody reviewed its spam within the retention period.
func (t Ticket) Expired() bool { return t.Outcome == OutcomeExpired }

// Undecided reports whether a moderator can decide the ticket: it is open, or has expired.
func (t Ticket) Undecided() bool { return t.State == TicketOpen || t.Expired() }

// Withheld reports whether the item is held or rejected, and has no trace of an earlier publication. An edit can remove
// that trace, so only the item's decisions prove that it was never published.
func (c *Content) Withheld() bool {
	stopped := c.Status == Held || c.Status == Rejected
	return stopped && !c.Deleted && c.ShownRev == 0 && !c.Removed && c.PublishedAt.IsZero()
}

// ExpireItem deletes a post or comment at the end of the spam retention period. It fails with Conflict unless the item
// is [Content.Withheld] and unchanged.
type ExpireItem struct {
	Meta  `cbor:"1,keyasint"`
	ID    ID     `cbor:"2,keyasint"`
	Moved uint64 `cbor:"3,keyasint"` // the [Content.Moved] that the caller has examined
	// Page deletes a published post, if it is [Post.Embedded].
	Page bool `cbor:"4,keyasint,omitempty"`
}

// Check returns a Conflict error if the command must not delete the item.
func (c *ExpireItem) Check(item *Content) error {
	if item.Moved != c.Moved || !item.Withheld() {
		return &Error{Kind: Conflict, Op: "ExpireItem.Check"}
	}
	return nil
}
