package domain

import (
	"context"
	"strings"
	"time"
)

// ServiceAudit is the name of the service that stores the audit log.
const ServiceAudit = "audit"

// Actions that the audit service itself reacts to, or records.
const (
	// AuditEraseAuthor also erases what the log has about the record's Person.
	AuditEraseAuthor = "author.erase"
	// AuditDeleteSpace also erases the targets and details of the space's entries.
	AuditDeleteSpace = "space.delete"
	// AuditErase is the action of the entries in which the log lists its own erasures.
	AuditErase = "audit.erase"
)

// The channels through which an action arrives.
const (
	AuditViaPage   = "page"   // a form in the browser
	AuditViaAPI    = "api"    // the API with a person's session, which includes the CLI
	AuditViaKey    = "key"    // the API with an API key
	AuditViaServer = "server" // the server itself
	AuditViaLocal  = "local"  // the CLI with access to the data directory, and without an account
)

// An AuditRecord describes one staff action. It never holds secrets or content.
type AuditRecord struct {
	// ID is the same for all commands of one action, and for a retry of the request with its idempotency key.
	ID         CommandID         `cbor:"1,keyasint,omitzero"`
	At         time.Time         `cbor:"2,keyasint"`
	Action     string            `cbor:"3,keyasint"` // noun.verb, such as "ticket.decide"
	Via        string            `cbor:"4,keyasint"`
	Actor      ID                `cbor:"5,keyasint,omitzero"` // an account or an API key; zero for the server
	ActorName  string            `cbor:"6,keyasint,omitempty"`
	Space      string            `cbor:"7,keyasint,omitempty"` // empty for the server and for the default space
	TargetType string            `cbor:"8,keyasint,omitempty"`
	Target     string            `cbor:"9,keyasint,omitempty"` // an ID or a name
	Person     ID                `cbor:"10,keyasint,omitzero"` // the account or external author that is affected
	Details    map[string]string `cbor:"11,keyasint,omitempty"`
	Salt       []byte            `cbor:"12,keyasint,omitempty"` // random; the entry's salts are derived from it
}

// maxAuditText limits a target or a detail, in bytes.
const maxAuditText = 500

// AuditText returns a copy of text that is valid UTF-8 and short enough for an audit record.
func AuditText(text string) string {
	if len(text) > maxAuditText {
		return strings.ToValidUTF8(text[:maxAuditText], "") + "…"
	}
	return strings.Clone(strings.ToValidUTF8(text, "\uFFFD"))
}

// An AuditEntry is a record at its place in the log. Its two groups of personal data, the actor's name and the subject
// (Target, Person and Details), enter the log's hash tree only as salted hashes, so each can be erased.
type AuditEntry struct {
	AuditRecord `cbor:"1,keyasint"`
	Index       int64     `cbor:"2,keyasint"` // from 0, without gaps
	NameSeal    AuditSeal `cbor:"3,keyasint"`
	SubjectSeal AuditSeal `cbor:"4,keyasint"`
	// ErasedNames and ErasedSubjects are the indexes of the entries that an [AuditErase] entry has erased.
	ErasedNames    []int64 `cbor:"5,keyasint,omitempty"`
	ErasedSubjects []int64 `cbor:"6,keyasint,omitempty"`
}

// An AuditSeal has the salt of a group of personal data or, once the group is erased, only the group's hash.
type AuditSeal struct {
	Salt []byte `cbor:"1,keyasint,omitempty"`
	Hash []byte `cbor:"2,keyasint,omitempty"`
}

// Erased reports whether the group was erased.
func (s AuditSeal) Erased() bool { return len(s.Hash) > 0 }

// An AuditFilter selects entries. Zero fields match everything.
type AuditFilter struct {
	Spaces []string  `cbor:"1,keyasint,omitempty"` // a deleted space's entries match no slug
	Actor  ID        `cbor:"2,keyasint,omitzero"`
	Action string    `cbor:"3,keyasint,omitempty"` // an action, or a noun for all of its actions
	Target string    `cbor:"4,keyasint,omitempty"` // matches Target or Person
	Text   string    `cbor:"5,keyasint,omitempty"` // words that must all occur in the entry, in any case
	Since  time.Time `cbor:"6,keyasint,omitzero"`  // inclusive
	Until  time.Time `cbor:"7,keyasint,omitzero"`  // exclusive
}

// An AuditPage is a part of the search results, newest first.
type AuditPage struct {
	Entries []AuditEntry `cbor:"1,keyasint,omitempty"`
	Before  int64        `cbor:"2,keyasint,omitempty"` // the next page has indexes below this; 0: there is none
}

// An AuditRange is a run of consecutive entries, with the state of the log at the moment when they were read.
type AuditRange struct {
	Entries []AuditEntry `cbor:"1,keyasint,omitempty"`
	Size    int64        `cbor:"2,keyasint"`
	Root    Digest       `cbor:"3,keyasint"`
	Epoch   uint64       `cbor:"4,keyasint"` // changes with every restore and unsafe recovery
}

// AuditService is the audit log. Most records reach it as events, not through this interface.
type AuditService interface {
	// AppendAudit appends m.Audit, for an action that has no command of its own.
	AppendAudit(ctx context.Context, m Meta) error
	// AwaitAudit waits briefly for the log to include the actions that have already succeeded.
	AwaitAudit(ctx context.Context)
	// SearchAudit returns up to limit matching entries with an index below before, or the newest if before is 0. A
	// search that has examined very many entries returns a shorter page, which may be empty.
	SearchAudit(ctx context.Context, f AuditFilter, before int64, limit int) (AuditPage, error)
	// ReadAudit returns up to limit entries from an index on. It never reads stale data.
	ReadAudit(ctx context.Context, from int64, limit int) (AuditRange, error)
}

// An Auditor supplies the audit record for the commands of one staff action. It must be safe for concurrent use.
type Auditor interface {
	// Record returns the record to attach to a command, or nil if none is needed.
	Record(command CommandID) *AuditRecord
	// Committed reports that a command has committed the record.
	Committed()
}

type auditorKey struct{}

// WithAuditor returns a context whose commands carry the auditor's record. Commands without a caller-supplied ID do
// not: they are internal steps, such as the chunks of an upload.
func WithAuditor(ctx context.Context, a Auditor) context.Context {
	return context.WithValue(ctx, auditorKey{}, a)
}

// WithoutAudit returns a context for a preparatory command, after which the action can still be refused.
func WithoutAudit(ctx context.Context) context.Context { return WithAuditor(ctx, nil) }

// AuditorFrom returns the context's auditor, or nil.
func AuditorFrom(ctx context.Context) Auditor {
	a, _ := ctx.Value(auditorKey{}).(Auditor)
	return a
}

// The events of the audit log. Any service can emit EvAuditRecorded.
const (
	EvAuditRecorded EventType = 460
	EvAuditErasing  EventType = 461
)

// AuditRecorded says that a staff action took effect in the same Raft entry.
type AuditRecorded struct {
	Record AuditRecord `cbor:"1,keyasint"`
}

// Header implements EventData.
func (AuditRecorded) Header() (EventType, ID, ID, uint32) { return EvAuditRecorded, ID{}, ID{}, 0 }

// AuditErasing is the audit service's event to itself that continues an erasure too large for one Raft entry.
type AuditErasing struct {
	Owner  []byte    `cbor:"1,keyasint"` // whose entries are erased, as a prefix of the service's index
	Before int64     `cbor:"2,keyasint"` // only entries with a lower index are left
	Until  time.Time `cbor:"3,keyasint"` // later actions are not erased
}

// Header implements EventData.
func (AuditErasing) Header() (EventType, ID, ID, uint32) { return EvAuditErasing, ID{}, ID{}, 0 }
