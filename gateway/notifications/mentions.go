package notifications

import (
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/internal/text/markdown"
)

// resolveMentions binds the handles in a text to their accounts, and lists the accounts to notify. Whether they may
// read the text is checked when they are notified.
func (g *Handlers) resolveMentions(ctx context.Context, author domain.ID, text string) (*domain.Mentions, error) {
	addressed, linked := markdown.MentionsAndHandles(text, domain.MaxBoundHandles)
	if len(linked) == 0 {
		return nil, nil
	}
	quoted := slices.DeleteFunc(linked, func(handle string) bool { return slices.Contains(addressed, handle) })
	mentions := new(domain.Mentions)
	for i, handle := range slices.Concat(addressed, quoted[:min(len(quoted), domain.MaxBoundHandles-len(addressed))]) {
		u, err := g.Services.Profiles.UserByHandle(ctx, handle)
		if domain.KindOf(err) == domain.NotFound {
			continue
		} else if err != nil {
			return nil, domain.Wrap("gateway.resolveMentions", err)
		}
		if i < len(addressed) && u.ID != author {
			mentions.List = append(mentions.List, domain.Mention{User: u.ID})
		}
		mentions.Handles = append(mentions.Handles, domain.HandleBinding{Handle: handle, User: u.ID})
	}
	return mentions, nil
}

// mentioningPosts adds mentions to the commands of a post service. An import brings its own bindings, if any.
type mentioningPosts struct {
	domain.PostService
	g *Handlers
}

func (s mentioningPosts) CreatePost(ctx context.Context, c domain.CreatePost) (made domain.Created, err error) {
	if !c.Import {
		if c.Mentions, err = s.g.resolveMentions(ctx, c.Author.ID, c.Body); err != nil {
			return made, err
		}
	}
	return s.PostService.CreatePost(ctx, c)
}

func (s mentioningPosts) EditPost(ctx context.Context, c domain.EditPost) (changed domain.PostChange, err error) {
	if c.Mentions, err = s.g.resolveMentions(ctx, c.By.ID, c.Body); err != nil {
		return changed, err
	}
	return s.PostService.EditPost(ctx, c)
}

// mentioningComments is [mentioningPosts] for comments.
type mentioningComments struct {
	domain.CommentService
	g *Handlers
}

func (s mentioningComments) CreateComment(ctx context.Context,
	c domain.CreateComment) (made domain.Created, err error) {
	if !c.Import {
		if c.Mentions, err = s.g.resolveMentions(ctx, c.Author.ID, c.Text); err != nil {
			return made, err
		}
	}
	return s.CommentService.CreateComment(ctx, c)
}

func (s mentioningComments) EditComment(ctx context.Context,
	c domain.EditComment) (changed domain.CommentChange, err error) {
	if c.Mentions, err = s.g.resolveMentions(ctx, c.By.ID, c.Text); err != nil {
		return changed, err
	}
	return s.CommentService.EditComment(ctx, c)
}
