package query

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
)

// kindFollows is the kind of both follow indexes; see doc.go.
const kindFollows = '+'

func followsKey(user domain.ID) []byte { return append([]byte{kindFollows, 'u'}, user[:]...) }

func followersPrefix(post domain.ID) []byte { return append([]byte{kindFollows, 'p'}, post[:]...) }

func followedSlugKey(id domain.ID) []byte { return append([]byte{kindFollows, 's'}, id[:]...) }

func followerKey(post, user domain.ID) []byte { return append(followersPrefix(post), user[:]...) }

// followState is a user's follows before and after a change. Each place is a follow's time and its post.
type followState struct {
	before, now []place
	spaces      []domain.Follow // added follows that have a slug
}

func (c *change) putFollows(e *domain.FollowsChanged) error {
	s := c.follows[e.User]
	if s == nil {
		have, err := c.p.follows(e.User)
		if err != nil {
			return err
		}
		s = &followState{before: have, now: slices.Clone(have)}
		if c.follows == nil {
			c.follows = map[domain.ID]*followState{}
		}
		c.follows[e.User] = s
	}

	s.now = slices.DeleteFunc(s.now, func(f place) bool { return e.Reset || slices.Contains(e.Removed, f.id) })
	for _, f := range e.Added {
		if f.Space != "" {
			s.spaces = append(s.spaces, f)
		}
		if e.Reset || !slices.ContainsFunc(s.now, func(have place) bool { return have.id == f.Post }) {
			s.now = append(s.now, placeOf(f.Since, f.Post))
		}
	}
	return nil
}

func (c *change) writeFollows(b *pebble.Batch) (err error) {
	for user, s := range c.follows {
		ended := make(map[domain.ID]int64, len(s.before))
		for _, f := range s.before {
			ended[f.id] = f.ms
		}
		for _, f := range s.spaces {
			err = errors.Join(err, b.Set(followedSlugKey(f.Post), []byte(f.Space), nil))
		}
		var list []byte
		for _, f := range s.now {
			if ended[f.id] != f.ms {
				err = errors.Join(err, b.Set(followerKey(f.id, user), appendMS(nil, f.ms), nil))
			}
			delete(ended, f.id)
			list = f.append(list)
		}
		for post := range ended {
			err = errors.Join(err, b.Delete(followerKey(post, user), nil))
		}
		err = errors.Join(err, setOrDelete(b, followsKey(user), list, len(list) > 0))
	}
	return err
}

func (p *Projection) follows(user domain.ID) (list []place, err error) {
	v, _, err := p.get(followsKey(user))
	if len(v)%placeLen != 0 {
		return nil, errFormat
	}
	for f := range slices.Chunk(v, placeLen) {
		list = append(list, readPlace(f))
	}
	return list, err
}

// followedSlug returns the slug for a [domain.SpaceFollowID]. The default space has no key, and an empty slug.
func (p *Projection) followedSlug(id domain.ID) (string, error) {
	slug, _, err := p.get(followedSlugKey(id))
	return string(slug), err
}

// Follows implements domain.FollowQuery.
func (p *Projection) Follows(_ context.Context, user domain.ID) ([]domain.Follow, error) {
	places, err := p.follows(user)
	list := make([]domain.Follow, len(places))
	for i, f := range places {
		list[i] = domain.Follow{Post: f.id, Since: time.UnixMilli(f.ms).UTC()}
		if err == nil && list[i].OfSpace() {
			list[i].Space, err = p.followedSlug(f.id)
		}
	}
	return list, domain.Wrap("query.Follows", err)
}

// Followers implements domain.FollowQuery.
func (p *Projection) Followers(_ context.Context, post, from domain.ID, limit int) (list []domain.Follower, err error) {
	const op = "query.Followers"
	prefix := followersPrefix(post)
	it, err := p.db.NewIter(&pebble.IterOptions{
		LowerBound: append(followerKey(post, from), 0),
		UpperBound: prefixEnd(prefix),
	})
	if err != nil {
		return nil, domain.Wrap(op, err)
	}
	for ok := it.First(); ok && len(list) < limit; ok = it.Next() {
		list = append(list, domain.Follower{
			User:  domain.ID(it.Key()[len(prefix):]),
			Since: time.UnixMilli(readMS(it.Value())).UTC(),
		})
	}
	return list, domain.Wrap(op, it.Close())
}

// Follows implements domain.FollowQuery.
func (r *Relay) Follows(ctx context.Context, user domain.ID) ([]domain.Follow, error) {
	defer r.mu.RUnlock()
	return r.acquire().Follows(ctx, user)
}

// Followers implements domain.FollowQuery.
func (r *Relay) Followers(ctx context.Context, post, from domain.ID, limit int) ([]domain.Follower, error) {
	defer r.mu.RUnlock()
	return r.acquire().Followers(ctx, post, from, limit)
}
