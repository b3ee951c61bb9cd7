package moderation_test

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"image"
	"slices"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/fakemodel"
	"ticketing/test/testutil/poll"
	"ticketing/test/testutil/testimage"
)

// modelSite has the space game, which stores images and sends all content to a fake model.
type modelSite struct {
	*site
	game  *client.Client // of the operator
	fake  *fakemodel.Server
	items int // that the model has answered about
}

func newModelSite(t *testing.T, format string) *modelSite {
	s := &modelSite{site: startSite(t), fake: fakemodel.Start(t)}
	s.game = s.Client(s.Operator.Token(), "game")
	must(s.Operator.CreateSpace(t.Context(), "game", "Game"))
	must(s.Operator.ChangeSpace(t.Context(), "game", domain.SpaceChange{ImageUploads: new(true)}))
	model := client.ModelChange{Name: "vision", Enabled: new(true), Format: &format, URL: &s.fake.URL,
		Spaces: &[]string{"game"}, SamplePercent: new(100), TimeoutSeconds: new(domain.MaxModelTimeout),
		MaxWaitSeconds: new(domain.MaxModelWait)}
	if format == domain.ModelFormatChat {
		model.Model, model.Policy = new("eyes"), new("No wide pictures.")
	}
	must(s.Operator.CreateModel(t.Context(), model))
	return s
}

func (s *modelSite) change(to client.ModelChange) {
	to.Name = "vision"
	must(s.Operator.ChangeModel(s.t.Context(), to))
}

// send stores an item, and returns the decision that has the model's answer.
func (s *modelSite) send(text string, images ...client.JudgedImage) domain.Decision {
	id := fmt.Sprint(s.items)
	must(s.Operator.Judge(s.t.Context(), "game", client.JudgedText{ID: id, Author: client.Writer{ID: id}, Text: text,
		Keep: true, Images: images}))
	return s.answered()
}

// answered waits for the decision about a new item that has the model's answer.
func (s *modelSite) answered() (d domain.Decision) {
	s.items++
	poll.Until(s.t, "the model has answered", func() bool {
		all := must(s.game.DecisionLog(s.t.Context(), domain.DecisionFilter{Space: "game"}, client.Page{})).Items
		if all = slices.DeleteFunc(all, func(d domain.Decision) bool { return d.Model == nil }); len(all) < s.items {
			return false
		}
		d = all[0]
		return true
	})
	return d
}

// received returns the files that the model has received so far.
func (s *modelSite) received() (files [][]byte) {
	for _, r := range s.fake.Requests() {
		for _, url := range r.Images {
			files = append(files, fileOf(url))
		}
	}
	return files
}

func fileOf(url string) []byte {
	return must(base64.StdEncoding.DecodeString(strings.TrimPrefix(url, "data:image/jpeg;base64,")))
}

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
			s := newModelSite(t, format)
			s.fake.Script(forbidWideImages)
			d := s.send("My garden", phonePhoto(1, 640, 480))
			s.equal("without the opt-in", []any{d.Status, d.Model.UncheckedImages, len(s.received())}, "[approved 1 0]")

			s.change(client.ModelChange{SendImages: new(true), WithImages: new(true), SamplePercent: new(0)})
			d = s.send("", phonePhoto(2, 480, 640))
			s.equal("a tall image", []any{d.Status, d.Model.Trigger, d.Model.CheckedImages}, "[approved image 1]")
			d = s.send("My house", phonePhoto(3, 480, 640), phonePhoto(4, 640, 480))
			s.equal("a wide image after a tall one", []any{d.Status, d.Model.Verdict}, "[held violation]")
			s.equal("files", len(s.received()), 3)
			for _, file := range s.received() {
				s.equal("GPS data", bytes.Contains(file, []byte(testimage.Location)), false)
			}
			s.fake.Stop()
			s.equal("the replay", must(s.Operator.Replay(t.Context(), d.ID)).Same, true)
		})
	}
}

// uncertain is a text that only its toxicity score holds.
const uncertain = "You are a stupid idiot"

func TestModelReleasesOnlyWhatItHasChecked(t *testing.T) {
	t.Parallel()
	s := newModelSite(t, domain.ModelFormatModerations)
	s.change(client.ModelChange{SendImages: new(true),
		ScoreBands: &[]domain.ScoreBand{{Plugin: "toxicity", Min: 1, Max: 100}}})
	for i, tc := range []struct {
		appliedTo []string
		want      string
	}{{[]string{"text", "image"}, "[approved 0]"}, {[]string{"text"}, "[held 1]"}, {nil, "[held 1]"}} {
		s.fake.Script(func(fakemodel.Request) fakemodel.Reply { return fakemodel.Reply{AppliedTo: tc.appliedTo} })
		d := s.send(uncertain, phonePhoto(uint64(i), 480, 640))
		s.equal(fmt.Sprint("applied to ", tc.appliedTo), []any{d.Status, d.Model.UncheckedImages}, tc.want)
	}

	s.fake.Script(forbidWideImages)
	ann := s.Member(t, "Ann", "game")
	must(s.Operator.SetSpaceMember(t.Context(), "game", client.NewSpaceMember{Email: ann.Email, Role: "member"}))
	upload := must(ann.UploadImage(t.Context(), phonePhoto(9, 480, 640).Data))
	must(ann.CreatePostWithImages(t.Context(), "", "Hello", uncertain, client.AttachmentRef{ID: upload.ID}))
	d := s.answered()
	s.equal("a newcomer's image", []any{d.Status, d.Model.Verdict, d.Reason},
		[]any{"held", "clean", domain.ImageHeldReason})
}

func TestModelNeverReceivesARestrictedImage(t *testing.T) {
	t.Parallel()
	s := newModelSite(t, domain.ModelFormatChat)
	s.change(client.ModelChange{SendImages: new(true), SamplePercent: new(0), UnsupportedLanguage: new(false)})
	item := client.JudgedText{ID: "a", Author: client.Writer{ID: "ada"}, Text: "Here is my garden", Keep: true,
		Images: []client.JudgedImage{phonePhoto(1, 480, 640), phonePhoto(2, 480, 640)}}
	v := must(s.Operator.Judge(t.Context(), "game", item))
	must(s.game.SaveHashList(t.Context(), "sealed", "", client.HashListSettings{Restricted: true}))
	must(s.game.ChangeHashes(t.Context(), "sealed", client.HashChange{File: []byte("pdq " + v.Images[0].PDQ)}))

	report := client.ExternalReport{ID: "a", Reason: "Look at this"}
	report.Author.ID, report.Reporter.ID = "ada", "bob"
	must(s.Operator.ReportExternal(t.Context(), "game", report))
	a := s.answered().Model
	s.equal("the answer", []any{a.Trigger, a.CheckedImages, a.UncheckedImages, len(s.received())}, "[report 1 1 1]")
}
