package query

import (
	"fmt"
	"time"

	"ticketing/domain"
)

// standing is what counts and indexes depend on.
type standing struct {
	present bool // known and not deleted
	visible bool
	status  domain.Status
	rev     uint32
	shown   uint32
	// when it was held or rejected, or decided after that, in ms; 0: never
	reviewed int64
	appeared int64 // in ms
	mentions *domain.Mentions
	space    string
}

func standingOf(c *domain.Content) standing {
	s := standing{present: !c.Deleted, visible: c.Visible(), status: c.Status, rev: c.Rev, shown: c.ShownRev,
		appeared: c.AppearedAt().UnixMilli(), mentions: c.Mentions, space: c.Space}
	if !c.ReviewedAt.IsZero() {
		s.reviewed = c.ReviewedAt.UnixMilli()
	}
	return s
}

// decided is a decision that an item's owner took over about a revision.
type decided struct {
	rev      uint32
	moved    uint64
	status   domain.Status
	reason   string
	code     domain.ReasonCode
	reviewed time.Time
}

// moderated merges a decision that an item's owner took over. It reports whether the texts of an older shown
// revision are no longer needed.
func moderated(c *domain.Content, d decided) (clearShown bool, err error) {
	if d.rev > c.Rev {
		return false, fmt.Errorf("decision refers to revision %d, but only %d revisions are known", d.rev, c.Rev)
	}

	c.Moved = d.moved
	if c.Deleted || d.rev < c.Rev {
		return false, nil // the owner decides only about the present revision; nothing to show or hide
	}

	c.Status = d.status
	c.Reason = d.reason
	c.StoredCode = d.code
	c.ReviewedAt = d.reviewed
	switch {
	case d.status == domain.Approved:
		c.Publish()
		return true, nil
	case c.ShownRev == d.rev: // a human takes back what was approved
		c.ShownRev = 0
		c.Removed = true
	}
	return false, nil
}

// withdrawPost leaves of a deleted post only what keeps late events from reviving it.
func withdrawPost(p *domain.Post) {
	p.Reason = ""
	p.StoredCode = domain.ReasonNone
	p.ShownRev = 0
	p.Amendment = nil
	p.SetPublicFields(domain.PublicFields{})
	p.ClearShown()
}

func withdrawComment(c *domain.Comment) {
	c.Reason = ""
	c.StoredCode = domain.ReasonNone
	c.ShownRev = 0
	c.Amendment = nil
	c.SetPublicFields(domain.PublicFields{})
	c.ClearShown()
}
