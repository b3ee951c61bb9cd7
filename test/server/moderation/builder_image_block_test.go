package moderation_test

import (
	"fmt"
	"html"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/gateway/web"
	"ticketing/test/testutil/testimage"
)

// The scam, two near matches of it, and an unrelated photo.
func imageFiles() (scam, mirrored, smaller, other []byte) {
	photo := testimage.Photo(1, 640, 480)
	return testimage.JPEG(photo), testimage.JPEG(testimage.Mirror(photo)), testimage.PNG(testimage.Shrink(photo, 400)),
		testimage.JPEG(testimage.Photo(2, 640, 480))
}

func newImageSite(t *testing.T) *bulkSite {
	s := newBulkSite(t)
	must(s.Client(s.Operator.Token(), "golf").SaveConditions(s.ctx, "*", client.ConditionsChange{Config: wordRule("par")}))
	for _, slug := range []string{"chess", "golf"} {
		must(s.Operator.ChangeSpace(s.ctx, slug, domain.SpaceChange{ImageUploads: new(true)}))
	}
	return s
}

// share stores an item that has only an image. Its author has the same ID.
func (s *site) share(space, id string, image client.JudgedImage) client.Verdict {
	return must(s.Operator.Judge(s.ctx, space, client.JudgedText{ID: id, Author: client.Writer{ID: id}, Keep: true,
		Images: []client.JudgedImage{image}}))
}

// check returns the action of a stateless check of a file.
func (s *site) check(space string, file []byte) string {
	return must(s.Operator.Judge(s.ctx, space, client.JudgedText{ID: "a", Author: client.Writer{ID: "a"},
		Images: []client.JudgedImage{{Data: file}}})).Action
}

// shared returns the status of each stored item of a space, by ID.
func (s *site) shared(space string) map[string]domain.Status {
	all := map[string]domain.Status{}
	found := s.find(s.Client(s.Operator.Token(), space), where(`{"field":"kind","op":"is","value":["comment"]}`))
	for _, m := range found.Items {
		all[m.ID] = m.Status
	}
	return all
}

// postImage writes a post of a newcomer, and returns it with the ticket that holds it.
func (s *bulkSite) postImage(file []byte, alt string) (client.Post, client.Ticket) {
	ref := client.AttachmentRef{ID: must(s.ada.UploadImage(s.ctx, file)).ID, Alt: alt}
	p := must(s.ada.CreatePostWithImages(s.ctx, "", "Look at this", "", ref))
	return p, s.queue(1)[0]
}

func (s *bulkSite) approve(p client.Post, ticket client.Ticket) {
	must(s.moe.Decide(s.ctx, ticket.ID, "*", "approve", ""))
	s.wantStatus(p, domain.Approved)
	s.queue(0)
}

func TestBlockImageAndItsUndo(t *testing.T) {
	t.Parallel()
	s := newImageSite(t)
	scam, mirrored, smaller, other := imageFiles()
	post, ticket := s.postImage(scam, "")
	s.approve(post, ticket)
	image := client.ImageToBlock{ID: ticket.Images[0].ID}
	served := must(s.moe.DownloadImage(s.ctx, image.ID, domain.ImageFull))
	for id, file := range map[string][]byte{"served": served, "mirrored": mirrored, "smaller": smaller, "other": other} {
		s.share("chess", id, client.JudgedImage{Data: file})
	}
	s.share("chess", "hash", client.JudgedImage{SHA256: ticket.Images[0].Hashes.SHA256})
	s.share("golf", "elsewhere", client.JudgedImage{Data: scam})
	before := s.shared("chess")

	preview, near := must(s.moe.PreviewImageBlock(s.ctx, image)), map[string]string{}
	for _, group := range preview.Copies[1:] {
		near[group.Example.ID] = group.Fingerprint
	}
	exact := preview.Copies[0]
	s.equal("the preview", []any{exact.Exact, exact.Items, exact.Image.BlurredURL != "", len(near)}, "[true 3 true 2]")
	s.equal("it changes nothing", []any{s.shared("chess"), s.check("chess", scam)}, []any{before, "allow"})

	a := s.finished(s.moe.BlockImage(s.ctx, client.NewImageBlock{ImageToBlock: image, Near: []string{near["mirrored"]}}))
	s.equal("the action", []any{a.BlocksImage, a.Counts.Changed, a.ListFailure}, "[true 4 ]")
	s.wantStatus(post, domain.Rejected)
	s.equal("statuses", s.shared("chess"),
		"map[hash:rejected mirrored:rejected other:approved served:rejected smaller:approved]")
	s.equal("later copies", []string{s.check("chess", scam), s.check("chess", served), s.check("chess", smaller),
		s.check("chess", other)}, "[reject reject hold allow]")
	s.equal("another space", []any{s.shared("golf"), s.check("golf", scam)}, "[map[elsewhere:approved] allow]")
	s.equal("the remaining copies", len(must(s.moe.PreviewImageBlock(s.ctx, image)).Copies), 1)

	again := s.finished(s.moe.BlockImage(s.ctx, client.NewImageBlock{ImageToBlock: image}))
	s.equal("the undo", s.undo(a).Reverted, 4)
	s.wantStatus(post, domain.Approved)
	s.equal("after it", []any{s.shared("chess"), s.check("chess", scam)}, []any{before, "reject"})
	s.undo(again)
	s.equal("after undoing both blocks", []string{s.check("chess", scam), s.check("chess", smaller)}, "[allow allow]")
}

func TestServerStaffBlockAnImageEverywhere(t *testing.T) {
	t.Parallel()
	s := newImageSite(t)
	scam, mirrored, _, _ := imageFiles()
	post, ticket := s.postImage(scam, "")
	s.share("golf", "copy", client.JudgedImage{Data: scam})
	staff, image := s.Operator.Token(), fmt.Sprintf(`{"id":%q`, ticket.Images[0].ID)
	// wantBlock checks the effect of the space's latest action, and undoes it.
	wantBlock := func(how, space, want string) {
		t.Helper()
		c := s.Client(staff, space)
		id := must(c.BulkActions(s.ctx))[0].ID
		idle := func() bool { return !must(c.BulkAction(s.ctx, id)).State.Active() }
		s.eventually("the block ends", idle)
		s.equal(how, []any{s.check("chess", scam), s.check("golf", scam), s.check("golf", mirrored),
			s.shared("golf")["copy"]}, want)
		must(c.UndoBulkAction(s.ctx, id))
		s.eventually("the undo ends", idle)
		s.equal(how+", undone", []any{s.check("chess", scam), s.check("golf", scam), s.shared("golf")["copy"]},
			"[allow allow approved]")
	}
	const everywhere, inChess = "[reject reject hold rejected]", "[reject allow allow approved]"

	s.Do(t, staff, "POST", "/api/image-blocks", image+"}").Want(201)
	wantBlock("the API's default", "", everywhere)
	s.Do(t, staff, "POST", "/api/image-blocks?space=chess", image+"}").Want(201)
	wantBlock("the API in a space", "chess", inChess)
	s.Do(t, staff, "POST", "/api/image-blocks", image+`,"everywhere":false}`).Want(201)
	wantBlock("the API in the default space", "", "[allow allow allow approved]")
	id := s.Do(t, staff, "POST", "/api/image-blocks?space=chess", image+`,"everywhere":true}`).Want(201).Field("id")
	s.wantStatus(post, domain.Rejected)
	s.Do(t, staff, "GET", "/api/investigations/actions/"+id+"?space=chess", "").Want(200)
	s.Do(t, s.moe.Token(), "POST", "/api/investigations/actions/"+id+"/undo?space=chess", "").Want(404)
	wantBlock("the API from a space", "", everywhere)

	page := web.BlockImageURL("chess", ticket.Images[0].Hashes)
	for _, tc := range []struct{ token, query, space, want string }{
		{staff, "", "", everywhere}, {staff, "&scope=space", "chess", inChess}, {s.moe.Token(), "", "chess", inChess},
	} {
		shown := s.Follow(t, tc.token, "GET", page+tc.query, "").Want(200)
		_, form := shown.Form("image-block")
		action := regexp.MustCompile(`id="image-block"[^>]* action="([^"]+)"`).FindStringSubmatch(shown.Body)[1]
		s.Follow(t, tc.token, "POST", html.UnescapeString(action), form.Encode()).Want(200)
		wantBlock("the page", tc.space, tc.want)
	}
	s.Do(t, s.moe.Token(), "GET", page+"&scope=everywhere", "").Want(403)
	s.Do(t, staff, "GET", page+"&scope=all", "").Want(400)
	for _, path := range []string{"/api/image-blocks", "/api/image-blocks/preview"} {
		s.Do(t, s.moe.Token(), "POST", path+"?space=chess", image+`,"everywhere":true}`).Want(403, "whole server")
	}
}

// Readers see the first revision while an edit that replaces its image waits for review.
func TestBlockImageOfThePublishedRevision(t *testing.T) {
	t.Parallel()
	s := newImageSite(t)
	reader := s.user("rex", "chess", "member")
	scam, _, _, other := imageFiles()
	post, ticket := s.postImage(scam, "")
	s.approve(post, ticket)
	image := client.ImageToBlock{ID: ticket.Images[0].ID}
	must(s.ada.SetPostImages(s.ctx, post.ID, "*", client.AttachmentRef{ID: must(s.ada.UploadImage(s.ctx, other)).ID}))
	s.queue(1)
	visible := func() bool { return statusOf(reader.DownloadImage(s.ctx, image.ID, domain.ImageFull)) != 404 }
	s.equal("before the block", visible(), true)

	a := s.finished(s.moe.BlockImage(s.ctx, client.NewImageBlock{ImageToBlock: image}))
	s.equal("visible after the block", visible(), false)
	s.undo(a)
	s.equal("visible after the undo", visible(), true)
}

func TestBlockImageRefusesBadRequests(t *testing.T) {
	t.Parallel()
	s := newImageSite(t)
	scam, _, _, _ := imageFiles()
	_, ticket := s.postImage(scam, "")
	stored, draft := ticket.Images[0].ID, must(s.ada.UploadImage(s.ctx, scam)).ID
	gil, pdq := s.user("gil", "golf", "moderator"), strings.Repeat("5a", 32)
	for _, tc := range []struct {
		by     *client.Client
		space  string
		body   string
		status int
		text   string
	}{
		{s.ada, "chess", fmt.Sprintf(`{"id":%q}`, stored), 403, ""},
		{gil, "golf", fmt.Sprintf(`{"id":%q}`, stored), 404, ""},
		{s.moe, "chess", fmt.Sprintf(`{"id":%q}`, draft), 404, ""},
		{s.moe, "chess", `{}`, 400, "either the ID"},
		{s.moe, "chess", `{"hashes":{"sha256":"5a"}}`, 400, "64 hexadecimal digits"},
		{s.moe, "chess", `{"hashes":{"pdq":"` + pdq + `","quality":49}}`, 400, "at least 50"},
		{s.moe, "chess", `{"hashes":{"pdq":"` + pdq + `","quality":356}}`, 400, "from 0 to 100"},
	} {
		for _, path := range []string{"/api/image-blocks", "/api/image-blocks/preview"} {
			s.Do(t, tc.by.Token(), "POST", path+"?space="+tc.space, tc.body).Want(tc.status, tc.text)
		}
	}
	s.Do(t, s.moe.Token(), "POST", "/api/image-blocks?space=chess", fmt.Sprintf(`{"id":%q,"near":["x"]}`, stored)).
		Want(400, "64 hexadecimal digits")
	s.Do(t, s.moe.Token(), "GET", web.BlockImagePath+"?space=chess&pdq=x", "").Want(400, "64 hexadecimal digits")
	s.equal("actions", len(must(s.moe.BulkActions(s.ctx))), 0)
}

func TestBlockImageFormKeepsTheSelection(t *testing.T) {
	t.Parallel()
	s := newImageSite(t)
	scam, mirrored, smaller, _ := imageFiles()
	s.share("chess", "mirrored", client.JudgedImage{Data: mirrored})
	s.share("chess", "smaller", client.JudgedImage{Data: smaller})
	post, ticket := s.postImage(scam, "")
	path := web.BlockImageURL("chess", ticket.Images[0].Hashes)
	send := func(method string, form url.Values, status int) url.Values {
		_, form = s.Follow(t, s.moe.Token(), method, path, form.Encode()).Want(status).Form("image-block")
		return form
	}
	form := send("GET", nil, http.StatusOK)
	s.equal("selected near matches", len(form["near"]), 2)
	form["near"] = form["near"][:1]
	form.Set("reason", strings.Repeat("a", 5000))
	refused := send("POST", form, http.StatusBadRequest)
	s.equal("the refused form", []any{refused["near"], refused["reason"]}, []any{form["near"], form["reason"]})

	refused.Set("reason", "This is a scam.")
	send("POST", refused, http.StatusOK)
	s.eventually("the bulk action has removed the post", func() bool {
		return must(s.ada.Post(s.ctx, post.ID)).Status == domain.Rejected
	})
	s.queue(0)
	s.equal("the author's message", must(s.ada.Post(s.ctx, post.ID)).Reason, "This is a scam.")
	s.equal("changed", s.finished(must(s.moe.BulkActions(s.ctx))[0], nil).Counts.Changed, 2)
}

// wantBlurred checks that a moderator's page has the preview of an image, and none of its other files.
func (s *bulkSite) wantBlurred(id domain.ID, paths ...string) {
	s.t.Helper()
	for _, path := range paths {
		body := s.Do(s.t, s.Operator.Token(), "GET", path, "").Want(200, api.ImagePath(id, domain.ImageBlurred)).Body
		if n := strings.Count(body, "/images/"+id.String()+"/"); n != strings.Count(body, id.String()+"/blurred") {
			s.t.Errorf("%s has an image that is not blurred:\n%s", path, body)
		}
	}
}

func TestStaffPagesSendOnlyBlurredImages(t *testing.T) {
	t.Parallel()
	s := newImageSite(t)
	must(s.Operator.SetQualityRates(s.ctx, client.QualityRates{AllowedPercent: 100, StoppedPercent: 100,
		ModeratorPercent: 100}))
	scam, mirrored, _, other := imageFiles()
	post, ticket := s.postImage(scam, "A <b>prize</b>")
	image, page := ticket.Images[0], "/queue/"+ticket.ID.String()
	s.wantBlurred(image.ID, page, "/posts/"+post.ID.String(), "/moderation/investigate?space=chess&words=prize&full=1",
		"/queue/bulk?outcome=approve&id="+ticket.ID.String(), web.BlockImageURL("chess", image.Hashes),
		"/people/"+ticket.Author.String()+"/posts")
	s.Do(t, s.moe.Token(), "GET", page, "").Want(200, "A &lt;b&gt;prize", "Block this image…")
	if list := s.Do(t, s.moe.Token(), "GET", "/queue", "").Want(200, "1 image").Body; strings.Contains(list, "/decide") {
		t.Error("the list offers to approve an image that it does not show")
	}
	s.Do(t, s.moe.Token(), "GET", "/queue/images/"+image.ID.String()+"?grayscale=1", "").Want(200, image.URL, " grayscale")
	s.Do(t, s.ada.Token(), "GET", "/posts/"+post.ID.String(), "").Want(200, api.ImagePath(image.ID, domain.ImageThumbnail))

	s.finished(s.moe.BlockImage(s.ctx, client.NewImageBlock{ImageToBlock: client.ImageToBlock{ID: image.ID}}))
	s.wantStatus(post, domain.Rejected)
	appeal := must(s.ada.Appeal(s.ctx, domain.KindPost, post.ID, "It is mine."))
	s.wantBlurred(image.ID, "/queue/"+appeal.ID.String(), "/posts/"+post.ID.String())
	for _, path := range []string{"/api/tickets", "/api/tickets/" + appeal.ID.String(), "/tickets/" + appeal.ID.String()} {
		if body := s.Do(t, s.ada.Token(), "GET", path, "").Want(200).Body; strings.Contains(body, image.Hashes.SHA256) {
			t.Errorf("%s shows the author the hashes: %s", path, body)
		}
	}

	s.share("chess", "mirrored", client.JudgedImage{Data: mirrored})
	for _, held := range s.queue(2) {
		if held.Outside != nil {
			s.wantBlurred(held.Images[0].ID, "/queue/"+held.ID.String())
			s.Do(t, s.moe.Token(), "GET", "/queue/"+held.ID.String(), "").Want(200, "Near match", domain.BlockList,
				"Looks like an image that <bdi>moe</bdi> blocked on")
		}
	}
	s.share("golf", "other", client.JudgedImage{Data: other})
	samples := must(s.Client(s.Operator.Token(), "golf").QualitySamples(s.ctx, client.Page{})).Items
	if len(samples) != 1 {
		t.Fatalf("%d samples, want 1", len(samples))
	}
	blind := samples[0].Images.All()[0]
	s.equal("a sample's hashes", blind.Hashes, "<nil>")
	s.wantBlurred(blind.ID, "/quality/"+samples[0].ID.String()+"?space=golf")
}
