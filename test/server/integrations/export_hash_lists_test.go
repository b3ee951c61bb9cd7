package integrations_test

import (
	"encoding/binary"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestHashListsMoveWithTheirSpace(t *testing.T) {
	t.Parallel()
	from := testserver.Start(t)
	to := testserver.Start(t)
	must(from.Operator.CreateSpace(from.Ctx, "blog", "Blog"))
	hashes := make([]domain.ImageHash, 25_001) // two records
	for i := range hashes {
		hashes[i].Type = domain.HashType(i % 2)
		binary.BigEndian.PutUint32(hashes[i].Value[:], uint32(i+1))
	}

	blog := from.In("blog", from.Operator)
	must(blog.SaveHashList(from.Ctx, "scams", "",
		client.HashListSettings{Description: "Fakes", Action: domain.HashListHold}))
	must(blog.ChangeHashes(from.Ctx, "scams", client.HashChange{Hashes: hashes}))
	must(blog.SaveHashList(from.Ctx, "empty", "", client.HashListSettings{}))
	must(blog.SaveHashList(from.Ctx, "licensed", "", client.HashListSettings{Restricted: true}))
	must(from.Operator.SaveHashList(from.Ctx, "everywhere", "", client.HashListSettings{}))

	export := exportOf(from, "blog")
	assert.Lacks(t, "the export", export, "licensed", "everywhere")

	importExport(to, export)
	lists := must(to.In("blog", to.Operator).HashLists(to.Ctx))
	if len(lists) != 2 || lists[1].Count != len(hashes) || lists[1].Action != domain.HashListHold ||
		lists[1].Description != "Fakes" || lists[1].Space != "blog" {
		t.Errorf("imported %+v", lists)
	}
	assert.Equal(t, "records created by the second import", importExport(to, export), 0)
}
