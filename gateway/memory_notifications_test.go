package gateway

import (
	"context"
	"errors"
	"slices"

	goclient "ticketing/client"
	"ticketing/domain"
)

// memoryNotifications stores follows and email settings for the contract tests. The tests in test/server/accounts use
// the real services.
type memoryNotifications struct {
	m       *memory
	follows map[domain.ID][]domain.Follow
}

func (*memoryNotifications) Followers(context.Context, domain.ID, domain.ID, int) ([]domain.Follower, error) {
	return nil, nil
}

func (n *memoryNotifications) Follows(_ context.Context, user domain.ID) ([]domain.Follow, error) {
	n.m.mu.Lock()
	defer n.m.mu.Unlock()
	return slices.Clone(n.follows[user]), nil
}

func (n *memoryNotifications) ChangeFollows(_ context.Context, c domain.ChangeFollows) (domain.Position, error) {
	return once(n.m, c.Meta, func() (domain.Position, error) {
		list := slices.DeleteFunc(n.follows[c.User], func(f domain.Follow) bool {
			return f.Post == c.Follow || slices.Contains(c.Unfollow, f.Post)
		})
		if !c.Follow.IsZero() {
			list = append(list, domain.Follow{Post: c.Follow, Since: c.At})
		}
		n.follows[c.User] = list
		return n.m.position(), nil
	})
}

func (n *memoryNotifications) ChangeEmailSettings(_ context.Context,
	c domain.ChangeEmailSettings) (domain.EmailSettings, error) {
	return once(n.m, c.Meta, func() (domain.EmailSettings, error) {
		u, err := n.m.member(c.User)
		if err == nil {
			u.Emails = c.To
			n.m.users[u.ID] = u
		}
		return u.Emails, err
	})
}

func (p *goProgram) useNotifications(post domain.ID) {
	followed, err1 := p.Follow(p.ctx, post)
	following, err2 := p.Following(p.ctx, post, followed.Position)
	follows, err3 := p.Follows(p.ctx, followed.Position)
	_, err4 := p.Unfollow(p.ctx, post)
	_, followErr := p.FollowSpace(p.ctx, "-")
	_, unfollowErr := p.UnfollowSpace(p.ctx, "-")
	err4 = errors.Join(err4, followErr, unfollowErr)
	_, err5 := p.ChangeEmailSettings(p.ctx, goclient.EmailSettings{Threads: "daily"})
	settings, err6 := p.EmailSettings(p.ctx)
	_, err7 := p.SuggestMentions(p.ctx, "", "an")
	_, err8 := p.SuggestThreadMentions(p.ctx, post, "an")
	p.ok(err1, err2, err3, err4, err5, err6, err7, err8)
	if !following || len(follows) != 1 || settings.Threads != "daily" {
		p.t.Errorf("following: %v, %+v; settings: %+v", following, follows, settings)
	}
}
