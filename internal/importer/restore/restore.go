package restore

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"ticketing/api"
	"ticketing/domain"
)

// batchBytes limits the lines that are held in memory and sent together.
const batchBytes = 1 << 20

// maxImageBytes limits the image files of one record, so that its request stays within the server's limit.
const maxImageBytes = 37 << 20

// maxFaults limits the faults and the warnings that are reported one by one.
const maxFaults = 1_000

// Server stores records, and returns a result for each.
type Server func(ctx context.Context, records []api.Record) ([]api.RecordResult, error)

// Options say where [Send] puts the content.
type Options struct {
	// Space, if not nil, replaces the slug of the exported space.
	Space *string
	// Progress, if not nil, is called with the number of records that were just processed.
	Progress func(records int)
}

// Counts counts the imported records of one type.
type Counts struct {
	New      int `json:"new"`
	Existing int `json:"existing"`
	Changed  int `json:"changed,omitempty"` // of the existing
}

// A Fault is a record that was not imported.
type Fault struct {
	Line  int
	Error string
}

// A Warning says what was not applied of a record that was imported.
type Warning struct {
	Line  int    `json:"line"` // of the first such record
	Text  string `json:"text"`
	Count int    `json:"count"`
}

// A HandleChange is a user who has another handle on the server. To is empty if a dry run cannot know it.
type HandleChange struct {
	From string `json:"from"`
	To   string `json:"to,omitempty"`
}

// Result summarizes a call of [Send].
type Result struct {
	ByType map[string]Counts
	Failed int
	Faults []Fault // the first maxFaults
	Warned int
	// Warnings are the first ones. Those with the same text are listed once.
	Warnings []Warning
	Handles  []HandleChange
}

// sender translates the IDs of an export to those on the server.
type sender struct {
	Options
	server  Server
	result  Result
	origin  api.RecordOrigin
	spaces  map[string]domain.ID // by exported slug
	handles map[string]domain.ID // exported IDs, only for version 1
	users   map[domain.ID]domain.ID
	posts   map[domain.ID]domain.ID // only those that did not keep their ID; zero if the post failed
	batch   []Line
	bytes   int

	exportedBy   domain.ID
	memberFailed bool
	noteFailed   bool
}

// Send imports an export. It stops at the end of a truncated file, so check the file first, with [Copy]. The result is
// valid even if there is an error.
func Send(ctx context.Context, to Server, r io.Reader, o Options) (Result, error) {
	s := &sender{
		Options: o,
		server:  to,
		result:  Result{ByType: map[string]Counts{}},
		spaces:  map[string]domain.ID{},
		handles: map[string]domain.ID{},
		users:   map[domain.ID]domain.ID{},
		posts:   map[domain.ID]domain.ID{},
	}
	err := Read(r, func(line *Line) error {
		switch line.Type {
		case api.RecordExport:
			s.origin = api.RecordOrigin{Version: line.Version, ExportedAt: line.CreatedAt, AllSpaces: line.AllSpaces}
			s.exportedBy = line.ExportedBy
			return nil
		case api.RecordEnd:
			return s.finish(ctx, line.Number)
		case api.RecordSpace:
			s.spaces[line.Space] = line.ID
		case api.RecordUser:
			if s.origin.Version == 1 {
				s.handles[strings.ToLower(line.Handle)] = line.ID
			}
		}
		s.limitImages(line)
		s.batch = append(s.batch, Line{Record: line.Record, Number: line.Number})
		s.bytes += len(line.Raw)
		if len(s.batch) < api.MaxRecords && s.bytes < batchBytes {
			return nil
		}
		return s.flush(ctx)
	})
	slices.SortFunc(s.result.Faults, func(a, b Fault) int { return cmp.Compare(a.Line, b.Line) })
	slices.SortFunc(s.result.Warnings, func(a, b Warning) int { return cmp.Compare(a.Line, b.Line) })
	return s.result, err
}

// limitImages drops the files that the server would refuse together with all other records of their request.
func (s *sender) limitImages(line *Line) {
	left := maxImageBytes
	for _, img := range line.ImageRefs() {
		if len(img.Data) > left {
			img.Data = nil
			s.result.warn(line.Number, "An image was left out, because the images of its record are too large together.")
		}
		left -= len(img.Data)
	}
}

// flush sends the batch with one request for each phase.
func (s *sender) flush(ctx context.Context) error {
	for _, types := range phases {
		if err := s.sendPhase(ctx, types); err != nil {
			return err
		}
	}
	if s.Progress != nil {
		s.Progress(len(s.batch))
	}
	s.batch = s.batch[:0]
	s.bytes = 0
	return nil
}

// finish sends the last batch. It then tells the server that it has all members and notes of each space, so that it
// can remove those that only an earlier export had.
func (s *sender) finish(ctx context.Context, line int) error {
	err := s.flush(ctx)
	for _, slug := range slices.Sorted(maps.Keys(s.spaces)) {
		if err == nil && !s.memberFailed && !s.spaces[slug].IsZero() {
			s.batch = []Line{{Record: api.Record{Type: api.RecordEnd, Space: slug}, Number: line}}
			err = s.sendPhase(ctx, []string{api.RecordEnd})
		}
	}
	return err
}

func (s *sender) sendPhase(ctx context.Context, types []string) error {
	var lines []*Line
	var records []api.Record
	for i := range s.batch {
		line := &s.batch[i]
		if !slices.Contains(types, line.Type) {
			continue
		}
		if r, err := s.translate(line.Record); err != nil {
			s.note(line, api.RecordResult{Error: err.Error()})
		} else {
			lines = append(lines, line)
			records = append(records, r)
		}
	}
	if len(records) == 0 {
		return nil
	}
	results, err := s.server(ctx, records)
	for i, result := range results {
		if records[i].Type == api.RecordSpace && result.Error != "" {
			return fmt.Errorf("space %s: %s", cmp.Or(records[i].Space, "-"), result.Error)
		}
		s.note(lines[i], result)
	}
	return err
}

func (s *sender) note(line *Line, result api.RecordResult) {
	if (line.Type == api.RecordPost || line.Type == api.RecordDeletedPost) && result.ID != line.ID {
		s.posts[line.ID] = result.ID
	}
	if result.Error != "" {
		s.memberFailed = s.memberFailed || line.Type == api.RecordMember
		s.noteFailed = s.noteFailed || line.Type == api.RecordAuthorNote || line.Type == api.RecordAuthorLabel
		s.result.Failed++
		if len(s.result.Faults) < maxFaults {
			s.result.Faults = append(s.result.Faults, Fault{line.Number, result.Error})
		}
		return
	}
	if line.Type == api.RecordUser {
		s.users[line.ID] = result.ID
	}
	if result.HandleChanged {
		s.result.Handles = append(s.result.Handles, HandleChange{line.Handle, result.Handle})
	}
	if result.Warning != "" {
		s.result.warn(line.Number, result.Warning)
	}
	counts := s.result.ByType[line.Type]
	if result.Created {
		counts.New++
	} else {
		counts.Existing++
	}
	if result.Changed {
		counts.Changed++
	}
	s.result.ByType[line.Type] = counts
}

func (r *Result) warn(line int, text string) {
	r.Warned++
	if i := slices.IndexFunc(r.Warnings, func(w Warning) bool { return w.Text == text }); i >= 0 {
		r.Warnings[i].Count++
	} else if len(r.Warnings) < maxFaults {
		r.Warnings = append(r.Warnings, Warning{line, text, 1})
	}
}
