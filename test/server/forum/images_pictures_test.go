package forum_test

import (
	"net/url"
	"strings"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestNewcomersPictureIsReviewed(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newImageFixture(s)
	first := must(f.ann.SetPicture(s.Ctx, photo(1))).PendingPicture

	f.wantViewers("pending", first, "ann", "operator")
	second := must(f.ann.SetPicture(s.Ctx, photo(2))).PendingPicture
	f.wantViewers("replaced while pending", first)
	assert.Equal(t, "approving the replaced picture",
		testserver.StatusOf(0, s.Operator.ApprovePicture(s.Ctx, f.ann.ID, first)), 409)
	assert.Equal(t, "approving one's own picture",
		testserver.StatusOf(0, f.ann.ApprovePicture(s.Ctx, f.ann.ID, second)), 403)

	ticket := onlyOpenTicket(s)
	b := s.SignedInBrowser(testserver.OperatorEmail, testserver.OperatorPassword)
	page := b.Get("/queue/"+ticket).Want(200, api.ImagePath(second, domain.ImageBlurred))
	assert.Lacks(t, "the ticket's page", page.Body, second.String()+"/thumbnail")
	b.Submit(page, "/people/"+f.ann.ID.String()+"/pictures/"+second.String()+"/approve", url.Values{}).
		Want(200, "The profile picture was approved.")
	f.wantViewers("approved", second, everyone...)
	s.Get(f.ann.Token(), "/api/tickets/"+ticket).Want(200, `"state":"closed"`, "picture was approved")

	post := postWithImages(s, f.ann.Client)
	assert.Equal(t, "the byline", must(f.bob.Post(s.Ctx, post)).Author.Picture, second)
	for _, path := range []string{"/", "/posts/" + post.String(), "/u/ann"} {
		s.Until(path+" shows the picture", func() bool {
			return strings.Contains(s.Get("", path).Body, api.ImagePath(second, domain.ImageThumbnail))
		})
	}

	third := must(f.ann.SetPicture(s.Ctx, photo(3))).PendingPicture
	must(0, s.Operator.RejectPicture(s.Ctx, f.ann.ID, third))
	f.wantViewers("rejected", third)
	f.wantViewers("published before the rejection", second, everyone...)

	must(0, f.ann.RemoveOwnPicture(s.Ctx))
	f.wantViewers("removed by its owner", second)
}

func TestEstablishedMembersPicture(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newImageFixture(s)

	s.Advance(domain.NewcomerAge + time.Hour)
	ann := s.SignedInBrowser(f.ann.Email, testserver.Password)
	staff := s.SignedInBrowser(testserver.OperatorEmail, testserver.OperatorPassword)
	upload := func(file []byte, status int, text string) string {
		return submitWithFiles(ann, ann.Get("/account/profile"), "/account/picture", nil, file).Want(status, text).Body
	}

	upload([]byte("GIF89a"), 400, `id="e-file"`)
	page := upload(photo(1), 200, "Your profile picture was changed.")
	assert.Equal(t, "the header and the page show it", strings.Count(page, `<img class="avatar"`), 3)

	profile := "/people/" + f.ann.ID.String()
	staff.Submit(staff.Get(profile), profile+"/picture/remove", url.Values{}).
		Want(200, "removed the profile picture")
	upload(photo(2), 200, "Your new profile picture is held for review.")
	staff.Get(profile).Want(200, "Approve picture")
}
