package audit

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/system"
)

// maxSearchBatches limits the work for one page of search results.
const maxSearchBatches = 50

// Client calls the service on the leader of its shard.
type Client struct{ sys *system.System }

// NewClient returns a client.
func NewClient(sys *system.System) Client { return Client{sys} }

// AppendAudit implements domain.AuditService.
func (c Client) AppendAudit(ctx context.Context, m domain.Meta) error {
	cmd := &appendCommand{Meta: m, Record: *m.Audit}
	cmd.Audit = nil
	_, _, err := system.Command[struct{}](domain.WithoutAudit(ctx), c.sys, Name, 0, opAppend, cmd)
	return err
}

// SearchAudit implements domain.AuditService.
func (c Client) SearchAudit(ctx context.Context, f domain.AuditFilter, before int64,
	limit int) (domain.AuditPage, error) {
	page := domain.AuditPage{Before: before}
	for range maxSearchBatches {
		q := &searchQuery{Filter: f, Before: page.Before, Limit: limit - len(page.Entries)}
		part, err := system.Query[domain.AuditPage](ctx, c.sys, Name, 0, opSearch, q)
		if err != nil {
			return page, err
		}
		page.Entries = append(page.Entries, part.Entries...)
		page.Before = part.Before
		if page.Before == 0 || len(page.Entries) == limit {
			break
		}
	}
	return page, nil
}

// ReadAudit implements domain.AuditService.
func (c Client) ReadAudit(ctx context.Context, from int64, limit int) (domain.AuditRange, error) {
	return system.Query[domain.AuditRange](ctx, c.sys, Name, 0, opRead, &readQuery{From: from, Limit: limit})
}
