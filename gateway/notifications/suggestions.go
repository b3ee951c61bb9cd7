package notifications

import (
	"slices"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

const (
	maxSuggestions = 8
	maxCandidates  = 50 // accounts with a matching handle that are checked
)

// suggestions collects the people to offer for a prefix. It offers only those who have published something in the
// request's space, so it reveals neither accounts that only read nor the members of other spaces.
type suggestions struct {
	g      *Handlers
	c      *edge.Call
	prefix string // in lower case
	seen   map[domain.ID]bool
	found  []domain.Author
}

// SuggestMentions completes a handle in a new post.
func (g *Handlers) SuggestMentions(c *edge.Call) error { return g.suggest(c, domain.ID{}) }

// SuggestThreadMentions completes a handle in a comment, and offers the thread's participants first.
func (g *Handlers) SuggestThreadMentions(c *edge.Call) error {
	post, err := c.ID("post")
	if err != nil {
		return err
	}
	return g.suggest(c, post)
}

func (g *Handlers) suggest(c *edge.Call, post domain.ID) error {
	q, err := c.Query("q")
	if err != nil {
		return err
	}
	s := suggestions{
		g:      g,
		c:      c,
		prefix: strings.ToLower(strings.TrimPrefix(q, "@")),
		seen:   map[domain.ID]bool{c.Caller.User: true},
		found:  []domain.Author{},
	}
	if !post.IsZero() {
		err = s.addParticipants(post)
	}
	if err == nil && s.prefix != "" {
		err = s.addOthers()
	}
	if err != nil {
		return domain.Wrap("gateway.suggest", err)
	}
	return c.Reply(200, &api.MentionSuggestions{Items: s.found})
}

// addParticipants offers the authors of the thread's newest comments, and then of its post, by handle or by name.
func (s *suggestions) addParticipants(post domain.ID) error {
	thread, err := s.g.Services.Query.Thread(s.c.Context(), s.c.Viewer(), s.g.ThreadOf(post).Root,
		domain.Page{Limit: domain.MaxLimit, Newest: true})
	if err != nil {
		return err
	}
	var authors []domain.Author
	for i := range thread.Comments {
		if m := &thread.Comments[i]; m.Visible() {
			authors = append(authors, m.Author)
		}
	}
	for i := range thread.MergedPosts {
		if p := &thread.MergedPosts[i]; p.Visible() {
			authors = append(authors, p.Author)
		}
	}
	for _, a := range append(authors, thread.Post.Post.Author) {
		words := strings.Fields(strings.ToLower(a.Handle + " " + a.Name))
		if slices.ContainsFunc(words, func(w string) bool { return strings.HasPrefix(w, s.prefix) }) {
			if err := s.add(a); err != nil {
				return err
			}
		}
	}
	return nil
}

func (s *suggestions) addOthers() error {
	ctx := s.c.Context()
	users, err := s.g.Services.Profiles.UsersByHandlePrefix(ctx, s.prefix, maxCandidates)
	for i := 0; err == nil && i < len(users) && len(s.found) < maxSuggestions; i++ {
		var published domain.SearchPage
		published, err = s.g.Services.Query.Find(ctx, domain.Viewer{},
			domain.SearchFilter{Author: users[i].ID, Space: s.c.Slug()},
			domain.Page{Limit: 1, Pages: domain.PagesListed})
		if err == nil && len(published.Hits) > 0 {
			err = s.add(users[i].Author())
		}
	}
	return err
}

// add offers an author who can still read the space.
func (s *suggestions) add(a domain.Author) error {
	if s.seen[a.ID] || a.Handle == "" || len(s.found) == maxSuggestions {
		return nil
	}
	s.seen[a.ID] = true
	u, err := s.g.Services.Query.User(s.c.Context(), a.ID)
	if err != nil || u.Disabled {
		return err
	}
	_, reads, err := s.g.PrincipalIn(s.c.Context(), &u, s.c.Slug())
	if reads {
		s.found = append(s.found, a)
	}
	return err
}
