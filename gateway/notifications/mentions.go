package notifications

import (
	"context"

	"ticketing/domain"
	"ticketing/internal/text/markdown"
)

// maxHandleLookups bounds the handles of one text that are looked up, including those that nobody has.
const maxHandleLookups = 3 * domain.MaxMentions

// resolveMentions finds the accounts that a text mentions. Whether they may read it is checked when they are notified.
func (g *Handlers) resolveMentions(ctx context.Context, author domain.ID, text string) (*domain.Mentions, error) {
	handles := markdown.Mentions(text, maxHandleLookups)
	if len(handles) == 0 || !g.Knows(domain.Format6) {
		return nil, nil
	}
	mentions := new(domain.Mentions)
	for _, handle := range handles {
		switch u, err := g.Services.Profiles.UserByHandle(ctx, handle); {
		case domain.KindOf(err) == domain.NotFound:
		case err != nil:
			return nil, domain.Wrap("gateway.resolveMentions", err)
		case u.ID != author:
			mentions.List = append(mentions.List, domain.Mention{User: u.ID})
		}
	}
	return mentions, nil
}

// mentioningPosts adds mentions to the commands of a post service. Imported content mentions nobody.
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
