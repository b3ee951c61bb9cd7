package web

import (
	"path"
	"slices"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/rules/conditions"
)

// A Cause is the data of the template "cause": one sentence that tells a moderator why content is in the queue. It
// reveals the rules, so authors must never see it. It is part of the keys of cached fragments, and must stay comparable.
type Cause struct {
	Text   string // the reason that the author reads; empty if the other fields replace it
	Rule   string // the ID of the deciding rule
	Name   string // of the deciding builder rule or image list
	Phrase string // that the spam filter found

	Learned bool // a learned model decided, and Name is its policy

	BlockedBy string // the moderator who blocked a matching image
	BlockedAt time.Time
}

// IsZero reports whether there is no cause to show.
func (c Cause) IsZero() bool { return c == Cause{} }

// Warns reports whether the cause says more than that the owner has chosen to approve such content.
func (c Cause) Warns() bool { return !c.IsZero() && c.Text != premoderationText }

// Finding returns Text without the announcement of a review, which is meant for the author.
func (c Cause) Finding() string {
	if c.Text == "A moderator will check it first." {
		return "It meets a condition of this site."
	}
	return strings.Replace(c.Text, "A moderator will check it first: it ", "Flagged because it ", 1)
}

// CauseOf returns the cause of a ticket that the server opened about content, and otherwise the zero Cause. After a
// failed read, the cause is less specific.
func (g *Web) CauseOf(c *edge.Call, t *domain.Ticket) Cause {
	if t.Item == domain.KindBio {
		found, _ := g.Services.Tickets.Case(c.Context(), t.ID)
		for _, e := range found.Timeline {
			if e.Kind == domain.EntryNote { // the first note has the rule's reason
				return Cause{Text: e.Text}
			}
		}
	}
	if t.Item == domain.KindSignUp {
		return g.applicantCause(c, t)
	}
	if t.Subject.IsZero() || (t.Kind != domain.TicketHeld && !t.Automatic) {
		return Cause{}
	}
	all, _ := g.Services.Moderation.Decisions(c.Context(), t.Author, t.Subject)
	for _, d := range slices.Backward(all) {
		switch {
		case d.Rev != t.Rev || (d.Status != domain.Held && !d.Review):
			continue
		case d.StoppedByRules() && d.Deciding() != nil && d.Deciding().Effect() >= domain.ActionFlag &&
			(!t.Crisis() || d.Status == domain.Held):
			return g.ruleCause(c, &d, t.Text)
		case d.ReasonCode() == domain.ReasonBulkHold && !d.Policy.IsZero(): // a past match
			return Cause{Rule: domain.LearnedRule, Name: d.Policy.Name, Learned: true}
		case d.ReasonCode() == domain.ReasonImageReview:
			return Cause{Text: "Images from new members need approval."}
		case d.ReasonCode() == domain.ReasonLinked:
			return Cause{Text: linkedCause(g.linksBehind(c, d.ID))}
		case premoderatedByRule(&d):
			return g.premoderationCause(c, &d)
		case d.ReasonCode() == domain.ReasonPremoderation:
			return Cause{Text: "Everything that this author posts needs approval."}
		}
		break
	}
	return Cause{Text: t.Text}
}

// premoderationText replaces the author's reason for staff.
const premoderationText = "It waits because of your choice under “Hold for approval”."

func premoderatedByRule(d *domain.Decision) bool {
	return d.ReasonCode() == domain.ReasonPremoderation && slices.ContainsFunc(d.Rules, conditions.Premoderates)
}

// premoderationCause explains a hold by a pre-moderation rule. A rule that asks for a review has more to say.
func (g *Web) premoderationCause(c *edge.Call, d *domain.Decision) Cause {
	if o := d.Deciding(); o.Review && o.Detail != "" {
		return g.ruleCause(c, d, o.Message())
	}
	return Cause{Text: premoderationText}
}

// applicantCause warns of an applicant who is linked to an active ban.
func (g *Web) applicantCause(c *edge.Call, t *domain.Ticket) Cause {
	linked, _ := g.LinkedAuthors(c, t.Author, t.Space)
	if slices.ContainsFunc(linked, func(a api.LinkedAuthor) bool { return a.Sanction != "" && !a.Distinct }) {
		return Cause{Text: linkedCause(domain.LinkCounts{})}
	}
	return Cause{}
}

func (g *Web) linksBehind(c *edge.Call, decision domain.ID) domain.LinkCounts {
	if item, err := g.Services.Moderation.Seen(c.Context(), decision); err == nil && item.Signals != nil {
		return item.Signals.Links
	}
	return domain.LinkCounts{}
}

func linkedCause(links domain.LinkCounts) string {
	switch {
	case links.MailboxBanned > 0:
		return "This new author uses the same mailbox as a banned or muted author."
	case links.KeyBanned > 0:
		return "This new author has the same link key as a banned or muted author."
	case links.NetworkBanned > 0:
		return "This new author uses the same network as a banned or muted author."
	}
	return "This new author is linked to a banned or muted author."
}

func (g *Web) ruleCause(c *edge.Call, d *domain.Decision, reason string) Cause {
	o := d.Deciding()
	cause := Cause{Rule: o.Rule, Text: reason}
	if o.Detail != "" && d.MentionsSelfHarm() { // the author's reason leaves out the finding
		cause.Text = o.Message()
	}
	if len(o.Matches) > 0 {
		cause.Name, cause.Learned = o.Matches[0].Name, o.Learned()
	}
	switch path.Base(o.Rule) { // the other rules' messages already say what they found
	case domain.ImageRule:
		item, _ := g.Services.Moderation.Seen(c.Context(), d.ID)
		block := g.blockOf(c, item.Images(), cause.Name)
		cause.Text, cause.BlockedBy, cause.BlockedAt = "", g.NameLookup(c)(block.By), block.At
	case "spam":
		if slices.ContainsFunc(o.Labels, holdsAlone) {
			break
		}

		item, _ := g.Services.Moderation.Seen(c.Context(), d.ID)
		markers, _ := g.MarkersOf(c.Context(), domain.Decision{Status: d.Status, Rules: []domain.RuleOutcome{*o}})
		for _, piece := range Marked(item.Title+"\n"+item.Text, markers...) {
			if piece.Mark && len(piece.Text) > len(cause.Phrase) {
				cause.Text, cause.Phrase = "", piece.Text
			}
		}
	}
	return cause
}

// holdsAlone reports whether a label of the spam rule is a signal that holds content by itself. A phrase beside it is
// then not the cause.
func holdsAlone(label string) bool {
	return slices.Contains([]string{"website", "unfamiliar-script", "stray-breaks", "form-test", "phone-number",
		"unrelated-post"}, label)
}

// blockOf returns the recent bulk action that put one of the images on a list, or the zero action.
func (g *Web) blockOf(c *edge.Call, images []domain.Image, list string) domain.BulkAction {
	for _, img := range images {
		i := slices.IndexFunc(img.Matches, func(m domain.ImageMatch) bool { return m.List == list })
		if i < 0 {
			continue
		}
		actions, _ := g.Services.Investigations.BulkActions(c.Context(), img.Matches[i].Space)
		for _, a := range actions {
			if a.Search.Image != nil && a.UndoneAt.IsZero() {
				if _, _, ok := a.Search.Image.Compare(&img); ok {
					return a
				}
			}
		}
	}
	return domain.BulkAction{}
}
