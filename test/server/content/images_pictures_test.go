package content_test

import (
	"net/url"
	"strings"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

func TestNewcomersPictureIsReviewed(t *testing.T) {
	f := newForum(t)
	ctx := t.Context()
	first := must(f.ann.SetPicture(ctx, photo(1))).PendingPicture
	f.wantViewers("pending", first, "ann", "operator")
	second := must(f.ann.SetPicture(ctx, photo(2))).PendingPicture
	f.wantViewers("replaced while pending", first)
	f.equal("approving the replaced picture", refusal(0, f.Operator.ApprovePicture(ctx, f.ann.ID, first))[:3], 409)
	f.equal("approving one's own picture", refusal(0, f.ann.ApprovePicture(ctx, f.ann.ID, second))[:3], 403)

	ticket, b := f.openTicket(), f.Browser(t, testserver.OperatorEmail, testserver.OperatorPassword)
	page := b.Do("GET", "/queue/"+ticket, "").Want(200, api.ImagePath(second, domain.ImageBlurred))
	f.equal("the queue loads the picture", strings.Contains(page.Body, second.String()+"/thumbnail"), false)
	b.Submit(page, "/people/"+f.ann.ID.String()+"/pictures/"+second.String()+"/approve", url.Values{}).
		Want(200, "The profile picture was approved.")
	f.wantViewers("approved", second, everyone...)
	f.Do(t, f.ann.Token(), "GET", "/api/tickets/"+ticket, "").Want(200, `"state":"closed"`, "picture was approved")

	post := f.publishPost(f.ann.Client)
	f.equal("the byline", must(f.bob.Post(ctx, post)).Author.Picture, second)
	for _, path := range []string{"/", "/posts/" + post.String(), "/u/ann"} {
		f.until(path+" shows the picture", func() bool {
			return strings.Contains(f.Do(t, "", "GET", path, "").Body, api.ImagePath(second, domain.ImageThumbnail))
		})
	}

	third := must(f.ann.SetPicture(ctx, photo(3))).PendingPicture
	must(0, f.Operator.RejectPicture(ctx, f.ann.ID, third))
	f.wantViewers("rejected", third)
	f.wantViewers("published before the rejection", second, everyone...)
	must(0, f.ann.RemoveOwnPicture(ctx))
	f.wantViewers("removed by its owner", second)
}

func TestEstablishedMembersPicture(t *testing.T) {
	f := newForum(t)
	f.advance(domain.NewcomerAge + time.Hour)
	ann := f.Browser(t, f.ann.Email, testserver.Password)
	staff := f.Browser(t, testserver.OperatorEmail, testserver.OperatorPassword)
	upload := func(file []byte, status int, text string) string {
		return send(ann, ann.Do("GET", "/account/profile", ""), "/account/picture", nil, file).Want(status, text).Body
	}
	upload([]byte("GIF89a"), 400, `id="e-file"`)
	page := upload(photo(1), 200, "Your profile picture was changed.")
	f.equal("the header and the page show it", strings.Count(page, `<img class="avatar"`), 3)

	person := "/people/" + f.ann.ID.String()
	staff.Submit(staff.Do("GET", person, ""), person+"/picture/remove", url.Values{}).
		Want(200, "removed the profile picture")
	upload(photo(2), 200, "Your new profile picture is held for review.")
	staff.Do("GET", person, "").Want(200, "Approve picture")
}
