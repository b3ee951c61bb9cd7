package jobs

import (
	"context"
	"encoding/json"
	"maps"
	"sync"
	"time"

	"ticketing/actors/control"
)

// File is a [Store] on one node's disk, as JSON.
type File struct {
	write func([]byte) error
	now   func() time.Time

	mu    sync.Mutex
	table control.JobTable // guarded by mu; replaced, never modified
}

// NewFile returns a store with the given content. write must replace the file atomically and durably. Content that
// cannot be read counts as empty, which only gives jobs new attempts.
func NewFile(content []byte, write func([]byte) error, now func() time.Time) *File {
	f := &File{write: write, now: now}
	if json.Unmarshal(content, &f.table) != nil {
		f.table = nil
	}
	return f
}

// UpdateJobs implements [Store].
func (f *File) UpdateJobs(_ context.Context, cmd control.UpdateJobs) ([]control.JobRecord, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	next := control.JobTable{}
	maps.Copy(next, f.table)
	records := next.Apply(&cmd, f.now())
	content, err := json.Marshal(next)
	if err == nil {
		err = f.write(content)
	}
	if err != nil {
		return nil, err
	}
	f.table = next
	return records, nil
}

// Jobs implements [Store].
func (f *File) Jobs() control.JobTable {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.table
}
