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
	must(s.Client("", "").Post(s.ctx, post.ID))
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
	from.equal("the export has the bio", strings.Contains(from.export(from.Operator, ""), "steel"), true)

	to.restore(from.export(from.Operator, ""), nil)
	to.equal("the bio", must(to.Operator.Profile(to.ctx, "the-ann")).Bio, "I ride a steel bicycle.")
	wantText(t, from.page("/api/export?version=1"), false, "steel")
}
