package forum_test

import (
	"crypto/sha256"
	"errors"
	"fmt"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testimage"
	"ticketing/test/testutil/testserver"
)

// An imageFixture is a forum with image uploads, a published post, and two new members, whose images are held.
type imageFixture struct {
	site     *testserver.Site
	ann, bob testserver.Member
	post     domain.ID
}

func newImageFixture(s *testserver.Site) *imageFixture {
	s.T.Helper()
	f := &imageFixture{site: s, ann: s.Member("Ann"), bob: s.Member("Bob")}
	allowUploads(s, true)
	f.post = postWithImages(s, s.Operator)
	return f
}

func allowUploads(s *testserver.Site, on bool) {
	must(s.Operator.ChangeSite(s.Ctx, client.AnyVersion, client.SiteChange{ImageUploads: &on}))
}

func postWithImages(s *testserver.Site, c *client.Client, images ...client.AttachmentRef) domain.ID {
	s.T.Helper()
	post := must(c.CreatePost(s.Ctx, "", "Show your garden", "Mine has ferns.", client.WithImages(images...)))
	return s.WantPostStatus(c, post, domain.Approved).ID
}

func photo(seed int) []byte { return testimage.JPEG(testimage.Photo(uint64(seed), 800, 600)) }

func uploadPhoto(s *testserver.Site, c *client.Client, seed int) client.AttachmentRef {
	return client.AttachmentRef{ID: must(c.UploadImage(s.Ctx, photo(seed))).ID, Alt: fmt.Sprint("Photo ", seed)}
}

// attach writes a comment without text, and returns it once the rules have decided.
func (f *imageFixture) attach(c *client.Client, images ...client.AttachmentRef) client.Comment {
	s := f.site
	s.T.Helper()
	return decidedComment(s, must(c.CreateComment(s.Ctx, "", f.post, domain.ID{}, "", client.WithImages(images...))))
}

// decidedComment reads a comment again, and checks that the rules have run on it.
func decidedComment(s *testserver.Site, m client.Comment) client.Comment {
	s.T.Helper()
	m = must(s.Operator.Comment(s.Ctx, m.PostID, m.ID))
	assert.Equal(s.T, "the comment is decided", m.Status != domain.Pending, true)
	return m
}

// approveComment decides the ticket of a held comment.
func approveComment(s *testserver.Site, m client.Comment) {
	s.T.Helper()
	ticket := onlyOpenTicket(s)
	s.Do(s.Operator.Token(), "POST", "/api/tickets/"+ticket+"/decide", `{"outcome":"approve"}`).Want(200)
	s.WantCommentStatus(s.Operator, m, domain.Approved)
}

// onlyOpenTicket returns the ID of the only open ticket.
func onlyOpenTicket(s *testserver.Site) string {
	s.T.Helper()
	ticket := s.WantOpenTickets(s.Operator, 1)[0]
	s.WantTicketState(domain.TicketOpen, ticket)
	return ticket.ID.String()
}

// wantViewers checks who gets an image. The names are those of "visitor", "ann", "bob" and "operator", in this order.
func (f *imageFixture) wantViewers(when string, id domain.ID, want ...string) {
	s := f.site
	s.T.Helper()
	var got []string
	for i, token := range []string{"", f.ann.Token(), f.bob.Token(), s.Operator.Token()} {
		switch r := s.Get(token, api.ImagePath(id, domain.ImageThumbnail)); r.Status {
		case 200:
			got = append(got, everyone[i])
		case 404:
		default:
			s.T.Fatalf("%s: %s gets %d %s", when, everyone[i], r.Status, r.Body)
		}
	}
	assert.Equal(s.T, when+": the image's viewers", got, want)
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

// listFile creates a server-wide hash list with the SHA-256 of a file, and waits until it matches.
func listFile(s *testserver.Site, name string, settings domain.HashListSettings, file []byte) {
	s.T.Helper()
	services := s.Node.Services()
	by := domain.Principal{ID: domain.NewID(0, s.Now(), 1), Roles: domain.RoleOperator}
	must(services.HashLists.SaveHashList(s.Ctx, domain.SaveHashList{
		Meta:             domain.Meta{At: s.Now()},
		By:               by,
		Name:             name,
		HashListSettings: settings,
	}))
	must(services.HashLists.ChangeHashes(s.Ctx, domain.ChangeHashes{
		Meta:    domain.Meta{At: s.Now()},
		By:      by,
		Name:    name,
		Mode:    domain.AddHashes,
		Hashes:  []domain.ImageHash{{Type: domain.HashSHA256, Value: sha256.Sum256(file)}},
		IfMatch: domain.AnyMatch,
	}))
	s.Until("the list matches", func() bool {
		images := []domain.Image{{SHA256: sha256.Sum256(file)}}
		return services.ImageMatcher.MatchImages(s.Ctx, "", images) == nil && len(images[0].Matches) == 1
	})
}
