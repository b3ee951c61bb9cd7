package query

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
)

// activityScan bounds the posts, and the comments, that Activity looks at.
const activityScan = 2 * domain.MaxHistory

// handleTerm is the word under which the name index lists a handle. No search term begins with an at sign.
func handleTerm(handle string) string { return "@" + strings.ToLower(handle) }

// UsersByHandlePrefix implements domain.ProfileQuery.
func (p *Projection) UsersByHandlePrefix(ctx context.Context, prefix string, limit int) ([]domain.User, error) {
	const op = "query.UsersByHandlePrefix"
	first := append([]byte{kindNamed}, handleTerm(prefix)...)
	it, err := p.db.NewIter(&pebble.IterOptions{LowerBound: first, UpperBound: prefixEnd(first)})
	if err != nil {
		return nil, domain.Wrap(op, err)
	}
	var found []domain.User
	for ok := it.First(); ok && err == nil && len(found) < limit; ok = it.Next() {
		var u domain.User
		if u, err = p.User(ctx, domain.ID(it.Key()[len(it.Key())-len(u.ID):])); err == nil {
			found = append(found, u)
		}
	}
	return found, domain.Wrap(op, errors.Join(err, it.Close()))
}

// Activity implements domain.ProfileQuery.
func (p *Projection) Activity(ctx context.Context, author domain.ID, canRead func(space string) bool,
	limit int) (domain.Activity, error) {
	withPages := func(space string) (domain.SpaceAccess, bool) {
		return domain.SpaceAccess{Slug: space, Pages: domain.PagesListed}, canRead(space)
	}
	return p.ListedActivity(ctx, author, withPages, limit)
}

// ListedActivity implements domain.ProfileQuery.
func (p *Projection) ListedActivity(_ context.Context, author domain.ID, reader domain.SpaceReader,
	limit int) (a domain.Activity, _ error) {
	for kind, count := range map[domain.ItemKind]*int{domain.KindPost: &a.Posts, domain.KindComment: &a.Comments} {
		looked := 0
		prefix := ownRange(author, kind, 0)
		err := p.scanAuthorItems(prefix, listPosts, domain.Page{}, func(at place, post []byte) (bool, error) {
			item, space, err := p.publishedItem(at, readID(post))
			switch in, reads := reader(space); {
			case err != nil:
			case !reads:
				a.Elsewhere = true
			case item.Post == nil || p.leavesOut(in, item.Post.ID):
			case *count == limit:
				a.Truncated = true
				return false, nil
			default:
				*count++
				if *count <= domain.DefaultLimit {
					a.Recent = append(a.Recent, item)
				}
			}
			looked++
			return looked < activityScan, err
		})
		if err != nil {
			return a, domain.Wrap("query.Activity", err)
		}
	}

	slices.SortFunc(a.Recent, func(x, y domain.ActivityItem) int { return activityPlace(y).compare(activityPlace(x)) })
	a.Recent = a.Recent[:min(len(a.Recent), domain.DefaultLimit)]
	return a, domain.Wrap("query.Activity", p.presentActivity(a.Recent))
}

func (p *Projection) presentActivity(items []domain.ActivityItem) error {
	for _, item := range items {
		err := p.presentPost(item.Post)
		if err == nil && item.Comment != nil {
			err = p.presentComment(item.Comment)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func activityPlace(item domain.ActivityItem) place {
	if item.Comment != nil {
		return placeOf(item.Comment.CreatedAt, item.Comment.ID)
	}
	return placeOf(item.Post.CreatedAt, item.Post.ID)
}

// publishedItem reads an entry of an author's list: a comment on the given post, or a post if that ID is zero. The item
// is empty unless it is published, and for a comment the root of its thread too.
func (p *Projection) publishedItem(at place, post domain.ID) (item domain.ActivityItem, space string, err error) {
	if post.IsZero() {
		post = at.id
	} else {
		stored, found, err := p.commentAt(post, at)
		public, shown := stored.Public()
		space = stored.Space
		if err != nil || !found || !shown {
			return item, space, err
		}
		item.Comment = &public
		post = p.MergedInto(post)
	}

	stored, err := p.post(post)
	if err != nil || stored == nil {
		return domain.ActivityItem{}, space, err
	}

	public, shown := stored.Public()
	if hidden, err := p.hidesPlaceholder(domain.Viewer{}, stored); !shown || hidden || err != nil {
		return domain.ActivityItem{}, stored.Space, err
	}

	item.Post = &public
	return item, stored.Space, nil
}

// UserByHandle implements domain.ProfileQuery.
func (r *Relay) UserByHandle(ctx context.Context, handle string) (domain.User, error) {
	defer r.mu.RUnlock()
	return r.acquire().UserByHandle(ctx, handle)
}

// UsersByHandlePrefix implements domain.ProfileQuery.
func (r *Relay) UsersByHandlePrefix(ctx context.Context, prefix string, limit int) ([]domain.User, error) {
	defer r.mu.RUnlock()
	return r.acquire().UsersByHandlePrefix(ctx, prefix, limit)
}

// Activity implements domain.ProfileQuery.
func (r *Relay) Activity(ctx context.Context, author domain.ID, canRead func(space string) bool,
	limit int) (domain.Activity, error) {
	defer r.mu.RUnlock()
	return r.acquire().Activity(ctx, author, canRead, limit)
}

// ListedActivity implements domain.ProfileQuery.
func (r *Relay) ListedActivity(ctx context.Context, author domain.ID, reader domain.SpaceReader,
	limit int) (domain.Activity, error) {
	defer r.mu.RUnlock()
	return r.acquire().ListedActivity(ctx, author, reader, limit)
}
