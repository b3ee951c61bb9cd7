// Package namecheck evaluates a display name or a handle with a rule that was written for content. Sign-up, renaming
// and the rule builder's preview use it.
package namecheck

import (
	"time"

	"ticketing/domain"
)

// A Try evaluates an item with one rule, without side effects.
type Try func(*domain.Item) (domain.RuleOutcome, error)

// Covers reports whether a rule is active and not limited to one kind of content. Learned models know only posts
// and comments.
func Covers(r *domain.Rule) bool {
	return r.Applies(domain.KindPost) && r.Applies(domain.KindComment) && r.Name != domain.LearnedRule
}

// Stops reports whether an outcome holds or rejects.
func Stops(o *domain.RuleOutcome) bool { return !o.Abstain && o.Action >= domain.ActionHold }

// Evaluate returns a rule's outcome for the name that a user wants at a time. The rule gets the name as the text and
// the author of a comment, and then of a post. The milder outcome counts, so that a plugin whose own code limits it to
// one kind stops no name. part is the item's type, such as [domain.TypeName].
func Evaluate(try Try, u *domain.User, part, name string, at time.Time) (domain.RuleOutcome, error) {
	id := domain.NewID(u.ID.Slot(), at, domain.Hash64([]byte(name)))
	age := max(0, at.Sub(u.ID.Time()))
	item := domain.Item{
		Kind:      domain.KindComment,
		ID:        id,
		Rev:       1,
		Text:      name,
		At:        at,
		Roles:     u.Roles,
		Author:    domain.Author{ID: u.ID, Name: name},
		AuthorAge: age.Milliseconds(),
		Type:      part,
	}
	item.SetBody(name, name)
	domain.AuthorEmail{Handle: u.Handle}.AddTo(&item)
	asComment, err := aboutName(try, item)
	if err != nil || !Stops(&asComment) || asComment.Failure != "" {
		return asComment, err
	}
	item.Kind = domain.KindPost
	asPost, err := aboutName(try, item)
	if asPost.Abstain || asPost.Action < asComment.Action {
		return asPost, err
	}
	return asComment, err
}

// aboutName abstains if the rule gives the same verdict without the name. Such a verdict is about the account, for
// example that it is new, and nobody could sign up if it counted.
func aboutName(try Try, item domain.Item) (domain.RuleOutcome, error) {
	nameless := item
	nameless.Text = ""
	nameless.Author.Name = ""
	out, err := try(&item)
	if err != nil || !Stops(&out) || out.Failure != "" {
		return out, err
	}
	anyway, err := try(&nameless)
	out.Abstain = anyway.Failure == "" && anyway.Action == out.Action && anyway.Code == out.Code
	return out, err
}
