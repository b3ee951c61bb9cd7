package moderation

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// moderate makes the first decision about a revision, and leaves it in e.decision. New posts and comments, their edits
// and external content all pass through the same seven stages. Each stage has a file, stage_<name>.go.
//
// The order matters:
//
//  1. Sanctions come first, so that a muted or banned author uses no fuel, and changes neither rule state nor raid
//     counts.
//  2. Signals precede the rules, which read them. They are stored with the item, so a replay sees the same input.
//  3. Rules propose the decision. Later stages never change what a rule returned, so every outcome can be replayed.
//  4. Overrides hold content that the rules would publish. They follow the rules, so no rule can exempt an item.
//  5. Models follow the overrides, so that content which only an override holds goes straight to a moderator. The shard
//     never waits for a model: the answer arrives in a later command.
//  6. Effects follow the models, because only published content gets a message. The rules have run by then, so a label
//     applies from the next item.
//  7. Recording comes last, because strikes, counts and events depend on the final status. They commit in one
//     transaction with the decision and the rule state.
//
// Reports, model answers and recalls repeat some of the stages: see reevaluate.go.
func (s *service) moderate(tx *shard.Tx, e *evaluation) error {
	s.stats.beginBatch(&tx.View)

	e.mayBeRestricted = mayBeRestricted(tx, e.item.Author.ID)
	if rejected := e.mayBeRestricted && applySanctions(tx, e); rejected {
		recordSanctioned(tx, e)
		return nil
	}

	judge, generation, err := s.currentRules(&tx.View)
	if err != nil {
		return domain.Wrap("moderation.judge", err)
	}

	s.gatherSignals(tx, e)
	s.applyRules(tx, e, judge, generation)
	s.applyOverrides(tx, e)
	s.consultModels(tx, e)
	applyEffects(tx, e)
	s.record(tx, e)
	return nil
}

// An evaluation carries one revision through the stages of [service.moderate].
type evaluation struct {
	// The caller sets these fields.
	item      *domain.Item
	source    contentSource
	request   *domain.JudgeText // nil for forum content; source, not request.Keep, says whether it is stored
	amendment *domain.Amendment // set for a moderator's edit, which does not count for or against the author
	newItem   bool              // guarantees that no revision of the item has a decision, which saves scans

	// mayBeRestricted is false if the author certainly has neither sanctions nor labels.
	mayBeRestricted bool

	// The stages set these fields.
	sanction    *domain.Sanction // the author's strictest active sanction, or nil
	counts      storedCounts     // the author's, before this revision
	raid        raidCheck
	beforeRules int // a savepoint from before the rules wrote their state
	judgement   domain.Judgement
	decision    *domain.Decision
	awaitsModel bool // the content stays pending until a model answers
}

// A contentSource says where a revision comes from, and thereby how much of its evaluation is stored and announced.
type contentSource uint8

const (
	// forumContent is a post or a comment on this server.
	forumContent contentSource = iota
	// storedExternal is the newest revision of an external item that the caller wants stored.
	storedExternal
	// supersededExternal is a revision of a stored item that arrived after a newer one. It is stored but not announced:
	// it needs no ticket, and its event would follow that of the current revision.
	supersededExternal
	// statelessCheck is external content of which neither the text nor the decision is stored.
	statelessCheck
	// forumDraft is a post or a comment that has not been sent; see drafts.go.
	forumDraft
)

// decisionKind returns the kind of the decision. Rules see external content as a post or a comment, but decisions about
// it have a kind of their own.
func (e *evaluation) decisionKind() domain.ItemKind {
	if e.source == forumContent {
		return e.item.Kind
	}
	return domain.KindText
}
