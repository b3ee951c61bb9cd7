package rules_test

import (
	"bytes"
	"fmt"
	"image"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/fakemodel"
	"ticketing/test/testutil/testimage"
	"ticketing/test/testutil/testserver"
)

// forbidWideImages is a script for the fake model.
func forbidWideImages(r fakemodel.Request) fakemodel.Reply {
	reply := fakemodel.Reply{AppliedTo: []string{"text", "image"}}
	for _, url := range r.Images {
		size, _, err := image.DecodeConfig(bytes.NewReader(fileOf(url)))
		reply.Violation = err != nil || size.Width > size.Height
	}
	return reply
}

func phonePhoto(seed uint64, width, height int) client.JudgedImage {
	return client.JudgedImage{Data: testimage.PhonePhoto(testimage.Photo(seed, width, height))}
}

func TestStoryModelReceivesImagesOnlyAfterOptingIn(t *testing.T) {
	t.Parallel()
	for _, format := range []string{domain.ModelFormatChat, domain.ModelFormatModerations} {
		t.Run(format, func(t *testing.T) {
			t.Parallel()
			s := testserver.Start(t)
			model := connectModel(s, format)
			model.fake.Script(forbidWideImages)
			d := model.send("My garden", phonePhoto(1, 640, 480))
			assert.Equal(t, "without the opt-in: status", d.Status, domain.Approved)
			assert.Equal(t, "without the opt-in: unchecked images", d.Model.UncheckedImages, 1)
			assert.Equal(t, "without the opt-in: received", len(model.received()), 0)

			model.change(client.ModelChange{SendImages: new(true), WithImages: new(true), SamplePercent: new(0)})
			d = model.send("", phonePhoto(2, 480, 640))
			assert.Equal(t, "a tall image: status", d.Status, domain.Approved)
			assert.Equal(t, "a tall image: trigger", d.Model.Trigger, "image")
			assert.Equal(t, "a tall image: checked images", d.Model.CheckedImages, 1)

			d = model.send("My house", phonePhoto(3, 480, 640), phonePhoto(4, 640, 480))
			assert.Equal(t, "a wide image after a tall one: status", d.Status, domain.Held)
			assert.Equal(t, "a wide image after a tall one: verdict", d.Model.Verdict, "violation")
			assert.Equal(t, "files", len(model.received()), 3)
			for _, file := range model.received() {
				assert.Equal(t, "GPS data", bytes.Contains(file, []byte(testimage.Location)), false)
			}

			model.fake.Stop()
			s.WantSameReplay(d.ID)
		})
	}
}

func TestModelReleasesOnlyWhatItHasChecked(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	model := connectModel(s, domain.ModelFormatModerations)
	model.change(client.ModelChange{
		SendImages: new(true),
		ScoreBands: &[]domain.ScoreBand{{Plugin: "toxicity", Min: 1, Max: 100}},
	})

	for i, tc := range []struct {
		appliedTo []string
		status    domain.Status
		unchecked int
	}{
		{[]string{"text", "image"}, domain.Approved, 0},
		{[]string{"text"}, domain.Held, 1},
		{nil, domain.Held, 1},
	} {
		model.fake.Script(func(fakemodel.Request) fakemodel.Reply { return fakemodel.Reply{AppliedTo: tc.appliedTo} })
		d := model.send(uncertain, phonePhoto(uint64(i), 480, 640))
		assert.Equal(t, fmt.Sprint("applied to ", tc.appliedTo), d.Status, tc.status)
		assert.Equal(t, fmt.Sprint("unchecked if applied to ", tc.appliedTo),
			int(d.Model.UncheckedImages), tc.unchecked)
	}

	model.fake.Script(forbidWideImages)
	ann := s.In("game", s.MemberOf("Ann", "member", "game"))
	upload := must(ann.UploadImage(s.Ctx, phonePhoto(9, 480, 640).Data))
	must(ann.CreatePost(s.Ctx, "", "Hello", uncertain, client.WithImages(client.AttachmentRef{ID: upload.ID})))
	d := model.awaitAnswer()
	assert.Equal(t, "a newcomer's image: status", d.Status, domain.Held)
	assert.Equal(t, "a newcomer's image: verdict", d.Model.Verdict, "clean")
	assert.Equal(t, "a newcomer's image: reason", d.Reason, domain.ImageHeldReason)
}

func TestModelNeverReceivesARestrictedImage(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	model := connectModel(s, domain.ModelFormatChat)
	model.change(client.ModelChange{SendImages: new(true), SamplePercent: new(0), UnsupportedLanguage: new(false)})

	item := client.JudgedText{
		ID:     "a",
		Author: client.Writer{ID: "ada"},
		Text:   "Here is my garden",
		Keep:   true,
		Images: []client.JudgedImage{phonePhoto(1, 480, 640), phonePhoto(2, 480, 640)},
	}
	v := must(s.Operator.Judge(s.Ctx, "game", item))
	must(model.game.SaveHashList(s.Ctx, "sealed", "", client.HashListSettings{Restricted: true}))
	must(model.game.ChangeHashes(s.Ctx, "sealed", client.HashChange{File: []byte("pdq " + v.Images[0].PDQ)}))

	report := client.ExternalReport{ID: "a", Reason: "Look at this"}
	report.Author.ID = "ada"
	report.Reporter.ID = "bob"
	must(s.Operator.ReportExternal(s.Ctx, "game", report))
	a := model.awaitAnswer().Model
	assert.Equal(t, "the answer: trigger", a.Trigger, "report")
	assert.Equal(t, "the answer: checked images", a.CheckedImages, 1)
	assert.Equal(t, "the answer: unchecked images", a.UncheckedImages, 1)
	assert.Equal(t, "the answer: received", len(model.received()), 1)
}
