package integrations_test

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
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testimage"
	"ticketing/test/testutil/testserver"
)

func uploadPhoto(s *testserver.Site, by *client.Client, seed uint64) client.AttachmentRef {
	return client.AttachmentRef{ID: must(by.UploadImage(s.Ctx, testimage.PhotoFile(seed))).ID, Alt: "A fern"}
}

func setPicture(s *testserver.Site, user domain.ID, seed uint64) {
	services := s.Node.Services()
	facts, files, err := services.ImageDecoder.ConvertImage(s.Ctx, testimage.PhotoFile(seed))
	upload := must(services.Images.SaveImage(s.Ctx,
		domain.SaveImage{Owner: user, Image: must(facts, err), Files: files, Use: domain.ImageUse{Profile: true}}))
	_, _, err = services.ProfileEdits.ChangePicture(s.Ctx, domain.ChangePicture{
		By:     domain.Principal{ID: user},
		User:   user,
		Action: domain.PictureSet,
		Upload: upload.Image.Upload,
	})
	must(0, err)
}

// gallery is a thread with photo 1, and Bob's comment without text, with photo 2 and a reply. His picture is photo 3.
type gallery struct {
	site    *testserver.Site
	bob     *client.Client
	comment client.Comment
}

func newGallery(s *testserver.Site) *gallery {
	g := &gallery{site: s}
	must(s.Operator.ChangeSite(s.Ctx, client.AnyVersion, client.SiteChange{ImageUploads: new(true)}))
	g.bob = s.Member("Bob").Client
	post := must(s.Operator.CreatePost(s.Ctx, "", "Gardens", "", client.WithImages(uploadPhoto(s, s.Operator, 1)))).ID
	assert.Equal(s.T, "the post's status", must(s.Operator.Post(s.Ctx, post)).Status, domain.Approved)

	g.comment = wantDecided(s, g.bob, must(g.bob.CreateComment(s.Ctx, "", post, domain.ID{}, "", client.WithImages(uploadPhoto(s, g.bob, 2)))))
	ticket := s.WantOpenTickets(s.Operator, 1)[0]
	must(s.Operator.Decide(s.Ctx, ticket.ID, "*", domain.OutcomeApprove, ""))
	g.comment = s.WantCommentStatus(g.bob, g.comment, domain.Approved)

	s.Reply(s.Operator, post, g.comment.ID, "What a fine fern.")
	setPicture(s, g.comment.Author.ID, 3)
	return g
}

// addHeldImage edits the comment, which a newcomer's image holds for review, and checks that the read model has that.
func (g *gallery) addHeldImage(seed uint64) {
	s := g.site
	kept := client.AttachmentRef{ID: g.comment.Images.All()[0].ID, Alt: "A fern"}
	added := uploadPhoto(s, g.bob, seed)
	edited := must(g.bob.SetCommentImages(s.Ctx, g.comment.PostID, g.comment.ID, g.comment.ETag, kept, added))
	g.comment = wantDecided(s, g.bob, edited)

	held := must(g.bob.MyComments(s.Ctx, domain.Held, client.Page{})).Items
	assert.Equal(s.T, "the edit is listed", slices.ContainsFunc(held, func(c client.Comment) bool {
		return c.ID == g.comment.ID && c.Version >= g.comment.Version
	}), true)
}

// photosIn returns the uploads of an export by the seed of their photo, and checks that each has its file once.
func photosIn(t testing.TB, export string) map[uint64]domain.ID {
	t.Helper()
	seeds := map[domain.Digest]uint64{}
	found := map[uint64]domain.ID{}
	for seed := range uint64(6) {
		seeds[domain.DigestOf(testimage.PhotoFile(seed))] = seed
	}

	must(0, restore.Read(strings.NewReader(export), func(l *restore.Line) error {
		for _, img := range l.ImageRefs() {
			if seed := seeds[img.SHA256]; img.Data != nil {
				size, _, err := image.DecodeConfig(bytes.NewReader(img.Data))
				if size.Width != 640 || !found[seed].IsZero() {
					t.Errorf("photo %d: %+v, %v, earlier as %v", seed, size, err, found[seed])
				}
				found[seed] = img.ID
			}
		}
		return nil
	}))
	return found
}

func wantPhotos(s *testserver.Site, seeds ...uint64) map[uint64]domain.ID {
	s.T.Helper()
	found := photosIn(s.T, exportOf(s, ""))
	for _, seed := range seeds {
		if found[seed].IsZero() || len(found) != len(seeds) {
			s.T.Fatalf("the export has the photos %v, want %v", found, seeds)
		}
	}
	return found
}

func restrictPhoto(s *testserver.Site, seed uint64) {
	lists := s.Node.Services().HashLists
	must(lists.SaveHashList(s.Ctx, domain.SaveHashList{
		By:               jobs.Operator,
		Name:             "sealed",
		HashListSettings: domain.HashListSettings{Restricted: true},
	}))
	hashes := (&domain.Image{SHA256: domain.DigestOf(testimage.PhotoFile(seed))}).Hashes()
	must(lists.ChangeHashes(s.Ctx, domain.ChangeHashes{
		By:      jobs.Operator,
		Name:    "sealed",
		Mode:    domain.AddHashes,
		Hashes:  hashes,
		IfMatch: domain.AnyMatch,
	}))
}

func TestImagesMoveAndAreStoredOnce(t *testing.T) {
	t.Parallel()
	from := testserver.Start(t)
	to := testserver.Start(t)
	g := newGallery(from)

	first := exportOf(from, "")
	importExport(to, first)
	before := wantPhotos(to, 1, 2, 3)
	here := must(to.Operator.Comment(to.Ctx, g.comment.PostID, g.comment.ID))
	if here.Text != "" || len(here.Images.All()) != 1 || here.Images.All()[0].Alt != "A fern" {
		t.Errorf("%+v", here)
	}

	must(to.Client("", "").DownloadImage(to.Ctx, before[2], domain.ImageThumbnail))

	g.addHeldImage(4)
	setPicture(from, g.comment.Author.ID, 5)
	second := exportOf(from, "")

	for _, export := range []string{first, second, second} {
		importExport(to, export)
	}
	if after := wantPhotos(to, 1, 2, 4, 5); after[1] != before[1] || after[2] != before[2] {
		t.Errorf("images were stored again: %v, then %v", before, after)
	}

	stored := must(to.Node.Services().Comments.Comment(to.Ctx, here.ID))
	if len(stored.Images.All()) != 2 || len(stored.ShownImages.All()) != 1 || !stored.ShownImages.Has(before[2]) {
		t.Errorf("the held edit has %+v, and the published revision %+v", stored.Images, stored.ShownImages)
	}
	if _, err := to.Node.Services().Images.ImageUpload(to.Ctx, before[3]); domain.KindOf(err) != domain.NotFound {
		t.Errorf("the replaced picture: %v", err)
	}
}

func TestImagesOfADeletedAccountMove(t *testing.T) {
	t.Parallel()
	from := testserver.Start(t)
	to := testserver.Start(t)
	g := newGallery(from)
	must(0, from.Operator.DeletePerson(from.Ctx, g.comment.Author.ID, client.PersonDeletion{}))

	importExport(to, exportOf(from, ""))
	must(to.Client("", "").DownloadImage(to.Ctx, wantPhotos(to, 1, 2)[2], domain.ImageThumbnail))
}

func TestLostImagesKeepRepliesInPlace(t *testing.T) {
	t.Parallel()
	from := testserver.Start(t)
	to := testserver.Start(t)
	g := newGallery(from)

	wantPlaceholder := func(s *testserver.Site) {
		t.Helper()
		c := must(s.Operator.Comment(s.Ctx, g.comment.PostID, g.comment.ID))
		assert.Equal(t, "the text", c.Text, "[image]")
		assert.Equal(t, "the images", c.Images, nil)
	}

	restrictPhoto(to, 2)
	importExport(to, exportOf(from, ""))
	wantPhotos(to, 1, 3)
	wantPlaceholder(to)

	body := must(from.Operator.ExportContent(from.Ctx, client.ExportOptions{Version: 1}))
	defer body.Close()
	version1 := string(must(io.ReadAll(body)))
	assert.Lacks(t, "version 1", version1, `"images"`, `"picture"`, "imageUploads")
	assert.Contains(t, "version 1", version1, `"text":"[image]"`)

	restrictPhoto(from, 2)
	wantPhotos(from, 1, 3)

	third := testserver.Start(t)
	importExport(third, exportOf(from, ""))
	wantPlaceholder(third)
}

func TestImportTreatsImagesAsUploads(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	g := newGallery(s)

	comment := func(n uint64, images ...api.RecordImage) api.Record {
		return api.Record{
			Type:      api.RecordComment,
			ID:        domain.NewID(g.comment.ID.Slot(), g.comment.CreatedAt, n),
			Post:      g.comment.PostID,
			Author:    g.comment.Author.ID,
			Status:    "approved",
			CreatedAt: g.comment.CreatedAt,
			Images:    images,
		}
	}

	// The padding takes the request past the size that records without images can have.
	tagged := append(testimage.PhonePhoto(testimage.Photo(4, 640, 480)), make([]byte, 7<<20)...)
	records := []api.Record{
		comment(1, api.RecordImage{Data: tagged}),
		comment(2, api.RecordImage{Data: []byte("<svg/>")}),
		comment(3, make([]api.RecordImage, domain.MaxImages+1)...),
	}
	results := must(s.Operator.ImportRecords(s.Ctx, domain.ID{}, records))
	if !results[0].Created || results[1].Error == "" || !strings.Contains(results[2].Error, "at most 4 images") {
		t.Fatalf("%+v", results)
	}

	id := must(g.bob.Comment(s.Ctx, g.comment.PostID, records[0].ID)).Images.All()[0].ID
	file := must(g.bob.DownloadImage(s.Ctx, id, domain.ImageFull))
	assert.Lacks(t, "the imported image", string(file), testimage.Location)
}

func TestOwnDataIncludesOnlyOwnImages(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	g := newGallery(s)

	g.addHeldImage(4)
	body := must(g.bob.DownloadData(s.Ctx))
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
		upload := must(s.Node.Services().Images.ImageUpload(s.Ctx, img.ID))
		if img.SHA256 != domain.DigestOf(testimage.PhotoFile(seed)) ||
			domain.DigestOf(img.Data) != upload.Files[domain.ImageFull].SHA256 {
			t.Errorf("image %d is not photo %d", i, seed)
		}
	}
}
