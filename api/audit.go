package api

import (
	"time"

	"ticketing/domain"
)

// AuditEntry is one staff action in the audit log.
type AuditEntry struct {
	Index   int64             `json:"index"` // the position in the log, from 0
	At      time.Time         `json:"at"`
	Action  string            `json:"action"` // noun.verb, such as "ticket.decide"
	Via     string            `json:"via"`    // "page", "api", "key" or "server"
	Actor   AuditActor        `json:"actor,omitzero"`
	Space   string            `json:"space,omitempty"`
	Target  AuditTarget       `json:"target,omitzero"`
	Person  domain.ID         `json:"person,omitzero"` // the affected account or external author
	Details map[string]string `json:"details,omitempty"`
	Erased  bool              `json:"erased,omitzero"` // the target's ID, the person and the details were erased
}

// AuditActor is the account or API key that acted. The name is empty once the account is deleted.
type AuditActor struct {
	ID   domain.ID `json:"id"`
	Name string    `json:"name,omitempty"`
}

// AuditTarget is what an action applied to.
type AuditTarget struct {
	Type string `json:"type"`
	ID   string `json:"id,omitempty"` // an ID or a name
}

// AuditCheckpoint is a signed statement of the audit log's size and root hash. It is also the last line of an export.
type AuditCheckpoint struct {
	Checkpoint string `json:"checkpoint"` // a signed note in the C2SP checkpoint format
	Key        string `json:"key"`        // the verifier key
}
