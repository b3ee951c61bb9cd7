package forum_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/testserver"
	"ticketing/test/testutil/topics"
)

func shortID(id domain.ID) string { return id.String()[domain.IDLen-domain.ShortIDLen:] }

func TestFragmentsShowNoMoreThanPages(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ada := s.Member("Ada")
	bob := s.Member("Bobby")
	post := s.Post(ada, "", "What grows in the shade?")
	var parent domain.ID
	for i := range domain.NamedParentDepth - 1 {
		parent = s.Reply(ada, post.ID, parent, fmt.Sprint("Try fern number ", i)).ID
	}
	removed := s.Reply(bob, post.ID, parent, "Moss is better.")
	s.Reply(s.Operator, post.ID, removed.ID, "Not in clay.")

	path := "/posts/" + post.ID.String()
	kept := path + "?view=around&kept=" + shortID(removed.ID)
	shown := path + "?view=around&shown=" + shortID(removed.ID)
	s.Get("", kept).WantText(200, "In reply to Bobby").Lacks("Moss", "<html")

	s.RemoveComment(removed, "Off topic.")
	for _, url := range []string{path, kept, shown} {
		s.Get(ada.Token(), url).WantText(200, "In reply to a hidden comment").Lacks("Moss", "Bobby", "data-same")
	}
	s.Get(bob.Token(), shown).Want(200, "Moss")
	s.Get("", path+"?comment="+post.ID.String()).Want(200, "The linked comment is not available.")
	s.Get("", shown+strings.Repeat("000000", domain.MaxViewComments)).Want(400)

	s.CreateSpace("board")
	private := "/posts/" + s.Post(s.Operator, "board", "For the board only.").ID.String()
	s.Get(ada.Token(), private+"?view=around").Want(404)
	s.Follow(ada.Token(), "POST", private+"/read", "comments=").Want(404)
}

func TestReplyNamesAParentThatIsNotDirectlyAbove(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	post := s.Post(s.Operator, "", "What grows in the shade?")
	parent := s.Reply(s.Member("Ada"), post.ID, domain.ID{}, "Try ferns.")
	path := "/posts/" + post.ID.String()

	s.Reply(s.Operator, post.ID, parent.ID, "Which kind?")
	s.Get("", path).Want(200, "Which kind?").Lacks("In reply to")

	s.Reply(s.Operator, post.ID, parent.ID, "Not in clay.")
	s.Get("", path).WantText(200, "In reply to Ada Not in clay.")
}

func TestOnlyReportedCommentsBecomeRead(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ada := s.Member("Ada").Token()
	s.Advance(time.Second)
	post := s.PostWithTitle(s.Operator, "", "Gardens", "What grows in the shade?")
	s.Advance(time.Second)
	first := s.Comment(s.Operator, post.ID, "Ferns do.")
	second := s.Comment(s.Operator, post.ID, "So does moss.")
	path := "/posts/" + post.ID.String()

	s.Get(ada, path+"?view=around").Want(200)
	s.Get(ada, "/?sort=unread").Want(200, "Gardens", ">New<")
	s.Follow(ada, "POST", path+"/read", "comments="+second.ID.String()).Want(204)
	s.Get(ada, "/?sort=unread").Want(200, "1 unread", "?comment="+first.ID.String())
	s.Follow(ada, "POST", path+"/read", "comments="+first.ID.String()).Want(204)
	s.Get(ada, "/?sort=unread").Want(200, "No unread topics.").Lacks("Gardens")
}

func TestUnreadFilterPagesPastReadTopics(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ada := s.Member("Ada").Token()
	for i := range 6 {
		s.Advance(time.Second)
		post := s.PostWithTitle(s.Operator, "", fmt.Sprint("Bed ", i), fmt.Sprint("What grows in bed ", i, "?"))
		if i%2 == 1 {
			s.Get(ada, "/posts/"+post.ID.String())
		}
	}

	titles := regexp.MustCompile(`Bed \d`)
	first := s.Get(ada, "/?sort=unread&limit=2")
	second := s.Get(ada, first.Link("cursor="))
	assert.Equal(t, "the topics", strings.Join(titles.FindAllString(first.Body+second.Body, -1), ", "), "Bed 4, Bed 2, Bed 0")
}

// BenchmarkNextUnread sends both requests of a jump: one loads the surroundings of a comment into the first page, and
// one marks the comment as read. All comments start unread, which is the worst case. Use -benchtime 100x.
func BenchmarkNextUnread(b *testing.B) {
	for _, size := range []int{500, 5000} {
		b.Run(fmt.Sprint(size), func(b *testing.B) {
			s := testserver.Start(b)
			ada := s.Member("Ada").Token()
			ids := importTree(s, size)
			path := "/posts/" + ids[0].String()
			page := s.Get("", path).Body
			view := path + "?view=around&kept=" + shortIDsIn(page, `id="c-`) + "&gaps=" + shortIDsIn(page, `data-gap="`)

			start := hosttest.CPU()
			for i := 0; b.Loop(); i++ {
				id := ids[size-i%100].String()
				s.Get(ada, view+"&comment="+id).Want(200, `id="c-`+id)
				s.Follow(ada, "POST", path+"/read", "comments="+id).Want(204)
			}
			b.ReportMetric((hosttest.CPU()-start).Seconds()*1000/float64(b.N), "cpu-ms/op")
		})
	}
}

// importTree returns the IDs of a new post and its comments. Keys are valid only within a request, so rows refer to
// those of earlier batches by ID.
func importTree(s *testserver.Site, size int) (ids []domain.ID) {
	lines := slices.Collect(bytes.Lines(topics.TreeRows(size, s.Now().Add(time.Second))))
	s.Advance(time.Minute)

	imported := map[string]domain.ID{}
	resolve := func(key *string, id *domain.ID) {
		if known, ok := imported[*key]; ok {
			*key = ""
			*id = known
		}
	}
	for batch := range slices.Chunk(lines, 500) {
		rows := make([]api.Row, len(batch))
		for i := range rows {
			row := &rows[i]
			if err := json.Unmarshal(batch[i], row); err != nil {
				s.T.Fatal(err)
			}
			resolve(&row.Author, &row.AuthorID)
			resolve(&row.Post, &row.PostID)
			resolve(&row.Parent, &row.ParentID)
		}

		for i, result := range must(s.Operator.Import(s.Ctx, rows)) {
			if result.Error != "" {
				s.T.Fatal(result.Error)
			}
			imported[rows[i].Key] = result.ID
			ids = append(ids, result.ID)
		}
	}

	s.Until("all comments are listed", func() bool {
		return strings.Contains(s.Get("", "/api/topics").Body, fmt.Sprint(`"commentCount":`, size))
	})
	return ids[1:]
}

func shortIDsIn(page, prefix string) string {
	var ids strings.Builder
	for _, rest := range strings.Split(page, prefix)[1:] {
		ids.WriteString(rest[domain.IDLen-domain.ShortIDLen : domain.IDLen])
	}
	return ids.String()
}
