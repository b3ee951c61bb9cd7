package content

import (
	"context"
	"slices"
	"strconv"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// slowComments takes a millisecond for each comment, and keeps the texts by author, in the order in which the comments were there.
type slowComments struct {
	domain.CommentService
	mu   sync.Mutex
	made map[domain.ID][]string
}

func (s *slowComments) CreateComment(_ context.Context, c domain.CreateComment) (domain.Created, error) {
	time.Sleep(time.Millisecond)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.made[c.Author.ID] = append(s.made[c.Author.ID], c.Text)
	return domain.Created{ID: c.ID}, nil
}

// Comment implements domain.CommentService: there is none from before.
func (s *slowComments) Comment(context.Context, domain.ID) (domain.Comment, error) {
	return domain.Comment{}, edge.NotFound()
}

// anyPost has an empty, published post for every ID.
type anyPost struct {
	domain.PostService
	domain.QueryService
}

func (anyPost) Post(_ context.Context, id domain.ID) (domain.Post, error) {
	return domain.Post{ID: id}, nil
}

func (anyPost) PublishedPost(id domain.ID) (domain.Post, bool) { return domain.Post{ID: id}, true }

type noMerges struct{ domain.PageLinkQuery }

func (noMerges) ThreadOf(post domain.ID) domain.Thread { return domain.Thread{Root: post} }

type defaultSite struct{ domain.SiteService }

func (defaultSite) Site() *domain.Site { return &domain.Site{} }

// Rules count an author's comments as they come, so each is made when the one before is there, also if that has to wait for what it answers. Those of
// others are made beside it.
func TestImportKeepsAuthorsInOrder(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const authors, each, sideBySide = 100, 3, 64
		s := &slowComments{made: map[domain.ID][]string{}}
		services := edge.Services{Comments: s, Posts: anyPost{}, Query: anyPost{}, Pages: noMerges{}, Site: defaultSite{}}
		im := &importer{
			g:       &Handlers{Web: &web.Web{Edge: &edge.Edge{Services: services}}},
			ctx:     t.Context(),
			at:      time.Now(),
			results: make([]api.RowResult, authors*each),
		}
		for n := range authors * each {
			author := domain.NewID(0, im.at, uint64(n%authors))
			im.remember(domain.User{ID: author, Name: "Ann"})
			r := api.Row{Type: "comment", Key: strconv.Itoa(n), AuthorID: author, PostID: domain.NewID(0, im.at, 1), Text: strconv.Itoa(n / authors)}
			if n/authors == 1 {
				r.Parent = strconv.Itoa(authors - 1) // somebody's first
			}
			im.rows = append(im.rows, r)
		}
		start := time.Now()
		im.importRows("comment", im.comment)
		if took := time.Since(start); took > each*(authors/sideBySide+1)*time.Millisecond {
			t.Errorf("it took %v", took)
		}
		for _, texts := range s.made {
			if !slices.Equal(texts, []string{"0", "1", "2"}) {
				t.Fatalf("an author's comments were made in the order %v", texts)
			}
		}
		if len(s.made) != authors {
			t.Errorf("%d authors, %+v", len(s.made), im.results)
		}
	})
}

// Whatever a row says, what is wrong with it is its sender's fault.
func FuzzImportRow(f *testing.F) {
	for _, s := range []string{`{"type":"post","key":"k","createdAt":"2015-05-28T21:39:52Z"}`, `{"type":"comment","key":"k","post":"p","parent":7}`, `{}`} {
		f.Add([]byte(s))
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		var row api.Row
		err := edge.DecodeJSON(b, &row)
		if err == nil {
			_, err = checkRow(&row, time.Now())
		}
		if status := edge.StatusFor(domain.KindOf(err)); status >= 500 {
			t.Errorf("status %d for %v", status, err)
		}
	})
}
