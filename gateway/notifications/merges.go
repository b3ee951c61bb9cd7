package notifications

import (
	"context"

	"ticketing/domain"
	"ticketing/gateway/web"
)

// merged notifies the author of a merged topic. Unlike in other notifications about a post, Post is not the subject.
func (d *dispatcher) merged(e *domain.ThreadMerged) error {
	if e.NotifiedAt.IsZero() {
		return nil
	}
	post, err := d.Services.Posts.Post(d.ctx, e.Thread)
	if err != nil {
		return ignoreNotFound(err)
	}
	return d.notify(post.Author.ID, domain.EmailNotification{
		Categories: domain.EmailDecisions,
		Kind:       domain.KindPost,
		Subject:    e.Thread,
		Post:       e.Into,
		Version:    e.NotifiedAt.UnixMilli(),
	}, post.Space)
}

// mergeEntry returns nil if the merge was undone, or the user cannot read the thread.
func (g *Handlers) mergeEntry(ctx context.Context, u *domain.User, n *domain.EmailNotification) (*entry, error) {
	stored, err := g.Services.Posts.Post(ctx, g.ThreadOf(n.Subject).Root)
	root, visible := stored.Public()
	if err != nil || !visible || root.ID == n.Subject {
		return nil, err
	}
	if _, reads, err := g.PrincipalIn(ctx, u, root.Space); !reads {
		return nil, err
	}
	return &entry{
		headline: web.NoticeText(domain.Notice{Kind: domain.NoticeMerged}),
		title:    root.Title,
		path:     "/posts/" + root.ID.String() + "#p-" + n.Subject.String(),
	}, nil
}
