package imports

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/content"
	"ticketing/internal/importer"
	"ticketing/internal/importer/upload"
	"ticketing/internal/textfile"
)

// Limits of an uploaded file besides its size. They bound the memory and the temporary disk space of a job.
const (
	maxUnpacked = 128 << 20
	maxRows     = 300_000
	maxFaults   = 1_000 // that are kept while the job runs
)

// Limits of a stored report.
const (
	maxListed     = 50    // invalid rows, and kinds of skipped rows
	maxUnshown    = 1_000 // threads that no page will show
	maxColumns    = 200
	maxColumnName = 200 // bytes
)

// options are the choices of the upload form that the record has no field for.
type options struct {
	Columns   map[string]string `json:"columns,omitempty"`
	DateOrder string            `json:"dateOrder,omitempty"`
	Encoding  string            `json:"encoding,omitempty"`
	PostTypes []string          `json:"postTypes,omitempty"`
	Judge     bool              `json:"judge,omitempty"`

	MapURL       []string `json:"mapUrl,omitempty"`
	IgnoreClosed bool     `json:"ignoreClosed,omitempty"`
}

// RunJob runs the oldest pending job to its end, and reports whether there was one. It also discards expired uploads.
// Rows are spooled in tempDir.
func (g *Handlers) RunJob(ctx context.Context, tempDir string) (ran bool, err error) {
	pending, err := g.Services.Imports.Imports(ctx, true)
	for _, im := range slices.Backward(pending) {
		j := &job{Handlers: g, ctx: ctx, record: im, tempDir: tempDir}
		switch {
		case im.State.Draft() && g.Now().Sub(im.CreatedAt) > domain.ImportUploadTTL:
			err = j.change(domain.ChangeImport{Action: domain.ImportDiscard})
		case im.HasJob():
			err = j.guarded()
		default:
			continue
		}
		if kind := domain.KindOf(err); kind == domain.Conflict || kind == domain.NotFound { // the job was superseded
			err = nil
		}
		return true, err
	}
	return false, err
}

type job struct {
	*Handlers
	ctx     context.Context
	record  domain.Import
	tempDir string

	progress    func(position uint64) // see [domain.JobWork]
	target      content.ImportTarget
	done, total int   // rows
	interrupted error // a failure of the server, as opposed to one of the file
}

// change fails with Conflict once another node has claimed the job, or an operator has superseded it.
func (j *job) change(cmd domain.ChangeImport) error {
	cmd.ID = j.record.ID
	cmd.Lease = j.record.Lease
	im, err := j.Services.Imports.ChangeImport(j.ctx, cmd)
	if err == nil {
		j.record = im
	}
	return err
}

func (j *job) advance(percent int, removed domain.ImportCounts) error {
	return j.change(domain.ChangeImport{Action: domain.ImportAdvance, Progress: percent, Counts: removed})
}

// guarded runs the job, or fails it if it was interrupted too often.
func (j *job) guarded() error {
	id := j.record.ID.String()
	return j.Services.Jobs.RunJob(j.ctx, domain.Job{
		ID:    "import-" + id,
		Name:  "Import " + id,
		Stage: string(j.record.State),
	}, j.run, j.fail)
}

// claim takes the job over from other nodes, unless it has been replaced by another job of the same import.
func (j *job) claim() error {
	state := j.record.State
	err := j.change(domain.ChangeImport{Action: domain.ImportClaim})
	if err == nil && j.record.State != state {
		return domain.Errorf(domain.Conflict, "The import has changed.")
	}
	return err
}

func (j *job) fail(cause string) error {
	what := map[domain.ImportState]string{
		domain.ImportPreviewing: "The preview was stopped. ",
		domain.ImportRunning:    "The import was stopped. ",
		domain.ImportUndoing:    "The undo was stopped. ",
	}[j.record.State]
	if err := j.claim(); err != nil {
		return err
	}
	return j.complete(domain.ChangeImport{Error: what + cause})
}

// complete ends the job, with exact counts.
func (j *job) complete(end domain.ChangeImport) (err error) {
	switch j.record.State {
	case domain.ImportRunning:
		err = j.recountCreated(j.ctx, j.record.ID)
	case domain.ImportUndoing:
		err = j.recountRemoved()
	}
	if err != nil {
		return err
	}
	end.Action = domain.ImportComplete
	return j.change(end)
}

func (j *job) undo() error {
	// Once a row is deleted, the log cannot tell that it was never counted. If there are such rows, the lease changes.
	if err := j.recountCreated(j.ctx, j.record.ID); err != nil {
		return err
	}
	if err := j.advance(0, domain.ImportCounts{}); err != nil {
		return err
	}

	err := j.Services.ImportUndoer.Undo(j.ctx, j.record.ID, func(percent int, removed domain.ImportCounts) error {
		err := j.advance(percent, removed)
		j.progress(uint64(j.record.Removed.Users + j.record.Removed.Posts + j.record.Removed.Comments))
		return err
	})
	if err != nil {
		return err
	}
	return j.complete(domain.ChangeImport{})
}

func (j *job) run(progress func(uint64)) error {
	j.progress = progress
	if err := j.claim(); err != nil {
		return err
	}
	if j.record.State == domain.ImportUndoing {
		return j.undo()
	}
	var end domain.ChangeImport
	summary, err := j.importFile()
	switch {
	case j.interrupted != nil:
		return j.interrupted
	case j.ctx.Err() != nil || domain.KindOf(err) == domain.Unavailable:
		return errors.Join(j.ctx.Err(), err)
	case err != nil:
		end.Error = fmt.Sprintf("%.1000s", err)
	}
	if end.Report, err = json.Marshal(shortened(summary)); err != nil {
		return err
	}
	return j.complete(end)
}

func (j *job) importFile() (upload.Summary, error) {
	var chosen options
	if err := json.Unmarshal(j.record.Options, &chosen); err != nil {
		return upload.Summary{}, err
	}
	file, err := j.Services.Imports.ImportFile(j.ctx, j.record.ID)
	if err == nil {
		err = j.findTarget()
	}
	if err != nil {
		return upload.Summary{}, err
	}
	mapping, err := content.ParseURLMapping(chosen.MapURL)
	if err != nil {
		return upload.Summary{}, err
	}
	format, _ := importer.FormatNamed(j.record.Format)
	return upload.Files(j.ctx, j, []string{j.record.Name}, &upload.Options{
		Read:         format.Read,
		Pages:        format.Pages,
		Source:       j.record.Source,
		Columns:      chosen.Columns,
		Judge:        chosen.Judge,
		DateOrder:    chosen.DateOrder,
		PostTypes:    chosen.PostTypes,
		DryRun:       j.target.DryRun,
		TempDir:      j.tempDir,
		MaxRows:      maxRows,
		MaxFaults:    maxFaults,
		MapURL:       mapping,
		IgnoreClosed: chosen.IgnoreClosed,
		MaxUnshown:   maxUnshown,
		Open: func(_ string, read func(io.Reader) error) error {
			text, err := textfile.Open(bytes.NewReader(file), chosen.Encoding)
			if err != nil {
				return err
			}
			return read(&boundedReader{text, maxUnpacked})
		},
		Progress: func(total int) (func(int), func()) {
			j.total = total
			return func(rows int) { j.done += rows }, func() {}
		},
	})
}

func (j *job) findTarget() error {
	j.target = content.ImportTarget{By: j.record.By, Import: j.record.ID, DryRun: j.record.State.Draft()}
	if j.record.Space == domain.FirstSpace {
		return nil
	}
	space, err := j.Services.Spaces.Space(j.ctx, j.record.Space)
	j.target.Space = &space
	return err
}

// Import implements upload.Server. It retries a batch while the server is busy, instead of restarting the job.
func (j *job) Import(_ context.Context, rows []api.Row) ([]api.RowResult, error) {
	j.progress(uint64(j.done))
	for {
		j.interrupted = j.advance(min(99, 100*j.done/max(1, j.total)), domain.ImportCounts{})
		if j.interrupted != nil {
			return nil, j.interrupted
		}
		results, err := j.content.ImportBatch(j.ctx, j.target, rows)
		j.interrupted = err
		if domain.KindOf(err) != domain.Unavailable {
			return results, err
		}
		select {
		case <-j.ctx.Done():
			return nil, err
		case <-time.After(time.Second):
		}
	}
}

// shortened bounds the parts of a summary that grow with the file.
func shortened(s upload.Summary) upload.Summary {
	s.Faults = s.Faults[:min(len(s.Faults), maxListed)]
	for i := range s.Faults {
		s.Faults[i].File = ""
	}
	for i := range s.UnshownThreads {
		s.UnshownThreads[i].File = ""
	}
	for i := range s.Mappings {
		m := &s.Mappings[i]
		m.Columns = shortNames(m.Columns)
		m.Ignored = shortNames(m.Ignored)
	}
	for what, n := range s.Skipped {
		if len(s.Skipped) > maxListed {
			delete(s.Skipped, what)
			s.Skipped["other rows"] += n
		}
	}
	return s
}

// shortNames drops the column names that a menu has no room for.
func shortNames(names []string) []string {
	names = slices.DeleteFunc(names, func(name string) bool { return len(name) > maxColumnName })
	return names[:min(len(names), maxColumns)]
}

// boundedReader fails, instead of ending, when its limit is exceeded.
type boundedReader struct {
	from io.Reader
	left int
}

func (r *boundedReader) Read(p []byte) (int, error) {
	n, err := r.from.Read(p)
	r.left -= n
	if r.left < 0 {
		return 0, fmt.Errorf("the unpacked file is larger than %d MiB; import it with the command line",
			maxUnpacked>>20)
	}
	return n, err
}
