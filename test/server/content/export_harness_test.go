package content_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/importer/restore"
	"ticketing/test/testutil/poll"
	"ticketing/test/testutil/testserver"
)

const (
	origin   = "https://blog.example"
	password = "a long passphrase"
)

// exportSite is a server whose clock the test can move ahead.
type exportSite struct {
	*testserver.Site
	t     testing.TB
	ctx   context.Context
	ahead atomic.Int64
	batch domain.ID // the recorded import that records count toward, if any
}

func newExportSite(t testing.TB) *exportSite {
	s := &exportSite{t: t, ctx: t.Context()}
	s.Site = testserver.StartWithClock(t, func() time.Time { return time.Now().Add(time.Duration(s.ahead.Load())) })
	return s
}

func (s *exportSite) until(what string, done func() bool) {
	s.t.Helper()
	poll.Until(s.t, what, done)
}

// equal compares two values as fmt prints them.
func (s *exportSite) equal(what string, got, want any) {
	s.t.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		s.t.Errorf("%s: got %v, want %v", what, got, want)
	}
}

// in returns a user's client for a space.
func (s *exportSite) in(space string, c *client.Client) *client.Client {
	return must(client.New(s.URL, client.Options{Token: c.Token(), Space: space}))
}

func (s *exportSite) signUp(name string) *client.Client {
	c, email := must(client.New(s.URL, client.Options{})), strings.ToLower(name)+"@example.org"
	must(c.SignUpWithHandle(s.ctx, email, password, name, "the-"+strings.ToLower(name)))
	must(0, c.SignIn(s.ctx, email, password))
	return c
}

func (s *exportSite) export(by *client.Client, space string) string {
	body := must(by.ExportContent(s.ctx, client.ExportOptions{Space: space}))
	defer body.Close()
	var out bytes.Buffer
	must(restore.Copy(&out, body, nil))
	return out.String()
}

func (s *exportSite) store(ctx context.Context, records []api.Record) ([]api.RecordResult, error) {
	return s.Operator.ImportRecords(ctx, s.batch, records)
}

// restore imports an export, and returns the number of new records.
func (s *exportSite) restore(text string, space *string) (created int) {
	s.t.Helper()
	result := must(restore.Send(s.ctx, s.store, strings.NewReader(text), restore.Options{Space: space}))
	if result.Failed > 0 {
		s.t.Fatalf("%+v", result.Faults)
	}
	for _, counts := range result.ByType {
		created += counts.New
	}
	return created
}

// decided returns a comment with the rules' decision.
func (s *exportSite) decided(by *client.Client, c client.Comment) client.Comment {
	c = must(by.Comment(s.ctx, c.PostID, c.ID))
	s.equal("the comment is decided", c.Status != domain.Pending, true)
	return c
}

// fillBlog creates the space "blog" with every kind of record, and returns its moderator and the thread of /first.
func (s *exportSite) fillBlog() (ann *client.Client, thread domain.ID) {
	must(s.Operator.CreateSpace(s.ctx, "blog", "Blog"))
	must(s.Operator.ChangeSpace(s.ctx, "blog", domain.SpaceChange{Public: new(true)}))
	op, ann, bob := s.in("blog", s.Operator), s.in("blog", s.signUp("Ann")), s.in("blog", s.signUp("Bob"))
	must(op.SetEmbedSettings(s.ctx, domain.EmbedSettings{Origins: []string{origin}}))
	must(op.SetSpaceMember(s.ctx, "blog", client.NewSpaceMember{Email: "ann@example.org", Role: "operator"}))
	say := func(by *client.Client, path string, parent domain.ID, text string) client.Comment {
		return s.decided(by, must(by.CommentOnPage(s.ctx, client.NewEmbedComment{Text: text, ParentID: parent,
			EmbedPage: client.EmbedPage{URL: origin + path}, Format: domain.Markdown})))
	}
	first := say(bob, "/first", domain.ID{}, "A *fine* article, <b>really</b> ✓")
	gone := say(bob, "/first", first.ID, "Words that I take back")
	reply := say(ann, "/first", gone.ID, "An answer to those words")
	say(bob, "/first", domain.ID{}, heldText)
	edited := say(bob, "/first", domain.ID{}, "Harmless at first")
	removed := say(bob, "/first", domain.ID{}, "Off topic")
	other := say(bob, "/second", domain.ID{}, "On the page's other address")
	thread = first.PostID
	must(bob.DeleteComment(s.ctx, thread, gone.ID, gone.ETag))
	s.decided(bob, must(bob.EditComment(s.ctx, thread, edited.ID, edited.ETag, "Now see bit.ly/other")))
	must(ann.RemoveComment(s.ctx, thread, removed.ID, removed.ETag, "Please stay on topic."))
	must(bob.LikeComment(s.ctx, thread, reply.ID))
	must(ann.LikePost(s.ctx, thread))
	must(ann.MergeThread(s.ctx, other.PostID, thread))
	must(ann.PinPost(s.ctx, thread))
	must(ann.LockPost(s.ctx, thread))
	for id, want := range map[domain.ID]int{removed.ID: 2, thread: 1, other.PostID: 1} {
		s.equal("decisions", len(must(op.Decisions(s.ctx, id))), want)
	}
	s.equal("the removed comment", must(op.Comment(s.ctx, thread, removed.ID)).Status, domain.Rejected)
	s.equal("the thread", must(op.Post(s.ctx, thread)).Status, domain.Approved)
	s.equal("the other thread", must(op.Post(s.ctx, other.PostID)).Status, domain.Approved)
	return ann, thread
}

var anyID = regexp.MustCompile(`"[0-9a-z]{26}"`)

// canonical makes exports comparable: it names users and content by their times, and sorts the lines.
func canonical(text string) string {
	names := map[string]string{}
	var lines []string
	must(0, restore.Read(strings.NewReader(text), func(l *restore.Line) error {
		if !l.ID.IsZero() {
			names[`"`+l.ID.String()+`"`] = l.Type + " " + l.CreatedAt.Format(time.RFC3339Nano)
		}
		if l.Type != api.RecordExport {
			lines = append(lines, anyID.ReplaceAllStringFunc(string(l.Raw),
				func(id string) string { return names[id] }))
		}
		return nil
	}))
	slices.Sort(lines)
	return strings.Join(lines, "\n")
}

// wantExport waits until a space's export equals another, because moderation records imported decisions asynchronously.
func (s *exportSite) wantExport(space, want string) {
	s.t.Helper()
	got, want := "", canonical(want)
	defer func() {
		if got != want {
			s.t.Logf("got\n%s\nwant\n%s", got, want)
		}
	}()
	s.until("an equal export", func() bool {
		got = canonical(s.export(s.Operator, space))
		return got == want
	})
}

func count(r io.Reader) *restore.Contents { return must(restore.Copy(io.Discard, r, nil)) }
