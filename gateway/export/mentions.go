package export

import (
	"context"
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/internal/text/markdown"
)

// handlesIn returns the handles that become links in the texts of a post or comment.
func handlesIn(r *api.Record) []string {
	handles := markdown.Handles(r.Text, domain.MaxBoundHandles)
	if r.Published != nil {
		handles = append(handles, markdown.Handles(r.Published.Text, domain.MaxBoundHandles)...)
	}
	slices.Sort(handles)
	return slices.Compact(handles)
}

// addMentions lists the accounts that the handles in a record's texts stand for.
func (e *exporter) addMentions(r *api.Record, c *domain.Content) error {
	handles := handlesIn(r)
	if len(handles) == 0 {
		return nil
	}
	ctx := context.Background()
	bound := e.g.HandleBindings(ctx, c, r.Text)
	for _, handle := range handles {
		var user domain.ID
		if i := slices.IndexFunc(bound, func(b domain.HandleBinding) bool { return b.Handle == handle }); i >= 0 {
			user = bound[i].User
		} else if u, err := e.g.Services.Profiles.UserByHandle(ctx, handle); ignoreNotFound(err) != nil {
			return err
		} else {
			user = u.ID
		}
		if belongs, err := e.belongs(ctx, user); err != nil {
			return err
		} else if belongs {
			r.Mentions = append(r.Mentions, api.RecordMention{Handle: handle, User: user})
		}
	}
	return nil
}

// belongs reports whether a user is part of the export. A mention does not add a stranger to the export of a space.
func (e *exporter) belongs(ctx context.Context, user domain.ID) (bool, error) {
	if user.IsZero() || e.wholeServer || e.users[user] || e.queue.users[user] {
		return !user.IsZero(), nil
	}
	exported := func(space string) bool { return e.exported[space] != nil }
	wrote, err := e.g.Services.Profiles.Activity(ctx, user, exported, 1)
	return wrote.Posts+wrote.Comments > 0, ignoreNotFound(err)
}

// bindMentions binds the handles in a record's texts to imported users, and the others to nobody, so that none leads to
// a stranger. In version 1, a handle that is still free stays unbound: its owner may come later in the file.
func (r *restorer) bindMentions(rec *api.Record) (*domain.Mentions, error) {
	var bound []domain.HandleBinding
	for _, handle := range handlesIn(rec) {
		b := domain.HandleBinding{Handle: handle}
		taken := true
		if i := slices.IndexFunc(rec.Mentions, func(m api.RecordMention) bool { return m.Handle == handle }); i >= 0 {
			b.User = rec.Mentions[i].User
		} else if rec.Origin == nil {
			continue
		} else if rec.Origin.Version == 1 {
			var err error
			if taken, err = r.g.Services.AccountRestorer.HandleTaken(r.ctx, handle); err != nil {
				return nil, err
			}
		}
		if taken {
			bound = append(bound, b)
		}
	}
	if len(bound) == 0 {
		return nil, nil
	}
	return &domain.Mentions{Handles: bound}, nil
}
