package content_test

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/testimage"
)

func TestUploadIsUprightWithoutMetadata(t *testing.T) {
	f := newForum(t)
	image := must(f.Operator.UploadImage(t.Context(), testimage.PhonePhoto(testimage.Photo(1, 1201, 2500))))
	post := f.publishPost(f.Operator, client.AttachmentRef{ID: image.ID, Alt: ` A "tall" <fern> `})

	shown := must(f.bob.Post(t.Context(), post)).Images.All()[0]
	r := f.Do(t, "", "GET", shown.URL, "").Want(200)
	f.equal("the size of the file", sizeOf([]byte(r.Body)), [2]int{1201, 2500})
	f.equal("the size in the API", [2]int{shown.Width, shown.Height}, [2]int{1201, 2500})
	f.equal("the location is in the file", strings.Contains(r.Body, testimage.Location), false)
	for name, want := range map[string]string{"Content-Type": "image/jpeg", "X-Content-Type-Options": "nosniff",
		"Cache-Control": "private, max-age=300"} {
		f.equal(name, r.Header.Get(name), want)
	}
	f.equal("sandboxed", strings.HasSuffix(r.Header.Get("Content-Security-Policy"), "; sandbox"), true)
	f.Do(t, "", "GET", shown.URL, "", "If-None-Match", r.Header.Get("ETag")).Want(304)
	f.Do(t, "", "GET", "/images/"+image.ID.String()+"/original", "").Want(404)

	f.equal("the thumbnail", sizeOf(must(f.bob.DownloadImage(t.Context(), image.ID, domain.ImageThumbnail))),
		[2]int{307, 640})
	const tag = `width="230" height="480" loading="lazy" alt="A &#34;tall&#34; &lt;fern&gt;"`
	f.contains(f.Do(t, "", "GET", "/posts/"+post.String(), "").Body, tag)
	f.contains(f.Do(t, "", "GET", "/search?q=tall", "").Body, "<mark>tall</mark>")
}

func TestStoryImageIsAsVisibleAsItsComment(t *testing.T) {
	f := newForum(t)
	first, second := f.upload(f.ann.Client, 1), f.upload(f.ann.Client, 2)
	f.wantViewers("not attached", first.ID, "ann")
	m := f.comment(f.ann.Client, first)
	f.equal("a newcomer's image", m.Status, domain.Held)
	f.wantViewers("held", first.ID, "ann", "operator")
	f.approve(m)
	f.wantViewers("published", first.ID, everyone...)

	f.decided(must(f.ann.SetCommentImages(t.Context(), f.post, m.ID, "*", second)))
	f.wantViewers("published while an edit is held", first.ID, everyone...)
	f.wantViewers("in the held edit", second.ID, "ann", "operator")
	f.equal("what readers get", must(f.bob.Comment(t.Context(), f.post, m.ID)).Images.All()[0].ID, first.ID)
	f.approve(m)
	f.wantViewers("replaced", first.ID, "ann", "operator")
	f.wantViewers("in the approved edit", second.ID, everyone...)

	must(f.Operator.RemoveComment(t.Context(), f.post, m.ID, "*", "Off topic."))
	f.wantViewers("removed", second.ID, "ann", "operator")
	must(f.ann.DeleteComment(t.Context(), f.post, m.ID, "*"))
	f.wantViewers("deleted", second.ID)
}

func TestImageFollowsItsThread(t *testing.T) {
	f := newForum(t)
	inComment := f.upload(f.Operator, 1)
	f.comment(f.Operator, inComment)
	signed := must(f.bob.SignImage(t.Context(), inComment.ID)).URL
	f.Do(t, f.Operator.Token(), "POST", "/api/spaces", `{"slug":"club","name":"Club"}`).Want(201)
	f.Do(t, f.Operator.Token(), "POST", "/api/spaces/club/members",
		`{"email":"`+f.ann.Email+`","role":"member"}`).Want(200)

	f.Do(t, f.Operator.Token(), "PUT", "/api/posts/"+f.post.String()+"/space", `{"space":"club"}`).Want(200)
	f.Do(t, "", "GET", signed, "").Want(404)
	f.wantViewers("in a private space", inComment.ID, "ann", "operator")
	f.equal("an outsider asks for a signed URL", refusal(f.bob.SignImage(t.Context(), inComment.ID))[:3], 404)
	signed = must(f.ann.SignImage(t.Context(), inComment.ID)).URL
	f.Do(t, "", "GET", signed, "").Want(200)

	must(f.Operator.DeletePost(t.Context(), f.post, "*"))
	f.wantViewers("below a deleted post", inComment.ID)
	f.Do(t, "", "GET", signed, "").Want(404)
}

func TestSignedURLs(t *testing.T) {
	f := newForum(t)
	image, other := f.upload(f.ann.Client, 1), f.upload(f.ann.Client, 2)
	m := f.comment(f.ann.Client, image)
	authors := must(f.ann.SignImage(t.Context(), image.ID)).URL
	f.Do(t, "", "GET", authors, "").Want(200)
	f.Do(t, "", "GET", strings.Replace(authors, image.ID.String(), other.ID.String(), 1), "").Want(404)
	f.Do(t, "", "GET", authors[:len(authors)-2], "").Want(404)

	f.approve(m)
	readers := must(f.ann.SignImage(t.Context(), image.ID)).URL
	must(f.Operator.RemoveComment(t.Context(), f.post, m.ID, "*", "Off topic."))
	f.Do(t, "", "GET", readers, "").Want(404)
	f.equal("a URL from before the removal", f.Do(t, "", "GET", authors, "").Status, 404)
	authors = must(f.ann.SignImage(t.Context(), image.ID)).URL
	f.Do(t, "", "GET", authors, "").Want(200)
	f.advance(31 * time.Minute)
	f.Do(t, "", "GET", authors, "").Want(404)
}

func TestAttachingIsChecked(t *testing.T) {
	f := newForum(t)
	ctx, mine, used := t.Context(), f.upload(f.ann.Client, 1), f.upload(f.ann.Client, 2)
	write := func(key string, images ...client.AttachmentRef) (client.Comment, error) {
		return f.ann.CreateCommentWithImages(ctx, key, client.NewComment{Post: f.post, Images: images})
	}
	m := must(write("the-same-key", used))
	f.equal("a retry", must(write("the-same-key", used)).ID, m.ID)
	for want, images := range map[string][]client.AttachmentRef{
		"Enter":                   nil,
		"belongs to another":      {used},
		"does not exist":          {f.upload(f.bob.Client, 3)},
		"has expired":             {{}},
		"attached twice":          {mine, mine},
		"at most 4 images":        {mine, mine, mine, mine, mine},
		"must be one line":        {{ID: mine.ID, Alt: "a\nb"}},
		"at most 1000 characters": {{ID: mine.ID, Alt: strings.Repeat("é", 1001)}},
	} {
		if got := refusal(write("", images...)); !strings.HasPrefix(got, "400 ") || !strings.Contains(got, want) {
			t.Errorf("got %q, want a 400 with %q", got, want)
		}
	}
	f.equal("a comment's image in a post", refusal(f.ann.CreatePostWithImages(ctx, "", "Mine", "", used))[:3], 400)
	f.equal("a moderator adds an image", refusal(f.Operator.SetCommentImages(ctx, f.post, m.ID, "*", used,
		f.upload(f.Operator, 4))), "400 Only the author can add images.")
	f.equal("not an image", refusal(f.ann.UploadImage(ctx, []byte("<svg/>")))[:3], 400)
	f.equal("too large", refusal(f.ann.UploadImage(ctx, bytes.Repeat([]byte{1}, 11<<20)))[:3], 413)
}

func TestRetryAfterFailedComment(t *testing.T) {
	f := newForum(t)
	image := f.upload(f.ann.Client, 1)
	lock := "/api/posts/" + f.post.String() + "/lock"
	f.Do(t, f.Operator.Token(), "PUT", lock, "")
	for range 2 {
		got := refusal(f.ann.CreateCommentWithImages(t.Context(), "",
			client.NewComment{Post: f.post, Images: []client.AttachmentRef{image}}))
		f.equal(got, strings.Contains(got, "locked"), true)
	}
	f.wantViewers("after the failure", image.ID, "ann")
	f.Do(t, f.Operator.Token(), "DELETE", lock, "")
	f.approve(f.comment(f.ann.Client, image, f.upload(f.ann.Client, 2)))
	f.wantViewers("after the retry", image.ID, everyone...)
}

func TestTurningUploadsOff(t *testing.T) {
	f := newForum(t)
	ctx, kept, late := t.Context(), f.upload(f.Operator, 1), f.upload(f.Operator, 2)
	post := f.publishPost(f.Operator, kept)
	f.allowUploads(false)
	const off = " Image uploads are turned off here."
	f.equal("uploading", refusal(f.ann.UploadImage(ctx, photo(3))), "403"+off)
	f.equal("attaching", refusal(f.Operator.SetPostImages(ctx, post, "*", kept, late)), "400"+off)
	f.wantViewers("after uploads were turned off", kept.ID, everyone...)

	f.equal("a text edit", len(must(f.Operator.EditPost(ctx, post, "*", "Ferns", "")).Images.All()), 1)
	f.equal("removing the only content", refusal(f.Operator.SetPostImages(ctx, post, "*"))[:3], 400)
	kept.Alt = "A fern"
	f.equal("describing", must(f.Operator.SetPostImages(ctx, post, "*", kept)).Images.All()[0].Alt, "A fern")
	must(f.Operator.EditPost(ctx, post, "*", "Ferns", "No photo."))
	f.equal("removing", must(f.Operator.SetPostImages(ctx, post, "*")).Images, (*api.Attachments)(nil))

	f.allowUploads(true)
	f.Do(t, f.Operator.Token(), "POST", "/api/spaces", `{"slug":"club","name":"Club","public":true}`).Want(201)
	inClub := f.Client(f.ann.Token(), "club")
	must(inClub.UploadImage(ctx, photo(7))) // a new space follows the site's setting
	must(f.Operator.ChangeSpace(ctx, "club", domain.SpaceChange{ImageUploads: new(false)}))
	f.equal("a space that overrides it", refusal(inClub.UploadImage(ctx, photo(4))), "403"+off)
	f.equal("another space's upload",
		refusal(inClub.CreatePostWithImages(ctx, "", "Mine", "", f.upload(f.ann.Client, 5))), "400"+off)
	must(f.Operator.ChangeSpace(ctx, "club", domain.SpaceChange{ImageUploads: new(true)}))
	must(inClub.CreatePostWithImages(ctx, "", "Mine", "", f.upload(inClub, 6)))
}
