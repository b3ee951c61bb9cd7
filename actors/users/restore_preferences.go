package users

import (
	"context"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// preferencesBaseline is what imports have brought of a user's preferences. Exports of different spaces each bring a
// part of the follows and mutes, so every entry remembers the scope of its export.
type preferencesBaseline struct {
	Emails     domain.EmailSettings `cbor:"1,keyasint"`
	Follows    []scopedID           `cbor:"2,keyasint,omitempty"`
	Mutes      []scopedID           `cbor:"3,keyasint,omitempty"`
	ExportedAt map[string]time.Time `cbor:"4,keyasint,omitempty"` // by scope
	Bookmarks  []scopedID           `cbor:"490,keyasint,omitempty"`
}

type scopedID struct {
	ID    domain.ID `cbor:"1,keyasint"`
	Scope string    `cbor:"2,keyasint,omitempty"`
}

// advance makes a file's list the baseline of its scope. It returns the entries that the file adds and removes.
func advance(baseline *[]scopedID, file []domain.ID, scope string) (added, removed map[domain.ID]bool) {
	added = map[domain.ID]bool{}
	removed = map[domain.ID]bool{}
	var next []scopedID
	for _, id := range file {
		added[id] = true
		next = append(next, scopedID{id, scope})
	}

	for _, old := range *baseline {
		switch {
		case added[old.ID]:
			delete(added, old.ID)
		case scope == domain.AllSpaces || scope == old.Scope:
			removed[old.ID] = true
		default:
			next = append(next, old)
		}
	}

	*baseline = next
	return added, removed
}

func restorePreferences(tx *shard.Tx, c *domain.RestorePreferences) (outcome domain.RestoreOutcome, err error) {
	a, err := find(&tx.View, c.Account.User)
	if err != nil || a.User.Removed {
		return outcome, err
	}

	_, imported := baselineOf(&tx.View, c.Account)
	base := preferencesBaseline{}
	key := baselineKey(a.User.ID, rowPreferences)
	tx.Get(key, &base)
	at := c.Account.ExportedAt
	if (!imported && c.By.ID != a.User.ID) || at.Before(base.ExportedAt[c.Scope]) ||
		at.Before(base.ExportedAt[domain.AllSpaces]) {
		return outcome, nil
	}

	newest := true
	for _, other := range base.ExportedAt {
		newest = newest && !at.Before(other)
	}

	if imported && newest {
		if mergeValue(base.Emails, &a.User.Emails, c.Emails) == domain.RestoreUpdated {
			save(tx, &a)
			outcome = domain.RestoreUpdated
		}
		base.Emails = c.Emails
	}
	if base.ExportedAt == nil {
		base.ExportedAt = map[string]time.Time{}
	}
	base.ExportedAt[c.Scope] = at
	outcome = max(outcome, mergeFollows(tx, c, &base), mergeMutes(tx, c, &base), mergeBookmarks(tx, c, &base))
	tx.Put(key, &base)
	return outcome, nil
}

func mergeFollows(tx *shard.Tx, c *domain.RestorePreferences, base *preferencesBaseline) domain.RestoreOutcome {
	posts := make([]domain.ID, len(c.Follows))
	for i, f := range c.Follows {
		posts[i] = f.Post
	}

	added, removed := advance(&base.Follows, posts, c.Scope)
	var list followList
	tx.Get(followsKey(c.Account.User), &list)
	changed := &domain.FollowsChanged{User: c.Account.User}
	list.Follows = slices.DeleteFunc(list.Follows, func(f domain.Follow) bool {
		delete(added, f.Post)
		if removed[f.Post] {
			changed.Removed = append(changed.Removed, f.Post)
		}
		return removed[f.Post]
	})
	for _, f := range c.Follows {
		if added[f.Post] && len(list.Follows) < domain.MaxFollows {
			delete(added, f.Post)
			list.Follows = append(list.Follows, f)
			changed.Added = append(changed.Added, f)
		}
	}

	if len(changed.Added)+len(changed.Removed) == 0 {
		return domain.RestoreUnchanged
	}

	tx.Put(followsKey(c.Account.User), list)
	tx.Emit(changed)
	return domain.RestoreUpdated
}

func mergeMutes(tx *shard.Tx, c *domain.RestorePreferences, base *preferencesBaseline) domain.RestoreOutcome {
	added, removed := advance(&base.Mutes, c.Mutes, c.Scope)
	list := domain.MutesChanged{User: c.Account.User}
	tx.Get(mutesKey(list.User), &list)
	before := slices.Clone(list.Mutes)
	list.Mutes = slices.DeleteFunc(list.Mutes, func(id domain.ID) bool { return removed[id] })
	for _, id := range c.Mutes {
		if added[id] && id != list.User && !list.Mutes.Has(id) && len(list.Mutes) < domain.MaxMutes {
			list.Mutes = append(list.Mutes, id)
		}
	}

	if slices.Equal(before, list.Mutes) {
		return domain.RestoreUnchanged
	}

	tx.Put(mutesKey(list.User), &list)
	tx.Emit(&list)
	return domain.RestoreUpdated
}

// RestorePreferences implements domain.AccountRestorer.
func (c Client) RestorePreferences(ctx context.Context, cmd domain.RestorePreferences) (domain.RestoreOutcome, error) {
	r, _, err := system.Command[domain.RestoreOutcome](ctx, c.sys, Name, cmd.Account.User.Slot(), opRestorePreferences,
		&cmd)
	return r, err
}
