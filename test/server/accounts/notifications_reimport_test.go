package accounts_test

import (
	"testing"
	"time"

	"ticketing/api"
	"ticketing/domain"
)

// The server that exported a reply has emailed about it, however recently it was published there.
func TestImportedChangesSendNoEmail(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	reply := api.Record{Type: api.RecordComment, ID: domain.NewID(f.post.Slot(), f.now(), 1), Post: f.post,
		Author: f.bob.id, Text: "A folding one.", CreatedAt: f.now()}
	for i, status := range []domain.Status{domain.Held, domain.Approved} {
		reply.Status = status.String()
		reply.Origin = &api.RecordOrigin{Version: api.ExportVersion,
			ExportedAt: f.now().Add(time.Duration(i) * time.Second)}
		must(f.Operator.ImportRecords(f.ctx, domain.ID{}, []api.Record{reply}))
		f.wantStatus(f.post, reply.ID, status)
	}
	f.expect()
}
