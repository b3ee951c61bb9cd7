package node

import (
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/node/jobs"
)

func (s *imageSite) createSpace(space domain.Space) {
	s.t.Helper()
	space.Name = space.Slug
	s.must(second(s.Services().Spaces.CreateSpace(s.t.Context(), domain.CreateSpace{Meta: s.meta(), By: jobs.Operator, Space: space})))
}

// storeItem stores a revision of external content with a new upload.
func (s *imageSite) storeItem(text domain.OutsideText, rev uint32) domain.ImageUpload {
	s.t.Helper()
	c := newImage(text.Author().ID)
	c.Space, c.Use = text.Space, domain.ImageUse{Kind: domain.KindText, Subject: text.ItemID()}
	upload, err := s.images.SaveImage(s.t.Context(), c)
	s.must(err)
	facts := []domain.Image{upload.Image}
	text.Text, text.Images = "Look at this.", domain.NewImages(facts)
	s.must(second(s.moderation.Judge(s.t.Context(), s.meta(),
		[]domain.JudgeText{{Text: text, Rev: rev, Keep: true, Signals: &domain.Signals{Images: facts}}})))
	return upload
}

func TestExternalErasureIsCompleteOnlyWithoutImages(t *testing.T) {
	t.Parallel()
	s := newImageSite(t, vfs.NewMem())
	s.createSpace(domain.Space{Slug: "game"})
	item := domain.OutsideText{Space: "game", Key: "1", Writer: "kim"}
	s.storeItem(item, 1)
	s.storeItem(item, 2)
	sameAuthor := s.storeItem(domain.OutsideText{Space: "game", Key: "2", Writer: "kim"}, 1)
	sameKey := s.storeItem(domain.OutsideText{Space: "game", Key: "1", Writer: "lee"}, 1)
	erase := func(ids domain.OutsideText, left ...domain.ImageUpload) {
		t.Helper()
		eventually(t, "the erasure is complete", func() bool {
			done, err := s.Services().External.EraseExternal(t.Context(), s.meta(), ids)
			s.must(err)
			return done
		})
		if files := localImageFiles(s.Node); files != len(left)*domain.ImageSizes {
			t.Fatalf("the erasure is complete, but %d files are left", files)
		}
		wantImages(t, s.Node, left...)
	}
	erase(item, sameAuthor, sameKey)
	erase(domain.OutsideText{Space: "game", Writer: "kim"}, sameKey)
}

func TestRetentionDeletesImagesOfExpiredRevisions(t *testing.T) {
	t.Parallel()
	s := newImageSite(t, vfs.NewMem())
	s.createSpace(domain.Space{Slug: "game", RetentionDays: 3})
	s.must(s.spaces.Distribute(t.Context()))
	item := domain.OutsideText{Space: "game", Key: "1", Writer: "kim"}
	first := s.storeItem(item, 1)
	s.clock.by.Add(int64(48 * time.Hour))
	edited := s.storeItem(item, 2)
	s.wantOnly(first, edited)
	s.clock.by.Add(int64(48 * time.Hour))
	s.must(s.moderation.Expire(t.Context(), s.opts.Now()))
	s.wantOnly(edited)
}

func TestDeletedSpaceTakesOnlyItsOwnImages(t *testing.T) {
	t.Parallel()
	s := newImageSite(t, vfs.NewMem())
	s.createSpace(domain.Space{Slug: "old", Public: true})
	s.createSpace(domain.Space{Slug: "new", Public: true})
	s.postImage(0, "old")
	s.storeItem(domain.OutsideText{Space: "old", Key: "1", Writer: "kim"}, 1)
	moved, elsewhere, picture := s.postImage(0, "old"), s.postImage(0, ""), s.setPicture(0)
	waitIdle(t, s.Node)
	services := s.Services()
	s.must(second(services.Posts.MovePost(t.Context(),
		domain.MovePost{Meta: s.meta(), By: jobs.Operator, ID: moved.Use.Subject, From: "old", To: "new"})))
	s.must(services.Spaces.MarkExported(t.Context(), "old", s.meta().At))
	deletion := domain.DeleteSpace{Meta: s.meta(), By: jobs.Operator, Slug: "old"}
	deletion.At = deletion.At.Add(-jobs.DeletionGrace)
	s.must(services.Spaces.DeleteSpace(t.Context(), deletion))
	eventually(t, "the space is erased", func() bool {
		_, err := services.Spaces.CreateSpace(t.Context(),
			domain.CreateSpace{Meta: s.meta(), By: jobs.Operator, Space: domain.Space{Slug: "old", Name: "Again"}})
		return err == nil
	})
	s.wantOnly(moved, elsewhere, picture)
}
