package web

import (
	"cmp"
	"context"
	"path"
	"regexp"
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/text/markdown"
)

// TicketSummary is what an email or a notification tells a moderator about a ticket's content. It has no images.
type TicketSummary struct {
	Author                 domain.Author
	Title, Excerpt, Reason string
	Page                   *api.HostPage // of a comment on another site
}

// Summarize describes a ticket to someone who handles it. It quotes only held text that no rule suspects of abuse or of
// containing personal information, and leaves out what it cannot read.
func Summarize(ctx context.Context, g *edge.Edge, t *domain.Ticket) (s TicketSummary) {
	u, err := g.Services.Query.User(ctx, t.Author)
	if err != nil && t.Item != domain.KindText { // a guest's account may be too new for the read model
		u, err = g.Services.Users.User(ctx, t.Author)
	}
	if err == nil {
		s.Author = domain.Author{ID: u.ID, Name: u.Name}
	}
	if !t.Item.Judged() || t.Subject.IsZero() {
		return s
	}
	post, _ := g.Services.Posts.Post(ctx, g.ThreadOf(cmp.Or(t.Post, t.Subject)).Root)
	if public, ok := post.Public(); ok && t.Item == domain.KindComment {
		s.Title = public.Title
		s.Page = g.HostPageForStaff(ctx, t.Post, t.Subject)
	}
	if t.Kind != domain.TicketHeld {
		return s
	}
	decisions, err := g.Services.Moderation.Decisions(ctx, t.Author, t.Subject)
	if slices.ContainsFunc(decisions, foundPersonalInfo) {
		s.Reason = "The text is not shown, because it may contain personal information."
		return s
	}
	if err != nil || slices.ContainsFunc(decisions, func(d domain.Decision) bool {
		return d.Status == domain.Rejected || d.Basis.Bulk || slices.ContainsFunc(d.Rules, suspectsAbuse)
	}) {
		s.Reason = "The text is not shown, because it may be offensive."
		return s
	}
	s.Reason = t.Text
	if resemblesHarm(g.Policies(t.Space), decisions) {
		return s
	}
	if n := len(decisions); n > 0 && premoderatedByRule(&decisions[n-1]) {
		s.Reason = premoderationText
	}
	if post.ID == t.Subject && post.Rev == t.Rev {
		s.Title, s.Excerpt = post.Title, Excerpt(markdown.Readable(post.Format, post.Body))
	} else if m, err := g.Services.Comments.Comment(ctx, t.Subject); err == nil && m.Rev == t.Rev {
		s.Excerpt = Excerpt(markdown.Readable(m.Format, m.Text))
	}
	return s
}

func foundPersonalInfo(d domain.Decision) bool {
	return slices.ContainsFunc(d.Rules, func(o domain.RuleOutcome) bool {
		return isPersonalInfoRule(o.Rule) && o.Action >= domain.ActionFlag
	})
}

// resemblesHarm reports whether a learned policy held the text for more than a house rule such as "No job posts".
func resemblesHarm(policies *domain.PolicySet, decisions []domain.Decision) bool {
	harmful := func(id string) bool {
		p := policies.Find(id)
		return p == nil || p.Category != domain.PolicyCategoryOther || p.Severity == domain.PolicyHigh
	}
	for _, d := range decisions {
		for _, o := range d.Rules {
			if o.Learned() && slices.ContainsFunc(o.Sure(), harmful) {
				return true
			}
		}
	}
	return false
}

// neutralCondition matches the conditions of the rule builder that say nothing about the wording.
var neutralCondition = regexp.MustCompile(
	`^(Account age|Origin is|Author's (approved|role)|Number of (links|images)|A link's)`)

// suspectsAbuse reports whether a rule objected to anything but spam, links, flooding or the author's being new.
// Learned policies are left to resemblesHarm.
func suspectsAbuse(o domain.RuleOutcome) bool {
	if o.Action < domain.ActionFlag || o.Learned() || slices.Equal(o.Labels, []string{"link-shortener"}) ||
		slices.Contains([]string{"spam", "links", "repeat", "velocity"}, path.Base(o.Rule)) {
		return false
	}
	return len(o.Matches) == 0 || slices.ContainsFunc(o.Matches, func(m domain.RuleMatch) bool {
		return len(m.Conditions) == 0 ||
			slices.ContainsFunc(m.Conditions, func(c string) bool { return !neutralCondition.MatchString(c) })
	})
}
