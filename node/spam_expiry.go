package node

import (
	"context"
	"time"

	"ticketing/actors/comments"
	"ticketing/actors/moderation"
	"ticketing/actors/posts"
	"ticketing/actors/tickets"
	"ticketing/node/expiry"
	"ticketing/node/jobs"
)

// startSpamExpiry enforces the spam retention period whenever this node leads the control service.
func (n *Node) startSpamExpiry(running context.Context) {
	uptime := n.opts.Uptime
	if uptime == nil {
		started := time.Now()
		uptime = func() time.Duration { return time.Since(started) }
	}

	n.spamExpiry = expiry.New(expiry.Options{
		Log:          n.log,
		Now:          n.opts.Now,
		Uptime:       uptime,
		Site:         n.site.Site,
		Format:       n.members.Format,
		Email:        n.health.EmailHealth,
		AwaitCurrent: func(ctx context.Context) error { return n.awaitCurrent(ctx, n.query.WaitFor) },
		Warn:         n.gateway.WarnOfSpamExpiry,
		Query:        n.query,
		Control:      n.control,
		Posts:        posts.NewClient(n.sys),
		Comments:     comments.NewClient(n.sys),
		Moderation:   n.moderation,
		Sanctions:    moderation.NewSanctions(n.sys, n.users),
		Tickets:      tickets.NewClient(n.sys),
		Users:        n.users,
		Spaces:       n.spaces,
		Learning:     n.learner,
	})
	job := jobs.Job{
		Name:  "spam expiry",
		Every: expiry.Interval,
		Retry: time.Minute,
		Wake:  n.opts.WakeSpamExpiry,
		Ready: n.leadsControl,
		Step:  n.spamExpiry.Step,
	}

	n.running.Go(func() {
		select {
		case <-n.caught:
			n.background.Start(running, job)
		case <-running.Done():
		}
	})
}
