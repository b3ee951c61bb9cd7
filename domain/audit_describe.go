package domain

import (
	"cmp"
	"maps"
	"strings"
)

// auditFacts is what a command or its reply adds to an audit record.
type auditFacts struct {
	noun    string // the facts apply only to actions with this noun, and the noun is the target's type
	verb    string // replaces the action's verb, for routes with several uses
	target  string
	space   string
	person  ID
	own     bool     // an author acts on their own content or ticket, which is not a staff action
	details []string // names and values, alternating; empty values are left out
}

// auditDescriber is implemented by commands and replies, and by the types that embed them.
type auditDescriber interface{ auditFacts(actor ID) auditFacts }

// AuditEvent completes a record with the facts of the command that carried it and of its reply, so that an API route
// and its form are described alike. It returns nil if the command turns out not to be a staff action.
func AuditEvent(record *AuditRecord, command, reply any) *AuditRecorded {
	r := *record
	r.Details = maps.Clone(r.Details)
	noun, _, _ := strings.Cut(r.Action, ".")
	for _, v := range [...]any{command, reply} {
		d, ok := v.(auditDescriber)
		if !ok {
			continue
		}
		if f := d.auditFacts(r.Actor); f.noun == noun {
			if f.own {
				return nil
			}
			r.add(&f)
		}
	}
	return &AuditRecorded{Record: r}
}

func (r *AuditRecord) add(f *auditFacts) {
	if f.verb != "" {
		r.Action = f.noun + "." + f.verb
	}
	if f.target != "" {
		r.TargetType = f.noun
		r.Target = AuditText(f.target)
	}
	r.Space = cmp.Or(f.space, r.Space)
	r.Person = cmp.Or(r.Person, f.person)
	for i := 0; i < len(f.details); i += 2 {
		r.SetDetail(f.details[i], f.details[i+1])
	}
}

// SetDetail adds a detail, unless its value is empty.
func (r *AuditRecord) SetDetail(name, value string) {
	if value == "" {
		return
	}
	if r.Details == nil {
		r.Details = map[string]string{}
	}
	r.Details[name] = AuditText(value)
}
