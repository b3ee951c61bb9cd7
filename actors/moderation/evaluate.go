package moderation

import (
	"bytes"
	"encoding/binary"
	"log/slog"
	"time"

	"ticketing/domain"
	"ticketing/internal/raid"
	"ticketing/runtime/shard"
)

type service struct {
	engine           domain.RuleEngine
	raids            *raid.Detector
	shards           int // of the service
	log              *slog.Logger
	judges           map[uint64]domain.Judge // by generation: the present one, and the one before until the switch has committed
	cachedGeneration cachedGeneration
	stats            ruleStats
	traffic          traffic                  // since the last check for surges
	window           []trafficMinute          // of the whole cluster, on shard 0
	spaceRules       map[string]*spaceRuleSet // by space: its own rules, while it has texts
	routes           cachedRoutes
	modelIndex       modelIndex

	nextBucket domain.Slot // of expireSamples
}

// cachedGeneration is the generation as one batch has read it: a batch may be discarded, so the next one reads again.
type cachedGeneration struct{ batch, generation uint64 }

func decisionKey(author, subject domain.ID, rev uint32, number uint16) shard.Key {
	k := shard.KeyOf(tableDecision, author, subject[:])
	return binary.BigEndian.AppendUint16(binary.BigEndian.AppendUint32(k, rev), number)
}

func (s *service) postCreated(tx *shard.Tx, _ *domain.Event, e *domain.PostCreated) error {
	usePostImages(tx, &e.Post)
	item := postItem(&e.Post, e.Post.CreatedAt)
	if e.By.IsZero() {
		e.Email.AddTo(item)
		return s.judge(tx, item, nil)
	}
	restoreDecisions(tx, item, &e.Post.Content, e.By, e.Restored)
	return nil
}

func (s *service) postEdited(tx *shard.Tx, ev *domain.Event, e *domain.PostEdited) error {
	if e.SpaceChanged {
		return itemMoved(tx, ev, &domain.ItemMoved{Subject: e.Post.ID, Author: e.Post.Author.ID, Space: e.Post.Space})
	}
	if e.TagsChanged { // there is no new revision
		return nil
	}
	if e.Removal != nil {
		return s.recordRemoval(tx, &domain.Decision{Kind: domain.KindPost, Subject: e.Post.ID, Rev: e.Post.Rev,
			Author: e.Post.Author.ID, At: e.Post.ReviewedAt, Space: e.Post.Space}, e.Removal)
	}

	usePostImages(tx, &e.Post)
	if e.Restored != nil {
		replaceDecisions(tx, postItem(&e.Post, e.Post.CreatedAt), &e.Post.Content, e.By, e.Restored)
		return nil
	}
	if !e.By.IsZero() {
		recordImportedDecision(tx, postItem(&e.Post, e.Post.CreatedAt), &e.Post.Content, e.By)
		return nil
	}
	return s.judgeEdit(tx, postItem(&e.Post, writtenAt(&e.Post.Content)), e.Email, e.Post.Amendment)
}

func (s *service) commentCreated(tx *shard.Tx, _ *domain.Event, e *domain.CommentCreated) error {
	useCommentImages(tx, &e.Comment)
	item := commentItem(&e.Comment, e.Comment.CreatedAt)
	if e.By.IsZero() {
		e.Email.AddTo(item)
		markOnTopic(item, e.OnTopicLink)
		omitQuotes(item, &e.Comment, e.Quotes)
		if tx.InOrder() && item.ID.Time().Equal(tx.At()) { // the ID is as new as the event, so no import has used it
			return s.judgeNew(tx, item, nil, surelyUndecided(tx, e))
		}
		return s.judge(tx, item, nil)
	}
	restoreDecisions(tx, item, &e.Comment.Content, e.By, e.Restored)
	return nil
}

func (s *service) commentEdited(tx *shard.Tx, _ *domain.Event, e *domain.CommentEdited) error {
	m := &e.Comment
	if e.Removal != nil {
		return s.recordRemoval(tx, &domain.Decision{Kind: domain.KindComment, Subject: m.ID, Rev: m.Rev, Author: m.Author.ID,
			At: m.ReviewedAt, Post: m.Post, Space: m.Space}, e.Removal)
	}

	useCommentImages(tx, &e.Comment)
	if e.Restored != nil {
		replaceDecisions(tx, commentItem(&e.Comment, e.Comment.CreatedAt), &e.Comment.Content, e.By, e.Restored)
		return nil
	}
	if !e.By.IsZero() {
		recordImportedDecision(tx, commentItem(&e.Comment, e.Comment.CreatedAt), &e.Comment.Content, e.By)
		return nil
	}

	item := commentItem(&e.Comment, writtenAt(&e.Comment.Content))
	markOnTopic(item, e.OnTopicLink)
	omitQuotes(item, &e.Comment, e.Quotes)
	return s.judgeEdit(tx, item, e.Email, e.Comment.Amendment)
}

// writtenAt is the time of an edited item's text. What an import has corrected keeps the time of the item.
func writtenAt(c *domain.Content) time.Time {
	if c.EditedAt.IsZero() {
		return c.CreatedAt
	}
	return c.EditedAt
}

func (s *service) postDeleted(tx *shard.Tx, _ *domain.Event, e *domain.PostDeleted) error {
	return s.withdraw(tx, &domain.Withdrawn{Kind: domain.KindPost, Subject: e.Post.ID, Author: e.Post.Author.ID,
		ImportUndone: e.Post.ImportUndone, Imported: e.Post.LastChangedByImport()})
}

func (s *service) commentDeleted(tx *shard.Tx, _ *domain.Event, e *domain.CommentDeleted) error {
	return s.withdraw(tx, &domain.Withdrawn{Kind: domain.KindComment, Subject: e.Comment.ID,
		Author: e.Comment.Author.ID, ImportUndone: e.Comment.ImportUndone, Imported: e.Comment.LastChangedByImport()})
}

// judge asks the rules about a revision, and records what follows from their answers. A revision that was
// judged is not judged again. What a moderator wrote in the author's place, by an amendment, does not count
// for or against the author.
func (s *service) judge(tx *shard.Tx, item *domain.Item, by *domain.Amendment) error {
	if tx.Has(decisionKey(item.Author.ID, item.ID, item.Rev, 0)) {
		return nil
	}
	return s.judgeNew(tx, item, by, false)
}

// judgeNew is judge for a revision that the rules have not decided about. first guarantees that the item has no
// decision at all.
func (s *service) judgeNew(tx *shard.Tx, item *domain.Item, by *domain.Amendment, first bool) error {
	s.stats.beginBatch(&tx.View) // before anything is written, by which it looks
	sanction := sanctionOn(tx, item)
	if by == nil && rejectSanctionedItem(tx, item, sanction) {
		return nil
	}

	key := decisionKey(item.Author.ID, item.ID, item.Rev, 0)
	judge, generation, err := s.currentRules(&tx.View)
	if err != nil {
		return domain.Wrap("moderation.judge", err)
	}

	check := s.checkRaid(tx, item, item.Kind)
	judged, d := s.ask(tx, judge, item)
	d.Generation = generation
	if by != nil {
		d.Editor = &by.By
	}
	holdIfRemovedBefore(tx, d, item)
	s.holdUntrustedAuthor(tx, d, item, sanction)
	check.apply(tx, d)
	waiting := s.routeToModel(tx, d, item)
	s.citePolicyAndStrike(tx, d, item)
	if by == nil {
		countItem(tx, item, d.Status)
	}
	// of others it does not matter: nobody is asked to look
	late := !first && d.Status == domain.Held && hasLaterDecision(&tx.View, item.Author.ID, item.ID, key)
	writeIndexed(tx, d, first, func() {
		tx.Put(key, d)
		if tx.Format() >= domain.PlatformFormat { // an older release would keep it after a deletion
			storeEvidence(tx, d.ID, item, judged.Reads, nil)
		}
	})
	if rules := blockingQuarantinedRules(d); rules != nil && !late && tx.Format() >= domain.PlatformFormat {
		tx.Put(unaskedKey(item.Author.ID, item.ID), &unasked{item.Rev, rules})
	}
	s.stats.count(tx, key, itemForSamples(tx, item, d.ID, &judged), &judged)
	if !late {
		told := moderatedEvent(tx, d)
		told.First = first
		told.Decision.Post = item.Post // whoever hears of it may have nothing else to find the comment by
		if waiting {
			leavePending(told)
		}
		tx.Emit(told)
	}
	if d.Status == domain.Held {
		withdrawUnpublished(tx, d.Author, d.Subject, domain.ID{})
	}
	s.enforceStrikeThresholds(tx, d)
	s.sampleAutomatic(tx, d)
	return nil
}

// ask is evaluate for a decision that is enforced, which surge detection therefore counts.
func (s *service) ask(tx *shard.Tx, judge domain.Judge, item *domain.Item) (domain.Judgement, *domain.Decision) {
	judged, d := s.evaluate(tx, judge, item)
	if tx.Format() >= domain.Format6 {
		s.countTraffic(item, judged.Outcomes)
	}
	return judged, d
}

// evaluate runs the rules on a new revision, and returns their outcomes and the decision that follows.
func (s *service) evaluate(tx *shard.Tx, judge domain.Judge, item *domain.Item) (domain.Judgement, *domain.Decision) {
	tx.Get(countsKey(item.Space, item.Author.ID), &item.Counts)
	memory := ruleState{tx: tx, slot: item.Author.ID.Slot(), space: item.Space}
	judged := s.runRules(&tx.View, judge, item, &memory)
	memory.sweep(item.At)
	s.adjust(tx, item, &judged)
	d := conclude(tx.Format(), item, judged.Outcomes)
	d.At = tx.At()
	d.ID = decisionID(item.Author.ID.Slot(), item.ID, item.Rev, 0, d.At)
	return judged, d
}

// countsKey is where an author's items in one space are counted.
func countsKey(space string, author domain.ID) shard.Key {
	return append(shard.KeyOf(tableCounts, author), space...)
}

// countItem counts what became of an item for its author.
func countItem(tx *shard.Tx, item *domain.Item, s domain.Status) {
	counts := item.Counts
	incrementCount(&counts, s)
	tx.Put(countsKey(item.Space, item.Author.ID), &counts)
}

// hasLaterDecision reports whether there is a decision behind the one under key: a person's about the same revision,
// or any about a newer one.
func hasLaterDecision(v *shard.View, author, subject domain.ID, key shard.Key) (found bool) {
	v.ScanFrom(shard.KeyOf(tableDecision, author, subject[:]), key, func(k shard.Key, _ func(any)) bool {
		found = !bytes.Equal(k, key)
		return !found
	})
	return found
}

func decisionID(slot domain.Slot, subject domain.ID, rev uint32, number uint16, at time.Time) domain.ID {
	n := binary.BigEndian.AppendUint32(nil, rev)
	return domain.NewID(slot, at, domain.Hash64(subject[:], binary.BigEndian.AppendUint16(n, number)))
}

// conclude combines the rules' outcomes: the strictest action counts, and if every rule abstained, a moderator decides.
// format is the cluster's.
func conclude(format int, item *domain.Item, outcomes []domain.RuleOutcome) *domain.Decision {
	d := &domain.Decision{Kind: item.Kind, Subject: item.ID, Rev: item.Rev, Author: item.Author.ID, Rules: outcomes,
		Space: item.Space}
	switch worst := d.Deciding(); {
	case worst == nil:
		hold(format, d, domain.ReasonUndecided, item.Post)
	case worst.Effect() == domain.ActionReject:
		code, text := outcomeReason(format, worst, "It breaks the rule ")
		d.Status = domain.Rejected
		d.Post = item.Post
		d.SetReason(format, code, text)
	case worst.Effect() == domain.ActionHold:
		code, text := outcomeReason(format, worst, "A moderator will look at it because of the rule ")
		d.Status = domain.Held
		d.Post = item.Post
		d.SetReason(format, code, text)
	default:
		d.Status, d.Review = domain.Approved, wantsReview(outcomes)
	}
	return d
}

func incrementCount(c *domain.Counts, s domain.Status) {
	switch s {
	case domain.Approved:
		c.Approved++
	case domain.Rejected:
		c.Rejected++
	case domain.Held:
		c.Held++
	}
}
