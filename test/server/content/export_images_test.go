package content_test

import (
	"bytes"
	"encoding/json"
	"image"
	"io"
	"slices"
	"strings"
	"testing"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/importer/restore"
	"ticketing/node/jobs"
	"ticketing/test/testutil/testimage"
)

func smallPhoto(seed uint64) []byte { return testimage.JPEG(testimage.Photo(seed, 640, 480)) }

func (s *exportSite) upload(by *client.Client, seed uint64) client.AttachmentRef {
	return client.AttachmentRef{ID: must(by.UploadImage(s.ctx, smallPhoto(seed))).ID, Alt: "A fern"}
}

func (s *exportSite) setPicture(user domain.ID, seed uint64) {
	services := s.Node.Services()
	facts, files, err := services.ImageDecoder.ConvertImage(s.ctx, smallPhoto(seed))
	upload := must(services.Images.SaveImage(s.ctx,
		domain.SaveImage{Owner: user, Image: must(facts, err), Files: files, Use: domain.ImageUse{Profile: true}}))
	_, _, err = services.Pictures.ChangePicture(s.ctx, domain.ChangePicture{By: domain.Principal{ID: user}, User: user,
		Action: domain.PictureSet, Upload: upload.Image.Upload})
	must(0, err)
}

// gallery is a thread with photo 1, and Bob's comment without text, with photo 2 and a reply. His picture is photo 3.
type gallery struct {
	*exportSite
	bob     *client.Client
	comment client.Comment
}

func newGallery(t *testing.T) *gallery {
	g := &gallery{exportSite: newExportSite(t)}
	must(g.Operator.ChangeSite(g.ctx, client.AnyVersion, client.SiteChange{ImageUploads: new(true)}))
	g.bob = g.signUp("Bob")
	post := must(g.Operator.CreatePostWithImages(g.ctx, "", "Gardens", "", g.upload(g.Operator, 1))).ID
	g.equal("the post's status", must(g.Operator.Post(g.ctx, post)).Status, domain.Approved)
	g.comment = g.decided(g.bob, must(g.bob.CreateCommentWithImages(g.ctx, "",
		client.NewComment{Post: post, Images: []client.AttachmentRef{g.upload(g.bob, 2)}})))
	g.equal("open tickets", len(openTickets(g.exportSite)), 1)
	must(g.Operator.Decide(g.ctx, openTickets(g.exportSite)[0].ID, "*", domain.OutcomeApprove, ""))
	g.comment = must(g.bob.Comment(g.ctx, post, g.comment.ID))
	g.equal("the comment's status", g.comment.Status, domain.Approved)
	g.decided(g.Operator, must(g.Operator.CreateComment(g.ctx, "", post, g.comment.ID, "What a fine fern.")))
	g.setPicture(g.comment.Author.ID, 3)
	return g
}

// addHeldImage edits the comment, which a newcomer's image holds for review, and checks that the read model has that.
func (g *gallery) addHeldImage(seed uint64) {
	kept := client.AttachmentRef{ID: g.comment.Images.All()[0].ID, Alt: "A fern"}
	g.comment = g.decided(g.bob, must(g.bob.SetCommentImages(g.ctx, g.comment.PostID, g.comment.ID, g.comment.ETag, kept,
		g.upload(g.bob, seed))))
	held := must(g.bob.MyComments(g.ctx, domain.Held, client.Page{})).Items
	g.equal("the edit is listed", slices.ContainsFunc(held, func(c client.Comment) bool {
		return c.ID == g.comment.ID && c.Version >= g.comment.Version
	}), true)
}

// photosIn returns the uploads of an export by the seed of their photo, and checks that each has its file once.
func photosIn(t testing.TB, export string) map[uint64]domain.ID {
	t.Helper()
	seeds, found := map[domain.Digest]uint64{}, map[uint64]domain.ID{}
	for seed := range uint64(6) {
		seeds[domain.DigestOf(smallPhoto(seed))] = seed
	}
	must(0, restore.Read(strings.NewReader(export), func(l *restore.Line) error {
		for _, img := range l.ImageRefs() {
			if seed := seeds[img.SHA256]; img.Data != nil {
				if size, _, err := image.DecodeConfig(bytes.NewReader(img.Data)); size.Width != 640 || !found[seed].IsZero() {
					t.Errorf("photo %d: %+v, %v, earlier as %v", seed, size, err, found[seed])
				}
				found[seed] = img.ID
			}
		}
		return nil
	}))
	return found
}

func (s *exportSite) wantPhotos(seeds ...uint64) map[uint64]domain.ID {
	s.t.Helper()
	found := photosIn(s.t, s.export(s.Operator, ""))
	for _, seed := range seeds {
		if found[seed].IsZero() || len(found) != len(seeds) {
			s.t.Fatalf("the export has the photos %v, want %v", found, seeds)
		}
	}
	return found
}

func (s *exportSite) restrict(seed uint64) {
	lists := s.Node.Services().HashLists
	must(lists.SaveHashList(s.ctx, domain.SaveHashList{By: jobs.Operator, Name: "sealed",
		HashListSettings: domain.HashListSettings{Restricted: true}}))
	hashes := (&domain.Image{SHA256: domain.DigestOf(smallPhoto(seed))}).Hashes()
	must(lists.ChangeHashes(s.ctx, domain.ChangeHashes{By: jobs.Operator, Name: "sealed", Mode: domain.AddHashes,
		Hashes: hashes, IfMatch: domain.AnyMatch}))
}

func TestImagesMoveAndAreStoredOnce(t *testing.T) {
	t.Parallel()
	from, to := newGallery(t), newExportSite(t)
	first := from.export(from.Operator, "")
	to.restore(first, nil)
	before := to.wantPhotos(1, 2, 3)
	here := must(to.Operator.Comment(to.ctx, from.comment.PostID, from.comment.ID))
	if here.Text != "" || len(here.Images.All()) != 1 || here.Images.All()[0].Alt != "A fern" {
		t.Errorf("%+v", here)
	}
	must(must(client.New(to.URL, client.Options{})).DownloadImage(to.ctx, before[2], domain.ImageThumbnail))

	from.addHeldImage(4)
	from.setPicture(from.comment.Author.ID, 5)
	second := from.export(from.Operator, "")
	for _, export := range []string{first, second, second} {
		to.restore(export, nil)
	}
	if after := to.wantPhotos(1, 2, 4, 5); after[1] != before[1] || after[2] != before[2] {
		t.Errorf("images were stored again: %v, then %v", before, after)
	}
	stored := must(to.Node.Services().Comments.Comment(to.ctx, here.ID))
	if len(stored.Images.All()) != 2 || len(stored.ShownImages.All()) != 1 || !stored.ShownImages.Has(before[2]) {
		t.Errorf("the held edit has %+v, and the published revision %+v", stored.Images, stored.ShownImages)
	}
	if _, err := to.Node.Services().Images.ImageUpload(to.ctx, before[3]); domain.KindOf(err) != domain.NotFound {
		t.Errorf("the replaced picture: %v", err)
	}
}

func TestLostImagesKeepRepliesInPlace(t *testing.T) {
	t.Parallel()
	from, to := newGallery(t), newExportSite(t)
	wantPlaceholder := func(s *exportSite) {
		t.Helper()
		if c := must(s.Operator.Comment(s.ctx, from.comment.PostID, from.comment.ID)); c.Text != "[image]" || c.Images != nil {
			t.Errorf("%+v", c)
		}
	}
	to.restrict(2)
	to.restore(from.export(from.Operator, ""), nil)
	to.wantPhotos(1, 3)
	wantPlaceholder(to)

	body := must(from.Operator.ExportContent(from.ctx, client.ExportOptions{Version: 1}))
	defer body.Close()
	version1 := string(must(io.ReadAll(body)))
	wantText(t, version1, false, `"images"`, `"picture"`, "imageUploads")
	wantText(t, version1, true, `"text":"[image]"`)

	from.restrict(2)
	from.wantPhotos(1, 3)
	third := newExportSite(t)
	third.restore(from.export(from.Operator, ""), nil)
	wantPlaceholder(third)
}

func TestImportTreatsImagesAsUploads(t *testing.T) {
	t.Parallel()
	g := newGallery(t)
	comment := func(n uint64, images ...api.RecordImage) api.Record {
		return api.Record{Type: api.RecordComment, ID: domain.NewID(g.comment.ID.Slot(), g.comment.CreatedAt, n),
			Post: g.comment.PostID, Author: g.comment.Author.ID, Status: "approved", CreatedAt: g.comment.CreatedAt, Images: images}
	}
	// The padding takes the request past the size that records without images can have.
	tagged := append(testimage.PhonePhoto(testimage.Photo(4, 640, 480)), make([]byte, 7<<20)...)
	records := []api.Record{comment(1, api.RecordImage{Data: tagged}), comment(2, api.RecordImage{Data: []byte("<svg/>")}),
		comment(3, make([]api.RecordImage, domain.MaxImages+1)...)}
	results := must(g.store(g.ctx, records))
	if !results[0].Created || results[1].Error == "" || !strings.Contains(results[2].Error, "at most 4 images") {
		t.Fatalf("%+v", results)
	}
	id := must(g.bob.Comment(g.ctx, g.comment.PostID, records[0].ID)).Images.All()[0].ID
	if file := must(g.bob.DownloadImage(g.ctx, id, domain.ImageFull)); bytes.Contains(file, []byte(testimage.Location)) {
		t.Error("the imported image has kept its location")
	}
}

func TestOwnDataIncludesOnlyOwnImages(t *testing.T) {
	t.Parallel()
	g := newGallery(t)
	g.addHeldImage(4)
	body := must(g.bob.DownloadData(g.ctx))
	defer body.Close()
	var data struct {
		Comments []api.Comment
		Images   []api.RecordImage
	}
	must(0, json.Unmarshal(must(io.ReadAll(body)), &data))
	if len(data.Comments) != 1 || len(data.Images) != 3 {
		t.Fatalf("%d comments and %d images", len(data.Comments), len(data.Images))
	}
	for i, seed := range []uint64{3, 2, 4} {
		img := data.Images[i]
		upload := must(g.Node.Services().Images.ImageUpload(g.ctx, img.ID))
		if img.SHA256 != domain.DigestOf(smallPhoto(seed)) ||
			domain.DigestOf(img.Data) != upload.Files[domain.ImageFull].SHA256 {
			t.Errorf("image %d is not photo %d", i, seed)
		}
	}
}
