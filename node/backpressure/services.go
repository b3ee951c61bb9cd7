package backpressure

import (
	"context"

	"ticketing/domain"
)

// unknownSpace names the lanes for comments on posts that the read model does not have yet. It is not a valid slug.
const unknownSpace = "?"

// A command is a write to the posts or comments service whose reply is an R. It does not contain its request,
// which the throttle stores in part, because the functions and all that they capture would then move to the heap.
type command[R any] struct {
	id   domain.CommandID
	send func() (R, error)
	// sendBlank sends the command without its text.
	sendBlank func() (R, error)
	// pending reports whether this call stored a revision, as opposed to repeating an earlier reply or changing nothing.
	pending func(R) bool
}

// run sends a command once the throttle admits it.
func (c command[R]) run(ctx context.Context, t *Throttle, r request) (reply R, err error) {
	if t.exempt() {
		return c.send()
	}

	w, err := t.admit(ctx, r)
	if err != nil {
		return c.refuse(r, err)
	}

	reply, err = c.send()
	t.finish(w, err == nil && c.pending(reply))
	return reply, err
}

// refuse returns the refusal, unless the command repeats an idempotency key: a write that took effect must not be
// reported as failed. A shard looks the key up before it validates a command, so a command without text gets either
// the stored reply or Invalid, and never has an effect.
func (c command[R]) refuse(r request, refusal error) (reply R, err error) {
	if !c.id.Derived() || r.imported {
		return reply, refusal
	}
	if reply, err = c.sendBlank(); domain.KindOf(err) == domain.Invalid {
		err = refusal
	}
	return reply, err
}

// created returns the pending function of a command that creates an item. A repeated key returns the first item's ID.
func created(id domain.ID) func(domain.Created) bool {
	return func(made domain.Created) bool { return made.ID == id && !made.Existed }
}

// edited reports whether the command wrote the item's current revision.
func edited(c *domain.Content, m domain.Meta) bool {
	return c.Status == domain.Pending && c.EditedAt.Equal(m.At)
}

// Posts throttles new posts and their authors' edits. All other calls pass through, including moderators' edits.
type Posts struct {
	domain.PostService
	Throttle *Throttle
}

// CreatePost implements domain.PostService.
func (p Posts) CreatePost(ctx context.Context, c domain.CreatePost) (domain.Created, error) {
	send := func() (domain.Created, error) { return p.PostService.CreatePost(ctx, c) }
	return command[domain.Created]{
		id:      c.Meta.ID,
		send:    send,
		pending: created(c.ID),
		sendBlank: func() (domain.Created, error) {
			c.Title = ""
			c.Body = ""
			return send()
		},
	}.run(ctx, p.Throttle, request{c.Space, c.Author.ID, c.ID, c.Import})
}

// EditPost implements domain.PostService.
func (p Posts) EditPost(ctx context.Context, c domain.EditPost) (domain.PostChange, error) {
	send := func() (domain.PostChange, error) { return p.PostService.EditPost(ctx, c) }
	post, err := p.Post(ctx, c.ID)
	if err != nil || post.Author.ID != c.By.ID {
		return send()
	}
	return command[domain.PostChange]{
		id:      c.Meta.ID,
		send:    send,
		pending: func(r domain.PostChange) bool { return edited(&r.Post.Content, c.Meta) },
		sendBlank: func() (domain.PostChange, error) {
			c.Title = ""
			c.Body = ""
			return send()
		},
	}.run(ctx, p.Throttle, request{space: post.Space, author: c.By.ID, item: c.ID})
}

// Comments throttles new comments and their authors' edits. All other calls pass through, including moderators' edits.
type Comments struct {
	domain.CommentService
	Throttle *Throttle
	// SpaceOf looks up a post's space in the read model.
	SpaceOf func(post domain.ID) (space string, known bool, err error)
}

// CreateComment implements domain.CommentService.
func (s Comments) CreateComment(ctx context.Context, c domain.CreateComment) (domain.Created, error) {
	space, known, err := s.SpaceOf(c.Post)
	if err != nil || !known {
		space = unknownSpace
	}
	send := func() (domain.Created, error) { return s.CommentService.CreateComment(ctx, c) }
	return command[domain.Created]{
		id:      c.Meta.ID,
		send:    send,
		pending: created(c.ID),
		sendBlank: func() (domain.Created, error) {
			c.Text = ""
			return send()
		},
	}.run(ctx, s.Throttle, request{space, c.Author.ID, c.ID, c.Import})
}

// EditComment implements domain.CommentService.
func (s Comments) EditComment(ctx context.Context, c domain.EditComment) (domain.CommentChange, error) {
	send := func() (domain.CommentChange, error) { return s.CommentService.EditComment(ctx, c) }
	comment, err := s.Comment(ctx, c.ID)
	if err != nil || comment.Author.ID != c.By.ID {
		return send()
	}
	return command[domain.CommentChange]{
		id:      c.Meta.ID,
		send:    send,
		pending: func(r domain.CommentChange) bool { return edited(&r.Comment.Content, c.Meta) },
		sendBlank: func() (domain.CommentChange, error) {
			c.Text = ""
			return send()
		},
	}.run(ctx, s.Throttle, request{space: comment.Space, author: c.By.ID, item: c.ID})
}
