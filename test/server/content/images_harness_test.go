package content_test

import (
	"bytes"
	"errors"
	"fmt"
	"image"
	"strings"
	"sync"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/poll"
	"ticketing/test/testutil/testimage"
	"ticketing/test/testutil/testserver"
)

// forum is a server with image uploads, a published post, and two new members, whose images are held.
type forum struct {
	*testserver.Site
	t        *testing.T
	ann, bob testserver.Member
	post     domain.ID

	mu    sync.Mutex
	ahead time.Duration // of the server's clock
}

func newForum(t *testing.T) *forum {
	t.Helper()
	t.Parallel()
	f := &forum{t: t}
	f.Site = testserver.StartWithClock(t, func() time.Time {
		f.mu.Lock()
		defer f.mu.Unlock()
		return time.Now().Add(f.ahead)
	})
	f.ann, f.bob = f.Member(t, "Ann", ""), f.Member(t, "Bob", "")
	f.allowUploads(true)
	f.post = f.publishPost(f.Operator)
	return f
}

func (f *forum) advance(d time.Duration) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.ahead += d
}

func (f *forum) allowUploads(on bool) {
	must(f.Operator.ChangeSite(f.t.Context(), client.AnyVersion, client.SiteChange{ImageUploads: &on}))
}

func (f *forum) publishPost(c *client.Client, images ...client.AttachmentRef) domain.ID {
	f.t.Helper()
	id := must(c.CreatePostWithImages(f.t.Context(), "", "Show your garden", "Mine has ferns.", images...)).ID
	f.equal("the post's status", must(c.Post(f.t.Context(), id)).Status, domain.Approved)
	return id
}

func (f *forum) until(what string, done func() bool) {
	f.t.Helper()
	poll.Until(f.t, what, done)
}

func (f *forum) contains(page, text string) {
	f.t.Helper()
	if !strings.Contains(page, text) {
		f.t.Errorf("%q is missing from:\n%s", text, page)
	}
}

func photo(seed int) []byte { return testimage.JPEG(testimage.Photo(uint64(seed), 800, 600)) }

func (f *forum) upload(c *client.Client, seed int) client.AttachmentRef {
	return client.AttachmentRef{ID: must(c.UploadImage(f.t.Context(), photo(seed))).ID, Alt: fmt.Sprint("Photo ", seed)}
}

// comment writes a comment without text, and returns it once the rules have decided.
func (f *forum) comment(c *client.Client, images ...client.AttachmentRef) client.Comment {
	f.t.Helper()
	return f.decided(must(c.CreateCommentWithImages(f.t.Context(), "", client.NewComment{Post: f.post, Images: images})))
}

func (f *forum) decided(m client.Comment) client.Comment {
	f.t.Helper()
	m = must(f.Operator.Comment(f.t.Context(), m.PostID, m.ID))
	f.equal("the comment is decided", m.Status != domain.Pending, true)
	return m
}

// approve decides the ticket of a held comment.
func (f *forum) approve(m client.Comment) {
	f.t.Helper()
	ticket := f.openTicket()
	f.Do(f.t, f.Operator.Token(), "POST", "/api/tickets/"+ticket+"/decide", `{"outcome":"approve"}`).Want(200)
	f.equal("the comment's status", must(f.Operator.Comment(f.t.Context(), m.PostID, m.ID)).Status, domain.Approved)
}

// openTicket returns the ID of the only open ticket.
func (f *forum) openTicket() (id string) {
	f.t.Helper()
	filter := client.TicketFilter{State: domain.TicketOpen}
	open := must(f.Operator.Tickets(f.t.Context(), filter, client.Page{})).Items
	if len(open) != 1 {
		f.t.Fatalf("%d tickets are open, want 1", len(open))
	}
	f.equal("the ticket's state", must(f.Operator.Ticket(f.t.Context(), open[0].ID)).State, domain.TicketOpen)
	id = open[0].ID.String()
	return id
}

// wantViewers checks who gets an image. The names are those of "visitor", "ann", "bob" and "operator", in this order.
func (f *forum) wantViewers(when string, id domain.ID, want ...string) {
	f.t.Helper()
	var got []string
	for i, token := range []string{"", f.ann.Token(), f.bob.Token(), f.Operator.Token()} {
		switch r := f.Do(f.t, token, "GET", api.ImagePath(id, domain.ImageThumbnail), ""); r.Status {
		case 200:
			got = append(got, everyone[i])
		case 404:
		default:
			f.t.Fatalf("%s: %s gets %d %s", when, everyone[i], r.Status, r.Body)
		}
	}
	if fmt.Sprint(got) != fmt.Sprint(want) {
		f.t.Errorf("%s: the image is visible to %v, want %v", when, got, want)
	}
}

var everyone = []string{"visitor", "ann", "bob", "operator"}

// refusal returns the status and the message of a client's error.
func refusal[T any](_ T, err error) string {
	var e *client.Error
	if !errors.As(err, &e) {
		return fmt.Sprint(err)
	}
	if len(e.Fields) > 0 {
		return fmt.Sprint(e.Status, " ", e.Fields[0].Message)
	}
	return fmt.Sprint(e.Status, " ", e.Detail)
}

func (f *forum) equal(what string, got, want any) {
	f.t.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		f.t.Errorf("%s: got %v, want %v", what, got, want)
	}
}

func sizeOf(file []byte) [2]int {
	config, _, err := image.DecodeConfig(bytes.NewReader(file))
	return must([2]int{config.Width, config.Height}, err)
}
