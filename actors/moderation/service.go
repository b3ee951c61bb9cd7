// Package moderation is the service that evaluates the rule set on every revision of every post and comment, and stores
// the decisions. Its data is partitioned by the author's slot, because rules keep counters per author, and so that a
// ticket shares a slot with the decisions that it may overturn.
//
// Start reading at pipeline.go, which lists the stages of a decision. Content enters them from forum_events.go and
// external_content.go. Later decisions come from moderators (ticket_events.go, human_review.go) and from re-evaluations
// (reevaluate.go).
//
// # Terms
//
//   - An item is one revision of a post, a comment or external content, as rules see it. Its ID is the subject of its
//     decisions.
//   - An outcome is the result of one rule, and a judgement holds the outcomes of all rules.
//   - A decision approves, holds or rejects a revision. A [domain.Verdict] is its summary for the Moderation API.
//   - Evidence is the input that a replay needs: the item, and the values that each rule read from its state (reads).
//   - A generation numbers a version of the server's rule set, and a judge is a loaded rule set.
package moderation

import (
	"log/slog"
	"slices"

	"ticketing/actors/totals"
	"ticketing/domain"
	"ticketing/internal/raid"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// Name is the service's name.
const Name = "moderation"

// service is the in-memory state of one shard. The shard's actor runs one command at a time, so there are no locks.
type service struct {
	engine domain.RuleEngine
	raids  *raid.Detector // nil disables raid detection and lockdowns
	shards int            // the number of moderation shards
	log    *slog.Logger

	// judges holds the server's open rule sets by generation: the current one, and the previous one in case the switch
	// does not commit.
	judges           map[uint64]domain.Judge
	openDoublings    int // see openContext
	cachedGeneration cachedGeneration
	spaceRules       map[string]*spaceRuleSet // by slug, for the spaces with recent content

	stats   ruleStats
	traffic traffic         // since the last check for surges
	window  []trafficMinute // the whole cluster's recent traffic; only on shard 0

	comments CommentLookup          // only for investigations; may be nil
	replicas func() []*system.Shard // see WithReplicas; may be nil
	scripts  scriptCache
	profiles *SiteProfiles // may be nil

	routes     cachedRoutes
	modelIndex modelIndex

	nextBucket       domain.Slot // where expireSamples continues
	effectsCleanup   effectsCleanup
	ruleStateCleanup ruleStateCleanup
}

// New returns the handlers and subscriptions of one shard. engine loads the rules, and shards is the number of
// moderation shards. If raids is nil, there is no raid detection and no lockdown.
func New(engine domain.RuleEngine, raids *raid.Detector, shards int, log *slog.Logger, options ...Option) shard.Spec {
	s := &service{
		engine:     engine,
		raids:      raids,
		shards:     shards,
		log:        log,
		judges:     map[uint64]domain.Judge{},
		stats:      newRuleStats(shards),
		spaceRules: map[string]*spaceRuleSet{},
	}
	for _, option := range options {
		option(s)
	}

	return shard.Spec{
		Service: Name,
		Handlers: slices.Concat(s.recallHandlers(), s.surgeHandlers(), s.modelHandlers(), s.sanctionHandlers(), []shard.Handler{
			shard.BackfillHandler(),
			totals.Handler(),
			shard.Command(opTakeGeneration, s.takeGeneration),
			shard.Query(opGeneration, s.generation),
			shard.Query(opDecisions, s.explainedDecisions),
			shard.Query(opRecord, s.authorRecord),
			shard.Query(opDecision, s.decision),
			shard.Query(opConfig, s.config),
			shard.Query(opEvidence, s.evidence),
			shard.Query(opCount, s.countEvidence),
			shard.Query(opStats, s.stats.read),
			shard.Query(opExcerpts, s.excerpts),
			shard.Query(opShadowSamples, sampleRows),
			shard.Command(opFlushStats, s.stats.flushAll),
			shard.Query(opLog, s.decisionLogPart),
			shard.Query(opRecentCases, s.recentCases),
			shard.Command(opJudgeAgain, s.judgeAgain),
			shard.Command(opJudgeTexts, s.judgeTexts),
			shard.Command(opCheckDraft, s.checkDraft),
			shard.Query(opSpacesMark, s.spacesMark),
			shard.Command(opTakeSpaces, s.takeSpaces),
			shard.Command(opRest, s.closeIdleSpaceRules),
			shard.Query(opExpired, s.expired),
			shard.Command(opExpire, s.expire),
			shard.Query(opKept, s.storedItem),
			shard.Query(opItemAuthors, s.itemAuthors),
			shard.Command(opCallerDecision, s.callerDecision),
			shard.Query(opTrialResults, s.trialResults),
			shard.Query(opTrialLabels, trialLabels),
			shard.Query(opReviews, reviews),
			shard.Query(opStrikes, s.strikes),
			shard.Query(opSpaceKeys, s.spaceKeys),
			shard.Command(opEraseKeys, s.eraseKeys),
			shard.Command(opReevaluate, s.reevaluate),
			shard.Query(opReevaluationCursor, reevaluationCursor),
			shard.Command(opAdvanceReevaluation, advanceReevaluationCursor),
		}, s.qualityHandlers(), s.erasureHandlers(), s.investigationHandlers(), s.labelHandlers(),
			imageHandlers()),
		Subscriptions: []shard.Subscription{{
			// New content is pending until the rules have run, so its author's reads do not wait for them.
			Producer: "posts", Route: shard.ByAuthor, Background: []domain.EventType{domain.EvPostCreated},
			On: map[domain.EventType]shard.EventHandler{
				domain.EvPostCreated: shard.On(s.postCreated),
				domain.EvPostEdited:  s.changesHistory(shard.On(s.postEdited)),
				domain.EvPostDeleted: s.changesHistory(shard.On(s.postDeleted)),
				domain.EvThreadMoved: shard.On(relay[*domain.ThreadMoved]),
			},
		}, {
			Producer: "comments", Route: shard.ByAuthor, Background: []domain.EventType{domain.EvCommentCreated},
			On: map[domain.EventType]shard.EventHandler{
				domain.EvCommentCreated: shard.On(s.commentCreated),
				domain.EvCommentEdited:  s.changesHistory(shard.On(s.commentEdited)),
				domain.EvCommentDeleted: s.changesHistory(shard.On(s.commentDeleted)),
				domain.EvItemMoved:      s.changesHistory(shard.On(itemMoved)),
				domain.EvThreadChanged:  shard.On(relay[*domain.ThreadChanged]),
				domain.EvThreadKept:     shard.On(relay[*domain.ThreadKept]),
			},
		}, {
			Producer: "users", Route: shard.ByAuthor,
			On: map[domain.EventType]shard.EventHandler{
				domain.EvUserChanged: shard.On(s.userChanged),
			},
		}, {
			Producer: "tickets", Route: shard.ByAuthor, Background: []domain.EventType{domain.EvTicketAlert},
			On: map[domain.EventType]shard.EventHandler{
				domain.EvTicketOpened:  unlessErased(shard.On(s.ticketOpened)),
				domain.EvTicketChanged: s.changesHistory(unlessErased(shard.On(s.ticketChanged))),
				domain.EvTicketDecided: s.changesHistory(unlessErased(shard.On(s.ticketDecided))),
				domain.EvRaidChanged:   shard.On(s.raidChanged),
				domain.EvNoticeDecided: shard.On(relay[*domain.LegalNoticeDecided]),
				domain.EvTicketAlert:   shard.On(relay[*domain.TicketAlert]),

				domain.EvErasureBarrier:  shard.PassBarrier,
				domain.EvSanctionChanged: s.changesHistory(shard.On(sanctionRelayed)),
			},
		}},
		Gain: s.gainLeadership,
		Lose: s.loseLeadership,
		Tidy: s.tidy,

		HasDeletedData: hasErasedSanction,

		Codec:   &decisionCodec{},
		Indexes: []shard.Index{stoppedIndex(), writtenIndex()},
		Eraser:  eraser(),
	}
}

// PerShard reports whether a key belongs to the current or past rule settings, of which every shard has its own copy.
// Shards that have such a key have the same value for it.
func PerShard(k shard.Key) bool {
	switch k.Table() {
	case tableGeneration, tableRuleSet, tableConfig, tableSpacesMark, tableSpace, tableSpaceRules, tableVersions:
		return true
	}
	return false
}

// Tables of the state.
const (
	tableDecision   = 'd' // author id, subject id, revision(4), number(2) → Decision; number 0 is the automatic one
	tableCounts     = 'a' // author id, slug of the space → storedCounts
	tableCounter    = 'c' // slot, rule, 0, namespace(4), key → WindowCounter
	tableValue      = 'v' // slot, rule, 0, key → storedValue
	tableUsed       = 'u' // slot, rule → used
	tableGeneration = 'g' // slot 0 → generation
	tableRuleSet    = 'r' // slot 0 → RuleSet of the generation
	tableEvidence   = 'e' // decision id → storedEvidence
	tablePerson     = 'p' // id of a moderator's decision → its key
	tableTicket     = 't' // ticket id → Ticket.Moved when it was last decided or reopened
	tableNames      = 'n' // author id → storedNames
	tableConfig     = 'f' // slot 0, sha256 → the configuration of a rule
	tableUnasked    = 'q' // author id, subject id → unasked
	tableReports    = 'D' // author id, subject id → storedReports
	tableStaffTags  = 'j' // author id, post id → storedTags
	tableRecall     = 'E' // see recall.go and bulk_action.go
	tableSurge      = 'F' // see surge.go
	tableScripts    = 'w' // bucket, slug → scriptCounts
	tableRemoved    = 'x' // author id → []fingerprint, the oldest first
	tableSpacesMark = 'M' // slot 0 → SpacesMark
	tableSpace      = 'P' // slot 0, slug → storedSpace
	tableSpaceRules = 'R' // slot 0, slug → the space's own rules
	tableKept       = 'k' // slot, slug, 0, decision id → true: the retention index of external content
	// the shard's first slot at the time of writing, rule, 0, digest, role → storedStats
	tableStats = 's'
)
