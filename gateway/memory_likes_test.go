package gateway

import (
	"context"

	"ticketing/api"
	"ticketing/domain"
)

// memoryThreadState accepts every change and stores none. The tests in test/server/spaces use the real service.
type memoryThreadState struct{}

func (memoryThreadState) SetLike(_ context.Context, c domain.SetLike) (domain.LikeResult, error) {
	if c.Liked {
		return domain.LikeResult{Likes: 1, Changed: true}, nil
	}
	return domain.LikeResult{Changed: true}, nil
}

func (memoryThreadState) ChangeThread(context.Context, domain.ChangeThread) (domain.Position, error) {
	return domain.Position{}, nil
}

func (m *memory) MovePost(ctx context.Context, c domain.MovePost) (domain.PostChange, error) {
	post, err := m.Post(ctx, c.ID)
	post.Space = c.To
	return domain.PostChange{Post: post}, err
}

func (memoryThreadState) ItemState(context.Context, domain.ID, domain.ID, domain.ID) (domain.ItemState, error) {
	return domain.ItemState{}, nil
}

func (w *world) useLikesAndLocks(p *goProgram) {
	id := w.author.post("Worth pinning")
	comment := w.author.comment(id, "Agreed.")
	for _, change := range []func(context.Context, domain.ID) (api.Post, error){
		p.LockPost, p.UnlockPost, p.PinPost, p.UnpinPost,
		func(ctx context.Context, id domain.ID) (api.Post, error) { return p.MovePost(ctx, id, "") },
	} {
		if post, err := change(p.ctx, id); err != nil || post.ID != id {
			p.t.Errorf("%+v, %v", post, err)
		}
	}
	post, err1 := p.LikePost(p.ctx, id)
	noPost, err2 := p.UnlikePost(p.ctx, id)
	reply, err3 := p.LikeComment(p.ctx, id, comment)
	noReply, err4 := p.UnlikeComment(p.ctx, id, comment)
	p.ok(err1, err2, err3, err4)
	if post.Likes != 1 || noPost.Liked || !reply.Liked || noReply.Likes != 0 {
		p.t.Errorf("%+v, %+v, %+v, %+v", post, noPost, reply, noReply)
	}
}
