package health

import (
	"context"
	"encoding/json"
	"sync"
	"time"

	"ticketing/actors/control"
)

// Control keeps the record for the whole cluster. [control.Client] implements it.
type Control interface {
	Health() control.HealthRecord
	UpdateHealth(ctx context.Context, change control.HealthRecord) error
}

// A Record keeps the [control.HealthRecord]. From cluster format 9 it is in the control service. In earlier formats
// each node keeps its own in a file, which stays valid after the upgrade until newer results replace it. In
// format 9, the file also has the times of the announcements, which the control service keeps from format 10.
type Record struct {
	control Control
	format  func() int
	now     func() time.Time
	write   func([]byte) error

	mu   sync.Mutex
	file control.HealthRecord // guarded by mu
}

// NewRecord returns a record. file is the content of the node's file, which write replaces durably. A missing or
// damaged file is an empty record.
func NewRecord(c Control, format func() int, now func() time.Time, file []byte, write func([]byte) error) *Record {
	r := &Record{control: c, format: format, now: now, write: write}
	if json.Unmarshal(file, &r.file) != nil {
		r.file = control.HealthRecord{}
	}
	return r
}

// Read returns the record without waiting for another node.
func (r *Record) Read() control.HealthRecord {
	record := r.control.Health()
	record.Email.DiscardIfFuture(r.now())

	r.mu.Lock()
	defer r.mu.Unlock()
	r.file.Email.DiscardIfFuture(r.now())
	record.Merge(r.file)
	if record.Announced.DeliveredAt == nil && record.Announced.Version == r.file.Announced.Version {
		record.Announced.DeliveredAt = r.file.Announced.DeliveredAt
	}
	return record
}

// Update merges a change. It returns [control.ErrHealthChanged] if a newer version was stored first.
func (r *Record) Update(ctx context.Context, change control.HealthRecord) error {

	if err := r.control.UpdateHealth(ctx, change); err != nil {
		return err
	}
	return nil
}

func (r *Record) updateFile(change control.HealthRecord) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	next := r.file
	if !next.Merge(change) {
		return control.ErrHealthChanged
	}

	content, err := json.Marshal(&next)
	if err != nil {
		return err
	}
	if err := r.write(content); err != nil {
		return err
	}
	r.file = next
	return nil
}
