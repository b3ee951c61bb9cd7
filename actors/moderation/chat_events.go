package moderation

import (
	"slices"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// withObjectionableNames returns a chat event whose text ends with its names or addresses if a rule objects to them.
// The decision and its evidence then show the cause.
func (s *service) withObjectionableNames(tx *shard.Tx, judge domain.Judge, c *domain.JudgeText) *domain.JudgeText {
	objects := func(text string, counts func(rule string, o *domain.RuleOutcome) bool) bool {
		if text == "" {
			return false
		}
		defer tx.Rewind(tx.Mark())
		item := itemForRules(tx, c)
		item.Text = text
		item.SetBody(text, text)
		loadAuthorCounts(tx, item)
		judged, _ := s.decideByRules(tx, judge, item)
		return slices.ContainsFunc(judged.Outcomes, func(o domain.RuleOutcome) bool {
			rule, _ := nameIn(item.Space, &o)
			return (o.Catches() || wantsReview([]domain.RuleOutcome{o})) && counts(rule, &o)
		})
	}

	with := *c
	if objects(c.Chat.Names, appliesToNames) {
		with.Text.Text += "\n" + c.Chat.Names
	}
	if objects(c.Chat.Addresses, func(rule string, _ *domain.RuleOutcome) bool { return rule == "blocklist" }) {
		with.Text.Text += "\n" + c.Chat.Addresses
	}
	with.Text.Text = strings.TrimPrefix(with.Text.Text, "\n")
	return &with
}

// appliesToNames reports whether an objection means anything for names. They repeat, their dates look like phone
// numbers, and the spam model knows only prose. The label spam-like marks a hold that depends on the model.
func appliesToNames(rule string, o *domain.RuleOutcome) bool {
	switch rule {
	case "velocity", "repeat":
		return false
	case "spam":
		blatant := o.Score == domain.FullScore
		return !slices.Contains(o.Labels, "spam-like") && (blatant || slices.Contains(o.Labels, "link"))
	}
	return true
}

// sanctionOnExternal is sanctionOn for external content. A homeserver also asks about the history that it fetches, and
// a refusal destroys the event, so a chat event is subject only to the sanctions that existed at its time.
func sanctionOnExternal(tx *shard.Tx, c *domain.JudgeText, item *domain.Item) *domain.Sanction {
	current := sanctionOn(tx, item)
	if c.Chat == nil || current == nil || current.Kind < domain.SanctionPremoderate {
		return current
	}

	var author sanctionedAuthor
	key := sanctionKey(rowSanctioned, item.Author.ID)
	tx.Get(key, &author)
	earlier := slices.DeleteFunc(slices.Clone(author.Active), func(s domain.Sanction) bool {
		backdated := item.At.Before(tx.At()) && item.At.Before(s.CreatedAt.Truncate(time.Millisecond))
		return backdated && s.Removal.State == 0 // a ban that removes content covers the history too
	})
	author.Exempted.ResetIfFutureDated(presentTime(tx, tx.At()))
	then := domain.StrictestSanction(earlier, item.Space, tx.At())
	if (then != nil && then.Kind == current.Kind) ||
		author.Exempted.Add(1, 24*time.Hour, tx.At()) > domain.MaxEventsBeforeSanction {
		return current
	}

	tx.Put(key, &author)
	return then
}

// sanctionsVerdict returns the verdict about a chat event without text. In a trial, sanctions take no part.
func sanctionsVerdict(tx *shard.Tx, c *domain.JudgeText, item *domain.Item) domain.Verdict {
	if c.Trial.Trial != 0 {
		return domain.Verdict{Action: domain.ActionAllow, Trial: true}
	}
	sanction := sanctionOnExternal(tx, c, item)
	d := rejectBySanction(tx, item, domain.KindText, sanction)
	if d == nil {
		d = &domain.Decision{Kind: domain.KindText, Status: domain.Approved}
		applyPremoderation(d, item, sanction)
	}
	return d.Verdict()
}
