package comments

import (
	"cmp"

	"ticketing/actors/importlog"
	"ticketing/domain"
	"ticketing/runtime/shard"
)

type service struct {
	posts    shard.Decoded[domain.PostRef]
	comments shard.Decoded[domain.Comment] // caches comments between their creation and their decision
}

type byID struct {
	ID domain.ID `cbor:"1,keyasint"`
}

// create checks a new comment against the shard's copy of its post, and writes it together with its event.
func (s *service) create(tx *shard.Tx, c *domain.CreateComment) (domain.Created, error) {
	const op = "comments.create"
	if err := c.Check(); err != nil {
		return domain.Created{}, domain.Wrap(op, err)
	}

	post, known := s.post(tx, c.Post, c.Known)
	if !known || !admits(post, c) || (c.Merged && isAbandoned(tx, c.Post)) {
		return domain.Created{}, domain.Errorf(domain.NotFound, "Post not found.")
	}
	if (c.Import || !c.Fresh) && tx.Has(key(c.ID)) { // a fresh ID cannot exist yet
		if c.Import {
			var have domain.Comment
			getComment(&tx.View, c.ID, &have)
			return importExisting(tx, &have, c), nil
		}
		return domain.Created{}, domain.Errorf(domain.Conflict, "A comment with this ID already exists.")
	}
	if !c.Import && !c.Merged && !c.Roles.Moderates() {
		if err := checkLock(tx, c.Post, c.AutoLockAt); err != nil {
			return domain.Created{}, err
		}
	}

	answers := post.Author
	if !c.Parent.IsZero() {
		var parent domain.Comment
		if !tx.Get(key(c.Parent), &parent) || parent.Post != c.Post || !canReplyTo(&parent, c) {
			return domain.Created{}, domain.InvalidField("parentId",
				"The comment you are replying to no longer exists.")
		}
		answers = parent.Author.ID
	}
	if answers == c.Author.ID || (post.Disowned && c.Parent.IsZero()) {
		answers = domain.ID{}
	}

	at := tx.At()
	if !c.Dated.IsZero() {
		at = c.Dated
	}
	n := domain.Comment{
		ID:      c.ID,
		Post:    c.Post,
		Parent:  c.Parent,
		Author:  c.Author,
		Text:    c.Text,
		Answers: answers,
		Content: domain.Content{
			Rev:       1,
			Status:    domain.Pending,
			CreatedAt: at,
			Moved:     1,
			Locale:    c.Locale,
			Roles:     c.Roles,
			Format:    c.Format,
			Space:     post.Space,
			Images:    domain.NewImages(c.Images.All()),
		},
	}
	n.Page = c.Page
	n.Mention(c.Mentions, at)
	made := domain.CommentCreated{
		Email:        c.Email,
		OnTopicLink:  c.OnTopicLink,
		Quotes:       c.Quotes,
		Attributions: c.Attributions,
		Topic:        c.Topic,
	}
	if s := c.Standing; s != nil {
		n.Keep(s)
		_, n.ShownText = s.Restored.Shown()
		made.By = s.By
		made.Restored = s.Restored
	}

	made.Comment = n
	made.Epoch = tx.Epoch()
	s.comments.Put(tx, key(n.ID), &made.Comment)
	importlog.Add(tx, c.ImportID, n.ID)
	tx.Emit(&made)
	return domain.Created{ID: n.ID, CreatedAt: at, Status: n.Status}, nil
}

// importExisting handles the import of a comment that already exists, and updates the comment if necessary.
func importExisting(tx *shard.Tx, m *domain.Comment, c *domain.CreateComment) domain.Created {
	if c.Standing != nil && c.Standing.Restored != nil {
		return reimport(tx, m, c)
	}

	parent := m.Parent
	if parent.IsZero() && canReparent(tx, m, c.Parent) { // the parent was missing from an earlier import
		parent = c.Parent
	}
	changed := m.Corrects(m.ID, m.Text == c.Text && m.Format == c.Format && m.Parent == parent, c.Standing)
	if changed {
		m.Text = c.Text
		m.Format = c.Format
		m.Parent = parent
		m.ShownText = ""
		by := m.Correct(c.Standing)
		tx.Put(key(m.ID), m)
		if m.Deleted {
			tx.Emit(&domain.CommentDeleted{Comment: *m})
		} else {
			tx.Emit(&domain.CommentEdited{Comment: *m, By: by, Topic: c.Topic})
		}
	}
	return domain.Created{ID: m.ID, CreatedAt: m.CreatedAt, Status: m.Status, Existed: true, Changed: changed}
}

// canReparent reports whether parent is an existing comment of the same post, and is neither m nor a descendant of m.
func canReparent(tx *shard.Tx, m *domain.Comment, parent domain.ID) bool {
	for id := parent; !id.IsZero(); {
		var above domain.Comment
		if id == m.ID || !tx.Get(key(id), &above) || above.Post != m.Post {
			return false
		}
		id = above.Parent
	}
	return !parent.IsZero()
}

// canReplyTo reports whether the new comment may reply to parent. Except in imports, the parent must be pending or
// visible to the reply's author.
func canReplyTo(parent *domain.Comment, c *domain.CreateComment) bool {
	return c.Import || (!parent.Deleted && (parent.Visible() || parent.Status == domain.Pending ||
		parent.Author.ID == c.Author.ID || c.Roles.Moderates()))
}

// load finds a comment that the principal may change.
func load(tx *shard.Tx, id domain.ID, by domain.Principal, ifMatch uint64) (domain.Comment, error) {
	var c domain.Comment
	if !getComment(&tx.View, id, &c) || c.Deleted {
		return c, domain.Errorf(domain.NotFound, "Comment not found.")
	}
	if mine := c.Author.ID == by.ID; !mine && !by.Moderates(c.Space) {
		if !c.Visible() {
			return c, domain.Errorf(domain.NotFound, "Comment not found.")
		}
		return c, domain.CodeNotAuthor.Errorf("Only the author or a moderator can change this comment.")
	}
	if !c.Matches(ifMatch) {
		return c, domain.Errorf(domain.Precondition, "The comment has changed since you loaded it.")
	}
	return c, nil
}

// edit creates a pending revision. The previously approved revision stays visible until the new one is approved.
func (s *service) edit(tx *shard.Tx, cmd *domain.EditComment) (domain.CommentChange, error) {
	const op = "comments.edit"
	c, err := load(tx, cmd.ID, cmd.By, cmd.IfMatch)
	images := c.EditedImages(cmd.Images)
	if err := cmp.Or(domain.CheckCommentWithImages(cmd.Text, images), domain.CheckReason(cmd.Reason)); err != nil {
		return domain.CommentChange{}, domain.Wrap(op, err)
	}

	var post domain.PostRef
	if tx.Get(postKey(c.Post), &post) && post.Deleted && (!cmd.Merged || isAbandoned(tx, c.Post)) {
		return domain.CommentChange{}, domain.Errorf(domain.NotFound, "Comment not found.")
	}

	before := c.PublicFields()
	edit := domain.PublicFields{Text: cmd.Text, Images: images}
	if (err == nil || domain.KindOf(err) == domain.Precondition) && len(edit.Changed(before)) == 0 {
		return domain.CommentChange{Comment: c}, nil // saved unchanged, or sent twice
	}
	if err == nil && !cmd.Merged && !cmd.By.Moderates(c.Space) {
		err = checkLock(tx, c.Post, cmd.AutoLockAt)
	}
	if err != nil {
		return domain.CommentChange{}, err
	}
	if c.ShownRev == c.Rev {
		c.SetShownFields(before)
	}
	if c.Author.ID != cmd.By.ID {
		a := domain.Amendment{By: domain.Author{ID: cmd.By.ID, Name: cmd.By.Name}, Reason: cmd.Reason}
		a.SetPublicFields(before)
		c.Amend(a, tx.At())
	} else {
		c.Edit(tx.At())
	}

	c.SetPublicFields(edit)
	c.Roles = cmd.By.Roles
	c.Mention(cmd.Mentions, tx.At())
	tx.Put(key(c.ID), &c)
	edited := &domain.CommentEdited{
		Comment:      c,
		OnTopicLink:  cmd.OnTopicLink,
		Quotes:       cmd.Quotes,
		Attributions: cmd.Attributions,
		Topic:        cmd.Topic,
	}
	if c.Author.ID == cmd.By.ID {
		edited.Email = cmd.Email
	}
	tx.Emit(edited)
	return domain.CommentChange{Comment: c}, nil
}

// delete deletes the caller's own comment, or removes another user's. A deleted comment remains as a tombstone without
// text, so that replies keep their parent.
func (s *service) delete(tx *shard.Tx, cmd *domain.DeleteItem) (domain.CommentChange, error) {
	c, err := load(tx, cmd.ID, cmd.By, cmd.IfMatch)
	if err != nil {
		return domain.CommentChange{}, err
	}
	if c.Author.ID != cmd.By.ID {
		return remove(tx, &c, cmd)
	}
	erase(tx, &c)
	return domain.CommentChange{Comment: c}, nil
}

// eraseReason removes a deleted comment's reason, which can quote it, and reports whether it had one. Releases up to
// 1b88f14d left the reason in the tombstone.
func eraseReason(c *domain.Comment) bool {
	if !c.Deleted || c.Reason == "" {
		return false
	}
	c.Reason = ""
	c.StoredCode = domain.ReasonNone
	return true
}

// erase turns a comment into a tombstone.
func erase(tx *shard.Tx, c *domain.Comment) {
	if c.Visible() { // the tombstone records that readers saw it, whatever became of the last edit
		c.Status = domain.Approved
	}

	c.Deleted = true
	eraseReason(c)
	c.ShownRev = 0
	c.Locale = ""
	c.Amendment = nil
	c.Messages = nil
	c.Author.Name = ""
	c.Mentions = nil
	c.Page = nil
	c.SetPublicFields(domain.PublicFields{})
	c.ClearShown()
	c.Moved++
	tx.Delete(takenKey(c.ID))
	tx.Delete(replacedKey(c.ID))
	tx.Put(key(c.ID), c)
	tx.Emit(&domain.CommentDeleted{Comment: *c})
}

// remove takes down another user's comment. The moderation service receives the event and records it as the moderator's
// decision.
func remove(tx *shard.Tx, c *domain.Comment, cmd *domain.DeleteItem) (domain.CommentChange, error) {
	if err := domain.CheckReason(cmd.Reason); err != nil {
		return domain.CommentChange{}, domain.Wrap("comments.remove", err)
	}
	before := *c
	if !c.Remove(cmd.Reason, tx.At()) {
		return domain.CommentChange{Comment: *c}, nil
	}
	c.StoredCode = domain.ReasonOther
	c.ClearShown()
	r := domain.NewRemoval(cmd, c.Author.ID, c.Rev, tx.At())
	saveTakedown(tx, &before, r.Ticket)
	tx.Put(key(c.ID), c)
	tx.Emit(&domain.CommentEdited{Comment: *c, Removal: r})
	return domain.CommentChange{Comment: *c, Removal: r}, nil
}

func (s *service) comment(v *shard.View, q *byID) (domain.Comment, error) {
	var c domain.Comment
	if !getComment(v, q.ID, &c) {
		return c, domain.Errorf(domain.NotFound, "Comment not found.")
	}
	return c, nil
}

// decided applies a decision about the comment's current revision, or unpublishes an older revision that is still
// shown.
func (s *service) decided(tx *shard.Tx, _ *domain.Event, e *domain.Moderated) error {
	d := &e.Decision
	var c domain.Comment
	if d.Kind == domain.KindText || !s.comments.Get(tx, key(d.Subject), &c) {
		return nil
	}
	defer addMessages(tx, &c, e.Messages)

	if c.TakesBack(d) {
		saveTakedown(tx, &c, d.Ticket)
		hideShownRevision(tx, &c)
		return nil
	}

	back := replaced(tx, &c, e) || undoTakedown(tx, &c, e)
	if c.Awaits(d) {
		decide(tx, &c, d)
	} else if !back {
		return nil
	}

	tx.Put(key(c.ID), &c)
	if back { // CommentModerated cannot carry the changed text
		tx.Emit(&domain.CommentEdited{Comment: c})
		return nil
	}

	tx.Emit(&domain.CommentModerated{
		ID:         c.ID,
		Post:       c.Post,
		Author:     c.Author.ID,
		Rev:        c.Rev,
		Moved:      c.Moved,
		Status:     c.Status,
		Reason:     c.Reason,
		StoredCode: c.StoredCode,
		ReviewedAt: c.ReviewedAt,
	})
	return nil
}

// addMessages stores the rules' messages for the author. They are sent only once, so it also stores those of a decision
// that an edit has overtaken. It emits CommentEdited, because CommentModerated cannot carry them.
func addMessages(tx *shard.Tx, c *domain.Comment, messages []string) {
	if c.AddMessages(messages, tx.At()) {
		tx.Put(key(c.ID), c)
		tx.Emit(&domain.CommentEdited{Comment: *c})
	}
}

func decide(tx *shard.Tx, c *domain.Comment, d *domain.Decision) {
	if d.Status != domain.Approved && c.ShownRev == c.Rev {
		saveTakedown(tx, c, d.Ticket)
	}
	c.Decide(d, tx.At())
	if c.ShownRev == c.Rev {
		c.ClearShown()
	}
}

// hideShownRevision unpublishes the older revision that is shown in place of an unapproved edit. It emits
// CommentEdited, because CommentModerated describes only the current revision, whose status is unchanged.
func hideShownRevision(tx *shard.Tx, c *domain.Comment) {
	c.ShownRev = 0
	c.ClearShown()
	c.Moved++
	tx.Put(key(c.ID), c)
	tx.Emit(&domain.CommentEdited{Comment: *c})
}
