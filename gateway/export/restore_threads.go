package export

import (
	"cmp"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/internal/pages/pageurl"
)

var lockActions = map[string]domain.ThreadAction{"locked": domain.LockThread, "unlocked": domain.UnlockThread}

// inThread stores a record that belongs to a post. Nothing is added to a post that was deleted after an earlier import.
func (r *restorer) inThread(rec *api.Record, store func(*api.Record, domain.PostRef) (bool, error)) (bool, error) {
	post, err := r.posts.get(r.ctx, rec.Post)
	if err != nil || r.isGone(&post) {
		return false, err
	}
	return store(rec, post.Ref())
}

// threadState merges a thread's lock and pin.
func (r *restorer) threadState(rec *api.Record, post *domain.Post, result *api.RecordResult) error {
	state, err := r.g.Services.ThreadState.ItemState(r.ctx, post.ID, post.ID, domain.ID{})
	merge := func(s setting, action domain.ThreadAction, at time.Time) (err error) {
		outcome, err := r.mergeSetting(rec, &s, func() error {
			_, err := r.g.Services.ThreadState.ChangeThread(r.ctx,
				domain.ChangeThread{Meta: r.meta(at), By: r.by, Post: post.Ref(), Action: action, Imported: true})
			return err
		})
		report(result, outcome, "Post %s keeps the %s that it has on this server.", post.ID, s.name)
		return err
	}
	if err == nil && rec.Lock != "" { // a thread that has had a lock is never without one again
		err = merge(setting{owner: post.ID, name: "lock", here: lockNames[state.Thread.Lock], file: rec.Lock},
			lockActions[rec.Lock], r.at)
	}
	pin := setting{owner: post.ID, name: "pin"}
	action := domain.UnpinThread
	if !state.Thread.PinnedAt.IsZero() {
		pin.here = "pinned"
	}
	if !rec.PinnedAt.IsZero() {
		pin.file = "pinned"
		action = domain.PinThread
	}
	if err == nil {
		err = merge(pin, action, rec.PinnedAt)
	}
	return err
}

func (r *restorer) like(rec *api.Record, post domain.PostRef) (created bool, err error) {
	if u, err := r.users.get(r.ctx, rec.User); err != nil || u.Removed {
		return false, err
	}
	like := domain.Like{Post: post.ID, Item: cmp.Or(rec.Comment, post.ID), User: rec.User, At: rec.CreatedAt}
	result, err := r.g.Services.ThreadState.SetLike(r.ctx,
		domain.SetLike{Meta: r.meta(r.at), Like: like, Liked: true, Import: true, Known: &post, Merged: post.Deleted})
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
		Link: domain.PageLink{
			Name:      name,
			Thread:    post.ID,
			URL:       rec.URL,
			Trusted:   rec.Trusted,
			CreatedAt: rec.CreatedAt,
		}})
	switch {
	case err != nil || link.Thread == post.ID:
		return err == nil, err
	case link.Trusted:
		return false, domain.Errorf(domain.Conflict, "The page already shows another topic.")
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
		return false, domain.InvalidField("into", "Both topics must be in the same space.")
	}
	// A merge is applied once, so that it stays undone after a moderator has undone it here.
	_, err = r.mergeSetting(rec, &setting{owner: post.ID, name: "merge " + into.ID.String(), file: "merged"},
		func() error {
			_, err := r.g.Services.PageLinks.MergeThread(r.ctx,
				domain.MergeThread{Meta: r.meta(r.at), Thread: post.ID, Into: into.ID})
			return err
		})
	return false, err
}
