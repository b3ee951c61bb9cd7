package query

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"ticketing/domain"
)

// A list that gives up among pages continues without losing a topic, and its cursor does not name a page.
func TestCursorsConcealUnlistedPages(t *testing.T) {
	p := openEmpty(t, WithWindow(40))
	p.limits.scan = 3

	var topics, pages []domain.ID // newest first
	for i := range 100 {
		post := domain.Post{Author: ann, Title: fmt.Sprint(i), Body: "walrus", Content: content(1, 1, domain.Approved, 1)}
		post.ID = domain.NewID(0, began.Add(time.Duration(i)*time.Minute), uint64(i)+1)
		post.CreatedAt = post.ID.Time()
		post.Embedded = i%10 != 0
		if i%10 == 6 {
			post.Content = content(1, 1, domain.Held, 0)
		}

		if post.Embedded {
			pages = slices.Insert(pages, 0, post.ID)
		} else {
			topics = slices.Insert(topics, 0, post.ID)
		}
		push(t, p, fromPosts, &domain.PostCreated{Post: post})
	}

	visitor := domain.Scope{Spaces: []domain.SpaceAccess{{}}}
	lists := map[string]func(domain.Page) (ids []domain.ID, next string, err error){
		"feed": func(pg domain.Page) (ids []domain.ID, next string, err error) {
			page, err := p.Feed(t.Context(), domain.Viewer{}, pg)
			for _, post := range page.Posts {
				ids = append(ids, post.Post.ID)
			}
			return ids, page.Next, err
		},
		"topics": func(pg domain.Page) (ids []domain.ID, next string, err error) {
			page, err := p.Topics(t.Context(), visitor, pg)
			for _, topic := range page.Topics {
				ids = append(ids, topic.Post.ID)
			}
			return ids, page.Next, err
		},
		"search": func(pg domain.Page) (ids []domain.ID, next string, err error) {
			page, err := p.FindAcross(t.Context(), visitor, domain.SearchFilter{Text: "walrus"}, pg)
			for _, hit := range page.Hits {
				ids = append(ids, hit.Post.ID)
			}
			return ids, page.Next, err
		},
	}

	for name, list := range lists {
		var got []domain.ID
		for pg := (domain.Page{Limit: 2}); ; {
			ids, next, err := list(pg)
			if err != nil {
				t.Fatal(name, err)
			}
			got = append(got, ids...)
			if next == "" {
				break
			}

			cursor, _ := afterText.DecodeString(next)
			if slices.Contains(pages, readPlace(cursor[1:]).id) {
				t.Fatalf("%s: a cursor has the ID of a page", name)
			}
			pg.After = next
		}

		if !slices.Equal(got, topics) {
			t.Errorf("%s: got %v, want %v", name, got, topics)
		}
	}
}
