package auditlog

import (
	"encoding/json/v2"
	"io"
	"time"

	"ticketing/api"
	"ticketing/domain"
)

// line is an entry in an export.
type line struct {
	Index          int64             `json:"index"`
	At             time.Time         `json:"at"`
	Action         string            `json:"action"`
	Via            string            `json:"via"`
	Actor          domain.ID         `json:"actor,omitzero"`
	ActorName      string            `json:"actorName,omitempty"`
	Space          string            `json:"space,omitempty"`
	TargetType     string            `json:"targetType,omitempty"`
	Target         string            `json:"target,omitempty"`
	Person         domain.ID         `json:"person,omitzero"`
	Details        map[string]string `json:"details,omitempty"`
	ErasedNames    []int64           `json:"erasedNames,omitempty"`
	ErasedSubjects []int64           `json:"erasedSubjects,omitempty"`
	NameSalt       []byte            `json:"nameSalt,omitempty"`
	NameHash       []byte            `json:"nameHash,omitempty"`
	SubjectSalt    []byte            `json:"subjectSalt,omitempty"`
	SubjectHash    []byte            `json:"subjectHash,omitempty"`
}

func lineOf(e *domain.AuditEntry) *line {
	return &line{
		Index:          e.Index,
		At:             time.UnixMilli(e.At.UnixMilli()).UTC(),
		Action:         e.Action,
		Via:            e.Via,
		Actor:          e.Actor,
		ActorName:      e.ActorName,
		Space:          e.Space,
		TargetType:     e.TargetType,
		Target:         e.Target,
		Person:         e.Person,
		Details:        e.Details,
		ErasedNames:    e.ErasedNames,
		ErasedSubjects: e.ErasedSubjects,
		NameSalt:       e.NameSeal.Salt,
		NameHash:       e.NameSeal.Hash,
		SubjectSalt:    e.SubjectSeal.Salt,
		SubjectHash:    e.SubjectSeal.Hash,
	}
}

// entry returns only what the leaf covers: values next to the hash of an erased group are dropped.
func (l *line) entry() *domain.AuditEntry {
	e := &domain.AuditEntry{
		Index:          l.Index,
		ErasedNames:    l.ErasedNames,
		ErasedSubjects: l.ErasedSubjects,
		NameSeal:       domain.AuditSeal{Salt: l.NameSalt, Hash: l.NameHash},
		SubjectSeal:    domain.AuditSeal{Salt: l.SubjectSalt, Hash: l.SubjectHash},
		AuditRecord: domain.AuditRecord{
			At:         l.At,
			Action:     l.Action,
			Via:        l.Via,
			Actor:      l.Actor,
			ActorName:  l.ActorName,
			Space:      l.Space,
			TargetType: l.TargetType,
			Target:     l.Target,
			Person:     l.Person,
			Details:    l.Details,
		},
	}
	if e.NameSeal.Erased() {
		EraseName(e)
	}
	if e.SubjectSeal.Erased() {
		EraseSubject(e)
	}
	return e
}

func encodeLine(v any) ([]byte, error) {
	b, err := json.Marshal(v, json.Deterministic(true))
	return append(b, '\n'), err
}

func writeLine(w io.Writer, v any) error {
	b, err := encodeLine(v)
	if err == nil {
		_, err = w.Write(b)
	}
	return err
}

// Export writes a whole log, which read returns in ranges. It continues until a range ends the log, so the export
// includes the entry for every erasure that it shows, even if the erasure happens meanwhile.
func Export(w io.Writer, secret []byte, read func(from int64) (domain.AuditRange, error)) error {
	for next := int64(0); ; {
		r, err := read(next)
		for i := 0; err == nil && i < len(r.Entries); i++ {
			err = writeLine(w, lineOf(&r.Entries[i]))
		}
		if err != nil {
			return err
		}
		next += int64(len(r.Entries))
		if next < r.Size {
			continue
		}
		var signed api.AuditCheckpoint
		if signed, err = Sign(secret, &r); err != nil {
			return err
		}
		return writeLine(w, &signed)
	}
}
