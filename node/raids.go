package node

import (
	"context"
	"errors"
	"slices"
	"time"

	"ticketing/actors/control"
	"ticketing/actors/moderation"
	"ticketing/actors/tickets"
	"ticketing/domain"
	"ticketing/internal/raid"
	"ticketing/internal/text/markdown"
	"ticketing/runtime/shard"
)

const (
	raidConsumer = "raids"
	raidBacklog  = 50_000 // events of each log that a starting node reads at most
	raidPollWait = 30 * time.Second
	raidRetry    = 250 * time.Millisecond
)

func (n *Node) newRaidDetector() *raid.Detector {
	own := slices.Concat(n.cfg.Hosts, n.cfg.ACMEHosts, []string{n.cfg.PublicURL})
	if n.certificate != nil {
		own = append(own, n.certificate.Names()...)
	}
	spaces := control.NewDirectory(n.control)
	return raid.NewDetector(raid.Config{
		Site:      n.site.Site,
		Addresses: func(space string) []string { return append(slices.Clip(own), spaces.Link(space)) },
	})
}

// raidSource returns a published post, or a published comment of that post, from this node's read model. It runs in a
// moderation actor, so it must not resolve quotes, which can query that actor.
func (n *Node) raidSource(post, id domain.ID) (raid.Source, bool) {
	if id != post {
		stored, err := n.readModel.AnyComment(n.life, post, id)
		c, public := stored.Public()
		return raid.Source{Text: markdown.Plain(c.Format, c.Text), Trusted: n.established(c.Author.ID, c.Roles)},
			err == nil && public
	}

	p, public := n.readModel.PublishedPost(post)
	// The first commenter supplies the title of an embedded thread.
	return raid.Source{
		Text:    p.Title + "\n" + markdown.Plain(p.Format, p.Body),
		Trusted: !p.Embedded && n.established(p.Author.ID, p.Roles),
	}, public
}

func (n *Node) established(author domain.ID, roles domain.Roles) bool {
	return roles.Moderates() || n.opts.Now().Sub(author.Time()) >= domain.NewcomerAge
}

// followRaids feeds the raid detector with what happened before this node started, and with what happens on others.
func (n *Node) followRaids(running context.Context) {
	n.raids.UseSources(n.raidSource) // moderation starts before the read model is open
	for _, service := range []string{moderation.Name, tickets.Name} {
		for i := range n.sys.Shards(service) {
			n.running.Go(func() {
				for running.Err() == nil && n.readRaidEvents(running, service, i) != nil {
					n.pause(running, raidRetry)
				}
			})
		}
	}
}

// readRaidEvents reads one log from the start of the detection window. A standalone node stops at the end of the log,
// because its own shards report everything later to the detector. After an error the caller must start again.
func (n *Node) readRaidEvents(running context.Context, service string, index int) error {
	at, head, err := feeds{n}.Window(running, service, index, n.opts.Now().Add(-domain.RaidWindow))
	if err != nil {
		return err
	}
	at.Seq = max(at.Seq, head.Seq-min(head.Seq, raidBacklog))
	consumer := shard.Consumer{Service: raidConsumer, Want: raid.Wants}
	wait := time.Duration(0)
	if n.cfg.Clustered() {
		wait = raidPollWait
	}
	for running.Err() == nil && (n.cfg.Clustered() || at.Seq < head.Seq) {
		events, upto, err := feeds{n}.Poll(running, service, index, consumer, at, at.Seq, wait)
		if errors.Is(err, shard.ErrNoLog) {
			n.pause(running, raidRetry)
			continue
		}
		if err != nil {
			return err
		}
		for i := range events {
			n.raids.Apply(&events[i])
		}
		at = upto
	}
	return nil
}
