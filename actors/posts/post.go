package posts

import (
	"ticketing"
	"ticketing/runtime/shard"
)

type service struct{}

type byID struct {
	ID ticketing.ID `cbor:"1,keyasint"`
}

// create checks a new post and writes it together with its event.
func (s *service) create(tx *shard.Tx, c *ticketing.CreatePost) (ticketing.Created, error) {
	const op = "posts.create"
	if err := c.Check(); err != nil {
		return ticketing.Created{}, ticketing.Wrap(op, err)
	}
	var have ticketing.Post
	if (c.Import || !c.Fresh) && tx.Get(key(c.ID), &have) { // a fresh id meets nobody
		if c.Import {
			return again(tx, &have, c), nil
		}
		return ticketing.Created{}, ticketing.Errorf(ticketing.Conflict, "There is a post of this id already.")
	}
	if err := c.Format.Check(tx.Format()); err != nil {
		return ticketing.Created{}, err
	}
	at := tx.At()
	if !c.Dated.IsZero() {
		at = c.Dated
	}
	p := ticketing.Post{ID: c.ID, Author: c.Author, Title: c.Title, Body: c.Body,
		Content: ticketing.Content{Rev: 1, Status: ticketing.Pending, CreatedAt: at, Moved: 1, Locale: c.Locale,
			Roles: c.Roles, Format: c.Format, Space: c.Space}}
	made := ticketing.PostCreated{}
	if s := c.Standing; s != nil {
		if err := ticketing.NeedsFormat(tx.Format(), ticketing.StandingFormat); err != nil {
			return ticketing.Created{}, err
		}
		p.Keep(s)
		made.By = s.By
	}
	made.Post = p
	tx.Put(key(p.ID), p)
	tx.Emit(&made)
	return ticketing.Created{ID: p.ID, CreatedAt: at, Status: p.Status}, nil
}

// again answers an import that meets its post, and brings it up to date.
func again(tx *shard.Tx, p *ticketing.Post, c *ticketing.CreatePost) ticketing.Created {
	changed := tx.Format() >= ticketing.StandingFormat &&
		p.Corrects(p.ID, p.Title == c.Title && p.Body == c.Body && p.Format == c.Format, c.Standing)
	if changed {
		p.Title, p.Body, p.Format, p.ShownTitle, p.ShownBody = c.Title, c.Body, c.Format, "", ""
		by := p.Correct(c.Standing)
		tx.Put(key(p.ID), p)
		tx.Emit(&ticketing.PostEdited{Post: *p, By: by})
	}
	return ticketing.Created{ID: p.ID, CreatedAt: p.CreatedAt, Status: p.Status, Existed: true, Changed: changed}
}

// load finds a post that the principal may change.
func load(tx *shard.Tx, id ticketing.ID, by ticketing.Principal, ifMatch uint64) (ticketing.Post, error) {
	var p ticketing.Post
	if !tx.Get(key(id), &p) || p.Deleted {
		return p, ticketing.Errorf(ticketing.NotFound, "There is no such post.")
	}
	if mine := p.Author.ID == by.ID; !mine && !by.Moderates(p.Space) {
		if !p.Visible() {
			return p, ticketing.Errorf(ticketing.NotFound, "There is no such post.")
		}
		return p, ticketing.CodeNotAuthor.Errorf("Only the author or a moderator may change this post.")
	}
	if !p.Matches(ifMatch) {
		return p, ticketing.Errorf(ticketing.Precondition, "The post has changed since you read it.")
	}
	return p, nil
}

// edit makes a new revision, which waits for a decision; the approved one stays visible.
func (s *service) edit(tx *shard.Tx, c *ticketing.EditPost) (ticketing.PostChange, error) {
	const op = "posts.edit"
	if err := ticketing.CheckPost(c.Title, c.Body); err != nil {
		return ticketing.PostChange{}, ticketing.Wrap(op, err)
	}
	if err := ticketing.CheckReason(c.Reason); err != nil {
		return ticketing.PostChange{}, ticketing.Wrap(op, err)
	}
	p, err := load(tx, c.ID, c.By, c.IfMatch)
	if (err == nil || ticketing.KindOf(err) == ticketing.Precondition) && p.Title == c.Title && p.Body == c.Body {
		return ticketing.PostChange{Post: p}, nil // saved unchanged, or sent twice
	}
	if err != nil {
		return ticketing.PostChange{}, err
	}
	if p.ShownRev == p.Rev {
		p.ShownTitle, p.ShownBody = p.Title, p.Body
	}
	if p.Author.ID != c.By.ID && tx.Format() >= ticketing.RemovalFormat {
		a := ticketing.Amendment{By: ticketing.Author{ID: c.By.ID, Name: c.By.Name}, Reason: c.Reason, Title: p.Title, Text: p.Body}
		p.Amend(a, tx.At())
	} else {
		p.Edit(tx.At())
	}
	p.Title, p.Body = c.Title, c.Body
	p.Roles = c.By.Roles
	tx.Put(key(p.ID), p)
	tx.Emit(&ticketing.PostEdited{Post: p})
	return ticketing.PostChange{Post: p}, nil
}

// delete withdraws the post, or removes somebody else's. The record stays, so that late decisions and events meet it.
func (s *service) delete(tx *shard.Tx, c *ticketing.DeleteItem) (ticketing.PostChange, error) {
	p, err := load(tx, c.ID, c.By, c.IfMatch)
	if err != nil {
		return ticketing.PostChange{}, err
	}
	if p.Author.ID != c.By.ID && tx.Format() >= ticketing.RemovalFormat {
		return remove(tx, &p, c)
	}
	p.Deleted, p.ShownRev, p.Amendment, p.Author.Name = true, 0, nil, ""
	p.Title, p.Body, p.ShownTitle, p.ShownBody, p.Locale = "", "", "", "", ""
	p.Moved++
	tx.Delete(takenKey(p.ID))
	tx.Put(key(p.ID), p)
	tx.Emit(&ticketing.PostDeleted{Post: p})
	return ticketing.PostChange{Post: p}, nil
}

// remove takes down what somebody else has written. Moderation hears of it, and records it as the moderator's decision.
func remove(tx *shard.Tx, p *ticketing.Post, c *ticketing.DeleteItem) (ticketing.PostChange, error) {
	if err := ticketing.CheckReason(c.Reason); err != nil {
		return ticketing.PostChange{}, ticketing.Wrap("posts.remove", err)
	}
	before := *p
	if !p.Remove(c.Reason, tx.At()) {
		return ticketing.PostChange{Post: *p}, nil
	}
	p.ShownTitle, p.ShownBody = "", ""
	r := ticketing.NewRemoval(c, p.Author.ID, p.Rev, tx.At())
	setAside(tx, &before, r.Ticket)
	tx.Put(key(p.ID), p)
	tx.Emit(&ticketing.PostEdited{Post: *p, Removal: r})
	return ticketing.PostChange{Post: *p, Removal: r}, nil
}

func (s *service) post(v *shard.View, q *byID) (ticketing.Post, error) {
	var p ticketing.Post
	if !v.Get(key(q.ID), &p) {
		return p, ticketing.Errorf(ticketing.NotFound, "There is no such post.")
	}
	return p, nil
}

// decided takes a decision over, if it is about the post as it stands, or takes back what is shown beside it.
func (s *service) decided(tx *shard.Tx, _ *ticketing.Event, e *ticketing.Moderated) error {
	d := &e.Decision
	var p ticketing.Post
	if !tx.Get(key(d.Subject), &p) {
		return nil
	}
	if p.TakesBack(d) {
		setAside(tx, &p, d.Ticket)
		hide(tx, &p)
		return nil
	}
	back := bringBack(tx, &p, e)
	if p.Awaits(d) {
		decide(tx, &p, d)
	} else if !back {
		return nil
	}
	tx.Put(key(p.ID), p)
	if back { // which PostModerated could not tell
		tx.Emit(&ticketing.PostEdited{Post: p})
		return nil
	}
	tx.Emit(&ticketing.PostModerated{Ref: p.Ref(), Reason: p.Reason, ReviewedAt: p.ReviewedAt})
	return nil
}

func decide(tx *shard.Tx, p *ticketing.Post, d *ticketing.Decision) {
	switch {
	case d.Status != ticketing.Approved:
		if p.ShownRev == p.Rev {
			setAside(tx, p, d.Ticket)
		}
	case !p.ReviewedAt.IsZero():
		tx.Delete(takenKey(p.ID))
	}
	p.Decide(d, tx.At())
	if p.ShownRev == p.Rev {
		p.ShownTitle, p.ShownBody = "", ""
	}
}

// hide takes back the text that is shown while a newer one waits or was rejected. The newer one keeps its standing,
// which is all that PostModerated could tell.
func hide(tx *shard.Tx, p *ticketing.Post) {
	p.ShownRev, p.ShownTitle, p.ShownBody = 0, "", ""
	p.Moved++
	tx.Put(key(p.ID), p)
	tx.Emit(&ticketing.PostEdited{Post: *p})
}
