package edge

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"maps"
	"strings"
	"sync"

	"ticketing/domain"
)

// NotAudited is the [Route.Audit] of a staff route that changes nothing, although its method is not GET.
const NotAudited = "-"

// auditDraft is the audit record of a request, or of one item of a bulk request, until a command has committed it.
type auditDraft struct {
	call *Call

	mu        sync.Mutex
	record    domain.AuditRecord // without ID and salt; without a space, the request's applies
	first     domain.CommandID   // of the first command that carried the record
	body      [sha256.Size]byte  // of a request with an idempotency key
	committed bool
}

// beginAudit makes the commands of an authenticated request carry its route's audit record.
func (c *Call) beginAudit() error {
	action := c.Route.Audit
	if action == "" || action == NotAudited {
		return nil
	}
	if c.Route.Access == User && c.Route.Where != Anywhere && !c.Caller.Roles.Moderates() {
		return nil // members share the route with staff
	}

	r := domain.AuditRecord{At: c.At, Action: action, Via: domain.AuditViaAPI}
	if c.Use == ForKey {
		r.Via = domain.AuditViaKey
	} else if c.Route.Page {
		r.Via = domain.AuditViaPage
	}
	if c.Caller != nil {
		r.Actor = c.Caller.User
		r.ActorName = domain.AuditText(c.Caller.Name)
	}
	r.TargetType, r.Target = c.pathTarget()
	// Server-wide staff are admitted without finding the space.
	if w := c.Route.Where; c.Space == nil && (w == OfTicket || w == OfKey || w == OfWebhook) && c.Edge.AnySpace() {
		var err error
		if r.Space, err = c.Edge.lookUpSpace(c); domain.KindOf(err) == domain.Unavailable {
			return err
		}
	}

	c.audit = &auditDraft{call: c, record: r}
	c.ctx = domain.WithAuditor(c.Context(), c.audit)
	return nil
}

// targetTypes are the path segments whose singular is not the type of what follows them.
var targetTypes = map[string]string{
	"people":     "user",
	"members":    "user",
	"queue":      "ticket",
	"cluster":    "node",
	"policies":   "policy",
	"hash-lists": "hash_list",
}

// pathTarget returns the last path parameter that identifies something, and its type.
func (c *Call) pathTarget() (kind, id string) {
	segments := strings.Split(c.Route.Pattern, "/")
	for i := len(segments) - 1; i > 0; i-- {
		name, isParameter := strings.CutPrefix(strings.TrimSuffix(segments[i], "}"), "{")
		if !isParameter || name == "change" {
			continue
		}
		kind, special := targetTypes[segments[i-1]]
		if !special {
			kind = strings.TrimSuffix(segments[i-1], "s")
		}
		value, _ := c.UserValue(name).(string)
		if parsed, err := domain.ParseID(value); err == nil {
			value = parsed.String()
		}
		return kind, domain.AuditText(value)
	}
	return "", ""
}

// Record implements domain.Auditor. The record's ID follows from the first command's, so the retry of a request that
// was interrupted between two commands has the same ID, while a request that is executed again does not.
func (d *auditDraft) Record(command domain.CommandID) *domain.AuditRecord {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.committed || d.record.Action == NotAudited {
		return nil
	}
	if d.first.IsZero() {
		d.first = command
	}
	r := d.record
	if r.Space == "" {
		r.Space = d.call.Slug()
	}
	r.ID = domain.DerivedCommandID("audit", d.first[:], d.body[:], []byte(r.Action), []byte(r.Space), []byte(r.Target))
	r.Details = maps.Clone(r.Details)
	r.Salt = []byte(rand.Text())
	return &r
}

// Committed implements domain.Auditor.
func (d *auditDraft) Committed() { d.edit(func() { d.committed = true }) }

// edit changes the draft, if the request has one.
func (d *auditDraft) edit(change func()) {
	if d != nil {
		d.mu.Lock()
		defer d.mu.Unlock()
		change()
	}
}

// AuditAction replaces the route's action, or turns recording off with [NotAudited]. If a command has already been
// recorded, the following commands become a second entry. Like the other Audit methods, it must be called before the
// command, and does nothing if the request is not recorded.
func (c *Call) AuditAction(action string) {
	c.audit.edit(func() {
		if d := c.audit; d.record.Action != action {
			d.record.Action = action
			d.first = domain.CommandID{}
			d.committed = false
		}
	})
}

// AuditTarget names what the action applies to, if the path does not.
func (c *Call) AuditTarget(kind, id string) {
	c.audit.edit(func() { c.audit.record.TargetType, c.audit.record.Target = kind, domain.AuditText(id) })
}

// AuditPerson names the account or external author whom the action affects. Erasing them erases the entry's target
// and details.
func (c *Call) AuditPerson(id domain.ID) { c.audit.edit(func() { c.audit.record.Person = id }) }

// AuditSpace names the action's space, if it is not the request's.
func (c *Call) AuditSpace(slug string) {
	c.audit.edit(func() { c.audit.record.Space = strings.Clone(slug) })
}

// AuditDetail adds a short fact. It must not be a secret, content or free text.
func (c *Call) AuditDetail(name, value string) {
	c.audit.edit(func() { c.audit.record.SetDetail(name, value) })
}

// AuditItem returns the context for the commands about one item of a bulk action, which get an entry of their own. It
// may be called concurrently once the request has its Context.
func (c *Call) AuditItem(kind, id string) context.Context {
	ctx := c.Context()
	c.audit.edit(func() {
		item := &auditDraft{call: c, record: c.audit.record, body: c.audit.body}
		item.record.Details = maps.Clone(item.record.Details)
		item.record.TargetType = kind
		item.record.Target = domain.AuditText(id)
		ctx = domain.WithAuditor(ctx, item)
	})
	return ctx
}

// AuditNow records an action that has no command, such as an export. The action must not start if this fails.
func (c *Call) AuditNow() error {
	if c.audit == nil {
		return nil
	}
	m := c.FreshMeta()
	if m.Audit = c.audit.Record(m.ID); m.Audit == nil {
		return nil
	}
	if err := c.Edge.Services.Audit.AppendAudit(domain.WithoutAudit(c.Context()), m); err != nil {
		return domain.Wrap("gateway.AuditNow", err)
	}
	c.audit.Committed()
	return nil
}
