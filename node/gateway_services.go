package node

import (
	"ticketing/actors/comments"
	"ticketing/actors/control"
	"ticketing/actors/hooks"
	"ticketing/actors/moderation"
	"ticketing/actors/posts"
	"ticketing/actors/tickets"
	"ticketing/actors/totals"
	"ticketing/gateway"
	"ticketing/node/backpressure"
	"ticketing/node/rollout"
)

// Services returns the clients of the node's services, for the gateway and for commands that work on a data directory
// without HTTP.
func (n *Node) Services() gateway.Services {
	triage := tickets.Triage{TicketService: tickets.NewClient(n.sys), History: n.readModel, Moderation: n.moderation}
	return gateway.Services{
		// Accounts.
		Users:         n.users,
		SignUps:       n.users,
		Factors:       n.users,
		Passkeys:      n.users,
		DeviceGrants:  n.users,
		Identities:    n.users,
		ContentEraser: n.background.ContentEraser(),
		Programs:      n.apiKeys,
		Apps:          n.control,
		Profiles:      n.readModel,
		ProfileEdits:  n.users,

		// Content.
		Posts: backpressure.Posts{PostService: n.postService(), Throttle: n.throttle},
		Comments: backpressure.Comments{
			CommentService: comments.NewClient(n.sys),
			Throttle:       n.throttle,
			SpaceOf:        n.readModel.SpaceOf,
		},
		Query:         n.readModel,
		Positions:     newPositionWaiter(n),
		Forum:         n.readModel,
		ThreadState:   comments.NewClient(n.sys),
		ReadMarkers:   n.users,
		Likes:         n.readModel,
		Quotes:        n.readModel,
		Pages:         n.readModel,
		PageLinks:     posts.NewClient(n.sys),
		HiddenThreads: hiddenThreads{n},
		Locator:       n.locator,

		// Images.
		Images:       n.images,
		ImageDecoder: n.imageDecoder,
		HashLists:    n.hashLists,
		ImageMatcher: n.hashLists,

		// Notifications.
		Follows:           n.readModel,
		Notifications:     n.users,
		NotificationQueue: n.users,
		Mail:              n.mail,
		Webhooks:          hooks.NewClient(n.sys),

		// Rules.
		Plugins:      n.rules,
		RuleEditor:   rollout.NewEditor(n.spaces),
		Drafts:       rollout.NewDrafts(n.rules),
		RuleDebugger: rollout.NewDebugger(n.rules, n.host),
		Scripts:      n.scripts,
		Deployments:  n.deployments,
		ListMatcher:  n.deployments,
		Previews:     n.previews,
		Backtests:    n.backtests,
		Tuner:        n.tuner,
		Explanations: n.explanations,
		Learning:     n.learner,
		SpamTrainer:  n.spamTraining,
		Scorer:       n.scorer,
		Suggestions:  n.control,

		// Models.
		Models:         n.models.Service,
		ModelEstimator: n.models,

		// Moderation.
		Moderation:     n.moderation,
		External:       n.background.ExternalContent(),
		Tickets:        triage,
		Queue:          n.readModel,
		Totals:         totals.Source{System: n.sys, Services: []string{tickets.Name, moderation.Name}},
		Notices:        tickets.NewClient(n.sys),
		Investigations: n.searches,
		Quality:        n.moderation,
		Strikes:        n.moderation,
		Sanctions:      moderation.NewSanctions(n.sys, n.users),
		SanctionLists:  n.readModel,
		AuthorLabels:   n.moderation,
		AuthorNotes:    tickets.NewClient(n.sys),
		AuthorLinks:    tickets.NewClient(n.sys),
		LinkLists:      n.readModel,
		NetworkKeys:    &control.NetworkKeyCache{Control: n.control, Now: n.opts.Now},
		Audit:          n.auditLog(),

		// Imports and exports.
		Imports:         n.control,
		ImportUndoer:    n.background.ImportUndoer(),
		Exports:         exportSource{n.readModel, n},
		AccountRestorer: n.users,

		// Administration.
		Site:    n.site,
		Setup:   n.setup,
		Spaces:  n.spaces,
		Cluster: n,
		Backups: n.backups,
		Replies: storedReplies{n.sys},
		Jobs:    n.jobs,
		Checks:  n.health,
	}
}
