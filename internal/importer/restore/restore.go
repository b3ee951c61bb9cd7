package restore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"ticketing/api"
	"ticketing/domain"
)

// batchBytes limits the lines that are held in memory and sent together.
const batchBytes = 1 << 20

// maxFaults limits the faults that are reported one by one.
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
type Counts struct{ New, Existing int }

// A Fault is a record that was not imported.
type Fault struct {
	Line  int
	Error string
}

// Result is what [Send] did.
type Result struct {
	ByType map[string]Counts
	Failed int
	Faults []Fault // the first ones
}

// sender translates the IDs of an export to those on the server.
type sender struct {
	Options
	server Server
	result Result
	users  map[domain.ID]domain.ID
	posts  map[domain.ID]domain.ID // only those that did not keep their ID; zero if the post failed
	batch  []Line
	bytes  int
}

// Send imports an export. It stops at the end of a truncated file, so check the file first, with [Copy]. The result is
// valid even if there is an error.
func Send(ctx context.Context, to Server, r io.Reader, o Options) (Result, error) {
	s := &sender{Options: o, server: to, result: Result{ByType: map[string]Counts{}},
		users: map[domain.ID]domain.ID{}, posts: map[domain.ID]domain.ID{}}
	err := Read(r, func(line *Line) error {
		if line.Type == api.RecordExport {
			return nil
		}
		if line.Type != api.RecordEnd {
			s.batch, s.bytes = append(s.batch, Line{Record: line.Record, Number: line.Number}), s.bytes+len(line.Raw)
			if len(s.batch) < api.MaxRecords && s.bytes < batchBytes {
				return nil
			}
		}
		return s.flush(ctx)
	})
	slices.SortFunc(s.result.Faults, func(a, b Fault) int { return cmp.Compare(a.Line, b.Line) })
	return s.result, err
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
	s.batch, s.bytes = s.batch[:0], 0
	return nil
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
			lines, records = append(lines, line), append(records, r)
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

// translate replaces the references in a record. Comments are relocated together with their post.
func (s *sender) translate(r api.Record) (_ api.Record, err error) {
	if s.Space != nil && (r.Type == api.RecordSpace || r.Type == api.RecordMember || r.Type == api.RecordPost) {
		r.Space = *s.Space
	}
	users := []*domain.ID{&r.Author, &r.User}
	for i := range r.Decisions {
		users = append(users, &r.Decisions[i].By)
	}
	for _, id := range users {
		here, known := s.users[*id]
		if !known && !id.IsZero() {
			return r, fmt.Errorf("user %s was not imported", *id)
		}
		*id = here
	}
	if into, moved := s.posts[r.Into]; moved {
		r.Into = into
	}
	post, moved := s.posts[r.Post]
	switch {
	case !moved || r.Post.IsZero():
		return r, nil
	case post.IsZero():
		return r, errors.New("its post was not imported")
	}
	r.Post = post
	for _, id := range []*domain.ID{&r.ID, &r.Parent, &r.Comment} {
		if !id.IsZero() {
			*id = domain.RelocatedID(*id, post)
		}
	}
	return r, nil
}

func (s *sender) note(line *Line, result api.RecordResult) {
	if line.Type == api.RecordPost && result.ID != line.ID {
		s.posts[line.ID] = result.ID
	}
	if result.Error != "" {
		if s.result.Failed++; len(s.result.Faults) < maxFaults {
			s.result.Faults = append(s.result.Faults, Fault{line.Number, result.Error})
		}
		return
	}
	if line.Type == api.RecordUser {
		s.users[line.ID] = result.ID
	}
	counts := s.result.ByType[line.Type]
	if result.Created {
		counts.New++
	} else {
		counts.Existing++
	}
	s.result.ByType[line.Type] = counts
}
