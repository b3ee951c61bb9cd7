package node

import (
	"context"
	"time"

	"ticketing/actors/audit"
	"ticketing/domain"
	"ticketing/runtime/shard"
)

const (
	// auditWait limits how long a reader of the audit log waits for records that are still on their way.
	auditWait = 2 * time.Second
	auditPoll = 5 * time.Millisecond
)

// auditSpec returns the audit service, which consumes the events of all the given services.
func auditSpec(producers []serviceSpec) serviceSpec {
	var all []domain.ServiceShards
	for _, s := range producers {
		all = append(all, domain.ServiceShards{Service: s.name, Shards: s.shards})
	}
	return serviceSpec{audit.Name, 7, domain.FloorFormat, audit.Shards, func() shard.Spec { return audit.New(all) }}
}

// auditLog implements domain.AuditService.
type auditLog struct {
	audit.Client
	n *Node
}

func (n *Node) auditLog() auditLog { return auditLog{audit.NewClient(n.sys), n} }

// ReadAudit implements domain.AuditService. After the restore of a backup that predates the audit log, the log's shard
// is new and starts at the first epoch, so the control service's epoch is what distinguishes the restored cluster.
func (l auditLog) ReadAudit(ctx context.Context, from int64, limit int) (domain.AuditRange, error) {
	control := l.n.sys.Shard(domain.ServiceControl, 0).Local()
	if control == nil || control.Empty() {
		return domain.AuditRange{}, domain.Errorf(domain.Unavailable, "This node is still receiving data.")
	}
	r, err := l.Client.ReadAudit(ctx, from, limit)
	r.Epoch = max(r.Epoch, control.Feed().Head().Epoch)
	return r, err
}

// AwaitAudit implements domain.AuditService. If it fails, the reader sees a log that lacks the latest actions.
func (l auditLog) AwaitAudit(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, auditWait)
	defer cancel()
	if sh := l.n.sys.Shard(audit.Name, 0); sh != nil && sh.Local() != nil {
		_, _ = l.n.awaitAudit(ctx, "", nothing{})
	} else if sh != nil && sh.Leader() != "" {
		_, _ = call[nothing](ctx, l.n, sh.Leader(), callAwaitAudit, nothing{})
	}
}

// awaitAudit waits until this node's replica of the audit log has every record that the producers' leaders have.
func (n *Node) awaitAudit(ctx context.Context, _ string, _ nothing) (nothing, error) {
	for ; ctx.Err() == nil; n.pause(ctx, auditPoll) {
		replica := n.sys.Shard(audit.Name, 0).Local()
		if replica == nil {
			break
		}
		if done, err := replica.DeliveredFrom(ctx, leaderFeeds{feeds{n}}); done || err != nil {
			return nothing{}, err
		}
	}
	return nothing{}, ctx.Err()
}

// leaderFeeds reads event logs from their leaders, which have everything that was acknowledged.
type leaderFeeds struct{ feeds }

// Poll implements shard.Source.
func (f leaderFeeds) Poll(ctx context.Context, producer string, index int, c shard.Consumer, after shard.Cursor,
	_ uint64, wait time.Duration) ([]domain.Event, shard.Cursor, error) {
	events, upto, _, err := f.PollNewest(ctx, producer, index, c, after, wait)
	return events, upto, err
}
