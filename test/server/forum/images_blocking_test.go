package forum_test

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
	"ticketing/config"
	"ticketing/domain"
	"ticketing/gateway/web"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testimage"
	"ticketing/test/testutil/testserver"
)

// imageFiles returns a scam, two near matches of it, and an unrelated photo.
func imageFiles() (scam, mirrored, smaller, other []byte) {
	photo := testimage.Photo(1, 640, 480)
	return testimage.JPEG(photo), testimage.JPEG(testimage.Mirror(photo)), testimage.PNG(testimage.Shrink(photo, 400)),
		testimage.PhotoFile(2)
}

// A blockFixture has the spaces chess and golf, which allow uploads and run no plugin except the rule builder.
type blockFixture struct {
	site *testserver.Site
	moe  testserver.Member // a moderator of chess
	ada  testserver.Member // a new member of chess, whose images are held
}

func newBlockFixture(t *testing.T) *blockFixture {
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithSpaces("chess", "golf"),
		testserver.WithConfig(func(c *config.Config) { c.Cache = 64 }))

	var plugins []string
	for _, rule := range must(s.Operator.Rules(s.Ctx)) {
		if rule.Name != "conditions" {
			plugins = append(plugins, rule.Name)
		}
	}
	for space, word := range map[string]string{"chess": "rook", "golf": "par"} {
		must(s.Operator.ChangeSpace(s.Ctx, space, domain.SpaceChange{Without: &plugins, ImageUploads: new(true)}))
		s.SetRules(space, testserver.WordRule(word, "hold"))
	}

	f := &blockFixture{site: s, moe: s.MemberIn("moe", "chess"), ada: s.MemberIn("ada", "chess")}
	s.Join(f.moe, "moderator", "chess")
	s.Join(f.ada, "member", "chess")
	return f
}

// postImage writes a post of a newcomer, and returns it with the ticket that holds it.
func (f *blockFixture) postImage(file []byte, alt string) (client.Post, client.Ticket) {
	s := f.site
	ref := client.AttachmentRef{ID: must(f.ada.UploadImage(s.Ctx, file)).ID, Alt: alt}
	p := must(f.ada.CreatePost(s.Ctx, "", "Look at this", "", client.WithImages(ref)))
	return p, s.WantOpenTickets(f.moe.Client, 1)[0]
}

func (f *blockFixture) approve(p client.Post, ticket client.Ticket) {
	s := f.site
	must(f.moe.Decide(s.Ctx, ticket.ID, "*", "approve", ""))
	s.WantPostStatus(f.ada, p, domain.Approved)
	s.WantOpenTickets(f.moe.Client, 0)
}

// block has the moderator block an image and some of its near matches, and returns the finished action.
func (f *blockFixture) block(image client.ImageToBlock, near ...string) domain.BulkAction {
	s := f.site
	s.T.Helper()
	action := must(f.moe.BlockImage(s.Ctx, client.NewImageBlock{ImageToBlock: image, Near: near}))
	return s.AwaitBulkAction(f.moe.Client, action)
}

func (f *blockFixture) undo(block domain.BulkAction) domain.BulkCounts {
	s := f.site
	s.T.Helper()
	return s.AwaitBulkAction(f.moe.Client, must(f.moe.UndoBulkAction(s.Ctx, block.ID))).Counts
}

// storeImage stores an item that has only an image. Its author has the same ID.
func storeImage(s *testserver.Site, space, id string, image client.JudgedImage) client.Verdict {
	return must(s.Operator.Judge(s.Ctx, space, client.JudgedText{
		ID:     id,
		Author: client.Writer{ID: id},
		Keep:   true,
		Images: []client.JudgedImage{image},
	}))
}

// checkImage returns the action of a stateless check of a file.
func checkImage(s *testserver.Site, space string, file []byte) string {
	return must(s.Operator.Judge(s.Ctx, space, client.JudgedText{
		ID:     "a",
		Author: client.Writer{ID: "a"},
		Images: []client.JudgedImage{{Data: file}},
	})).Action
}

// storedStatuses returns the status of each stored item of a space, by ID.
func storedStatuses(s *testserver.Site, space string) map[string]domain.Status {
	filter := client.InvestigationFilter{When: []byte(`{"field":"kind","op":"is","value":["comment"]}`)}
	found := must(s.In(space, s.Operator).Investigate(s.Ctx, client.InvestigationSearch{InvestigationFilter: filter}))

	all := map[string]domain.Status{}
	for _, m := range found.Items {
		all[m.ID] = m.Status
	}
	return all
}

func TestBlockImageAndItsUndo(t *testing.T) {
	t.Parallel()
	f := newBlockFixture(t)
	s := f.site
	scam, mirrored, smaller, other := imageFiles()
	post, ticket := f.postImage(scam, "")
	f.approve(post, ticket)
	image := client.ImageToBlock{ID: ticket.Images[0].ID}
	served := must(f.moe.DownloadImage(s.Ctx, image.ID, domain.ImageFull))
	for id, file := range map[string][]byte{
		"served":   served,
		"mirrored": mirrored,
		"smaller":  smaller,
		"other":    other,
	} {
		storeImage(s, "chess", id, client.JudgedImage{Data: file})
	}

	storeImage(s, "chess", "hash", client.JudgedImage{SHA256: ticket.Images[0].Hashes.SHA256})
	storeImage(s, "golf", "elsewhere", client.JudgedImage{Data: scam})
	before := storedStatuses(s, "chess")

	preview := must(f.moe.PreviewImageBlock(s.Ctx, image))
	near := map[string]string{}
	for _, group := range preview.Copies[1:] {
		near[group.Example.ID] = group.Fingerprint
	}

	exact := preview.Copies[0]
	assert.Equal(t, "the first group is exact", exact.Exact, true)
	assert.Equal(t, "exact copies", exact.Items, 3)
	assert.Equal(t, "the group has a blurred image", exact.Image.BlurredURL != "", true)
	assert.Equal(t, "near matches", len(near), 2)
	assert.Equal(t, "after the preview: stored items", storedStatuses(s, "chess"), before)
	assert.Equal(t, "after the preview: a new copy", checkImage(s, "chess", scam), "allow")

	a := f.block(image, near["mirrored"])
	assert.Equal(t, "the action blocks an image", a.BlocksImage, true)
	assert.Equal(t, "changed items", a.Counts.Changed, 4)
	assert.Equal(t, "the hash list's failure", a.ListFailure, "")
	s.WantPostStatus(f.ada, post, domain.Rejected)
	assert.Equal(t, "statuses", storedStatuses(s, "chess"), map[string]domain.Status{
		"hash":     domain.Rejected,
		"mirrored": domain.Rejected,
		"other":    domain.Approved,
		"served":   domain.Rejected,
		"smaller":  domain.Approved,
	})

	assert.Equal(t, "a later copy", checkImage(s, "chess", scam), "reject")
	assert.Equal(t, "a later copy of the served file", checkImage(s, "chess", served), "reject")
	assert.Equal(t, "a later near match", checkImage(s, "chess", smaller), "hold")
	assert.Equal(t, "an unrelated photo", checkImage(s, "chess", other), "allow")

	assert.Equal(t, "another space: stored items", storedStatuses(s, "golf"),
		map[string]domain.Status{"elsewhere": domain.Approved})
	assert.Equal(t, "another space: a new copy", checkImage(s, "golf", scam), "allow")
	assert.Equal(t, "the remaining copies", len(must(f.moe.PreviewImageBlock(s.Ctx, image)).Copies), 1)

	again := f.block(image)
	assert.Equal(t, "the undo", f.undo(a).Reverted, 4)
	s.WantPostStatus(f.ada, post, domain.Approved)
	assert.Equal(t, "after the undo: stored items", storedStatuses(s, "chess"), before)
	assert.Equal(t, "after the undo: a new copy", checkImage(s, "chess", scam), "reject")
	f.undo(again)
	assert.Equal(t, "after undoing both blocks",
		[]string{checkImage(s, "chess", scam), checkImage(s, "chess", smaller)}, []string{"allow", "allow"})
}

func TestServerStaffBlockAnImageEverywhere(t *testing.T) {
	t.Parallel()
	f := newBlockFixture(t)
	s := f.site
	scam, mirrored, _, _ := imageFiles()
	post, ticket := f.postImage(scam, "")

	storeImage(s, "golf", "copy", client.JudgedImage{Data: scam})
	staff := s.Operator.Token()
	image := fmt.Sprintf(`{"id":%q`, ticket.Images[0].ID)

	type effect struct {
		inChess, inGolf, nearMatchInGolf string // actions for later copies
		storedInGolf                     domain.Status
	}

	everywhere := effect{"reject", "reject", "hold", domain.Rejected}
	inChess := effect{"reject", "allow", "allow", domain.Approved}
	none := effect{"allow", "allow", "allow", domain.Approved}
	current := func() effect {
		return effect{
			inChess:         checkImage(s, "chess", scam),
			inGolf:          checkImage(s, "golf", scam),
			nearMatchInGolf: checkImage(s, "golf", mirrored),
			storedInGolf:    storedStatuses(s, "golf")["copy"],
		}
	}

	// wantBlock checks the effect of the space's latest action, and undoes it.
	wantBlock := func(how, space string, want effect) {
		t.Helper()
		c := s.In(space, s.Operator)
		action := s.AwaitBulkAction(c, must(c.BulkActions(s.Ctx))[0])
		assert.Equal(t, how, current(), want)

		s.AwaitBulkAction(c, must(c.UndoBulkAction(s.Ctx, action.ID)))
		assert.Equal(t, how+", undone", current(), none)
	}

	s.Do(staff, "POST", "/api/image-blocks", image+"}").Want(201)
	wantBlock("the API's default", "", everywhere)
	s.Do(staff, "POST", "/api/image-blocks?space=chess", image+"}").Want(201)
	wantBlock("the API in a space", "chess", inChess)
	s.Do(staff, "POST", "/api/image-blocks", image+`,"everywhere":false}`).Want(201)
	wantBlock("the API in the default space", "", none)

	id := s.Do(staff, "POST", "/api/image-blocks?space=chess", image+`,"everywhere":true}`).Want(201).Field("id")
	s.AwaitBulkAction(s.Operator, domain.BulkAction{ID: must(domain.ParseID(id))})
	s.WantPostStatus(f.ada, post, domain.Rejected)
	s.Get(staff, "/api/investigations/actions/"+id+"?space=chess").Want(200)
	s.Do(f.moe.Token(), "POST", "/api/investigations/actions/"+id+"/undo?space=chess", "").Want(404)
	wantBlock("the API from a space", "", everywhere)

	page := web.BlockImageURL("chess", ticket.Images[0].Hashes)
	for _, tc := range []struct {
		token, query, space string
		want                effect
	}{
		{staff, "", "", everywhere}, {staff, "&scope=space", "chess", inChess}, {f.moe.Token(), "", "chess", inChess},
	} {
		shown := s.Follow(tc.token, "GET", page+tc.query, "").Want(200)
		_, form := shown.Form("image-block")
		action := regexp.MustCompile(`id="image-block"[^>]* action="([^"]+)"`).FindStringSubmatch(shown.Body)[1]
		s.Follow(tc.token, "POST", html.UnescapeString(action), form.Encode()).Want(200)
		wantBlock("the page", tc.space, tc.want)
	}

	s.Get(f.moe.Token(), page+"&scope=everywhere").Want(403)
	s.Get(staff, page+"&scope=all").Want(400)
	for _, path := range []string{"/api/image-blocks", "/api/image-blocks/preview"} {
		s.Do(f.moe.Token(), "POST", path+"?space=chess", image+`,"everywhere":true}`).Want(403, "whole server")
	}
}

// Readers see the first revision while an edit that replaces its image waits for review.
func TestBlockImageOfThePublishedRevision(t *testing.T) {
	t.Parallel()
	f := newBlockFixture(t)
	s := f.site
	reader := s.MemberOf("rex", "member", "chess")
	scam, _, _, other := imageFiles()
	post, ticket := f.postImage(scam, "")
	f.approve(post, ticket)
	image := client.ImageToBlock{ID: ticket.Images[0].ID}
	must(f.ada.SetPostImages(s.Ctx, post.ID, "*", client.AttachmentRef{ID: must(f.ada.UploadImage(s.Ctx, other)).ID}))
	s.WantOpenTickets(f.moe.Client, 1)
	visible := func() bool {
		return testserver.StatusOf(reader.DownloadImage(s.Ctx, image.ID, domain.ImageFull)) != 404
	}

	assert.Equal(t, "before the block", visible(), true)

	a := f.block(image)
	assert.Equal(t, "visible after the block", visible(), false)
	f.undo(a)
	assert.Equal(t, "visible after the undo", visible(), true)
}

func TestBlockImageRefusesBadRequests(t *testing.T) {
	t.Parallel()
	f := newBlockFixture(t)
	s := f.site
	scam, _, _, _ := imageFiles()
	_, ticket := f.postImage(scam, "")
	stored := ticket.Images[0].ID
	draft := must(f.ada.UploadImage(s.Ctx, scam)).ID
	gil := s.MemberOf("gil", "moderator", "golf")
	pdq := strings.Repeat("5a", 32)

	for _, tc := range []struct {
		by     testserver.Member
		space  string
		body   string
		status int
		text   string
	}{
		{f.ada, "chess", fmt.Sprintf(`{"id":%q}`, stored), 403, ""},
		{gil, "golf", fmt.Sprintf(`{"id":%q}`, stored), 404, ""},
		{f.moe, "chess", fmt.Sprintf(`{"id":%q}`, draft), 404, ""},
		{f.moe, "chess", `{}`, 400, "either the ID"},
		{f.moe, "chess", `{"hashes":{"sha256":"5a"}}`, 400, "64 hexadecimal digits"},
		{f.moe, "chess", `{"hashes":{"pdq":"` + pdq + `","quality":49}}`, 400, "at least 50"},
		{f.moe, "chess", `{"hashes":{"pdq":"` + pdq + `","quality":356}}`, 400, "from 0 to 100"},
	} {
		for _, path := range []string{"/api/image-blocks", "/api/image-blocks/preview"} {
			s.Do(tc.by.Token(), "POST", path+"?space="+tc.space, tc.body).Want(tc.status, tc.text)
		}
	}

	s.Do(f.moe.Token(), "POST", "/api/image-blocks?space=chess", fmt.Sprintf(`{"id":%q,"near":["x"]}`, stored)).
		Want(400, "64 hexadecimal digits")
	s.Get(f.moe.Token(), web.BlockImagePath+"?space=chess&pdq=x").Want(400, "64 hexadecimal digits")
	assert.Equal(t, "actions", len(must(f.moe.BulkActions(s.Ctx))), 0)
}

func TestBlockImageFormKeepsTheSelection(t *testing.T) {
	t.Parallel()
	f := newBlockFixture(t)
	s := f.site
	scam, mirrored, smaller, _ := imageFiles()

	storeImage(s, "chess", "mirrored", client.JudgedImage{Data: mirrored})
	storeImage(s, "chess", "smaller", client.JudgedImage{Data: smaller})
	post, ticket := f.postImage(scam, "")
	path := web.BlockImageURL("chess", ticket.Images[0].Hashes)
	send := func(method string, form url.Values, status int) url.Values {
		_, form = s.Follow(f.moe.Token(), method, path, form.Encode()).Want(status).Form("image-block")
		return form
	}

	form := send("GET", nil, http.StatusOK)
	assert.Equal(t, "selected near matches", len(form["near"]), 2)
	form["near"] = form["near"][:1]
	form.Set("reason", strings.Repeat("a", 5000))
	refused := send("POST", form, http.StatusBadRequest)
	assert.Equal(t, "the refused form: near", refused["near"], form["near"])
	assert.Equal(t, "the refused form: reason", refused["reason"], form["reason"])

	refused.Set("reason", "This is a scam.")
	send("POST", refused, http.StatusOK)
	s.Until("the bulk action has removed the post", func() bool {
		return must(f.ada.Post(s.Ctx, post.ID)).Status == domain.Rejected
	})
	s.WantOpenTickets(f.moe.Client, 0)
	assert.Equal(t, "the author's message", must(f.ada.Post(s.Ctx, post.ID)).Reason, "This is a scam.")

	action := s.AwaitBulkAction(f.moe.Client, must(f.moe.BulkActions(s.Ctx))[0])
	assert.Equal(t, "changed", action.Counts.Changed, 2)
}

// wantBlurred checks that a moderator's page has the preview of an image, and none of its other files.
func wantBlurred(s *testserver.Site, id domain.ID, paths ...string) {
	s.T.Helper()
	for _, path := range paths {
		body := s.Get(s.Operator.Token(), path).Want(200, api.ImagePath(id, domain.ImageBlurred)).Body
		if n := strings.Count(body, "/images/"+id.String()+"/"); n != strings.Count(body, id.String()+"/blurred") {
			s.T.Errorf("%s has an image that is not blurred:\n%s", path, body)
		}
	}
}

func TestStaffPagesSendOnlyBlurredImages(t *testing.T) {
	t.Parallel()
	f := newBlockFixture(t)
	s := f.site
	must(s.Operator.SetQualityRates(s.Ctx, client.QualityRates{
		AllowedPercent:   100,
		StoppedPercent:   100,
		ModeratorPercent: 100,
	}))
	scam, mirrored, _, other := imageFiles()
	post, ticket := f.postImage(scam, "A <b>prize</b>")
	image := ticket.Images[0]
	page := "/queue/" + ticket.ID.String()

	wantBlurred(s, image.ID, page, "/posts/"+post.ID.String(), "/moderation/investigate?space=chess&words=prize&full=1",
		"/queue/bulk?outcome=approve&id="+ticket.ID.String(), web.BlockImageURL("chess", image.Hashes),
		"/people/"+ticket.Author.String()+"/posts")
	s.Get(f.moe.Token(), page).Want(200, "A &lt;b&gt;prize", "Block this image…")
	// The list does not show the image, so it must not offer to approve it.
	s.Get(f.moe.Token(), "/queue").Want(200, "1 image").Lacks("/decide")
	s.Get(f.moe.Token(), "/queue/images/"+image.ID.String()+"?grayscale=1").Want(200, image.URL, " grayscale")
	s.Get(f.ada.Token(), "/posts/"+post.ID.String()).Want(200, api.ImagePath(image.ID, domain.ImageThumbnail))

	f.block(client.ImageToBlock{ID: image.ID})
	s.WantPostStatus(f.ada, post, domain.Rejected)
	appeal := must(f.ada.Appeal(s.Ctx, domain.KindPost, post.ID, "It is mine."))
	wantBlurred(s, image.ID, "/queue/"+appeal.ID.String(), "/posts/"+post.ID.String())

	for _, path := range []string{"/api/tickets", "/api/tickets/" + appeal.ID.String(),
		"/tickets/" + appeal.ID.String()} {
		s.Get(f.ada.Token(), path).Want(200).Lacks(image.Hashes.SHA256)
	}

	storeImage(s, "chess", "mirrored", client.JudgedImage{Data: mirrored})
	for _, held := range s.WantOpenTickets(f.moe.Client, 2) {
		if held.Outside != nil {
			wantBlurred(s, held.Images[0].ID, "/queue/"+held.ID.String())
			s.Get(f.moe.Token(), "/queue/"+held.ID.String()).Want(200, "Near match", domain.BlockList,
				"Looks like an image that <bdi>moe</bdi> blocked on")
		}
	}

	storeImage(s, "golf", "other", client.JudgedImage{Data: other})
	samples := must(s.In("golf", s.Operator).QualitySamples(s.Ctx, client.Page{})).Items
	if len(samples) != 1 {
		t.Fatalf("%d samples, want 1", len(samples))
	}

	blind := samples[0].Images.All()[0]
	assert.Equal(t, "a sample's hashes", blind.Hashes, nil)
	wantBlurred(s, blind.ID, "/quality/"+samples[0].ID.String()+"?space=golf")
}

func TestImageBlockIsAddressedByItsID(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	moe := s.MemberOf("moe", "moderator", "chess").Token()
	gil := s.MemberOf("gil", "moderator", "golf").Token()
	member := s.MemberOf("max", "member", "chess").Token()

	for _, token := range []string{moe, s.Moderator("sid").Token(), s.Operator.Token()} {
		path := "/api/investigations/actions/" + s.Do(moe, "POST", "/api/image-blocks?space=chess",
			`{"hashes":{"sha256":"`+hashA+`"}}`).Want(201).Field("id")
		for _, other := range []string{gil, member} {
			s.Get(other, path).Want(403)
			s.Do(other, "POST", path+"/undo", "").Want(403)
		}
		s.Do(gil, "POST", path+"/undo?space=golf", "").Want(404)
		s.Get(token, path).Want(200)
		s.Do(token, "POST", path+"/undo", "").Want(200, `"undoneBy"`)
	}

	s.Get(s.Operator.Token(), "/api/audit?space=chess").Want(200, "bulk.undo")
}
