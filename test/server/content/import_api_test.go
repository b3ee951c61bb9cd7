package content_test

import (
	"errors"
	"net/http"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

func conflict(err error) bool {
	e, ok := errors.AsType[*client.Error](err)
	return ok && e.Status == http.StatusConflict
}

func TestOverlappingImportsAndUndo(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ctx, op, services := t.Context(), s.Operator, s.Node.Services()
	awaitUndo := func(id domain.ID) (im domain.Import) {
		for end, tick := time.Now().Add(2*time.Minute), time.Tick(20*time.Millisecond); time.Now().Before(end); <-tick {
			if im = must(op.ImportByID(ctx, id)); im.State == domain.ImportUndone {
				break
			}
		}
		return im
	}
	rows := []client.Row{{Type: "user", Key: "ann", Name: "Ann"},
		{Type: "post", Key: "first", Author: "ann", Title: "First", Status: "approved"}}
	first := must(op.StartImport(ctx, client.NewImport{Name: "first"}))
	ann := must(op.ImportInto(ctx, first.ID, rows))[0].ID
	if resumed := must(op.StartImport(ctx, client.NewImport{Name: "first"})); resumed.ID != first.ID {
		t.Errorf("the unfinished import was not resumed: %+v", resumed)
	}

	second := must(op.StartImport(ctx, client.NewImport{Name: "second"}))
	rows[1].Key = "second"
	must(op.ImportInto(ctx, second.ID, rows))
	if _, err := op.UndoImport(ctx, first.ID); !conflict(err) {
		t.Errorf("undo during another import: %v", err)
	}
	must(op.FinishImport(ctx, second.ID))
	must(op.UndoImport(ctx, first.ID))
	if _, err := op.ImportInto(ctx, first.ID, rows); !conflict(err) {
		t.Errorf("rows after the undo has started: %v", err)
	}
	if im := awaitUndo(first.ID); im.Removed != (domain.ImportCounts{Posts: 1}) {
		t.Errorf("the account has a post from the second import, and must stay: %+v", im)
	}

	// A request that was accepted before the undo started may write after it has finished.
	late := domain.ImportedID(domain.KindPost, 7, "late")
	must(services.Posts.CreatePost(ctx, domain.CreatePost{ID: late, Author: domain.Author{ID: ann, Name: "Ann"},
		Title: "Late", Import: true, ImportID: first.ID}))
	must(services.Imports.ChangeImport(ctx, domain.ChangeImport{ID: first.ID, Action: domain.ImportCount}))
	if awaitUndo(first.ID); !must(services.Posts.Post(ctx, late)).Deleted {
		t.Error("the late post was not deleted")
	}
}
