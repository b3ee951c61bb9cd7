package export

import (
	"cmp"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/internal/pageurl"
)

var lockActions = map[string]domain.ThreadAction{"locked": domain.LockThread, "unlocked": domain.UnlockThread}

func (r *restorer) author(id domain.ID) (domain.Author, error) {
	u, err := r.users.get(r.ctx, id)
	return domain.Author{ID: id, Name: u.Name}, err
}

func (r *restorer) post(rec *api.Record) (api.RecordResult, error) {
	standing, format, err := parseContent(rec, r.by.ID)
	if err != nil {
		return api.RecordResult{}, err
	}
	if rec.Lock != "" && lockActions[rec.Lock] == 0 {
		return api.RecordResult{}, domain.InvalidField("lock", "The lock must be locked or unlocked, or be omitted.")
	}
	cmd := domain.CreatePost{Meta: r.meta(r.at), Title: rec.Title, Body: rec.Text, Dated: rec.CreatedAt, Import: true,
		Locale: rec.Locale, Standing: standing, Format: format, Space: rec.Space, Embedded: rec.Embedded,
		ImportID: r.importID}
	if cmd.Author, err = r.author(rec.Author); err != nil {
		return api.RecordResult{}, err
	}
	if cmd.ID, err = r.postID(rec); err != nil {
		return api.RecordResult{}, err
	}
	made, err := r.g.Services.Posts.CreatePost(r.ctx, cmd)
	if err == nil && (rec.Lock != "" || !rec.PinnedAt.IsZero()) {
		rec.Post = made.ID
		_, err = r.inThread(rec, r.threadState)
	}
	return api.RecordResult{ID: made.ID, Created: !made.Existed}, err
}

// postID returns the exported ID if possible, so that links to the thread keep working. Otherwise it returns the first
// usable ID of a fixed sequence, which a repeated import finds again. An ID is unusable if it belongs to another post,
// such as the original in another space, or to a tombstone that an undo or a deleted space has left behind.
func (r *restorer) postID(rec *api.Record) (id domain.ID, err error) {
	var space domain.Space
	if rec.Space != domain.FirstSpace {
		if space, err = r.g.Services.Spaces.Space(r.ctx, rec.Space); err != nil {
			return id, err
		}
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
		case free, have.Space == rec.Space && have.CreatedAt.Equal(rec.CreatedAt) && !have.ImportUndone:
			return id, nil
		}
	}
}

// inThread stores a record that belongs to a post. Nothing is added to a post that was deleted after an earlier import.
func (r *restorer) inThread(rec *api.Record, store func(*api.Record, domain.PostRef) (bool, error)) (bool, error) {
	post, err := r.posts.get(r.ctx, rec.Post)
	if err != nil || post.Deleted {
		return false, err
	}
	return store(rec, post.Ref())
}

// threadState pins and locks a thread. A lock that moderators have set or lifted here stays as it is.
func (r *restorer) threadState(rec *api.Record, post domain.PostRef) (bool, error) {
	service := r.g.Services.ThreadState
	state, err := service.ItemState(r.ctx, post.ID, post.ID, domain.ID{})
	if err == nil && rec.Lock != "" && state.Thread.Lock == domain.LockNone {
		_, err = service.ChangeThread(r.ctx,
			domain.ChangeThread{Meta: r.meta(r.at), By: r.by, Post: post, Action: lockActions[rec.Lock]})
	}
	if err == nil && !rec.PinnedAt.IsZero() {
		_, err = service.ChangeThread(r.ctx,
			domain.ChangeThread{Meta: r.meta(rec.PinnedAt), By: r.by, Post: post, Action: domain.PinThread})
	}
	return false, err
}

func (r *restorer) comment(rec *api.Record, post domain.PostRef) (created bool, err error) {
	standing, format, err := parseContent(rec, r.by.ID)
	if err != nil {
		return false, err
	}
	if rec.ID.Slot() != post.ID.Slot() {
		return false, domain.InvalidField("id", "The ID does not belong to a comment on this post.")
	}
	cmd := domain.CreateComment{Meta: r.meta(r.at), ID: rec.ID, Post: post.ID, Parent: rec.Parent, Text: rec.Text,
		Dated: rec.CreatedAt, Import: true, Known: &post, Locale: rec.Locale, Standing: standing, Format: format,
		ImportID: r.importID, Author: domain.Author{ID: r.by.ID}} // a placeholder's author is never shown
	if !standing.Deleted {
		if cmd.Author, err = r.author(rec.Author); err != nil {
			return false, err
		}
	}
	made, err := r.g.Services.Comments.CreateComment(r.ctx, cmd)
	if err != nil || !made.Existed {
		return err == nil, err
	}
	have, err := r.g.Services.Comments.Comment(r.ctx, rec.ID)
	if have.ImportUndone && !standing.Deleted {
		err = domain.Errorf(domain.Conflict,
			"An undo removed this comment but kept its thread. Import into a new space.")
	}
	return false, err
}

func (r *restorer) like(rec *api.Record, post domain.PostRef) (created bool, err error) {
	if u, err := r.users.get(r.ctx, rec.User); err != nil || u.Removed {
		return false, err
	}
	like := domain.Like{Post: post.ID, Item: cmp.Or(rec.Comment, post.ID), User: rec.User, At: rec.CreatedAt}
	result, err := r.g.Services.ThreadState.SetLike(r.ctx,
		domain.SetLike{Meta: r.meta(r.at), Like: like, Liked: true, Import: true, Known: &post})
	if domain.KindOf(err) == domain.NotFound { // the comment is deleted
		return false, nil
	}
	return result.Changed, err
}

// page attaches a thread to a page. If visitors have already started a thread there, it is merged into the imported
// one.
func (r *restorer) page(rec *api.Record, post domain.PostRef) (created bool, err error) {
	if err := checkPage(rec); err != nil {
		return false, err
	}
	name := domain.PageName{Space: post.Space, Key: rec.Key, Address: rec.Address}
	before, err := r.g.Services.PageLinks.PageLink(r.ctx, name)
	if err != nil || before.Thread == post.ID {
		return false, err
	}
	link, _, err := r.g.content.LinkPage(r.ctx, domain.LinkPage{
		Link: domain.PageLink{Name: name, Thread: post.ID, URL: rec.URL, Trusted: rec.Trusted,
			CreatedAt: rec.CreatedAt}})
	switch {
	case err != nil || link.Thread == post.ID:
		return err == nil, err
	case link.Trusted:
		return false, domain.Errorf(domain.Conflict, "The page already shows another thread.")
	}
	_, err = r.g.Services.PageLinks.MergeThread(r.ctx,
		domain.MergeThread{Meta: r.meta(r.at), Thread: link.Thread, Into: post.ID})
	return false, err
}

func checkPage(rec *api.Record) error {
	if (rec.Key == "") == (rec.Address == "") {
		return domain.InvalidField("key", "A page needs either a key or an address.")
	}
	if rec.URL != "" {
		if _, err := pageurl.Parse(rec.URL); err != nil {
			return domain.InvalidField("url", "The URL must be an http or https address.")
		}
	}
	return domain.CheckPageKey(rec.Key)
}

func (r *restorer) merge(rec *api.Record, post domain.PostRef) (created bool, err error) {
	into, err := r.posts.get(r.ctx, rec.Into)
	if err != nil {
		return false, err
	}
	if into.Space != post.Space {
		return false, domain.InvalidField("into", "Both threads must be in the same space.")
	}
	_, err = r.g.Services.PageLinks.MergeThread(r.ctx,
		domain.MergeThread{Meta: r.meta(r.at), Thread: post.ID, Into: into.ID})
	return false, err
}
