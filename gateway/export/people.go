package export

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/notifications"
)

// peoplePage is how many users are read at a time.
const peoplePage = 256

func (e *exporter) writeUserOnce(id domain.ID) error {
	if id.IsZero() || e.users[id] {
		return nil
	}
	u, err := e.user(id)
	if err != nil {
		return err
	}
	return e.writeUser(&u)
}

func (e *exporter) user(id domain.ID) (domain.User, error) {
	u, err := step(func(ctx context.Context) (domain.User, error) {
		if u, err := e.g.Services.Query.User(ctx, id); domain.KindOf(err) != domain.NotFound {
			return u, err
		}
		return e.g.Services.Users.User(ctx, id) // the account is newer than the export
	})
	if domain.KindOf(err) == domain.NotFound { // lost in a recovery
		return domain.User{ID: id, Name: domain.RemovedName, Removed: true}, nil
	}
	return u, err
}

func (e *exporter) writeUser(u *domain.User) error {
	r := userRecord(u, e.emails)
	setFields(r, u.PublicFields())
	if err := e.addGuestEmail(r); err != nil {
		return err
	}
	if err := e.omitHiddenProfile(r, u); err != nil {
		return err
	}

	if e.serverOperator && !u.Removed {
		r.Restrictions = &domain.AccountRestrictions{
			Disabled:   u.Disabled,
			Renamed:    u.Renamed,
			Unapproved: u.SignUpReview.State != "",
		}
		if err := e.addSignUpReview(r, u.SignUpReview); err != nil {
			return err
		}
	}

	e.users[u.ID] = true
	err := e.write(r)
	for i := 0; i < len(e.serverSanctions[u.ID]) && err == nil; i++ {
		err = e.writeSanction(&e.serverSanctions[u.ID][i])
	}
	return err
}

// writeOtherUsers writes the accounts that no other record refers to, if the whole server is exported.
func (e *exporter) writeOtherUsers() error {
	if !e.wholeServer {
		return nil
	}
	return e.eachUser(func(u *domain.User) error {
		if e.users[u.ID] || u.Removed {
			return nil
		}
		return e.writeUser(u)
	})
}

// writeDeletedUsers lists deleted accounts, so that a repeated import deletes them too. Those of a space's earlier
// members cannot be told from others, so the server's operators get all.
func (e *exporter) writeDeletedUsers() error {
	return e.eachUser(func(u *domain.User) error {
		if !u.Removed || (!e.serverOperator && !e.users[u.ID]) {
			return nil
		}
		return e.write(&api.Record{Type: api.RecordDeletedUser, ID: u.ID})
	})
}

func (e *exporter) eachUser(visit func(*domain.User) error) error {
	return eachByID(func(after domain.ID) ([]domain.User, error) {
		return e.g.Services.Exports.AllUsers(context.Background(), after)
	}, func(u *domain.User) (domain.ID, error) { return u.ID, visit(u) })
}

// eachByID visits all items of a list that is paged by ID. visit returns the item's ID.
func eachByID[T any](list func(after domain.ID) ([]T, error), visit func(*T) (domain.ID, error)) error {
	for after := (domain.ID{}); ; {
		page, err := list(after)
		for i := 0; i < len(page) && err == nil; i++ {
			after, err = visit(&page[i])
		}
		if err != nil || len(page) == 0 {
			return err
		}
	}
}

// writeSanctions writes the sanctions in the exported spaces, including those that have ended. Server-wide ones follow
// their user's record, and only the server's operators get them.
func (e *exporter) writeSanctions() error {
	list := e.g.Services.Exports.AllSanctions
	err := eachByID(list, func(s *domain.Sanction) (domain.ID, error) {
		if s.ServerWide && e.serverOperator {
			e.serverSanctions[s.Author] = append(e.serverSanctions[s.Author], *s)
		}
		return s.ID, nil
	})
	if err != nil {
		return err
	}
	return eachByID(list, func(s *domain.Sanction) (domain.ID, error) {
		switch {
		case s.ServerWide && e.wholeServer: // even if the account is deleted, and wrote nothing
			return s.ID, e.writeUserOnce(s.Author)
		case s.Erased || s.ServerWide || e.exported[s.Space] == nil:
			return s.ID, nil
		}
		return s.ID, e.writeSanction(s)
	})
}

func (e *exporter) writeSanction(s *domain.Sanction) error {
	if s.Automatic && s.Active(e.at) && s.CreatedAt.Before(cmp.Or(e.strikesAt[s.Author], e.at)) {
		e.strikesAt[s.Author] = s.CreatedAt
	}
	return e.write(sanctionRecord(s))
}

func sortedIDs(set map[domain.ID]bool) []domain.ID {
	return slices.SortedFunc(maps.Keys(set), func(a, b domain.ID) int { return bytes.Compare(a[:], b[:]) })
}

// writeStrikes writes the strikes for deleted content. All others are part of their content's decisions.
func (e *exporter) writeStrikes() error {
	for authors := range slices.Chunk(sortedIDs(e.deleters), peoplePage) {
		found := make([][]*api.Record, len(authors))
		err := errors.Join(e.g.RunConcurrently(len(authors), func(i int) (err error) {
			found[i], err = step(func(ctx context.Context) ([]*api.Record, error) {
				return e.strikesOf(ctx, authors[i])
			})
			return err
		})...)
		for _, r := range slices.Concat(found...) {
			if err == nil {
				err = e.write(r)
			}
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (e *exporter) strikesOf(ctx context.Context, author domain.ID) (records []*api.Record, _ error) {
	all, err := e.g.Services.Strikes.AllStrikes(ctx, author, cmp.Or(e.strikesAt[author], e.at))
	for _, inSpace := range all {
		for i := 0; i < len(inSpace.Strikes) && err == nil && e.exported[inSpace.Space] != nil; i++ {
			var r *api.Record
			if r, err = e.strikeRecord(ctx, author, &inSpace.Strikes[i]); r != nil {
				records = append(records, r)
			}
		}
	}
	return records, err
}

// strikeRecord returns nil unless the strike's content, or its thread, is deleted.
func (e *exporter) strikeRecord(ctx context.Context, author domain.ID, s *domain.Strike) (*api.Record, error) {
	r := &api.Record{Type: api.RecordStrike, Author: author, Post: s.Subject}
	deleted := false
	if s.Kind == domain.KindComment {
		c, err := e.g.Services.Comments.Comment(ctx, s.Subject)
		if err != nil {
			return nil, err
		}
		r.Post = c.Post
		r.Comment = c.ID
		deleted = c.Deleted
	}
	post, err := e.g.Services.Posts.Post(ctx, r.Post)
	outlivesPost := !r.Comment.IsZero() && e.g.Services.Pages.MergedInto(r.Post) != r.Post
	deleted = deleted || (r.Comment.IsZero() && post.Disowned() && post.Author.ID != author)
	if err != nil || (!deleted && (!post.Deleted || outlivesPost)) {
		return nil, err
	}
	all, err := e.g.Services.Moderation.Decisions(ctx, author, s.Subject)
	i := slices.IndexFunc(all, func(d domain.Decision) bool { return d.ID == s.Decision })
	if i < 0 {
		return nil, err
	}
	d := &all[i] // its reason and its rules' findings may quote the deleted text
	r.Space, r.Decisions = post.Space, []api.RecordDecision{{
		Revision: d.Rev,
		Status:   d.Status,
		By:       d.By,
		At:       s.At,
		Grounds:  groundsOf(d.Policy, d.Basis),
	}}
	return r, nil
}

// hasPreferences reports whether email settings, follows and mutes are exported. They are private, and of no use to an
// account that cannot be claimed, so they come only together with the email addresses.
func (e *exporter) hasPreferences() bool {
	return e.version > 1 && e.emails
}

// writeFollowers adds the users who follow a thread to the export of a space, even if they have written nothing.
func (e *exporter) writeFollowers(post domain.ID) error {
	if e.wholeServer || !e.hasPreferences() {
		return nil
	}
	return eachByID(func(after domain.ID) ([]domain.Follower, error) {
		return e.g.Services.Follows.Followers(context.Background(), post, after, peoplePage)
	}, func(f *domain.Follower) (domain.ID, error) { return f.User, e.writeUserOnce(f.User) })
}

func (e *exporter) writePreferences() error {
	if !e.hasPreferences() {
		return nil
	}
	for _, id := range sortedIDs(e.users) {
		u, err := e.user(id)
		if err == nil && hasMailbox(u.Email) {
			err = e.writePreferencesOf(&u)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (e *exporter) writePreferencesOf(u *domain.User) error {
	p := &api.Preferences{Emails: *notifications.SettingsOf(u.Emails)}
	follows, err := e.g.Services.Follows.Follows(context.Background(), u.ID)
	if err != nil {
		return err
	}
	for _, f := range follows {
		if slug, ok := domain.ParseCategoryKey(f.Space); ok {
			if category, ok := e.categories.Find(slug); ok {
				p.Follows = append(p.Follows, api.RecordFollow{Category: category.Name, Since: f.Since.UTC()})
			}
			continue
		}
		if f.OfSpace() {
			if e.exported[f.Space] != nil {
				p.Follows = append(p.Follows, api.RecordFollow{Space: cmp.Or(f.Space, edge.FirstSpaceName), Since: f.Since.UTC()})
			}
			continue
		}
		space, known, err := e.g.Services.Query.SpaceOf(f.Post)
		if err != nil {
			return err
		}
		if known && e.exported[space] != nil {
			p.Follows = append(p.Follows, api.RecordFollow{Post: f.Post, Since: f.Since.UTC()})
		}
	}

	saved, err := e.g.Services.Profiles.Bookmarks(context.Background(), u.ID)
	if err != nil {
		return err
	}
	for _, b := range saved {
		space, known, err := e.g.Services.Query.SpaceOf(b.Post)
		if err != nil {
			return err
		}
		if known && e.exported[space] != nil {
			p.Bookmarks = append(p.Bookmarks, b)
		}
	}

	mutes, err := e.g.Services.Profiles.Mutes(context.Background(), u.ID)
	if err != nil {
		return err
	}
	p.Mutes = slices.DeleteFunc(slices.Clone(mutes), func(id domain.ID) bool { return !e.users[id] })
	r := &api.Record{Type: api.RecordPreferences, User: u.ID, Preferences: p}
	if !e.wholeServer {
		r.Space = slugOf(e.spaces[0])
	}
	return e.write(r)
}

// writePolicies writes the policies of a space. Those that it inherits are included only if the server's are not.
func (e *exporter) writePolicies(slug string) error {
	set := e.g.Policies(slug)
	p := &api.RecordPolicySet{Inherited: set.Space != slug}
	if !p.Inherited || !e.wholeServer {
		p.Policies = slices.Clone(set.Policies)
		p.Strikes = set.Strikes
	}
	for i := range p.Policies {
		p.Policies[i].Since = time.Time{} // a version's time is that of its import
	}
	return e.write(&api.Record{Type: api.RecordPolicies, Space: slug, PolicySet: p})
}
