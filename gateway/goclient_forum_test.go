package gateway

import (
	"slices"
	"time"

	goclient "ticketing/client"
	"ticketing/domain"
)

// readsForum calls the operations for topics, comment trees and read markers.
func (p *goProgram) readsForum(post domain.ID) {
	p.t.Helper()
	topics, err1 := p.Topics(p.ctx, goclient.Page{Active: true})
	tree, err2 := p.CommentTree(p.ctx, post, goclient.Page{Top: true})
	_, err3 := p.MarkThreadRead(p.ctx, post, tree.Post.ActiveAt)
	_, err4 := p.MarkAllThreadsRead(p.ctx, time.Now())
	p.ok(err1, err2, err3, err4)
	if !slices.ContainsFunc(topics.Items, func(t goclient.Topic) bool { return t.Post.ID == post }) ||
		tree.Post.ID != post {
		p.t.Errorf("post %v is missing from %+v or %+v", post, topics, tree)
	}
}
