package node

import (
	"fmt"
	"slices"
	"testing"

	"ticketing/domain"
)

// The upload reaches one node, and the control leader stops right after the undo has started.
func TestImportUndoSurvivesTheControlLeader(t *testing.T) {
	t.Parallel()
	nodes := three(t)
	n := nodes[0]
	file := []byte("title,author,text\n")
	for i := range 120 {
		file = fmt.Appendf(file, "Page %d,Reader %d,Comment %d\n", i%20, i%9, i)
	}
	im, err := n.control.StartImport(t.Context(), domain.Meta{}, domain.Import{ID: domain.ID{0, 0, 1}, Name: "a"}, file)
	if err != nil {
		t.Fatal(err)
	}
	change := func(cmd domain.ChangeImport) {
		cmd.ID, cmd.Lease = im.ID, im.Lease
		if _, err := n.control.ChangeImport(t.Context(), cmd); err != nil {
			t.Fatal(err)
		}
	}
	await := func(state domain.ImportState, users int, posts, comments uint64) {
		eventually(t, "the import is "+string(state), func() bool {
			if now, err := n.control.Import(t.Context(), im.ID); err == nil {
				im = now
			}
			totals, err := n.readModel.Totals(t.Context())
			return err == nil && im.State == state && im.Created.Users == users &&
				totals.Posts["approved"] == posts && totals.Comments["approved"] == comments
		})
	}
	change(domain.ChangeImport{Action: domain.ImportConfigure, Format: "csv", Options: []byte("{}")})
	await(domain.ImportReady, 0, 0, 0)
	change(domain.ChangeImport{Action: domain.ImportConfirm})
	await(domain.ImportDone, 10, 20, 120)

	change(domain.ChangeImport{Action: domain.ImportUndo})
	eventually(t, "the undo has deleted something", func() bool {
		now, err := n.control.Import(t.Context(), im.ID)
		return err == nil && now.Removed.Comments > 0
	})
	leader := max(slices.IndexFunc(nodes, (*Node).leadsControl), 0)
	closeNode(t, nodes[leader])
	n = nodes[(leader+1)%len(nodes)]
	await(domain.ImportUndone, 10, 0, 0)
	if plan, err := n.background.ImportUndoer().PlanUndo(t.Context(), im.ID); err != nil || plan != (domain.ImportUndoPlan{}) {
		t.Errorf("left after the undo: %+v, %v", plan, err)
	}
}
