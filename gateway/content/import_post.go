package content

import (
	"cmp"

	"ticketing/api"
	"ticketing/domain"
)

func (im *importer) post(r *api.Row) (_ domain.ID, created bool, err error) {
	id := importedPostID(im.target.scoped(r.Key), im.generation(r))
	s := im.stored[r]
	switch {
	case s != nil:
		id = s.id
	case !im.postNeeded(r):
		return domain.ID{}, false, im.checkStoredElsewhere(r, im.resultOf[r])
	case r.Empty && len(im.referrers["post\x00"+r.Key]) == 0:
		if needed, err := im.emptyPageNeeded(r, id); !needed {
			return domain.ID{}, false, err
		}
	}
	frozen, err := im.frozen(r, s)
	if err == nil && !frozen {
		id, created, err = im.storePost(r, id)
	}
	if err == nil && (s == nil || (!s.Deleted && s.Space == im.target.slug())) { // a moved thread has left its page
		err = im.attach(r, im.resultOf[r], id, created)
	}
	return id, created, err
}

// storePost creates or updates a post. If release c03cc67 has imported the post, it returns that ID.
func (im *importer) storePost(r *api.Row, id domain.ID) (_ domain.ID, created bool, err error) {
	author, err := im.author(r)
	if err != nil {
		return domain.ID{}, false, err
	}
	isNew := im.stored[r] == nil
	if isNew && im.target.Space == nil && !r.CreatedAt.IsZero() { // that release derived IDs from author and time too
		before := domain.NewID(domain.PostSlot(author.ID, r.Key, nil), r.CreatedAt, domain.ImportEntropy(r.Key))
		if _, err := im.g.Services.Posts.Post(im.ctx, before); domain.KindOf(err) != domain.NotFound {
			return before, false, err
		}
	}
	if im.target.DryRun {
		return id, isNew, nil
	}
	made, err := im.g.Services.Posts.CreatePost(im.ctx, domain.CreatePost{
		Meta:     im.meta(),
		ID:       id,
		Author:   author,
		Title:    r.Title,
		Body:     r.Body,
		Category: im.filings[r].category,
		Tags:     im.filings[r].tags,
		Import:   true,
		Locale:   r.Locale,
		Standing: im.standing(r),
		Format:   formatOf(r),
		Space:    im.target.slug(),
		ImportID: im.target.Import,
		Embedded: r.Empty,
		Dated:    cmp.Or(r.CreatedAt, im.at), // one time for all, so that merged posts keep their comments in order
	})
	im.times.Store(made.ID, made.CreatedAt)
	if made.Changed {
		im.changed.Store(made.ID, true)
	}
	return made.ID, !made.Existed, err
}
