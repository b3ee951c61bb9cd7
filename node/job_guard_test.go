package node

import (
	"context"
	"errors"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/node/jobs"
	"ticketing/test/testutil/shortrun"
)

// openOnDisk opens a node with a real data directory, which imports need for their spool.
func openOnDisk(t *testing.T) *Node {
	cfg := smallConfig(1)
	cfg.Data = t.TempDir()
	n, err := Open(t.Context(), cfg, quietOptions(t, vfs.Default))
	if err != nil {
		t.Fatal(err)
	}
	return n
}

// crashJob leaves the attempts of processes that died while they ran a job.
func crashJob(t *testing.T, n *Node, job domain.Job) {
	t.Helper()
	for range domain.MaxJobAttempts {
		done := make(chan struct{})
		go func() {
			defer close(done)
			t.Error(jobs.New(n.name, n.control, n.log).RunJob(t.Context(), job,
				func(func(uint64)) error { runtime.Goexit(); return nil }, nil))
		}()
		<-done
	}
}

// retryStopped waits until the status shows a job as stopped, calls check, and retries the job.
func retryStopped(t *testing.T, n *Node, id string, check func()) {
	t.Helper()
	eventually(t, id+" is stopped", func() bool {
		s, err := n.ClusterStatus(t.Context())
		return err == nil && len(s.StoppedJobs) == 1 && s.StoppedJobs[0].ID == id &&
			slices.ContainsFunc(s.Faults, func(f string) bool { return strings.Contains(f, "cluster retry "+id) })
	})
	check()
	if err := n.Services().Jobs.RetryJob(t.Context(), id); err != nil {
		t.Fatal(err)
	}
}

// uploadFile stores a CSV file as a draft.
func uploadFile(t *testing.T, n *Node, id domain.ID) (change func(domain.ChangeImport),
	await func(domain.ImportState) domain.Import) {
	im, err := n.control.StartImport(t.Context(), domain.Meta{}, domain.Import{ID: id, Name: "a"},
		[]byte("title,author,text\nT,Ann,a\nT,Bob,b\nU,Ann,c\n"))
	if err != nil {
		t.Fatal(err)
	}
	change = func(cmd domain.ChangeImport) {
		t.Helper()
		cmd.ID, cmd.Lease = id, im.Lease
		if _, err := n.control.ChangeImport(t.Context(), cmd); err != nil {
			t.Fatal(err)
		}
	}
	return change, func(state domain.ImportState) domain.Import {
		t.Helper()
		eventually(t, "the import is "+string(state), func() bool {
			im, err = n.control.Import(t.Context(), id)
			return err == nil && im.StateAt(n.opts.Now()) == state
		})
		return im
	}
}

var configureCSV = domain.ChangeImport{Action: domain.ImportConfigure, Format: "csv", Options: []byte("{}")}

func TestInterruptedJobsAreStopped(t *testing.T) {
	t.Parallel()
	n, ctx := openOnDisk(t), t.Context()
	defer closeNode(t, n)
	retry := func(what string, call func(context.Context) error) {
		t.Helper()
		eventually(t, what, func() bool { return succeeds(ctx, call) })
	}
	t.Run("erasure", func(t *testing.T) {
		text := domain.OutsideText{Space: "game", Key: "1", Writer: "kim", Text: "I breed llamas."}
		reportExternal(n, text, retry)
		ids := domain.OutsideText{Space: text.Space, Writer: text.Writer}
		job := jobs.ErasureJob(ids.Erasure())
		crashJob(t, n, job)
		retry("the erasure",
			func(ctx context.Context) error { return n.moderation.BeginErasure(ctx, domain.Meta{}, ids) })
		if done, err := n.Services().External.EraseExternal(ctx, domain.Meta{},
			domain.OutsideText{Space: "game", Writer: "sid"}); !done || err != nil {
			t.Errorf("another author's erasure did not finish: %v", err)
		}
		pending := func() bool { is, err := n.moderation.ErasurePending(ctx, ids.Erasure()); return is || err != nil }
		retryStopped(t, n, job.ID, func() {
			if !pending() {
				t.Error("the erasure was dropped")
			}
		})
		eventually(t, "the erasure is finished", func() bool { return !pending() && ticketsIn(n, "game") == 0 })
	})
	t.Run("space deletion", func(t *testing.T) {
		crashJob(t, n, domain.Job{ID: "space-blog"})
		services := n.Services()
		retry("the space", func(ctx context.Context) error {
			return second(services.Spaces.CreateSpace(ctx, domain.CreateSpace{By: jobs.Operator,
				Space: domain.Space{Slug: "blog", Name: "Blog"}}))
		})
		retry("the export", func(ctx context.Context) error {
			return services.Spaces.MarkExported(ctx, "blog", time.Now())
		})
		deletion := domain.DeleteSpace{By: jobs.Operator, Slug: "blog"}
		retry("the deletion",
			func(ctx context.Context) error { return services.Spaces.DeleteSpace(ctx, deletion) })
		retryStopped(t, n, "space-blog", func() {
			if len(n.control.PendingDeletions()) != 1 {
				t.Error("the deletion was dropped")
			}
		})
	})
	t.Run("import", func(t *testing.T) {
		id := domain.ID{0, 0, 1}
		change, await := uploadFile(t, n, id)
		fails := func(cmd domain.ChangeImport, stage, end domain.ImportState) {
			t.Helper()
			crashJob(t, n, domain.Job{ID: "import-" + id.String(), Stage: string(stage)})
			if change(cmd); !strings.Contains(await(end).Error, "3 times without progress") {
				t.Fatalf("%s did not fail", stage)
			}
			eventually(t, "the job is forgotten", func() bool { return len(n.jobs.StoppedJobs()) == 0 })
		}
		fails(configureCSV, domain.ImportPreviewing, domain.ImportReady)
		change(configureCSV)
		await(domain.ImportReady)
		// The preview removes the job's record after it has stored its result, which would also remove the next crashes.
		eventually(t, "the preview has ended", func() bool { _, known := n.control.Jobs()["import-"+id.String()]; return !known })
		fails(domain.ChangeImport{Action: domain.ImportConfirm}, domain.ImportRunning, domain.ImportFailed)
		fails(domain.ChangeImport{Action: domain.ImportUndo}, domain.ImportUndoing, domain.ImportFailed)
		change(domain.ChangeImport{Action: domain.ImportUndo})
		await(domain.ImportUndone)
	})
}

// Counts are lost when a node dies between a batch of rows and the update of the import's record.
func TestImportCountsAreCorrected(t *testing.T) {
	t.Parallel()
	n := openOnDisk(t)
	defer closeNode(t, n)
	id, want := domain.ID{0, 0, 1}, domain.ImportCounts{Users: 3, Posts: 2, Comments: 3}
	change, await := uploadFile(t, n, id)
	lose := domain.ChangeImport{Action: domain.ImportCount,
		Counts: domain.ImportCounts{Users: -1, Posts: -1, Comments: -2}}
	change(configureCSV)
	await(domain.ImportReady)
	change(lose)
	change(domain.ChangeImport{Action: domain.ImportConfirm})
	if im := await(domain.ImportDone); im.Created != want {
		t.Errorf("created %+v, want %+v", im.Created, want)
	}
	uncounted := func(int, domain.ImportCounts) error { return errors.New("the node dies") }
	if err := n.background.ImportUndoer().Undo(t.Context(), id, uncounted); err == nil {
		t.Fatal("the undo was not interrupted")
	}
	change(domain.ChangeImport{Action: domain.ImportUndo})
	if im := await(domain.ImportUndone); im.Created != want || im.Removed != want {
		t.Errorf("created %+v and removed %+v, want %+v", im.Created, im.Removed, want)
	}
}

// The node stops gracefully during a backtest, more often than a job may crash. After crashes, the backtest fails.
func TestInterruptedBacktest(t *testing.T) {
	shortrun.Skip(t, "restarts a node for each attempt")
	t.Parallel()
	opts, resting := quietOptions(t, vfs.NewMem()), make(chan struct{})
	opts.rest = func(ctx context.Context, _ time.Duration) {
		select {
		case resting <- struct{}{}:
			<-ctx.Done()
		case <-ctx.Done():
		}
	}
	var id domain.ID
	for run := range domain.MaxJobAttempts + 2 {
		n, err := Open(t.Context(), smallConfig(1), opts)
		if err != nil {
			t.Fatal(err)
		}
		if run == 0 {
			cmd := spamTest("{}")
			cmd.CPU = 0.01
			b, err := n.backtests.StartBacktest(t.Context(), cmd)
			if id = b.ID; err != nil {
				t.Fatal(err)
			}
		}
		if run <= domain.MaxJobAttempts {
			select {
			case <-resting:
			case <-time.After(time.Minute):
				t.Fatalf("the backtest does not run after %d restarts", run)
			}
		} else if b := ended(t, n, id); b.State != domain.BacktestFailed ||
			!strings.Contains(b.Why, "without progress") {
			t.Errorf("the backtest is %s: %s", b.State, b.Why)
		}
		if run == domain.MaxJobAttempts {
			n.jobs.Close(t.Context())
			crashJob(t, n, domain.Job{ID: "backtest-" + id.String()})
		}
		closeNode(t, n)
	}
}
