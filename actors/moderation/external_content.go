package moderation

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// These limits on the size of one command and on its time in the rules keep it from delaying other commands for long.
const (
	maxCommandTexts  = 64
	maxCommandBytes  = 128 << 10
	maxCommandMicros = 20_000
)

type judgeTexts struct {
	domain.Meta `cbor:"1,keyasint"`
	Texts       []domain.JudgeText `cbor:"2,keyasint"`
}

// judgeTexts handles a command of the Moderation API. It returns the verdicts in order, and stops early once the rules
// have run for maxCommandMicros. The client then sends the remaining texts again.
func (s *service) judgeTexts(tx *shard.Tx, c *judgeTexts) ([]domain.Verdict, error) {
	const op = "moderation.judgeTexts"

	s.stats.beginBatch(&tx.View)
	judge, generation, err := s.currentRules(&tx.View)
	if err != nil {
		return nil, domain.Wrap(op, err)
	}

	verdicts := make([]domain.Verdict, 0, len(c.Texts))
	totalMicros := 0
	for i := 0; i < len(c.Texts) && totalMicros < maxCommandMicros; i++ {
		verdict, micros, err := s.moderateExternal(tx, &c.Texts[i], judge, generation)
		if err != nil {
			return nil, domain.Wrap(op, err)
		}
		verdicts = append(verdicts, verdict)
		totalMicros += micros
	}

	s.allowEarlyReply(tx, c.Texts)
	return verdicts, nil
}

// moderateExternal returns the verdict about one revision of external content, and the microseconds that the rules
// took. It stores the revision if c.Keep is set. Three cases bypass [service.moderate]: a chat event without content
// gets only the sanctions, a revision that is already stored gets its standing decision or a conflict, and a trial (a
// comparison with the caller's existing moderation) runs only the rules.
func (s *service) moderateExternal(tx *shard.Tx, c *domain.JudgeText, judge domain.Judge,
	generation uint64) (v domain.Verdict, micros int, err error) {
	if c.Chat != nil {
		c = s.withObjectionableNames(tx, judge, c)
	}
	item := itemForRules(tx, c)
	if c.Chat != nil && !c.Text.HasContent() {
		return sanctionsVerdict(tx, c, item), 0, nil
	}

	e := &evaluation{item: item, source: statelessCheck, request: c}
	var stored revisions

	// Content that arrives during its erasure is only checked, as if it had been stored first and then erased.
	if c.Keep && !beingErased(&tx.View, item.Author.ID, item.ID) {
		scopeToAuthor(tx, item)
		stored = storedRevisions(tx, item)
		e.newItem = item.Rev <= 1 && stored == revisions{}
		earlier, known := stored.verdictIfStored(tx, item)
		isRetry := known && !earlier.Conflict
		if !e.newItem && !isRetry && changesType(tx, item) {
			return conflict(domain.OtherTypeMessage), 0, nil
		}
		if known {
			return earlier, 0, nil
		}

		e.source = storedExternal
		if stored.next > item.Rev {
			e.source = supersededExternal
		}
	}
	item.FromZero = item.Rev == 0 || stored.hasZero

	if c.Trial.Trial != 0 {
		s.evaluateInTrial(tx, e, judge, generation)
	} else if err := s.moderate(tx, e); err != nil {
		return v, 0, err
	}
	return s.verdictOf(tx, e), ruleMicros(e.decision), nil
}

// verdictOf returns the response for a finished evaluation of external content. For a stateless check outside a trial,
// it may tell the node that has the request to call the local model.
func (s *service) verdictOf(tx *shard.Tx, e *evaluation) domain.Verdict {
	v := e.decision.Verdict()
	v.Superseded = e.source == supersededExternal
	if e.source == statelessCheck && e.request.Trial.Trial == 0 && !e.hasChatHold() {
		v.ModelCheck = s.modelCheck(tx, e.decision, e.item, e.sanction)
	}
	return v
}

// itemForRules returns external content as rules see it. If the caller's protocol has no account age, the author counts
// as brand new until enough of their content has been approved.
func itemForRules(tx *shard.Tx, c *domain.JudgeText) *domain.Item {
	item := c.Item(tx.At())
	if c.NewUntilEstablished {
		loadAuthorCounts(tx, item)
		if item.RuleCounts().Approved < domain.EstablishedAfter {
			item.AuthorAge = 0
		}
	}
	return item
}
