package integrations_test

import (
	"testing"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestExportKeepsBios(t *testing.T) {
	t.Parallel()
	from := testserver.Start(t)
	to := testserver.Start(t)
	ann := memberWithHandle(from, "Ann")
	must(ann.SetBio(from.Ctx, "I ride a steel bicycle."))
	assert.Contains(t, "the export", exportOf(from, ""), "steel")

	importExport(to, exportOf(from, ""))
	assert.Equal(t, "the bio", must(to.Operator.Profile(to.Ctx, "the-ann")).Bio, "I ride a steel bicycle.")
	from.Get(from.Operator.Token(), "/api/export?version=1").Want(200).Lacks("steel")
}
