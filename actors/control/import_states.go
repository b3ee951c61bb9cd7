package control

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

var errImportChanged = domain.Errorf(domain.Conflict, "The import has changed in the meantime. Check its state.")

func changeImport(tx *shard.Tx, c *domain.ChangeImport) (domain.Import, error) {
	im, err := findImport(&tx.View, &importQuery{ID: c.ID})
	if err != nil {
		return im, err
	}

	switch c.Action {
	case domain.ImportCount:
		countImport(&im, c)
	case domain.ImportFinish:
		if im.State == domain.ImportRunning && im.Size == 0 {
			im.State = domain.ImportDone
		}
	case domain.ImportConfigure, domain.ImportConfirm, domain.ImportDiscard:
		err = changeDraft(tx, &im, c)
	case domain.ImportUndo:
		err = startUndo(tx, &im)
	default:
		err = changeImportJob(&im, c)
	}

	empty := im.Created == domain.ImportCounts{} && im.Updated == 0
	switch {
	case err != nil:
		return domain.Import{}, err
	case c.Action == domain.ImportDiscard, c.Action == domain.ImportFinish && im.Size == 0 && empty:
		deleteImport(tx, &im)
	default:
		saveImport(tx, &im)
	}

	im.Report = nil // replies are kept for deduplication, and the report quotes the file
	return im, nil
}

func countImport(im *domain.Import, c *domain.ChangeImport) {
	im.Created.Add(c.Counts)
	im.Updated += c.Updated
	if im.State == domain.ImportUndoing || im.State == domain.ImportUndone { // the undo may have missed these rows
		startJob(im, domain.ImportUndoing)
	}
}

func startJob(im *domain.Import, state domain.ImportState) {
	im.State = state
	im.Progress = 0
	im.Report = nil
	im.Error = ""
	im.Lease++
}

func changeDraft(tx *shard.Tx, im *domain.Import, c *domain.ChangeImport) error {
	switch {
	case !im.State.Draft():
		return errImportChanged
	case c.Action == domain.ImportConfigure:
		im.Format = c.Format
		im.Space = c.Space
		im.Source = c.Source
		im.Options = c.Options
		startJob(im, domain.ImportPreviewing)
	case c.Action == domain.ImportConfirm:
		if im.State != domain.ImportReady || im.Lease != c.Lease || im.Error != "" {
			return errImportChanged
		}
		startJob(im, domain.ImportRunning)
		return checkNoUndo(&tx.View)
	}
	return nil
}

// checkNoUndo refuses to start an import during an undo, which may delete accounts that the import would reuse.
func checkNoUndo(v *shard.View) error {
	for _, other := range pendingImports(v) {
		if other.State == domain.ImportUndoing {
			return domain.Errorf(domain.Conflict, "The import of %q is being undone. Wait until that has finished.",
				other.Name)
		}
	}
	return nil
}

// startUndo also accepts an import that was undone before, because posts that were kept then may be empty now.
func startUndo(tx *shard.Tx, im *domain.Import) error {
	switch {
	case im.State == domain.ImportUndoing:
		return nil
	case im.State.Draft():
		return domain.Errorf(domain.Conflict, "This file has not been imported, so there is nothing to undo.")
	}
	for _, other := range allImports(&tx.View) {
		if other.ID != im.ID && other.StateAt(tx.At()) == domain.ImportRunning {
			return domain.Errorf(domain.Conflict, "The import of %q is still running. Wait until it has finished.",
				other.Name)
		}
	}
	startJob(im, domain.ImportUndoing)
	return nil
}

func changeImportJob(im *domain.Import, c *domain.ChangeImport) error {
	switch {
	case !im.HasJob(), c.Action != domain.ImportClaim && c.Lease != im.Lease:
		return errImportChanged
	case c.Action == domain.ImportClaim:
		im.Lease++
	case c.Action == domain.ImportAdvance:
		im.Progress = c.Progress
		im.Removed.Add(c.Counts)
	case c.Action == domain.ImportComplete:
		im.Progress = 100
		im.Report = c.Report
		im.Error = c.Error
		switch im.State {
		case domain.ImportPreviewing:
			im.State = domain.ImportReady
		case domain.ImportRunning:
			im.State = domain.ImportDone
		default:
			im.State = domain.ImportUndone
		}
	default:
		return domain.Errorf(domain.Invalid, "Unknown import action %d.", c.Action)
	}
	return nil
}
