package gateway

import (
	"context"
	"slices"
	"strings"

	goclient "ticketing/client"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// memoryProfiles stores handles and mutes without checking them. test/server/accounts tests the real services.
type memoryProfiles struct {
	m     *memory
	muted map[domain.ID]domain.Mutes
	saved map[domain.ID]domain.Bookmarks
}

func (p memoryProfiles) SetHandle(_ context.Context, c domain.SetHandle) (domain.User, domain.Position, error) {
	u, err := once(p.m, c.Meta, func() (domain.User, error) {
		u := p.m.users[c.User]
		u.Handle = c.Handle
		p.m.users[u.ID] = u
		return u, nil
	})
	return u, domain.Position{Service: "users", Epoch: 1, Seq: 1}, err
}

func (p memoryProfiles) SetBio(_ context.Context, c domain.SetBio) (domain.User, domain.Position, error) {
	u, err := once(p.m, c.Meta, func() (domain.User, error) {
		u, ok := p.m.users[c.User]
		if !ok {
			return u, edge.NotFound()
		}
		u.Bio = c.Bio
		p.m.users[u.ID] = u
		return u, nil
	})
	return u, domain.Position{Service: "users", Epoch: 1, Seq: 1}, err
}

func (p memoryProfiles) SetMute(_ context.Context, c domain.SetMute) (domain.Position, error) {
	return once(p.m, c.Meta, func() (domain.Position, error) {
		list := slices.DeleteFunc(slices.Clone(p.muted[c.User]), func(id domain.ID) bool { return id == c.Target })
		if c.Muted {
			list = append(list, c.Target)
		}
		p.muted[c.User] = list
		return domain.Position{Service: "users", Epoch: 1, Seq: 1}, nil
	})
}

func (p memoryProfiles) SetBookmark(_ context.Context, c domain.SetBookmark) (domain.Position, error) {
	return once(p.m, c.Meta, func() (domain.Position, error) {
		list := slices.DeleteFunc(slices.Clone(p.saved[c.User]), func(b domain.Bookmark) bool { return b.Item == c.Item })
		if c.Saved {
			list = append(list, domain.Bookmark{Post: c.Post, Item: c.Item, At: c.At})
		}
		p.saved[c.User] = list
		return domain.Position{Service: "users", Epoch: 1, Seq: 1}, nil
	})
}

func (p memoryProfiles) Bookmarks(_ context.Context, user domain.ID) (domain.Bookmarks, error) {
	p.m.mu.Lock()
	defer p.m.mu.Unlock()
	return p.saved[user], nil
}

func (p memoryProfiles) Mutes(_ context.Context, user domain.ID) (domain.Mutes, error) {
	p.m.mu.Lock()
	defer p.m.mu.Unlock()
	return p.muted[user], nil
}

func (p memoryProfiles) UsersByHandlePrefix(_ context.Context, prefix string, limit int) (all []domain.User, _ error) {
	p.m.mu.Lock()
	defer p.m.mu.Unlock()
	for _, u := range p.m.users {
		if u.Handle != "" && strings.HasPrefix(u.Handle, prefix) && len(all) < limit {
			all = append(all, u)
		}
	}
	return all, nil
}

func (p memoryProfiles) UserByHandle(ctx context.Context, handle string) (domain.User, error) {
	if found, _ := p.UsersByHandlePrefix(ctx, handle, 1); len(found) > 0 && found[0].Handle == handle {
		return found[0], nil
	}
	return domain.User{}, edge.NotFound()
}

func (memoryProfiles) Activity(context.Context, domain.ID, func(string) bool, int) (domain.Activity, error) {
	return domain.Activity{}, nil
}

func (p *goProgram) useProfiles(other domain.ID) {
	_, handleErr := p.SetHandle(p.ctx, "ann_lee")
	_, bioErr := p.SetBio(p.ctx, "I grow ferns.")
	profile, profileErr := p.Profile(p.ctx, "ann_lee")
	muteErr := p.Mute(p.ctx, other)
	muted, listErr := p.Mutes(p.ctx)
	p.ok(handleErr, bioErr, profileErr, muteErr, listErr, p.Unmute(p.ctx, other))
	if profile.Handle != "ann_lee" || profile.Bio != "I grow ferns." || len(muted) != 1 || muted[0].ID != other {
		p.t.Errorf("%+v, %+v", profile, muted)
	}
	post, postErr := p.CreatePost(p.ctx, "", "Ferns", "Which ones like shade?")
	addErr := p.AddBookmark(p.ctx, post.ID)
	saved, listErr := p.Bookmarks(p.ctx, goclient.Page{})
	if p.ok(postErr, addErr, listErr, p.RemoveBookmark(p.ctx, post.ID)); len(saved.Items) != 1 {
		p.t.Errorf("bookmarks: %+v", saved)
	}
}
