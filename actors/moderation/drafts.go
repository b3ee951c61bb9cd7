package moderation

import (
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// checkDraft runs the stages Signals and Rules of [service.moderate] on a draft, and returns the notes of the marked
// rules. It is a command only because rules write to their state. It rolls those writes back, and a command without
// writes adds no entry to the log.
func (s *service) checkDraft(tx *shard.Tx, c *domain.CheckDraft) ([]domain.DraftNote, error) {
	defer tx.Rewind(tx.Mark())

	judge, _, err := s.currentRules(&tx.View)
	if err != nil {
		return nil, domain.Wrap("moderation.checkDraft", err)
	}

	e := &evaluation{item: draftItem(tx, c), source: forumDraft}
	e.mayBeRestricted = mayBeRestricted(tx, e.item.Author.ID)
	s.gatherSignals(tx, e)
	judgement, _ := s.decideByRules(tx, judge, e.item)
	if outOfFuel(judgement.Outcomes) {
		return nil, domain.Errorf(domain.Limited, "The rules of this site are too busy to check a draft.")
	}
	return notesInEffect(&judgement), nil
}

// draftItem returns a draft as the rules would see it after it is sent; see forum_events.go.
func draftItem(tx *shard.Tx, c *domain.CheckDraft) (item *domain.Item) {
	if c.Post != nil {
		item = postItem(c.Post, writtenAt(&c.Post.Content), c.Topic)
	} else {
		item = withTopic(commentItem(c.Comment, writtenAt(&c.Comment.Content)), c.Topic)
		markOnTopic(item, c.OnTopicLink)
		omitQuotes(item, c.Comment, c.Quotes, c.Attributions)
	}
	item.Draft = true
	c.Email.AddTo(item)
	if item.Rev == 1 {
		return item
	}

	if c.Post != nil {
		trackStaffTags(tx, &domain.PostEdited{Post: *c.Post})
		addCurrentTags(tx, item, nil)
	}
	addOpenReports(tx, item)
	return item
}

// notesInEffect adjusts the notes like the outcomes that they belong to; see [service.adjustOutcomes].
func notesInEffect(j *domain.Judgement) (notes []domain.DraftNote) {
	for _, note := range j.Notes {
		o := &j.Outcomes[slices.IndexFunc(j.Outcomes, func(o domain.RuleOutcome) bool { return o.Rule == note.Rule })]
		if o.Exempt {
			continue
		}

		if o.Downgraded && note.Action == domain.NoteReject {
			note.Action = domain.NoteHold
		}
		if note.Message == "" {
			_, note.Message = ruleReason(o)
		}
		note.Rule = ""
		notes = append(notes, note)
	}
	return notes
}

// CheckDraft implements [domain.DraftService]. It is sent like a query, because it has no effects to wait for.
func (c Client) CheckDraft(ctx context.Context, cmd domain.CheckDraft) ([]domain.DraftNote, error) {
	notes, err := system.Query[[]domain.DraftNote](ctx, c.sys, Name, cmd.Author().Slot(), opCheckDraft, &cmd)
	return notes, domain.Wrap("moderation.CheckDraft", err)
}
