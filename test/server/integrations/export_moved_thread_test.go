package integrations_test

import (
	"strings"
	"testing"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// A copy in the old space would also publish a thread that was moved to a private space.
func TestImportFindsAMovedThread(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann := s.Member("Ann")
	post := must(ann.CreatePost(s.Ctx, "", "Touring", "Which bicycle?"))
	must(s.Client("", "").Post(s.Ctx, post.ID))
	s.Comment(ann, post.ID, "A steel one")
	file := exportOf(s, "")
	must(s.Operator.CreateSpace(s.Ctx, "staff", "Staff"))
	must(s.Operator.MovePost(s.Ctx, post.ID, "staff"))

	assert.Equal(t, "records created by the import", importExport(s, file), 0)
	if n := strings.Count(exportOf(s, ""), "Which bicycle?"); n != 1 {
		t.Errorf("the server has the thread %d times", n)
	}
	if created := importCopy(s, exportOf(s, "staff"), "copy"); created < 2 {
		t.Errorf("copying the new space created %d records", created)
	}
}
