package integrations_test

import (
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestOverlappingImportsAndUndo(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	op := s.Operator
	services := s.Node.Services()
	rows := []client.Row{
		{Type: "user", Key: "ann", Name: "Ann"},
		{Type: "post", Key: "first", Author: "ann", Title: "First", Status: "approved"},
	}
	first := must(op.StartImport(s.Ctx, client.NewImport{Name: "first"}))
	ann := must(op.ImportInto(s.Ctx, first.ID, rows))[0].ID
	if resumed := must(op.StartImport(s.Ctx, client.NewImport{Name: "first"})); resumed.ID != first.ID {
		t.Errorf("the unfinished import was not resumed: %+v", resumed)
	}

	second := must(op.StartImport(s.Ctx, client.NewImport{Name: "second"}))
	rows[1].Key = "second"
	must(op.ImportInto(s.Ctx, second.ID, rows))
	assert.Equal(t, "undo during another import", testserver.StatusOf(op.UndoImport(s.Ctx, first.ID)), 409)

	must(op.FinishImport(s.Ctx, second.ID))
	must(op.UndoImport(s.Ctx, first.ID))
	assert.Equal(t, "rows after the undo has started", testserver.StatusOf(op.ImportInto(s.Ctx, first.ID, rows)), 409)
	if im := awaitUndo(s, first.ID); im.Removed != (domain.ImportCounts{Posts: 1}) {
		t.Errorf("the account has a post from the second import, and must stay: %+v", im)
	}

	// A request that was accepted before the undo started may write after it has finished.
	late := domain.ImportedID(domain.KindPost, 7, "late")
	must(services.Posts.CreatePost(s.Ctx, domain.CreatePost{
		ID:       late,
		Author:   domain.Author{ID: ann, Name: "Ann"},
		Title:    "Late",
		Import:   true,
		ImportID: first.ID,
	}))
	must(services.Imports.ChangeImport(s.Ctx, domain.ChangeImport{ID: first.ID, Action: domain.ImportCount}))
	awaitUndo(s, first.ID)
	if !must(services.Posts.Post(s.Ctx, late)).Deleted {
		t.Error("the late post was not deleted")
	}
}
