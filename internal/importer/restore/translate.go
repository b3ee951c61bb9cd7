package restore

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/internal/text/markdown"
)

// spaceTypes are the types of the records that name their space.
var spaceTypes = []string{api.RecordSpace, api.RecordPolicies, api.RecordSanction, api.RecordMember, api.RecordPost,
	api.RecordDeletedPost, api.RecordStrike, api.RecordPreferences, api.RecordHashList, api.RecordAuthorNote,
	api.RecordAuthorLabel, api.RecordEnd}

// translate replaces the references in a record by those on the server, and adds its origin.
func (s *sender) translate(r api.Record) (api.Record, error) {
	origin := s.origin
	origin.User = cmp.Or(r.User, r.Author)
	if r.Type == api.RecordEnd && !s.noteFailed { // without this user, the server deletes no notes or labels
		origin.User = s.exportedBy
	}
	origin.Space = s.spaces[r.Space]
	r.Origin = &origin
	if p := r.Preferences; p != nil { // a mute or a follow that cannot be imported does not hold up the others
		p.Mutes = slices.DeleteFunc(p.Mutes, func(id domain.ID) bool { return s.users[id].IsZero() })
		for i, f := range p.Follows {
			p.Follows[i].Post = s.post(f.Post)
		}
		for i, b := range p.Bookmarks {
			post := s.post(b.Post)
			if b.Item == b.Post {
				p.Bookmarks[i].Post, p.Bookmarks[i].Item = post, post
			} else if post != b.Post {
				p.Bookmarks[i].Post, p.Bookmarks[i].Item = post, domain.RelocatedID(b.Item, post)
			}
		}
	}
	if s.origin.Version == 1 {
		r.Mentions = s.mentionsIn(r.Text)
	}
	r.Mentions = slices.DeleteFunc(r.Mentions, func(m api.RecordMention) bool { return s.users[m.User].IsZero() })
	for _, id := range r.UserRefs() {
		here, known := s.users[*id]
		if !known && !id.IsZero() {
			return r, fmt.Errorf("user %s was not imported", *id)
		}
		*id = here
	}
	if s.Space != nil {
		if err := moveToSpace(&r, *s.Space); err != nil {
			return r, err
		}
	}
	err := s.relocate(&r)
	return r, err
}

// mentionsIn stands in for the mentions that version 1 lacks, with the users whom the file has had so far.
func (s *sender) mentionsIn(text string) (mentions []api.RecordMention) {
	for _, handle := range markdown.Handles(text, domain.MaxBoundHandles) {
		mentions = append(mentions, api.RecordMention{Handle: handle, User: s.handles[handle]})
	}
	return mentions
}

// post returns the ID that a post has on the server, or zero if it failed.
func (s *sender) post(id domain.ID) domain.ID {
	if here, moved := s.posts[id]; moved {
		return here
	}
	return id
}

// relocate replaces the IDs of posts that did not keep theirs. Comments are relocated together with their post.
func (s *sender) relocate(r *api.Record) error {
	post := s.post(r.Post)
	r.Into = s.post(r.Into)
	switch {
	case post == r.Post:
		return nil
	case post.IsZero():
		return errors.New("its post was not imported")
	}
	r.Post = post
	for _, id := range []*domain.ID{&r.ID, &r.Parent, &r.Comment} {
		if !id.IsZero() {
			*id = domain.RelocatedID(*id, post)
		}
	}
	return nil
}

// moveToSpace replaces the slug of the exported space, also where a record cites one of that space's own policies.
func moveToSpace(r *api.Record, slug string) error {
	var cited []*domain.PolicyRef
	for i := range r.Decisions {
		cited = append(cited, &r.Decisions[i].Grounds.Policy)
	}
	if t := r.Sanction; t != nil {
		cited = append(cited, &t.Grounds.Policy)
		if !t.ExternalHash.IsZero() && r.Space != slug {
			return errors.New("the sanction's author was erased, so it applies only in a space with the exported slug")
		}
	}
	for _, policy := range cited {
		if policy.Space != domain.FirstSpace {
			policy.Space = slug
		}
	}
	if r.PolicySet != nil && r.Space == domain.FirstSpace { // these are the server's
		r.PolicySet.Inherited = true
	}
	if slices.Contains(spaceTypes, r.Type) {
		r.Space = slug
	}
	return nil
}
