package content_test

import (
	"encoding/binary"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

func TestHashListsMoveWithTheirSpace(t *testing.T) {
	t.Parallel()
	from, to := newExportSite(t), newExportSite(t)
	must(from.Operator.CreateSpace(from.ctx, "blog", "Blog"))
	hashes := make([]domain.ImageHash, 25_001) // two records
	for i := range hashes {
		hashes[i].Type = domain.HashType(i % 2)
		binary.BigEndian.PutUint32(hashes[i].Value[:], uint32(i+1))
	}
	blog := from.in("blog", from.Operator)
	must(blog.SaveHashList(from.ctx, "scams", "", client.HashListSettings{Description: "Fakes", Action: domain.HashListHold}))
	must(blog.ChangeHashes(from.ctx, "scams", client.HashChange{Hashes: hashes}))
	must(blog.SaveHashList(from.ctx, "empty", "", client.HashListSettings{}))
	must(blog.SaveHashList(from.ctx, "licensed", "", client.HashListSettings{Restricted: true}))
	must(from.Operator.SaveHashList(from.ctx, "everywhere", "", client.HashListSettings{}))

	export := from.export(from.Operator, "blog")
	if strings.Contains(export, "licensed") || strings.Contains(export, "everywhere") {
		t.Error("the export has a restricted or a server-wide list")
	}
	to.restore(export, nil)
	lists := must(to.in("blog", to.Operator).HashLists(to.ctx))
	if len(lists) != 2 || lists[1].Count != len(hashes) || lists[1].Action != domain.HashListHold ||
		lists[1].Description != "Fakes" || lists[1].Space != "blog" {
		t.Errorf("imported %+v", lists)
	}
	if n := to.restore(export, nil); n != 0 {
		t.Errorf("the second import created %d records", n)
	}
}
