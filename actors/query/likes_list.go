package query

import (
	"bytes"
	"context"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
)

// readLike decodes a record of one of the lists of likes.
func readLike(k, v []byte) (domain.Like, error) {
	if len(k) != 2+3*len(domain.ID{}) || len(v) < 8 {
		return domain.Like{}, errFormat
	}
	first := domain.ID(k[2:])
	second := domain.ID(k[18:])
	third := domain.ID(k[34:])
	at := time.UnixMilli(readMS(v)).UTC()
	if k[1] == tableUserLikes {
		return domain.Like{User: first, Post: second, Item: third, At: at, Notifies: len(v) > 8}, nil
	}
	return domain.Like{Post: first, Item: second, User: third, At: at, Notifies: len(v) > 8}, nil
}

// likePage returns a page of the likes whose key has the prefix. The cursor is the first key of the page.
func (p *Projection) likePage(prefix []byte, pg domain.Page) (page domain.LikePage, err error) {
	from := prefix
	if pg.After != "" {
		if from, err = afterText.DecodeString(pg.After); err != nil || !bytes.HasPrefix(from, prefix) {
			return page, domain.InvalidField("after", "The pagination cursor is not valid for this list.")
		}
	}

	it, err := p.db.NewIter(&pebble.IterOptions{LowerBound: from, UpperBound: prefixEnd(prefix)})
	if err != nil {
		return page, err
	}
	defer it.Close()

	for ok, limit := it.First(), p.pager(pg).limit; ok; ok = it.Next() {
		if len(page.Likes) == limit {
			page.Next = afterText.EncodeToString(it.Key())
			break
		}
		l, err := readLike(it.Key(), it.Value())
		if err != nil {
			return page, err
		}
		page.Likes = append(page.Likes, l)
	}
	return page, it.Error()
}

// LikedItems implements domain.LikeQuery.
func (p *Projection) LikedItems(_ context.Context, user, post domain.ID) (map[domain.ID]bool, error) {
	liked := map[domain.ID]bool{}
	err := p.scanLikes(likeKey(tableUserLikes, user, post), func(l domain.Like) error {
		liked[l.Item] = true
		return nil
	})
	return liked, domain.Wrap("query.LikedItems", err)
}

// UserLikes implements domain.LikeQuery.
func (p *Projection) UserLikes(_ context.Context, user domain.ID, pg domain.Page) (domain.LikePage, error) {
	page, err := p.likePage(likeKey(tableUserLikes, user), pg)
	return page, domain.Wrap("query.UserLikes", err)
}

// ThreadLikes implements domain.LikeQuery.
func (p *Projection) ThreadLikes(_ context.Context, post domain.ID, pg domain.Page) (domain.LikePage, error) {
	page, err := p.likePage(likeKey(tableItemLikes, post), pg)
	return page, domain.Wrap("query.ThreadLikes", err)
}

// LikedItems implements domain.LikeQuery.
func (r *Relay) LikedItems(ctx context.Context, user, post domain.ID) (map[domain.ID]bool, error) {
	defer r.mu.RUnlock()
	return r.acquire().LikedItems(ctx, user, post)
}

// UserLikes implements domain.LikeQuery.
func (r *Relay) UserLikes(ctx context.Context, user domain.ID, pg domain.Page) (domain.LikePage, error) {
	defer r.mu.RUnlock()
	return r.acquire().UserLikes(ctx, user, pg)
}

// ThreadLikes implements domain.LikeQuery.
func (r *Relay) ThreadLikes(ctx context.Context, post domain.ID, pg domain.Page) (domain.LikePage, error) {
	defer r.mu.RUnlock()
	return r.acquire().ThreadLikes(ctx, post, pg)
}
