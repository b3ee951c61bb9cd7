package notifications

import (
	"context"

	"ticketing/domain"
	"ticketing/gateway/web"
)

// moved notifies the author of a moved topic.
func (d *dispatcher) moved(e *domain.ThreadMoved) error {
	post, err := d.Services.Posts.Post(d.ctx, e.Post)
	if err != nil || !post.Relocation.Notify {
		return ignoreNotFound(err)
	}
	return d.notify(e.Author, domain.EmailNotification{
		Categories: domain.EmailDecisions,
		Kind:       domain.KindPost,
		Subject:    e.Post,
		Post:       e.Post,
		Version:    post.Relocation.At.UnixMilli(),
		Move:       true,
	}, post.Space)
}

// moveEntry returns nil if the topic was deleted or moved again.
func (g *Handlers) moveEntry(ctx context.Context, u *domain.User, n *domain.EmailNotification) (*entry, error) {
	post, err := g.Services.Posts.Post(ctx, n.Subject)
	if err != nil || post.Deleted || post.Relocation.At.UnixMilli() != n.Version {
		return nil, err
	}
	_, reads, err := g.PrincipalIn(ctx, u, post.Space)
	if err != nil {
		return nil, err
	}
	e := &entry{path: "/posts/" + post.ID.String()}
	if !reads {
		post = post.ForOutsider()
		e.path = noticesPath
	}
	if post.Status == domain.Approved { // emails do not quote unpublished content
		e.title = post.Title
	}
	e.headline = web.NoticeText(domain.Notice{
		Kind:         domain.NoticeMoved,
		Post:         &post,
		SpaceName:    g.NameOfSpace(ctx, post.Space),
		CategoryName: g.CategoryName(post.Category),
	})
	return e, nil
}
