package node

import (
	"context"
	"time"

	"ticketing/domain"
)

// A startupStage is a point of the startup at which some background jobs have what they need.
type startupStage int

const (
	systemCreated startupStage = iota
	pluginHostOpen
	clusterConnected // a standalone node skips this stage
	controlOpen
	clusterReplicasOpen // and this one
	keysLoaded
	rulesPrepared
	readModelOpen
	gatewayCreated
	readyToServe
)

// startJobs is the list of a node's background jobs, by the stage at which they start. They end with the node.
//
// The comments say where each job does its work. A job for a leader starts on every node, and is idle while that node
// does not lead. Shards also clean up after themselves; see package shard.
func (n *Node) startJobs(stage startupStage) {
	ctx := n.life
	r := n.background
	run := func(loop func(context.Context)) { n.running.Go(func() { loop(ctx) }) }

	switch stage {
	case systemCreated:
		run(n.watchCertificates) // every node
		run(n.watchDisk)         // every node

	case pluginHostOpen:
		n.startMemoryControl() // every node

	case clusterConnected:
		run(n.watchRecovery) // every node
		run(n.runReports)    // every node
		run(n.runLinkProbes) // every node

	case controlOpen:
		run(n.followSite) // every node

	case clusterReplicasOpen:
		run(n.followMap)    // every node
		run(n.announce)     // every node, once
		run(n.runReplicas)  // every node
		run(n.runPlacement) // control leader

	case keysLoaded:
		run(n.keys.Run) // every node

	case rulesPrepared:
		run(n.rules.Run)                                // every node; the control leader also reconciles
		run(n.rules.RunQuarantine)                      // every node
		run(n.spaces.Run)                               // every node; the control leader also expires content
		run(n.hashLists.Run)                            // every node
		r.Start(ctx, r.SearchIndex(n.searchIndex.Step)) // every node
		if n.cfg.Clustered() {
			run(n.runLease) // every node
		}

		run(n.backtests.Run)                               // control leader
		r.StartOnLeader(ctx, r.Recalls())                  // control leader
		r.StartOnLeader(ctx, r.SurgeDetection())           // control leader
		r.StartOnLeader(ctx, r.BulkActions(n.searches))    // control leader
		r.Start(ctx, r.IndexBackfill(n.indexedServices())) // control leader

	case readModelOpen:
		run(n.runPurge) // every node, for its own files

	case gatewayCreated:
		n.followRaids(ctx)                         // every node
		n.followRevocations(ctx)                   // every node
		run(n.ownership.Run)                       // every node
		run(n.apiKeys.Run)                         // every node
		r.Start(ctx, r.ImageTransfer())            // every node, once
		r.Start(ctx, r.BioReviews())               // every node
		r.Start(ctx, r.LikeErasure())              // every node
		r.Start(ctx, r.TicketErasure())            // every node
		r.Start(ctx, r.CommentWithdrawal())        // every node
		r.Start(ctx, n.migrations.ReasonErasure()) // every node, once
		if n.cfg.Clustered() {
			run(n.dismissListeners) // every node
		}

		r.StartOnLeader(ctx, r.SuspensionSync())  // control leader
		r.StartOnLeader(ctx, r.SampleErasure())   // control leader
		r.StartOnLeader(ctx, r.ContentErasure())  // control leader
		r.StartOnLeader(ctx, r.Imports())         // control leader
		r.StartOnLeader(ctx, r.Learning(n.learn)) // control leader
		r.Start(ctx, r.SpaceErasure())            // control leader
		r.Start(ctx, r.CredentialHolders())       // control leader
		n.startSpamExpiry(ctx)                    // control leader

		run(n.webhooks.Run)               // leader of the webhook service
		run(n.models.Run)                 // leader of moderation shard 0
		r.Start(ctx, r.ExternalErasure()) // leader of each moderation shard
		r.Start(ctx, r.ImageCleanup())    // leader of each moderation shard
		if n.mail != nil {
			r.Start(ctx, r.LastResortAlerts())      // leader of the email queue
			r.Start(ctx, r.NotificationEmails()...) // leader of the email queue
		}

		run(n.runReadModel) // every node; last, because it may replace the read model that the jobs were given

	case readyToServe:
		run(n.health.Run)            // every node; the control leader announces problems
		run(n.watchProxyCertificate) // every node
		run(n.announceDamage)        // every node
		if n.schedule != nil {
			n.running.Go(func() { n.schedule.Run(n.backups.life) }) // control leader
		}
	}
}

// awaitMigrations starts the migrations that affect pages, and briefly waits for each, so that pages are complete from
// the first request if nothing is left to do.
func (n *Node) awaitMigrations() {
	const patience = 2 * time.Second
	for _, start := range []func(context.Context) <-chan struct{}{
		n.migrations.StartHandleSweep,  // control leader
		n.migrations.StartReevaluation, // control leader; every node follows its progress
	} {
		select {
		case <-start(n.life):
		case <-time.After(patience):
		}
	}
}

func (n *Node) followSite(ctx context.Context) {
	n.followControl(ctx, domain.EvSiteChanged, n.readSite)
}

func (n *Node) learn(ctx context.Context) error {
	n.readSite() // outdated policies would cost a new policy its model
	return n.learner.Step(ctx)
}
