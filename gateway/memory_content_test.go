package gateway

import (
	"context"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

type memoryPosts struct {
	domain.PostService
	*memory
}

func (m memoryPosts) CreatePost(_ context.Context, c domain.CreatePost) (domain.Created, error) {
	return once(m.memory, c.Meta, func() (domain.Created, error) {
		if m.posts[c.ID] != nil {
			return domain.Created{}, domain.Errorf(domain.Conflict, "exists")
		}
		p := &domain.Post{
			ID:     c.ID,
			Author: c.Author,
			Title:  c.Title,
			Body:   c.Body,
			Content: domain.Content{
				Rev:       1,
				Moved:     1,
				Status:    domain.Pending,
				CreatedAt: c.At,
				Locale:    c.Locale,
				Format:    c.Format,
			},
		}
		if c.Standing != nil {
			p.Keep(c.Standing)
		}
		m.posts[c.ID] = p
		m.order = append(m.order, c.ID)
		return domain.Created{ID: c.ID, CreatedAt: c.At, Status: domain.Pending, Position: m.position()}, nil
	})
}

func (m memoryPosts) Post(ctx context.Context, id domain.ID) (domain.Post, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if err := m.checkLeader(ctx); err != nil {
		return domain.Post{}, err
	}
	if p := m.posts[id]; p != nil {
		return *p, nil
	}
	return domain.Post{}, edge.NotFound()
}

func (m memoryPosts) EditPost(_ context.Context, c domain.EditPost) (domain.PostChange, error) {
	return once(m.memory, c.Meta, func() (domain.PostChange, error) {
		p := m.posts[c.ID]
		if p == nil {
			return domain.PostChange{}, edge.NotFound()
		}
		if err := checkChange(&p.Content, p.Author.ID, c.By, c.IfMatch); err != nil {
			return domain.PostChange{}, err
		}
		if p.ShownRev == p.Rev {
			p.ShownTitle, p.ShownBody = p.Title, p.Body
		}
		p.Title, p.Body = c.Title, c.Body
		p.Edit(c.At)
		return domain.PostChange{Post: *p, Position: m.position()}, nil
	})
}

func (m memoryPosts) DeletePost(_ context.Context, c domain.DeleteItem) (domain.PostChange, error) {
	return once(m.memory, c.Meta, func() (domain.PostChange, error) {
		p := m.posts[c.ID]
		if p == nil {
			return domain.PostChange{}, edge.NotFound()
		}
		if err := checkChange(&p.Content, p.Author.ID, c.By, c.IfMatch); err != nil {
			return domain.PostChange{}, err
		}
		if p.Author.ID != c.By.ID {
			p.Remove(c.Reason, c.At)
			return domain.PostChange{
				Post:     *p,
				Position: m.position(),
				Removal:  domain.NewRemoval(&c, p.Author.ID, p.Rev, c.At),
			}, nil
		}
		p.Deleted, p.Moved = true, p.Moved+1
		return domain.PostChange{Post: *p, Position: m.position()}, nil
	})
}

type memoryComments struct {
	domain.CommentService
	*memory
}

func (m memoryComments) CreateComment(_ context.Context, c domain.CreateComment) (domain.Created, error) {
	return once(m.memory, c.Meta, func() (domain.Created, error) {
		p := m.posts[c.Post]
		if p == nil || !c.OpenTo(p.Ref()) || (m.unknown[c.Post] && c.Known == nil) {
			return domain.Created{}, edge.NotFound()
		}
		n := &domain.Comment{
			ID:     c.ID,
			Post:   c.Post,
			Parent: c.Parent,
			Author: c.Author,
			Text:   c.Text,
			Content: domain.Content{
				Rev:       1,
				Moved:     1,
				Status:    domain.Pending,
				CreatedAt: c.At,
				Locale:    c.Locale,
				Format:    c.Format,
			},
		}
		m.comments[c.ID] = n
		m.replies[c.Post] = append(m.replies[c.Post], c.ID)
		return domain.Created{ID: c.ID, CreatedAt: c.At, Status: domain.Pending, Position: m.position()}, nil
	})
}

func (m memoryComments) Comment(ctx context.Context, id domain.ID) (domain.Comment, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if err := m.checkLeader(ctx); err != nil {
		return domain.Comment{}, err
	}
	if c := m.comments[id]; c != nil {
		return *c, nil
	}
	return domain.Comment{}, edge.NotFound()
}

func (m memoryComments) EditComment(_ context.Context, c domain.EditComment) (domain.CommentChange, error) {
	return once(m.memory, c.Meta, func() (domain.CommentChange, error) {
		x := m.comments[c.ID]
		if x == nil {
			return domain.CommentChange{}, edge.NotFound()
		}
		if err := checkChange(&x.Content, x.Author.ID, c.By, c.IfMatch); err != nil {
			return domain.CommentChange{}, err
		}
		if x.ShownRev == x.Rev {
			x.ShownText = x.Text
		}
		x.Text = c.Text
		x.Edit(c.At)
		return domain.CommentChange{Comment: *x, Position: m.position()}, nil
	})
}

func (m memoryComments) DeleteComment(_ context.Context, c domain.DeleteItem) (domain.CommentChange, error) {
	return once(m.memory, c.Meta, func() (domain.CommentChange, error) {
		x := m.comments[c.ID]
		if x == nil {
			return domain.CommentChange{}, edge.NotFound()
		}
		if err := checkChange(&x.Content, x.Author.ID, c.By, c.IfMatch); err != nil {
			return domain.CommentChange{}, err
		}
		if x.Author.ID != c.By.ID {
			x.Remove(c.Reason, c.At)
			return domain.CommentChange{
				Comment:  *x,
				Position: m.position(),
				Removal:  domain.NewRemoval(&c, x.Author.ID, x.Rev, c.At),
			}, nil
		}
		x.Deleted, x.Moved = true, x.Moved+1
		return domain.CommentChange{Comment: *x, Position: m.position()}, nil
	})
}

// checkChange checks the permission and the precondition of an edit or a deletion.
func checkChange(c *domain.Content, author domain.ID, by domain.Principal, match uint64) error {
	switch {
	case c.Deleted, c.ShownRev == 0 && by.ID != author && !by.Roles.Moderates():
		return edge.NotFound()
	case by.ID != author && !by.Roles.Moderates():
		return domain.Errorf(domain.Forbidden, "Only the author may do this.")
	case !c.Matches(match):
		return domain.Errorf(domain.Precondition, "The item has changed in the meantime.")
	}
	return nil
}
