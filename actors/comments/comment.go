package comments

import (
	"ticketing"
	"ticketing/runtime/shard"
)

type service struct {
	posts    shard.Decoded[ticketing.PostRef]
	comments shard.Decoded[ticketing.Comment] // from their creation to their decision
}

type byID struct {
	ID ticketing.ID `cbor:"1,keyasint"`
}

// create checks a new comment against what is known of its post, and writes it together with its event.
func (s *service) create(tx *shard.Tx, c *ticketing.CreateComment) (ticketing.Created, error) {
	const op = "comments.create"
	if err := c.Check(); err != nil {
		return ticketing.Created{}, ticketing.Wrap(op, err)
	}
	var post ticketing.PostRef
	known := s.posts.Get(tx, postKey(c.Post), &post)
	if c.Known != nil && c.Known.ID == c.Post && (!known || c.Known.Moved > post.Moved) {
		post, known = *c.Known, true
		tx.Put(postKey(c.Post), post)
	}
	if !known || !c.OpenTo(post) {
		return ticketing.Created{}, ticketing.Errorf(ticketing.NotFound, "There is no such post.")
	}
	var have ticketing.Comment
	if (c.Import || !c.Fresh) && tx.Get(key(c.ID), &have) { // a fresh id meets nobody
		if c.Import {
			return again(tx, &have, c), nil
		}
		return ticketing.Created{}, ticketing.Errorf(ticketing.Conflict, "There is a comment of this id already.")
	}
	answers := post.Author
	if !c.Parent.IsZero() {
		var parent ticketing.Comment
		if !tx.Get(key(c.Parent), &parent) || parent.Post != c.Post || !answerable(&parent, c) {
			return ticketing.Created{}, ticketing.InvalidField("parentId", "The comment that you are replying to is no "+
				"longer there.")
		}
		answers = parent.Author.ID
	}
	if answers == c.Author.ID {
		answers = ticketing.ID{}
	}
	if err := c.Format.Check(tx.Format()); err != nil {
		return ticketing.Created{}, err
	}
	at := tx.At()
	if !c.Dated.IsZero() {
		at = c.Dated
	}
	n := ticketing.Comment{ID: c.ID, Post: c.Post, Parent: c.Parent, Author: c.Author, Text: c.Text, Answers: answers,
		Content: ticketing.Content{Rev: 1, Status: ticketing.Pending, CreatedAt: at, Moved: 1, Locale: c.Locale,
			Roles: c.Roles, Format: c.Format, Space: post.Space}}
	made := ticketing.CommentCreated{}
	if s := c.Standing; s != nil {
		if err := ticketing.NeedsFormat(tx.Format(), ticketing.StandingFormat); err != nil {
			return ticketing.Created{}, err
		}
		n.Keep(s)
		made.By = s.By
	}
	made.Comment = n
	s.comments.Put(tx, key(n.ID), &made.Comment)
	tx.Emit(&made)
	return ticketing.Created{ID: n.ID, CreatedAt: at, Status: n.Status}, nil
}

// again answers an import that meets its comment, and brings it up to date.
func again(tx *shard.Tx, m *ticketing.Comment, c *ticketing.CreateComment) ticketing.Created {
	parent := m.Parent
	if parent.IsZero() && fitsBelow(tx, m, c.Parent) { // what it answers was missing in an earlier file
		parent = c.Parent
	}
	changed := tx.Format() >= ticketing.StandingFormat &&
		m.Corrects(m.ID, m.Text == c.Text && m.Format == c.Format && m.Parent == parent, c.Standing)
	if changed {
		m.Text, m.Format, m.Parent, m.ShownText = c.Text, c.Format, parent, ""
		by := m.Correct(c.Standing)
		tx.Put(key(m.ID), m)
		if m.Deleted {
			tx.Emit(&ticketing.CommentDeleted{Comment: *m})
		} else {
			tx.Emit(&ticketing.CommentEdited{Comment: *m, By: by})
		}
	}
	return ticketing.Created{ID: m.ID, CreatedAt: m.CreatedAt, Status: m.Status, Existed: true, Changed: changed}
}

// fitsBelow reports whether a comment of the same post is there, and is neither m nor stands below it.
func fitsBelow(tx *shard.Tx, m *ticketing.Comment, parent ticketing.ID) bool {
	for id := parent; !id.IsZero(); {
		var above ticketing.Comment
		if id == m.ID || !tx.Get(key(id), &above) || above.Post != m.Post {
			return false
		}
		id = above.Parent
	}
	return !parent.IsZero()
}

// answerable reports whether an answer's author sees the comment, or is about to.
func answerable(parent *ticketing.Comment, c *ticketing.CreateComment) bool {
	return c.Import || !parent.Deleted && (parent.Visible() || parent.Status == ticketing.Pending ||
		parent.Author.ID == c.Author.ID || c.Roles.Moderates())
}

// load finds a comment that the principal may change.
func load(tx *shard.Tx, id ticketing.ID, by ticketing.Principal, ifMatch uint64) (ticketing.Comment, error) {
	var c ticketing.Comment
	if !tx.Get(key(id), &c) || c.Deleted {
		return c, ticketing.Errorf(ticketing.NotFound, "There is no such comment.")
	}
	if mine := c.Author.ID == by.ID; !mine && !by.Moderates(c.Space) {
		if !c.Visible() {
			return c, ticketing.Errorf(ticketing.NotFound, "There is no such comment.")
		}
		return c, ticketing.CodeNotAuthor.Errorf("Only the author or a moderator may change this comment.")
	}
	if !c.Matches(ifMatch) {
		return c, ticketing.Errorf(ticketing.Precondition, "The comment has changed since you read it.")
	}
	return c, nil
}

// edit makes a new revision, which waits for a decision; the approved one stays visible.
func (s *service) edit(tx *shard.Tx, cmd *ticketing.EditComment) (ticketing.CommentChange, error) {
	const op = "comments.edit"
	if err := ticketing.CheckComment(cmd.Text); err != nil {
		return ticketing.CommentChange{}, ticketing.Wrap(op, err)
	}
	if err := ticketing.CheckReason(cmd.Reason); err != nil {
		return ticketing.CommentChange{}, ticketing.Wrap(op, err)
	}
	c, err := load(tx, cmd.ID, cmd.By, cmd.IfMatch)
	var post ticketing.PostRef
	if tx.Get(postKey(c.Post), &post) && post.Deleted {
		return ticketing.CommentChange{}, ticketing.Errorf(ticketing.NotFound, "There is no such comment.")
	}
	if (err == nil || ticketing.KindOf(err) == ticketing.Precondition) && c.Text == cmd.Text {
		return ticketing.CommentChange{Comment: c}, nil // saved unchanged, or sent twice
	}
	if err != nil {
		return ticketing.CommentChange{}, err
	}
	if c.ShownRev == c.Rev {
		c.ShownText = c.Text
	}
	if c.Author.ID != cmd.By.ID && tx.Format() >= ticketing.RemovalFormat {
		c.Amend(ticketing.Amendment{By: ticketing.Author{ID: cmd.By.ID, Name: cmd.By.Name}, Reason: cmd.Reason, Text: c.Text}, tx.At())
	} else {
		c.Edit(tx.At())
	}
	c.Text = cmd.Text
	c.Roles = cmd.By.Roles
	tx.Put(key(c.ID), &c)
	tx.Emit(&ticketing.CommentEdited{Comment: c})
	return ticketing.CommentChange{Comment: c}, nil
}

// delete withdraws the comment, or removes somebody else's. The record stays, without its text, so that answers keep
// their parent.
func (s *service) delete(tx *shard.Tx, cmd *ticketing.DeleteItem) (ticketing.CommentChange, error) {
	c, err := load(tx, cmd.ID, cmd.By, cmd.IfMatch)
	if err != nil {
		return ticketing.CommentChange{}, err
	}
	if c.Author.ID != cmd.By.ID && tx.Format() >= ticketing.RemovalFormat {
		return remove(tx, &c, cmd)
	}
	c.Deleted, c.ShownRev, c.Text, c.ShownText, c.Locale, c.Amendment = true, 0, "", "", "", nil
	c.Author.Name = ""
	c.Moved++
	tx.Delete(takenKey(c.ID))
	tx.Put(key(c.ID), &c)
	tx.Emit(&ticketing.CommentDeleted{Comment: c})
	return ticketing.CommentChange{Comment: c}, nil
}

// remove takes down what somebody else has written. Moderation hears of it, and records it as the moderator's decision.
func remove(tx *shard.Tx, c *ticketing.Comment, cmd *ticketing.DeleteItem) (ticketing.CommentChange, error) {
	if err := ticketing.CheckReason(cmd.Reason); err != nil {
		return ticketing.CommentChange{}, ticketing.Wrap("comments.remove", err)
	}
	before := *c
	if !c.Remove(cmd.Reason, tx.At()) {
		return ticketing.CommentChange{Comment: *c}, nil
	}
	c.ShownText = ""
	r := ticketing.NewRemoval(cmd, c.Author.ID, c.Rev, tx.At())
	setAside(tx, &before, r.Ticket)
	tx.Put(key(c.ID), c)
	tx.Emit(&ticketing.CommentEdited{Comment: *c, Removal: r})
	return ticketing.CommentChange{Comment: *c, Removal: r}, nil
}

func (s *service) comment(v *shard.View, q *byID) (ticketing.Comment, error) {
	var c ticketing.Comment
	if !v.Get(key(q.ID), &c) {
		return c, ticketing.Errorf(ticketing.NotFound, "There is no such comment.")
	}
	return c, nil
}

// decided takes a decision over, if it is about the comment as it stands, or takes back what is shown beside it.
func (s *service) decided(tx *shard.Tx, _ *ticketing.Event, e *ticketing.Moderated) error {
	d := &e.Decision
	var c ticketing.Comment
	if !s.comments.Get(tx, key(d.Subject), &c) {
		return nil
	}
	if c.TakesBack(d) {
		setAside(tx, &c, d.Ticket)
		hide(tx, &c)
		return nil
	}
	back := bringBack(tx, &c, e)
	if c.Awaits(d) {
		decide(tx, &c, d)
	} else if !back {
		return nil
	}
	tx.Put(key(c.ID), &c)
	if back { // which CommentModerated could not tell
		tx.Emit(&ticketing.CommentEdited{Comment: c})
		return nil
	}
	tx.Emit(&ticketing.CommentModerated{ID: c.ID, Post: c.Post, Author: c.Author.ID, Rev: c.Rev, Moved: c.Moved, Status: c.Status, Reason: c.Reason,
		ReviewedAt: c.ReviewedAt})
	return nil
}

func decide(tx *shard.Tx, c *ticketing.Comment, d *ticketing.Decision) {
	switch {
	case d.Status != ticketing.Approved:
		if c.ShownRev == c.Rev {
			setAside(tx, c, d.Ticket)
		}
	case !c.ReviewedAt.IsZero():
		tx.Delete(takenKey(c.ID))
	}
	c.Decide(d, tx.At())
	if c.ShownRev == c.Rev {
		c.ShownText = ""
	}
}

// hide takes back the text that is shown while a newer one waits or was rejected. The newer one keeps its standing,
// which is all that CommentModerated could tell.
func hide(tx *shard.Tx, c *ticketing.Comment) {
	c.ShownRev, c.ShownText = 0, ""
	c.Moved++
	tx.Put(key(c.ID), c)
	tx.Emit(&ticketing.CommentEdited{Comment: *c})
}
