package export

import (
	"cmp"
	"slices"

	"ticketing/api"
	"ticketing/domain"
)

func (r *restorer) author(id domain.ID) (domain.Author, error) {
	u, err := r.users.get(r.ctx, id)
	return domain.Author{ID: id, Name: u.Name}, err
}

// restoreHistory completes the history of an author's post or comment.
func (r *restorer) restoreHistory(rec *api.Record, h *domain.Restored, space string) (domain.Author, error) {
	for i := range h.Decisions {
		d := &h.Decisions[i]
		d.SetReason(d.ReasonCode(), d.Reason)
	}
	u, err := r.users.get(r.ctx, rec.Author)
	if err == nil {
		h.Mentions, err = r.bindMentions(rec)
	}
	if err == nil {
		err = r.linkDecisions(h, &u, space)
	}
	return domain.Author{ID: rec.Author, Name: u.Name}, err
}

func outcomeOf(made *domain.Created) domain.RestoreOutcome {
	switch {
	case !made.Existed:
		return domain.RestoreCreated
	case made.Changed:
		return domain.RestoreUpdated
	case made.Kept:
		return domain.RestoreKept
	}
	return domain.RestoreUnchanged
}

func reportContent(result *api.RecordResult, rec *api.Record, outcome domain.RestoreOutcome, here domain.Status) {
	kind := "Post"
	if rec.Type == api.RecordComment {
		kind = "Comment"
	}
	report(result, outcome, "%s %s is %s in the export. It was edited or moderated on this server, and stays %s.", kind,
		cmp.Or(result.ID, rec.ID), rec.Status, here)
}

func (r *restorer) post(rec *api.Record) (result api.RecordResult, err error) {
	standing, format, err := r.parseContent(rec)
	if err != nil {
		return result, err
	}
	if standing.Deleted {
		return r.placeholder(rec)
	}
	if rec.Lock != "" && lockActions[rec.Lock] == 0 {
		return result, domain.InvalidField("lock", "The lock must be locked or unlocked, or be omitted.")
	}
	cmd := domain.CreatePost{
		Meta:     r.meta(r.at),
		Title:    rec.Title,
		Body:     rec.Text,
		Dated:    rec.CreatedAt,
		Import:   true,
		Locale:   rec.Locale,
		Standing: standing,
		Format:   format,
		Space:    rec.Space,
		Embedded: rec.Embedded,
		ImportID: r.importID,
		Tags:     rec.Tags,
	}
	if cmd.Category, err = r.categorySlug(rec.Space, rec.Category); err != nil {
		return result, err
	}
	if cmd.ID, err = r.postID(rec); err != nil {
		return result, err
	}
	if err := r.addPostAuthor(rec, &cmd, &result); err != nil {
		return result, err
	}
	made, err := r.g.Services.Posts.CreatePost(r.ctx, cmd)
	result.ID = made.ID
	reportContent(&result, rec, outcomeOf(&made), made.Status)
	if err != nil || (rec.Lock == "" && rec.PinnedAt.IsZero() && !made.Existed) {
		return result, err
	}
	have, err := r.posts.get(r.ctx, made.ID)
	if err != nil || have.Deleted {
		return result, err
	}
	if !rec.AuthorDeleted && !have.Disowned() {
		if err := r.compareExisting(rec, standing, &have.Content, have.Author.ID, &result); err != nil {
			return result, err
		}
	}
	return result, r.threadState(rec, &have, &result)
}

// addPostAuthor adds a post's author to its command, with the history and the images that belong to them.
func (r *restorer) addPostAuthor(rec *api.Record, cmd *domain.CreatePost, result *api.RecordResult) (err error) {
	if rec.AuthorDeleted {
		cmd.Author = domain.StandInAuthor(cmd.ID)
		cmd.Remains = remainsOf(rec)
		return nil
	}

	if cmd.Author, err = r.restoreHistory(rec, cmd.Standing.Restored, rec.Space); err != nil {
		return err
	}
	return r.postImages(rec, cmd, result)
}

// remainsOf returns the value of [domain.CreatePost.Remains] for a post whose author has deleted it.
func remainsOf(rec *api.Record) domain.Remains {
	if rec.Placeholder {
		return domain.RemainsPlaceholder
	}
	return domain.RemainsPage
}

// compareExisting handles the differences between a record and its stored content that the content's shard leaves.
func (r *restorer) compareExisting(rec *api.Record, file *domain.Standing, have *domain.Content, author domain.ID,
	result *api.RecordResult) error {
	if file.Deleted || have.Deleted {
		return nil
	}
	return r.deleteEarlierAuthor(rec, author, result)
}

// placeholder stores a deleted post whose comments stay, because it was merged into another thread. If an earlier
// import has stored the post, a later record deletes it, after the merge.
func (r *restorer) placeholder(rec *api.Record) (result api.RecordResult, err error) {
	if result.ID, err = r.postID(rec); err != nil {
		return result, err
	}
	if _, err = r.posts.get(r.ctx, result.ID); domain.KindOf(err) != domain.NotFound {
		return result, err
	}
	_, err = r.g.Services.Posts.CreatePost(r.ctx, domain.CreatePost{
		Meta:     r.meta(r.at),
		ID:       result.ID,
		Author:   domain.Author{ID: r.by.ID},
		Title:    statusDeleted,
		Dated:    rec.CreatedAt,
		Import:   true,
		Space:    rec.Space,
		Standing: &domain.Standing{By: r.by.ID, Status: domain.Approved, Deleted: true},
		ImportID: r.importID,
	})
	result.Created = err == nil
	return result, err
}

// isGone reports whether a post was deleted together with its comments, so that nothing is added to it. The comments of
// a placeholder, which is deleted in its first version, and those of a merged topic stay.
func (r *restorer) isGone(post *domain.Post) bool {
	return post.Deleted && post.Moved > 1 && r.g.Services.Pages.MergedInto(post.ID) == post.ID
}

// deletedPost deletes a post that an earlier import has stored.
func (r *restorer) deletedPost(rec *api.Record) (result api.RecordResult, err error) {
	standing, _, err := r.parseContent(rec)
	if err == nil {
		result.ID, err = r.postID(rec)
	}
	if err != nil {
		return result, err
	}
	have, err := r.g.Services.Posts.Post(r.ctx, result.ID)
	if err != nil || have.Deleted || !r.hasBaselines(rec) {
		return result, ignoreNotFound(err)
	}
	made, err := r.g.Services.Posts.CreatePost(r.ctx,
		domain.CreatePost{Meta: r.meta(r.at), ID: have.ID, Title: have.Title, Import: true, Standing: standing})
	reportContent(&result, rec, outcomeOf(&made), made.Status)
	return result, err
}

// postID returns the exported ID if possible, so that links to the thread keep working. Otherwise it returns the first
// usable ID of a fixed sequence, which a repeated import finds again. An ID is unusable if it belongs to another post,
// such as the original in another space, or to a tombstone that an undo or a deleted space has left behind.
func (r *restorer) postID(rec *api.Record) (id domain.ID, err error) {
	space, err := r.spaces.get(r.ctx, rec.Space)
	if err != nil {
		return id, err
	}
	// In a space that reuses a slug, a tombstone with the exported ID could be from either space. New posts avoid that
	// ID, so that the next import does not bring back one that was deleted in this space.
	ambiguous := space.Recreated && rec.CreatedAt.Before(space.CreatedAt)
	for id = rec.ID; ; id, ambiguous = domain.RelocatedID(id, space.ID), false {
		have, err := r.g.Services.Posts.Post(r.ctx, id)
		switch free := domain.KindOf(err) == domain.NotFound; {
		case err != nil && !free:
			return id, err
		case ambiguous && (free || have.Deleted):
		case free:
			return id, nil
		case !have.CreatedAt.Equal(rec.CreatedAt) || have.ImportUndone:
		case have.Space == rec.Space:
			return id, nil
		case have.Relocated: // a moderator has moved it, perhaps out of this space
			if copies, err := r.copiesSpace(rec, &space); err != nil || !copies || id != rec.ID {
				return id, err
			}
		}
	}
}

// copiesSpace reports whether a record was exported from another space of this server than the one it is imported into.
func (r *restorer) copiesSpace(rec *api.Record, into *domain.Space) (bool, error) {
	if rec.Origin == nil {
		return true, nil // the source is unknown, and a second copy is better than a missing thread
	}
	from := rec.Origin.Space
	spaces, err := r.g.Services.Spaces.Spaces(r.ctx)
	return from != into.ID && (from.IsZero() ||
		slices.ContainsFunc(spaces, func(s domain.Space) bool { return s.ID == from })), err
}

// comment stores a comment, unless its post was deleted after an earlier import.
func (r *restorer) comment(rec *api.Record) (result api.RecordResult, err error) {
	post, err := r.posts.get(r.ctx, rec.Post)
	if err != nil || r.isGone(&post) {
		return result, err
	}
	standing, format, err := r.parseContent(rec)
	if err != nil {
		return result, err
	}
	if rec.ID.Slot() != post.ID.Slot() {
		return result, domain.InvalidField("id", "The ID does not belong to a comment on this post.")
	}
	cmd := domain.CreateComment{
		Meta:     r.meta(r.at),
		ID:       rec.ID,
		Post:     post.ID,
		Parent:   rec.Parent,
		Text:     rec.Text,
		Dated:    rec.CreatedAt,
		Import:   true,
		Known:    new(post.Ref()),
		Locale:   rec.Locale,
		Standing: standing,
		Format:   format,
		ImportID: r.importID,
		Merged:   post.Deleted,
		Author:   domain.Author{ID: r.by.ID},
	} // a placeholder's is never shown
	if !standing.Deleted {
		if cmd.Author, err = r.restoreHistory(rec, standing.Restored, post.Space); err != nil {
			return result, err
		}
		if page := rec.ReportedPage; page != nil {
			if err := domain.CheckPost(page.Title, page.URL); err != nil {
				return result, err
			}
			cmd.Page = page
		}
		if err := r.commentImages(rec, &cmd, post.Space, &result); err != nil {
			return result, err
		}
		cmd.Topic = post.FactsFor(post.ID, cmd.Author.ID, r.g.DeletedCategories()).Dated(&post)
	}
	made, err := r.g.Services.Comments.CreateComment(r.ctx, cmd)
	reportContent(&result, rec, outcomeOf(&made), made.Status)
	if err != nil || !made.Existed {
		return result, err
	}
	have, err := r.g.Services.Comments.Comment(r.ctx, rec.ID)
	if have.ImportUndone && !standing.Deleted {
		err = domain.Errorf(domain.Conflict,
			"An undo removed this comment but kept its topic. Import into a new space.")
	}
	if err == nil {
		err = r.compareExisting(rec, standing, &have.Content, have.Author.ID, &result)
	}
	return result, err
}
