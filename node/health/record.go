package health

import (
	"context"
	"encoding/json"
	"time"

	"ticketing/actors/control"
)

// Control keeps the record for the whole cluster. [control.Client] implements it.
type Control interface {
	Health() control.HealthRecord
	UpdateHealth(ctx context.Context, change control.HealthRecord) error
}

// A Record keeps the [control.HealthRecord] in the control service. Releases before format 10 kept some of it in a file
// on each node, which stays valid until newer results replace it.
type Record struct {
	control Control
	now     func() time.Time
	file    control.HealthRecord
}

// NewRecord returns a record. file is the content of the node's file. A missing or damaged file is an empty record.
func NewRecord(c Control, now func() time.Time, file []byte) *Record {
	r := &Record{control: c, now: now}
	if json.Unmarshal(file, &r.file) != nil {
		r.file = control.HealthRecord{}
	}
	r.file.Email.DiscardIfFuture(now())
	return r
}

// Read returns the record without waiting for another node.
func (r *Record) Read() control.HealthRecord {
	record := r.control.Health()
	record.Email.DiscardIfFuture(r.now())

	record.Merge(r.file)
	if record.Announced.DeliveredAt == nil && record.Announced.Version == r.file.Announced.Version {
		record.Announced.DeliveredAt = r.file.Announced.DeliveredAt
	}
	return record
}

// Update merges a change. It returns [control.ErrHealthChanged] if a newer version was stored first.
func (r *Record) Update(ctx context.Context, change control.HealthRecord) error {
	return r.control.UpdateHealth(ctx, change)
}
