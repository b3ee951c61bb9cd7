// Package upload sends the rows that package importer reads to a server. It spools them to disk, checks them against
// each other, and sends them in batches, in an order in which every row follows the rows that it refers to.
package upload

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/internal/importer"
)

// A request carries at most this many rows, and about this many bytes of text.
const (
	BatchRows  = 500
	batchBytes = 1 << 20
)

// Server takes batches of rows. The Go client implements it.
type Server interface {
	Import(ctx context.Context, rows []api.Row) ([]api.RowResult, error)
}

// Progress starts a progress display for a number of rows.
type Progress func(total int) (advance func(rows int), done func())

// sourced is a row with its file and line number.
type sourced struct {
	api.Row
	file string
	line int
}

// Fault is a row that was left out.
type Fault struct {
	File  string `json:"file"`
	Line  int    `json:"line"`
	Error string `json:"error"`
	Lost  int    `json:"lost,omitempty"` // dependent rows that are skipped with this row
}

// Counts counts the imported rows of one type.
type Counts struct {
	New      int `json:"new"`
	Existing int `json:"existing"`
	Changed  int `json:"changed,omitempty"` // existing rows that were updated from the file
}

// Summary is the result of an import.
type Summary struct {
	Files    int    `json:"files"`
	Users    Counts `json:"users"`
	Posts    Counts `json:"posts"`
	Comments Counts `json:"comments"`
	Bad      int    `json:"bad"`
	// Partial counts the rows that were imported without a part, such as the end of a long text. Each has a fault.
	Partial int     `json:"partial,omitempty"`
	Faults  []Fault `json:"faults"`
	// Unlisted counts the faults beyond [Options.MaxFaults].
	Unlisted int `json:"unlistedFaults,omitempty"`
	// Skipped counts the records that were skipped on purpose, by category.
	Skipped map[string]int `json:"skipped,omitempty"`
	// Alone counts the replies whose parent is missing. They become top-level comments.
	Alone   int     `json:"alone,omitempty"`
	Seconds float64 `json:"seconds"`
	// PageTaken counts the posts whose link shows another thread.
	PageTaken int `json:"pageTaken,omitempty"`
	// Merged counts the threads that were merged into another thread of their page, and Locked those that were locked.
	Merged int `json:"merged,omitempty"`
	Locked int `json:"locked,omitempty"`
	// Unshown counts the threads that no page will show. UnshownThreads lists them, up to [Options.MaxUnshown].
	Unshown        int             `json:"unshown,omitempty"`
	UnshownThreads []UnshownThread `json:"unshownThreads,omitempty"`
	// ExamplePage is the URL of a page that shows an imported thread.
	ExamplePage string `json:"examplePage,omitempty"`
	// NewCategories names the categories that the import has added, or would add in a dry run.
	NewCategories []string `json:"newCategories,omitempty"`
	// Placeholders counts the comments that have no text, and were therefore imported as deleted.
	Placeholders int `json:"placeholders,omitempty"`

	// Import is the ID by which the import can be undone. The caller sets it.
	Import domain.ID `json:"import,omitzero"`
	DryRun bool      `json:"dryRun,omitempty"`
	// Statuses counts the valid comments by status. Those that the rules decide about are unmoderated.
	Statuses map[string]int `json:"statuses,omitempty"`
	Mappings []FileMapping  `json:"mappings,omitempty"`
	Samples  []Sample       `json:"samples,omitempty"`
}

// FileMapping is the mapping that one file was read with.
type FileMapping struct {
	File string `json:"file"`
	importer.Mapping
}

// Done counts the rows that are on the server now.
func (s *Summary) Done() int {
	return s.Users.New + s.Users.Existing + s.Posts.New + s.Posts.Existing + s.Comments.New + s.Comments.Existing
}

// Fresh counts the rows that were not there before.
func (s *Summary) Fresh() int { return s.Users.New + s.Posts.New + s.Comments.New }

// Uploader sends rows in order, in batches. It replaces references by key with IDs once the server has returned them.
type Uploader struct {
	server  Server
	advance func(rows int)
	done    func()
	ids     map[string]domain.ID // by type, a NUL and key
	batch   []sourced
	bytes   int
	bad     map[string]int // by type, a NUL and key: the number of a failed row's fault, from 1
	summary Summary
	started time.Time

	maxFaults, maxUnshown int
	previewed             map[uint64]bool // by the hash of their addresses: the pages that a dry run has seen

	accepted func(comment sourced) // may be nil

	// unreferenced reports that no other row refers to a row, so that its ID is not kept. It may be nil.
	unreferenced func(api.Row) bool

	// withheld returns a user or post that is only sent together with the rows that refer to it. It may be nil.
	withheld func(typ, key string) (r sourced, ok bool, err error)
	attached map[string]bool // by type, a NUL and key: withheld rows in the batch
	unneeded map[string]bool // withheld rows that the server has not needed so far; they count as existing
}

func newUploader(to Server) *Uploader {
	return &Uploader{
		server:    to,
		ids:       map[string]domain.ID{},
		bad:       map[string]int{},
		started:   time.Now(),
		attached:  map[string]bool{},
		unneeded:  map[string]bool{},
		summary:   Summary{Faults: []Fault{}},
		maxFaults: defaultMaxFaults,
		previewed: map[uint64]bool{},
	}
}

// add appends a row to the batch, and sends the batch when it is full. An error, such as a server or network failure,
// ends the import. Invalid rows are only recorded in the summary.
func (im *Uploader) add(ctx context.Context, r sourced) error {
	if err := im.push(r); err != nil || (len(im.batch) < BatchRows && im.bytes < batchBytes) {
		return err
	}
	return im.flush(ctx)
}

// push appends a row to the batch, after the withheld rows that it refers to.
func (im *Uploader) push(r sourced) error {
	for _, ref := range [][2]string{{"user", r.Author}, {"post", r.Post}} {
		name := ref[0] + "\x00" + ref[1]
		if _, known := im.ids[name]; known || im.attached[name] || im.bad[name] > 0 || im.withheld == nil {
			continue
		}
		needed, ok, err := im.withheld(ref[0], ref[1])
		if ok && err == nil {
			err = im.push(needed)
			im.attached[name] = true
		}
		if err != nil {
			return err
		}
	}
	im.batch = append(im.batch, r)
	im.bytes += len(r.Text) + len(r.Body) + len(r.Title) + len(r.Link) + len(r.Name) + len(r.Email) +
		len(r.Category) + len(r.Tags)
	return nil
}

func (im *Uploader) addAll(ctx context.Context, rows []sourced) error {
	for _, r := range rows {
		if err := im.add(ctx, r); err != nil {
			return err
		}
	}
	return nil
}

// fault records a row that is left out, and returns the fault's number.
func (im *Uploader) fault(file string, line int, message string) int {
	im.summary.Bad++
	return im.list(file, line, message)
}

// partial records a row that is imported without a part.
func (im *Uploader) partial(file string, line int, message string) {
	im.summary.Partial++
	im.list(file, line, message)
}

// list adds a fault to the summary if there is room, and returns its number, from 1.
func (im *Uploader) list(file string, line int, message string) int {
	s := &im.summary
	if len(s.Faults) < im.maxFaults {
		s.Faults = append(s.Faults, Fault{File: file, Line: line, Error: fmt.Sprintf("%.500s", message)})
	} else {
		s.Unlisted++
	}
	return len(s.Faults) + s.Unlisted
}

// loseWith counts a row that is left out because of the fault with a number.
func (im *Uploader) loseWith(fault int) {
	im.summary.Bad++
	if fault <= len(im.summary.Faults) {
		im.summary.Faults[fault-1].Lost++
	}
}

// skip counts a record that is skipped on purpose.
func (im *Uploader) skip(what string) {
	if im.summary.Skipped == nil {
		im.summary.Skipped = map[string]int{}
	}
	im.summary.Skipped[what]++
}

// lost reports whether a row names a user or post that has failed. The row is counted with that fault.
func (im *Uploader) lost(r sourced) bool {
	n := cmp.Or(im.bad["user\x00"+r.Author], im.bad["post\x00"+r.Post])
	if n > 0 {
		im.loseWith(n)
		im.markBad(r, n)
	}
	return n > 0
}

func (im *Uploader) markBad(r sourced, fault int) {
	if r.Key != "" {
		im.bad[r.Type+"\x00"+r.Key] = fault
	}
}

// flush sends the batch. Canceling ctx does not abort a request in flight, so that the summary stays accurate.
func (im *Uploader) flush(ctx context.Context) error {
	for last := false; len(im.batch) > 0; {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		rows := im.resolved()
		results, err := im.server.Import(context.WithoutCancel(ctx), rows)
		if err != nil {
			return err
		}
		var again []sourced
		for i, res := range results {
			r := im.batch[i]
			if _, there := im.ids["comment\x00"+rows[i].Parent]; res.Error != "" && rows[i].Parent != "" && !there && !last {
				again = append(again, r) // retry without the failed parent
				continue
			}
			im.note(r, res)
		}
		last = len(again) == len(im.batch)-len(im.attached) // no progress: the parents form a cycle
		im.advance(len(im.batch) - len(again))
		im.batch = im.batch[:0]
		im.bytes = 0
		clear(im.attached)
		for _, r := range again {
			if err := im.push(r); err != nil {
				return err
			}
		}
	}
	return nil
}

// resolved returns the batch with IDs in place of the keys from earlier requests. The server resolves keys within this
// request. A reply whose parent is missing becomes a top-level comment.
func (im *Uploader) resolved() []api.Row {
	rows := make([]api.Row, len(im.batch))
	here := map[string]bool{}
	for i := range im.batch {
		if r := &im.batch[i]; r.Type == "comment" {
			here[r.Key] = true
		}
	}
	for i := range im.batch {
		r := im.batch[i].Row
		swap := func(typ string, key *string, id *domain.ID) {
			if known, ok := im.ids[typ+"\x00"+*key]; ok && *key != "" {
				*key = ""
				*id = known
			}
		}
		swap("user", &r.Author, &r.AuthorID)
		swap("post", &r.Post, &r.PostID)
		swap("comment", &r.Parent, &r.ParentID)
		if r.Parent != "" && !here[r.Parent] {
			r.Parent = ""
			im.summary.Alone++
		}
		rows[i] = r
	}
	return rows
}

func (im *Uploader) note(r sourced, res api.RowResult) {
	im.noteCategory(res.NewCategory)
	if res.Error != "" {
		if !im.lost(r) {
			im.markBad(r, im.fault(r.file, r.line, res.Error))
		}
		return
	}
	if res.Truncated {
		im.partial(r.file, r.line, truncatedText)
	}
	if r.Empty && res.ID.IsZero() {
		im.skip(withoutComments)
		return
	}
	name := r.Type + "\x00" + r.Key
	if res.Warning != "" && !im.unneeded[name] {
		im.partial(r.file, r.line, res.Warning)
	}
	t := &im.summary.Comments
	switch r.Type {
	case "user":
		t = &im.summary.Users
	case "post":
		t = &im.summary.Posts
		if !im.unneeded[name] || !res.ID.IsZero() {
			im.notePage(r, res)
		}
	case "comment":
		if im.accepted != nil {
			im.accepted(r)
		}
	}
	if im.unneeded[name] { // counted before
		t.Existing--
	}
	if res.ID.IsZero() {
		im.unneeded[name] = true
	} else if im.unreferenced == nil || !im.unreferenced(r.Row) {
		im.ids[name] = res.ID
	}
	if res.Created {
		t.New++
	} else {
		t.Existing++
	}
	if res.Changed {
		t.Changed++
	}
}

// noteCategory lists a new category once. A dry run reports it again for each batch and each spelling.
func (im *Uploader) noteCategory(name string) {
	s := &im.summary
	if name == "" || len(s.NewCategories) == maxNewCategories {
		return
	}
	if !slices.ContainsFunc(s.NewCategories, func(listed string) bool { return strings.EqualFold(listed, name) }) {
		s.NewCategories = append(s.NewCategories, name)
	}
}

// finish sends the remaining rows, and returns the summary, which is valid even if there is an error.
func (im *Uploader) finish(ctx context.Context) (Summary, error) {
	err := im.flush(ctx)
	im.done()
	im.summary.Seconds = time.Since(im.started).Seconds()
	// The server's faults are recorded after the reader's, and a batch may span several files.
	slices.SortStableFunc(im.summary.Faults, func(a, b Fault) int {
		return cmp.Or(cmp.Compare(a.File, b.File), cmp.Compare(a.Line, b.Line))
	})
	return im.summary, err
}
