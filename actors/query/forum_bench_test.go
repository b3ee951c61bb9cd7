package query

import (
	"fmt"
	"testing"

	"ticketing/domain"
)

func benchRead(b *testing.B, name string, read func() error) {
	b.Run(name, func(b *testing.B) {
		before := cpu()
		for b.Loop() {
			if err := read(); err != nil {
				b.Fatal(err)
			}
		}
		b.ReportMetric(float64(cpu()-before)/float64(b.N)/1e3, "cpu-µs/op")
	})
}

// BenchmarkThreadSize opens threads of 500 and 5,000 comments, of which a third are at the top level. The cold case
// builds the outline, as the first reader after a restart does.
func BenchmarkThreadSize(b *testing.B) {
	for _, size := range []int{500, 5000} {
		p, v := openEmpty(b), domain.Viewer{}
		m := newThreadModel(b, p, 1)
		for i := range size {
			var parent *domain.Comment
			if i%3 != 0 {
				parent = m.comments[i-1]
			}
			m.like(m.add(parent, bob, domain.Approved), uint32(m.rng.IntN(size)))
		}
		m.apply(b, p)
		if err := p.db.Flush(); err != nil {
			b.Fatal(err)
		}
		tree := func(r domain.TreeRequest) func() error {
			return func() error { _, err := p.Tree(b.Context(), v, postID, r); return err }
		}
		flat := func(pg domain.Page) func() error {
			return func() error { _, err := p.Thread(b.Context(), v, postID, pg); return err }
		}
		for _, order := range commentOrders {
			benchRead(b, fmt.Sprint(size, "/tree/", order), tree(domain.TreeRequest{Order: order}))
		}
		benchRead(b, fmt.Sprint(size, "/tree/permalink"), tree(domain.TreeRequest{Focus: m.comments[size*9/10].ID}))
		benchRead(b, fmt.Sprint(size, "/tree/cold"), func() error {
			p.outlines.remove(p.outlines.use(postID))
			return tree(domain.TreeRequest{})()
		})
		benchRead(b, fmt.Sprint(size, "/flat/oldest"), flat(domain.Page{Limit: 60}))
		benchRead(b, fmt.Sprint(size, "/flat/top"), flat(domain.Page{Limit: 60, Top: true}))
	}
}

// BenchmarkTopics lists 20 of 3,000 topics, spread evenly over the spaces. The member has read none of them.
func BenchmarkTopics(b *testing.B) {
	for _, spaces := range []int{1, 10, 1000} {
		p, visitor := openEmpty(b), domain.Scope{Spaces: []domain.SpaceAccess{{}}}
		newThreadModel(b, p, 1)
		for i := 1; i < spaces; i++ {
			visitor.Spaces = append(visitor.Spaces, domain.SpaceAccess{Slug: fmt.Sprint("space-", i)})
		}
		var posts, comments []domain.EventData
		for n := range 3000 {
			post := postIn(visitor.Spaces[n%spaces].Slug, 10*n+10, ann, domain.Approved)
			posts = append(posts, &domain.PostCreated{Post: post})
			comments = append(comments, commentOn(&post, 10*n+11, bob, domain.Approved),
				commentOn(&post, 10*n+12, cy, domain.Approved))
		}
		push(b, p, fromPosts, posts...)
		push(b, p, fromComments, comments...)
		if err := p.db.Flush(); err != nil {
			b.Fatal(err)
		}
		page, member := domain.Page{Active: true}, domain.Scope{Viewer: bob.ID, Spaces: visitor.Spaces}
		name := fmt.Sprint("spaces=", spaces)
		benchRead(b, name+"/feed", func() error { _, err := p.Feed(b.Context(), domain.Viewer{}, page); return err })
		benchRead(b, name+"/visitor", func() error { _, err := p.Topics(b.Context(), visitor, page); return err })
		benchRead(b, name+"/member", func() error { _, err := p.Topics(b.Context(), member, page); return err })
		benchRead(b, name+"/search", func() error {
			_, err := p.FindAcross(b.Context(), visitor, domain.SearchFilter{Text: "reply"}, domain.Page{})
			return err
		})
	}
}
