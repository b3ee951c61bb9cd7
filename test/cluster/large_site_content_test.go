package cluster

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/rulesets"
)

var keptSites = flag.String("sites", "", "a directory in which BenchmarkLargeSite keeps its sites for the next run")

// The proportions of a large site. With 300,000 comments, it has 20,000 accounts, 10,000 topics, a topic of 5,000
// comments, and more than 5,000 open tickets.
const (
	commentsPerAccount = 15
	commentsPerTopic   = 30
	commentsPerTicket  = 60
	longTopicShare     = 60 // one in so many comments is in the long topic
	evaluatedShare     = 5  // the rules evaluate the newest fifth of the comments
	siteCategories     = 50
	siteConditions     = 100
	siteAge            = 5 * 365 * 24 * time.Hour
)

const (
	regularEmail   = "regular@example.org"
	moderatorEmail = "moderator@example.org"
	longTopicTitle = "What are you listening to?"
)

// A largeSite is a forum after five years, on a server with one core and 448 MiB.
type largeSite struct {
	*blog
	comments  int
	regular   client.User // the member who wrote most
	longTopic domain.ID

	allEvaluated bool // the rules evaluate every imported comment
}

// newSmallServer prepares a server whose commands share one core and 448 MiB with it. That is about what a machine with
// 512 MB leaves.
func newSmallServer(b *testing.B) *blog { return newSmallServerOf(b, Binary(b)) }

func newSmallServerOf(b *testing.B, program string, settings ...string) *blog {
	group := newMemoryCgroup(b, *cgroupParent, 448<<20)
	return &blog{node: newStandalone(b, onOneCore(b, group.wrap(b, program)), settings...), group: group}
}

// openLargeSite builds a site, or copies the one that -sites has kept. It then starts its server with cold caches.
func openLargeSite(b *testing.B, comments int) *largeSite {
	s := &largeSite{blog: newSmallServer(b), comments: comments}
	kept := filepath.Join(*keptSites, fmt.Sprint(comments))

	switch _, err := os.Stat(kept); {
	case *keptSites == "":
		s.build(b)
	case errors.Is(err, fs.ErrNotExist):
		s.build(b)
		copyData(b, kept, s.node.Dir)
	default:
		copyData(b, s.node.Dir, kept)
	}

	s.step(b, "start", s.start)
	s.step(b, "topics", s.findLandmarks)
	return s
}

// copyData copies the data directory of a stopped server.
func copyData(tb testing.TB, to, from string) {
	if out, err := exec.CommandContext(tb.Context(), "cp", "-a", from, to).CombinedOutput(); err != nil {
		tb.Fatalf("%v: %s", err, out)
	}
}

func (s *largeSite) build(b *testing.B) {
	s.step(b, "set-up", func(ctx context.Context) error {
		if err := s.start(ctx); err != nil {
			return err
		}
		if err := s.signUpPeople(ctx); err != nil {
			return err
		}
		return saveConditions(ctx, s.operator, rulesets.Conditions(0, siteConditions))
	})
	s.step(b, "import", s.command(s.node.Program, "import", "jsonl", s.writeHistory(b)))
	s.awaitIdle(b)
	s.step(b, "categories", s.fillCategories)
	s.awaitIdle(b)
	s.node.Stop()
}

func (s *largeSite) signUpPeople(ctx context.Context) error {
	visitor, err := client.New(s.node.URL, client.Options{})
	if err != nil {
		return err
	}
	if s.regular, err = visitor.SignUp(ctx, regularEmail, operatorPassword, "Regular"); err != nil {
		return err
	}

	moderator, err := visitor.SignUp(ctx, moderatorEmail, operatorPassword, "Helper")
	if err == nil {
		_, err = s.operator.SetRoles(ctx, moderator.ID, "moderator")
	}
	return err
}

// writeHistory writes the site's import file. Each text joins two ordinary comments. Every account writes, and half of
// the comments come from a few regulars.
func (s *largeSite) writeHistory(tb testing.TB) (path string) {
	var file importFile
	accounts := s.comments / commentsPerAccount
	for i := range accounts {
		file.add(client.Row{Type: "user", Key: fmt.Sprint(i), Name: fmt.Sprint("Reader ", i),
			Email: fmt.Sprintf("reader-%d@example.org", i)})
	}

	r := rand.New(rand.NewPCG(1, 12))
	texts := rulesets.Comments()
	regulars := rand.NewZipf(r, 1.2, 3, uint64(accounts-1))
	began := time.Now().Add(-siteAge)
	row := func(kind string, i int) client.Row {
		row := client.Row{Type: kind, Key: fmt.Sprint(i), Format: "markdown", Status: "approved"}
		row.CreatedAt = began.Add(siteAge / time.Duration(s.comments) * time.Duration(i))
		switch rank := regulars.Uint64(); {
		case i%2 == 0:
			row.Author = fmt.Sprint(i / 2 % accounts)
		case rank == 0:
			row.AuthorID = s.regular.ID
		default:
			row.Author = fmt.Sprint(rank)
		}
		return row
	}

	long := row("post", 0)
	long.Key = "long"
	long.Title = longTopicTitle
	file.add(long)

	for i := range s.comments {
		if i%commentsPerTopic == 0 {
			topic := row("post", i)
			topic.Title = fmt.Sprint("Question ", i/commentsPerTopic)
			topic.Body = texts[r.IntN(len(texts))]
			file.add(topic)
		}

		comment := row("comment", i)
		comment.Post = fmt.Sprint(i - i%commentsPerTopic)
		comment.Text = texts[r.IntN(len(texts))] + "\n\n" + texts[r.IntN(len(texts))]
		switch {
		case i%longTopicShare == longTopicShare-1:
			comment.Post = long.Key
			if i%(3*longTopicShare) > longTopicShare {
				comment.Parent = fmt.Sprint(i - longTopicShare)
			}
		case i%5 == 1:
			comment.Parent = fmt.Sprint(i - 1)
		}

		switch {
		case s.allEvaluated:
			comment.Status = ""
		case i%commentsPerTicket == 8:
			comment.Status = "held"
		case i >= s.comments-s.comments/evaluatedShare:
			comment.Status = ""
		}
		file.add(comment)
	}
	return file.save(tb)
}

// fillCategories spreads the topics over the categories.
func (s *largeSite) fillCategories(ctx context.Context) error {
	slug := func(i int) string { return fmt.Sprint("subject-", i%siteCategories) }
	for i := range siteCategories {
		change := client.CategoryChange{Name: new(fmt.Sprint("Subject ", i)), Slug: slug(i)}
		if _, err := s.operator.CreateCategory(ctx, change); err != nil {
			return err
		}
	}

	if _, err := s.listPosts(ctx); err != nil {
		return err
	}
	return concurrently(len(s.posts), 16, func(i int) error {
		_, err := s.operator.MovePostToCategory(ctx, s.posts[i], slug(i))
		return err
	})
}

// findLandmarks looks up the topics and the regular.
func (s *largeSite) findLandmarks(ctx context.Context) error {
	if _, err := s.listPosts(ctx); err != nil {
		return err
	}
	s.longTopic = s.posts[len(s.posts)-1]
	if post, err := s.operator.Post(ctx, s.longTopic); err != nil || post.Title != longTopicTitle {
		s.longTopic = s.posts[len(s.posts)-2] // the first two topics have the same time
	}

	regular, err := s.signedIn(ctx, regularEmail)
	if err == nil {
		s.regular, err = regular.Me(ctx)
	}
	return err
}

func (s *blog) signedIn(ctx context.Context, email string) (*client.Client, error) {
	c, err := client.New(s.node.URL, client.Options{})
	if err != nil {
		return nil, err
	}
	return c, c.SignIn(ctx, email, operatorPassword)
}
