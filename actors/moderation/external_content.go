package moderation

import (
	"cmp"
	"context"
	"sync"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// What one command carries, and after how much time in the rules it leaves the rest to the next: others wait behind it.
const (
	maxCommandTexts  = 64
	maxCommandBytes  = 128 << 10
	maxCommandMicros = 20_000
)

// imageFactBytes is about the encoded size of an image's hashes.
const imageFactBytes = 512

type judgeTexts struct {
	domain.Meta `cbor:"1,keyasint"`
	Texts       []domain.JudgeText `cbor:"2,keyasint"`
}

// judgeTexts judges texts of another system in the entry that asks for it: the first, and others while there is time.
func (s *service) judgeTexts(tx *shard.Tx, c *judgeTexts) ([]domain.Verdict, error) {
	const op = "moderation.judgeTexts"
	if err := domain.NeedsFormat(tx.Format(), domain.SpaceFormat); err != nil {
		return nil, domain.Wrap(op, err)
	}

	s.stats.beginBatch(&tx.View) // before anything is written, by which it looks
	judge, generation, err := s.currentRules(&tx.View)
	if err != nil {
		return nil, domain.Wrap(op, err)
	}

	all := make([]domain.Verdict, 0, len(c.Texts))
	for micros := 0; len(all) < len(c.Texts) && micros < maxCommandMicros; {
		verdict, spent := s.judgeText(tx, judge, generation, &c.Texts[len(all)])
		all = append(all, verdict)
		micros = micros + spent
	}

	s.allowEarlyReply(tx, c.Texts)
	return all, nil
}

// judgeText returns the verdict about one text, and the microseconds that the rules took. A revision that is kept is
// evaluated once.
func (s *service) judgeText(tx *shard.Tx, judge domain.Judge, generation uint64,
	c *domain.JudgeText) (v domain.Verdict, micros int) {
	if c.Chat != nil {
		c = s.withObjectionableNames(tx, judge, c)
	}
	item := itemForRules(tx, c)
	if c.Chat != nil && !c.Text.HasContent() {
		return sanctionsVerdict(tx, c, item), 0
	}

	key := countsKey(item.Space, item.Author.ID)
	var stored revisions
	if c.Keep && beingErased(&tx.View, item.Author.ID, item.ID) { // as if it were stored first, and then erased
		c = new(*c)
		c.Keep = false
	}
	if c.Keep {
		scopeToAuthor(tx, item)
		key, stored = decisionKey(item.Author.ID, item.ID, item.Rev, 0), storedRevisions(tx, item)
		if v, ok := stored.verdictIfStored(tx, item); ok {
			return v, 0
		}
	}

	item.FromZero = (item.Rev == 0 || stored.hasZero) && tx.Format() >= domain.Format6
	superseded := stored.next > item.Rev
	if c.Trial.Trial != 0 {
		d := s.evaluateInTrial(tx, judge, generation, c, item)
		v = d.Verdict()
		v.Superseded = superseded
		return v, ruleMicros(d)
	}

	check := raidCheck{}
	sanction := sanctionOnExternal(tx, c, item)
	if v, ok := rejectSanctionedText(tx, item, c, sanction, superseded); ok {
		return v, 0
	}
	if c.Keep && !superseded {
		check = s.checkRaid(tx, item, domain.KindText, c.Text.ParentText)
	}
	beforeRules := tx.Mark()
	judged, d := s.ask(tx, judge, item)
	d.Kind = domain.KindText
	d.Generation = generation
	applyChatHold(tx, d, c)
	s.holdUntrustedAuthor(tx, d, item, sanction)
	if c.Keep {
		first := item.Rev <= 1 && stored == revisions{} // the item has no decision at all
		if first {
			awaitAfter(tx, d, item, nil)
		} else {
			holdIfRemovedBefore(tx, d, item)
		}
		check.apply(tx, d)
		waiting := !superseded && s.routeToModel(tx, d, item)
		s.citePolicyAndStrike(tx, d, item)
		writeIndexed(tx, d, first, func() {
			tx.Put(key, d)
			storeExternalEvidence(tx, d, item, judged.Reads, &c.Text)
		})
		if !superseded { // an outdated revision needs no ticket, and its event would follow that of the current one
			e := externalEvent(tx, d, &c.Text)
			e.First = first
			if waiting {
				leavePending(e)
			}
			tx.Emit(e)
			s.sampleAutomatic(tx, d)
		}
		s.enforceStrikeThresholds(tx, d)
	}
	if c.Anonymous && !c.Keep {
		tx.Rewind(beforeRules)
		tx.Put(key, &domain.Counts{}) // the rule statistics look for this row to learn that the entry committed
	} else {
		countItem(tx, item, d.Status)
	}

	s.stats.countExternal(tx, key, item, judged, c.Keep)
	v = d.Verdict()
	v.Superseded = superseded
	if !c.Keep {
		v.ModelCheck = s.modelCheck(tx, d, item, sanction)
	}
	return v, ruleMicros(d)
}

// itemForRules returns external content as rules see it.
func itemForRules(tx *shard.Tx, c *domain.JudgeText) *domain.Item {
	item := c.Item(tx.At())
	if c.NewUntilEstablished {
		tx.Get(countsKey(item.Space, item.Author.ID), &item.Counts)
		if item.RuleCounts().Approved < domain.EstablishedAfter {
			item.AuthorAge = 0
		}
	}
	return item
}

// ruleMicros returns the wall time that the rules took for a decision.
func ruleMicros(d *domain.Decision) (micros int) {
	for i := range d.Rules {
		micros += int(d.Rules[i].Micros)
	}
	return micros
}

// storeExternalEvidence stores a text beside its decision.
func storeExternalEvidence(tx *shard.Tx, d *domain.Decision, item *domain.Item, reads [][]byte, text *domain.OutsideText) {
	rest := text.Brief()
	rest.Title, rest.Text = "", "" // the item has them
	storeEvidence(tx, d.ID, item, reads, rest)
	useImages(tx, item, domain.KindText, item.Images())
	tx.Put(keptKey(d.Space, d.ID), true)
	if tx.Format() >= domain.Format7 {
		tx.Put(itemIndexKey(item, text), true)
	}
}

// externalEvent returns the event about an item's newest revision, and schedules another evaluation if rules were
// quarantined.
func externalEvent(tx *shard.Tx, d *domain.Decision, text *domain.OutsideText) *domain.Moderated {
	if rules := blockingQuarantinedRules(d); rules != nil {
		tx.Put(unaskedKey(d.Author, d.Subject), &unasked{d.Rev, rules})
	}
	e := moderatedEvent(tx, d)
	if d.Status == domain.Approved && !d.Review { // only a ticket shows the text
		e.Text = &domain.OutsideText{Space: text.Space, Key: text.Key, Writer: text.Writer, Link: text.Link}
	} else {
		e.Text = text.Brief()
	}
	return e
}

// Judge implements domain.ModerationService.
func (c Client) Judge(ctx context.Context, m domain.Meta, texts []domain.JudgeText) ([]domain.Verdict, error) {
	if len(texts) == 1 {
		return c.judgeOnShard(ctx, m, texts)
	}

	shards := len(c.sys.Shards(Name))
	parts := make([][]domain.JudgeText, shards)
	homes := make([]int, len(texts))
	for i := range texts {
		homes[i] = texts[i].Text.Author().ID.Slot().Shard(shards)
		parts[homes[i]] = append(parts[homes[i]], texts[i])
	}

	decided := make([][]domain.Verdict, shards)
	errs := make([]error, shards)
	var wg sync.WaitGroup
	for i := range parts {
		wg.Go(func() { decided[i], errs[i] = c.judgeOnShard(ctx, m, parts[i]) })
	}

	wg.Wait()
	if err := cmp.Or(errs...); err != nil {
		return nil, err
	}

	all := make([]domain.Verdict, len(texts))
	for i, home := range homes {
		all[i], decided[home] = decided[home][0], decided[home][1:]
	}
	return all, nil
}

// judgeOnShard has the texts of one shard judged, some at a time. m names the first command.
func (c Client) judgeOnShard(ctx context.Context, m domain.Meta,
	texts []domain.JudgeText) (all []domain.Verdict, err error) {
	for len(texts) > 0 {
		n := 0
		for size := 0; n < min(len(texts), maxCommandTexts) && size < maxCommandBytes; n++ {
			size += len(texts[n].Text.Text) + len(texts[n].Text.ParentText) + len(texts[n].Text.Link)
			for _, image := range texts[n].Text.Images.All() {
				size += imageFactBytes + len(image.Alt)
			}
		}
		cmd, slot := &judgeTexts{m, texts[:n]}, texts[0].Text.Author().ID.Slot()
		some, _, err := system.Command[[]domain.Verdict](ctx, c.sys, Name, slot, opJudgeTexts, cmd)
		if err != nil {
			return nil, err
		}
		all = append(all, some...)
		texts = texts[min(len(some), n):]
		m = domain.Meta{At: m.At}
	}
	return all, nil
}
