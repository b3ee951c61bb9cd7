package sample

import (
	"slices"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/sample/community"
)

// The times between two topics, and between two comments of a topic. The second is not a round number, so that the
// times look natural.
const (
	topicInterval   = 2 * 24 * time.Hour
	commentInterval = 47 * time.Minute
)

// A loader creates the topics and the accounts of one copy.
type loader struct {
	c        *edge.Call
	services *edge.Services
	number   copyNumber
	slugs    map[string]string        // of the categories, by their keys in package community
	authors  map[string]domain.Author // by name
	members  []domain.ID              // the accounts that give likes
	written  []domain.Position
}

func newLoader(c *edge.Call, number copyNumber, slugs map[string]string) *loader {
	return &loader{
		c:        c,
		services: &c.Edge.Services,
		number:   number,
		slugs:    slugs,
		authors:  map[string]domain.Author{},
	}
}

// addOtherTopics creates the topics after the first, and waits until the pages show them.
func (l *loader) addOtherTopics(topics []community.Topic) error {
	for i := 1; i < len(topics); i++ {
		lastWritten := l.c.At.Add(-time.Duration(len(topics)-1-i) * topicInterval)
		if err := l.addTopic(i, &topics[i], lastWritten); err != nil {
			return err
		}
	}

	l.c.AwaitVisible(l.written...)
	return nil
}

// addTopic creates a topic, whose last comment is dated shortly before a given time.
func (l *loader) addTopic(index int, t *community.Topic, until time.Time) error {
	at := until.Add(-time.Duration(len(t.Comments)+1) * commentInterval)
	post, err := l.addPost(index, t, at)
	if err != nil {
		return err
	}
	if err := l.addLikes(&post, post.ID, post.Author.ID, t.Likes); err != nil {
		return err
	}

	for n := range t.Comments {
		at = at.Add(commentInterval)
		if err := l.addComment(&post, index, n, &t.Comments[n], at); err != nil {
			return err
		}
	}

	switch {
	case t.Pinned:
		return l.changeTopic(&post, domain.PinThread)
	case t.Locked:
		return l.changeTopic(&post, domain.LockThread)
	}
	return nil
}

func (l *loader) addPost(index int, t *community.Topic, at time.Time) (domain.Post, error) {
	author, err := l.author(t.Author)
	if err != nil {
		return domain.Post{}, err
	}

	id := l.number.post(index)
	made, err := l.services.Posts.CreatePost(l.c.Context(), domain.CreatePost{
		Meta:     l.c.FreshMeta(),
		ID:       id,
		Author:   author,
		Title:    t.Title,
		Body:     t.Body,
		Category: l.slugs[t.Category],
		Format:   domain.Markdown,
		Dated:    at,
		Import:   true,
		Standing: l.approved(),
	})
	if err != nil {
		return domain.Post{}, err
	}

	l.written = append(l.written, made.Position)
	return l.services.Posts.Post(l.c.Context(), id)
}

func (l *loader) addComment(post *domain.Post, topic, position int, m *community.Comment, at time.Time) error {
	author, err := l.author(m.Author)
	if err != nil {
		return err
	}

	cmd := domain.CreateComment{
		Meta:   l.c.FreshMeta(),
		ID:     l.number.comment(topic, position),
		Post:   post.ID,
		Known:  new(post.Ref()),
		Author: author,
		Text:   m.Text,
		Format: domain.Markdown,
		Dated:  at,
		Import: true,
	}
	if m.ReplyTo > 0 {
		cmd.Parent = l.number.comment(topic, m.ReplyTo-1)
	}
	if !m.Evaluate {
		cmd.Standing = l.approved()
	}
	cmd.Topic = post.FactsFor(post.ID, author.ID, nil).Dated(post)

	made, err := l.services.Comments.CreateComment(l.c.Context(), cmd)
	if err != nil {
		return err
	}
	if m.Evaluate {
		l.written = append(l.written, made.Position)
	}
	return l.addLikes(post, cmd.ID, author.ID, m.Likes)
}

func (l *loader) approved() *domain.Standing {
	return &domain.Standing{By: l.c.Caller.User, Status: domain.Approved}
}

// addLikes lets up to n of the earliest authors like an item, other than its own.
func (l *loader) addLikes(post *domain.Post, item, author domain.ID, n int) error {
	others := slices.DeleteFunc(slices.Clone(l.members), func(id domain.ID) bool { return id == author })
	for _, user := range others[:min(n, len(others))] {
		_, err := l.services.ThreadState.SetLike(l.c.Context(), domain.SetLike{
			Meta:   l.c.FreshMeta(),
			Like:   domain.Like{Post: post.ID, Item: item, User: user},
			Known:  new(post.Ref()),
			Liked:  true,
			Import: true,
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func (l *loader) changeTopic(post *domain.Post, action domain.ThreadAction) error {
	_, err := l.services.ThreadState.ChangeThread(l.c.Context(), domain.ChangeThread{
		Meta:   l.c.FreshMeta(),
		By:     l.c.Caller.Principal(),
		Post:   post.Ref(),
		Action: action,
	})
	return err
}

// author returns the sample account of a name, and creates it if necessary.
func (l *loader) author(name string) (domain.Author, error) {
	if author, ok := l.authors[name]; ok {
		return author, nil
	}

	email := strings.ToLower(strings.ReplaceAll(name, " ", ".")) + "@sample.invalid"
	id, err := l.services.Users.UserID(l.c.Context(), email, l.c.At)
	if err != nil {
		return domain.Author{}, err
	}
	u, err := l.services.Users.SignUp(l.c.Context(), domain.SignUp{
		Meta:         l.c.FreshMeta(),
		ID:           id,
		Email:        email,
		Name:         name,
		PasswordHash: passwordHash,
		Roles:        domain.RoleUser,
		Existing:     true,
	})
	if err != nil {
		return domain.Author{}, err
	}

	l.authors[name] = domain.Author{ID: u.ID, Name: u.Name}
	l.members = append(l.members, u.ID)
	return l.authors[name], nil
}
