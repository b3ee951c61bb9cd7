package posts

import (
	"cmp"

	"ticketing/actors/importlog"
	"ticketing/domain"
	"ticketing/runtime/shard"
)

type service struct{}

type byID struct {
	ID domain.ID `cbor:"1,keyasint"`
}

// create checks a new post and writes it together with its event.
func (s *service) create(tx *shard.Tx, c *domain.CreatePost) (domain.Created, error) {
	const op = "posts.create"
	if err := c.Check(); err != nil {
		return domain.Created{}, domain.Wrap(op, err)
	}
	if err := c.Tags.Check(); err != nil {
		return domain.Created{}, domain.Wrap(op, err)
	}

	if err := domain.CheckCategoryIn(c.Category, c.Space); err != nil {
		return domain.Created{}, domain.Wrap(op, err)
	}

	if c.Remains != 0 {
		if err := domain.NeedsFormat(tx.Format(), domain.Format12); err != nil {
			return domain.Created{}, err
		}
	}

	var have domain.Post
	if (c.Import || !c.Fresh) && tx.Get(key(c.ID), &have) { // a fresh ID cannot exist yet
		if c.Import {
			return importExisting(tx, &have, c), nil
		}
		return domain.Created{}, domain.Errorf(domain.Conflict, "A post with this ID already exists.")
	}

	at := tx.At()
	if !c.Dated.IsZero() {
		at = c.Dated
	}
	p := domain.Post{
		ID:       c.ID,
		Author:   c.Author,
		Embedded: c.Embedded,
		Category: c.Category,
		Content: domain.Content{
			Rev:       1,
			Status:    domain.Pending,
			CreatedAt: at,
			Moved:     1,
			Locale:    c.Locale,
			Roles:     c.Roles,
			Format:    c.Format,
			Space:     c.Space,
		},
	}
	p.Mention(c.Mentions, at)
	p.SetPublicFields(fieldsOf(c))
	if c.Remains != 0 {
		p.Former.ID = c.Author.ID // an export does not say who it was
		p.Placeholder = c.Remains == domain.RemainsPlaceholder
	}
	made := domain.PostCreated{Email: c.Email}
	if s := c.Standing; s != nil {
		p.Keep(s)
		restoreShown(&p, s.Restored)
		made.By = s.By
		made.Restored = s.Restored
	}

	made.Post = p
	tx.Put(key(p.ID), p)
	importlog.Add(tx, c.ImportID, p.ID)
	tx.Emit(&made)
	return domain.Created{ID: p.ID, CreatedAt: at, Status: p.Status}, nil
}

func fieldsOf(c *domain.CreatePost) domain.PublicFields {
	return domain.PublicFields{Title: c.Title, Text: c.Body, Tags: c.Tags, Images: domain.NewImages(c.Images.All())}
}

// importExisting handles the import of a post that already exists, and updates the post if necessary.
func importExisting(tx *shard.Tx, p *domain.Post, c *domain.CreatePost) domain.Created {
	if c.Standing != nil && c.Standing.Restored != nil {
		return reimport(tx, p, c)
	}

	category, tags := importedFiling(p, c)
	same := p.Title == c.Title && p.Body == c.Body && p.Format == c.Format && p.Category == category && p.Tags == tags
	changed := !p.Disowned() && p.Corrects(p.ID, same, c.Standing)
	if changed {
		p.Category = category
		p.Tags = tags
		p.Title = c.Title
		p.Body = c.Body
		p.Format = c.Format
		p.ClearShown()
		by := p.Correct(c.Standing)
		tx.Put(key(p.ID), p)
		tx.Emit(&domain.PostEdited{Post: *p, By: by})
	}
	return domain.Created{ID: p.ID, CreatedAt: p.CreatedAt, Status: p.Status, Existed: true, Changed: changed}
}

// load finds a post that the principal may change.
func load(tx *shard.Tx, id domain.ID, by domain.Principal, ifMatch uint64) (domain.Post, error) {
	var p domain.Post
	if !tx.Get(key(id), &p) || p.Deleted {
		return p, domain.Errorf(domain.NotFound, "Post not found.")
	}
	if mine := p.Author.ID == by.ID; !mine && !by.Moderates(p.Space) {
		if !p.Visible() || p.Former.ID == by.ID {
			return p, domain.Errorf(domain.NotFound, "Post not found.")
		}
		return p, domain.CodeNotAuthor.Errorf("Only the author or a moderator can change this post.")
	}
	if !p.Matches(ifMatch) {
		return p, domain.Errorf(domain.Precondition, "The post has changed since you loaded it.")
	}
	return p, nil
}

// edit creates a pending revision. The previously approved revision stays visible until the new one is approved.
func (s *service) edit(tx *shard.Tx, c *domain.EditPost) (domain.PostChange, error) {
	const op = "posts.edit"
	p, err := load(tx, c.ID, c.By, c.IfMatch)
	if err == nil && p.Placeholder {
		return retitle(tx, &p, c)
	}

	before := p.PublicFields()
	f := domain.PublicFields{
		Title:  c.Title,
		Text:   c.Body,
		Tags:   *cmp.Or(c.Tags, &p.Tags),
		Images: p.EditedImages(c.Images),
	}
	if err := cmp.Or(p.CheckEdit(f.Title, f.Text, f.Images), domain.CheckReason(c.Reason)); err != nil {
		return domain.PostChange{}, domain.Wrap(op, err)
	}
	unchanged := len(f.Changed(before)) == 0 && !changesCategory(&p, c)
	if (err == nil || domain.KindOf(err) == domain.Precondition) && unchanged {
		return domain.PostChange{Post: p}, nil // saved unchanged, or sent twice
	}
	if err = cmp.Or(err, f.Tags.Check()); err != nil {
		return domain.PostChange{}, err
	}
	if err := requestCategory(&p, c); err != nil {
		return domain.PostChange{}, err
	}
	if p.Author.ID != c.By.ID && f.OnlyTagsChanged(before) {
		retag(tx, &p, f.Tags)
		return domain.PostChange{Post: p}, nil
	}

	beginRevision(tx, &p, c)
	p.SetPublicFields(f)
	p.Roles = c.By.Roles
	p.Mention(c.Mentions, tx.At())
	tx.Put(key(p.ID), p)
	edited := &domain.PostEdited{Post: p, Topic: editedTopic(&p, c)}
	if p.Author.ID == c.By.ID {
		edited.Email = c.Email
	} else {
		edited.AddedTags = addedTags(before.Tags, f.Tags)
	}
	tx.Emit(edited)
	return domain.PostChange{Post: p}, nil
}

// beginRevision keeps the published fields visible and, for a moderator's edit, records the author's own.
func beginRevision(tx *shard.Tx, p *domain.Post, c *domain.EditPost) {
	p.Retagged = false
	if p.ShownRev == p.Rev {
		p.SetShownFields(p.PublicFields())
	}
	if p.Author.ID == c.By.ID {
		p.Edit(tx.At())
		return
	}
	a := domain.Amendment{By: domain.Author{ID: c.By.ID, Name: c.By.Name}, Reason: c.Reason}
	a.SetPublicFields(p.PublicFields())
	p.Amend(a, tx.At())
}

// retag changes the tags of somebody else's post for a moderator. It makes no revision, so no rule runs, and every
// decision and ticket stands. An earlier revision that is still published gets only the moderator's own changes, and
// none of the author's unapproved tags.
func retag(tx *shard.Tx, p *domain.Post, tags domain.Tags) {
	if p.ShownRev != 0 && p.ShownRev != p.Rev {
		p.ShownTags = p.ShownTags.WithChange(p.Tags, tags)
	}
	added := addedTags(p.Tags, tags)
	p.Moved++
	p.Tags = tags
	p.Retagged = true
	p.Written = p.Moved // a form that was opened earlier must not restore the old tags
	tx.Put(key(p.ID), p)
	tx.Emit(&domain.PostEdited{Post: *p, TagsChanged: true, AddedTags: added})
}

// addedTags returns the value of [domain.PostEdited.AddedTags] for a moderator's change.
func addedTags(before, after domain.Tags) domain.Tags {
	return after.WithChange(before, "")
}

// delete deletes the caller's own post, or removes another user's. A deleted post remains as a tombstone for late
// decisions and events.
func (s *service) delete(tx *shard.Tx, c *domain.DeleteItem) (domain.PostChange, error) {
	p, err := load(tx, c.ID, c.By, c.IfMatch)
	if err != nil {
		return domain.PostChange{}, err
	}
	if p.Author.ID != c.By.ID {
		return remove(tx, &p, c)
	}
	if err := deleteOwn(tx, &p, c.Remains); err != nil {
		return domain.PostChange{}, err
	}
	return domain.PostChange{Post: p}, nil
}

// eraseReason removes a deleted post's reason, which can quote it, and reports whether it had one. Releases up to
// 1b88f14d left the reason in the tombstone.
func eraseReason(p *domain.Post) bool {
	if !p.Deleted || p.Reason == "" {
		return false
	}
	p.Reason = ""
	p.StoredCode = domain.ReasonNone
	return true
}

// erase turns a post into a tombstone. If a placeholder or a page remains, the caller replaces the tombstone.
func erase(tx *shard.Tx, p *domain.Post, remains domain.Remains) {
	if tx.Format() < domain.Format12 {
		remains = domain.RemainsNothing
	}
	if remains != domain.RemainsNothing && p.Visible() {
		p.Status = domain.Approved // for a placeholder, whatever became of the last edit
	}

	p.Deleted = true
	eraseReason(p)
	p.ShownRev = 0
	p.Amendment = nil
	p.Messages = nil
	p.Author.Name = ""
	p.Mentions = nil
	p.Locale = ""
	p.SetPublicFields(domain.PublicFields{})
	p.ClearShown()
	p.Moved++
	tx.Delete(takenKey(p.ID))
	tx.Delete(replacedKey(p.ID))
	tx.Put(key(p.ID), p)
	merged := !p.StandsForPage() && isMerged(tx, p.ID)
	tx.Emit(&domain.PostDeleted{
		Post:           *p,
		Merged:         merged,
		Disowned:       remains == domain.RemainsPlaceholder || remains == domain.RemainsPage,
		KeepIfAnswered: remains == domain.RemainsIfAnswered,
	})
}

// remove takes down another user's post. The moderation service receives the event and records it as the moderator's
// decision.
func remove(tx *shard.Tx, p *domain.Post, c *domain.DeleteItem) (domain.PostChange, error) {
	if err := domain.CheckReason(c.Reason); err != nil {
		return domain.PostChange{}, domain.Wrap("posts.remove", err)
	}
	before := *p
	if !p.Remove(c.Reason, tx.At()) {
		return domain.PostChange{Post: *p}, nil
	}
	p.StoredCode = domain.ReasonOther
	p.ClearShown()
	r := domain.NewRemoval(c, p.Author.ID, p.Rev, tx.At())
	saveTakedown(tx, &before, r.Ticket)
	tx.Put(key(p.ID), p)
	tx.Emit(&domain.PostEdited{Post: *p, Removal: r})
	return domain.PostChange{Post: *p, Removal: r}, nil
}

func (s *service) post(v *shard.View, q *byID) (domain.Post, error) {
	var p domain.Post
	if !v.Get(key(q.ID), &p) {
		return p, domain.Errorf(domain.NotFound, "Post not found.")
	}
	return p, nil
}

// decided applies a decision about the post's current revision, or unpublishes an older revision that is still shown.
func (s *service) decided(tx *shard.Tx, _ *domain.Event, e *domain.Moderated) error {
	d := &e.Decision
	var p domain.Post
	if !tx.Get(key(d.Subject), &p) || (p.Disowned() && d.Rev <= p.Former.Rev) {
		return nil
	}
	defer addMessages(tx, &p, e.Messages)
	defer applyCategoryRequest(tx, &p)

	if p.TakesBack(d) {
		saveTakedown(tx, &p, d.Ticket)
		hideShownRevision(tx, &p)
		return nil
	}

	back := replaced(tx, &p, e) || undoTakedown(tx, &p, e)
	if p.Awaits(d) {
		decide(tx, &p, d)
	} else if !back {
		return nil
	}

	tx.Put(key(p.ID), p)
	if back { // PostModerated cannot carry the changed text
		tx.Emit(&domain.PostEdited{Post: p})
		return nil
	}

	tx.Emit(&domain.PostModerated{
		Ref:        p.Ref(),
		Reason:     p.Reason,
		StoredCode: p.StoredCode,
		ReviewedAt: p.ReviewedAt,
		Tags:       p.Tags,
	})
	return nil
}

// addMessages stores the rules' messages for the author. They are sent only once, so it also stores those of a decision
// that an edit has overtaken. It emits PostEdited, because PostModerated cannot carry them.
func addMessages(tx *shard.Tx, p *domain.Post, messages []string) {
	if p.AddMessages(messages, tx.At()) {
		tx.Put(key(p.ID), p)
		tx.Emit(&domain.PostEdited{Post: *p})
	}
}

func decide(tx *shard.Tx, p *domain.Post, d *domain.Decision) {
	if d.Status != domain.Approved && p.ShownRev == p.Rev {
		saveTakedown(tx, p, d.Ticket)
	}
	byModerator := p.Amendment != nil || p.Retagged // their choice of tags is final
	if tags := p.Tags.WithLabels(d.Rules); !byModerator && tags.Check() == nil {
		p.Tags = tags
	}
	p.Decide(d, tx.At())
	if p.ShownRev == p.Rev {
		p.ClearShown()
	}
}

// hideShownRevision unpublishes the older revision that is shown in place of an unapproved edit. It emits PostEdited,
// because PostModerated describes only the current revision, whose status is unchanged.
func hideShownRevision(tx *shard.Tx, p *domain.Post) {
	p.ShownRev = 0
	p.ClearShown()
	p.Moved++
	tx.Put(key(p.ID), p)
	tx.Emit(&domain.PostEdited{Post: *p})
}
