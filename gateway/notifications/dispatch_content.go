package notifications

import (
	"ticketing/domain"
)

// item notifies people of the post or comment that an event is about. Imported content notifies nobody.
func (d *dispatcher) item(ev *domain.Event, post domain.ID) error {
	if ev.Subject.Timeless() {
		return nil
	}
	if ev.Subject != post {
		post = d.ThreadOf(post).Root
	}
	thread, err := d.Services.Query.Thread(d.ctx, domain.Viewer{Moderates: true}, post,
		domain.Page{IDs: []domain.ID{ev.Subject}})
	if err != nil || (ev.Subject != post && len(thread.Comments) == 0) { // deleted since
		return ignoreNotFound(err)
	}
	n := domain.EmailNotification{Kind: domain.KindPost, Subject: ev.Subject, Post: post}
	content := &thread.Post.Post.Content
	repliesTo := domain.ID{}
	if ev.Subject != post {
		n.Kind = domain.KindComment
		content = &thread.Comments[0].Content
		repliesTo = thread.Comments[0].Answers
		if err := d.followComment(&thread.Comments[0], ev.At); err != nil {
			return err
		}
	}
	if kind := content.Outcome(); kind != 0 && kind != domain.NoticeHeld && fresh(content.ReviewedAt, ev) {
		decision := n
		decision.Categories, decision.Version = domain.EmailDecisions, content.ReviewedAt.UnixMilli()
		byBan, err := d.byBan(ev, content.Space)
		if err == nil && !byBan {
			err = d.notify(ev.Author, decision, content.Space)
		}
		if err != nil {
			return err
		}
	}
	if err := d.messages(ev, n, content); err != nil {
		return err
	}

	n.Author = ev.Author
	if !content.Visible() || (n.Kind == domain.KindPost && thread.Post.Post.Embedded) {
		return nil
	}
	return d.published(ev, n, content, repliesTo, &thread.Post.Post)
}

// addressees returns who is replied to or mentioned in the revision that an event has published.
func addressees(ev *domain.Event, c *domain.Content, repliesTo domain.ID) map[domain.ID]domain.EmailCategories {
	users := map[domain.ID]domain.EmailCategories{}
	first := fresh(c.AppearedAt(), ev)
	for _, m := range c.Mentions.All() {
		byEdit := m.Rev > 1 && m.Rev == ev.Rev && m.User != repliesTo && ev.At.Sub(m.At) < domain.NotificationWindow
		if m.Rev <= c.ShownRev && (first || byEdit) {
			users[m.User] = domain.EmailMentions
		}
	}
	if first && !repliesTo.IsZero() {
		users[repliesTo] |= domain.EmailReplies
	}
	return users
}

// published notifies an item's addressees and, if it is new, the followers of its thread, category and space. Each
// user gets one notification with all reasons for it. An item that appeared before its thread was moved is not new to
// the followers of the destination.
func (d *dispatcher) published(ev *domain.Event, n domain.EmailNotification, c *domain.Content,
	repliesTo domain.ID, root *domain.Post) error {
	users := addressees(ev, c, repliesTo)
	if fresh(c.AppearedAt(), ev) {
		var err error
		movedSince := root.Relocation.At.After(c.AppearedAt())
		if !movedSince || !root.Relocated {
			err = d.addFollowers(users, domain.SpaceFollowID(c.Space), domain.EmailSpaces, c)
		}
		if _, exists := d.Categories().Find(root.Category); exists && !movedSince && err == nil {
			err = d.addFollowers(users, domain.SpaceFollowID(domain.CategoryKey(root.Category)), domain.EmailSpaces, c)
		}
		for _, post := range d.ThreadOf(n.Post).Posts() {
			if err == nil && n.Kind == domain.KindComment {
				err = d.addFollowers(users, post, domain.EmailThreads, c)
			}
		}
		if err != nil {
			return err
		}
	}
	for user, categories := range users {
		n.Categories = categories
		if err := d.notify(user, n, c.Space); err != nil {
			return err
		}
	}
	return nil
}

// addFollowers adds a category for the users who followed a post or a space when the content appeared.
func (d *dispatcher) addFollowers(users map[domain.ID]domain.EmailCategories, followed domain.ID,
	category domain.EmailCategories, c *domain.Content) error {
	for after := (domain.ID{}); ; {
		page, err := d.Services.Follows.Followers(d.ctx, followed, after, batchSize)
		for _, f := range page {
			after = f.User
			if !f.Since.After(c.AppearedAt()) {
				users[f.User] |= category
			}
		}
		if err != nil || len(page) < batchSize {
			return err
		}
	}
}
