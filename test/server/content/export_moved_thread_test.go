package content_test

import (
	"strings"
	"testing"

	"ticketing/domain"
)

// A copy in the old space would also publish a thread that was moved to a private space.
func TestImportFindsAMovedThread(t *testing.T) {
	t.Parallel()
	s := newExportSite(t)
	ann := s.signUp("Ann")
	post := must(ann.CreatePost(s.ctx, "", "Touring", "Which bicycle?"))
	s.until("the post is published", func() bool { _, err := s.Client("", "").Post(s.ctx, post.ID); return err == nil })
	s.decided(ann, must(ann.CreateComment(s.ctx, "", post.ID, domain.ID{}, "A steel one")))
	file := s.export(s.Operator, "")
	must(s.Operator.CreateSpace(s.ctx, "staff", "Staff"))
	must(s.Operator.MovePost(s.ctx, post.ID, "staff"))

	if created := s.restore(file, nil); created != 0 {
		t.Errorf("the import created %d records", created)
	}
	if n := strings.Count(s.export(s.Operator, ""), "Which bicycle?"); n != 1 {
		t.Errorf("the server has the thread %d times", n)
	}
	if created := s.restore(s.export(s.Operator, "staff"), new("copy")); created < 2 {
		t.Errorf("copying the new space created %d records", created)
	}
}

func TestExportKeepsBios(t *testing.T) {
	t.Parallel()
	from, to := newExportSite(t), newExportSite(t)
	ann := from.signUp("Ann")
	must(ann.SetBio(from.ctx, "I ride a steel bicycle."))
	from.until("the export has the bio", func() bool { return strings.Contains(from.export(from.Operator, ""), "steel") })

	to.restore(from.export(from.Operator, ""), nil)
	to.until("the profile has the bio", func() bool {
		profile, _ := to.Operator.Profile(to.ctx, "the-ann")
		return profile.Bio == "I ride a steel bicycle."
	})
	wantText(t, from.page("/api/export?version=1"), false, "steel")
}
