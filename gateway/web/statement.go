package web

import (
	"fmt"
	"slices"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/translation"
)

// StatementJSON returns a statement of reasons in its author's language, or in the site's if that has no catalog. It
// returns nil for nil.
func (g *Web) StatementJSON(s *domain.Statement) *api.Statement {
	if s == nil {
		return nil
	}
	base, _, _ := strings.Cut(s.Locale, "-")
	return g.StatementIn(s, base)
}

// StatementIn returns a statement of reasons in the language with a tag, or nil for nil.
func (g *Web) StatementIn(s *domain.Statement, tag string) *api.Statement {
	if s == nil {
		return nil
	}
	l := g.Language(tag)
	out := &api.Statement{
		ID:                 s.ID,
		Restriction:        s.Restriction,
		Space:              s.Space,
		ServerWide:         s.ServerWide,
		Kind:               s.Kind,
		Subject:            s.Subject,
		Revision:           s.Rev,
		At:                 s.At.UTC(),
		Until:              s.Until.UTC(),
		Source:             s.Source,
		Points:             s.Points,
		AutomatedDetection: s.AutomatedDetection,
		AutomatedDecision:  s.AutomatedDecision,
		Reversed:           s.Reversed,
		Part:               s.Part,
		Language:           l.Code(),
		Text:               g.statementText(l, s),
	}
	if !s.Policy.IsZero() {
		out.Policy = &s.Policy
	}
	switch {
	case s.Kind == domain.KindText:
		out.URL = g.Home() + domain.AppealPath(g.Keys.Secret(), s.ID)
	case !s.External:
		out.URL = g.Home() + domain.StatementPath(s.ID)
	}
	return out
}

// SpaceName returns the name of a space, or a placeholder if the caller cannot read it. It returns "" for the default
// space, and the slug for a deleted one.
func (g *Web) SpaceName(c *edge.Call, slug string) string {
	if slug == domain.FirstSpace {
		return ""
	}
	space, err := g.Services.Spaces.Space(c.Context(), slug)
	switch {
	case domain.KindOf(err) == domain.NotFound:
		return slug
	case err != nil || !c.CanRead(slug):
		return g.editionOf(c).Language.Say("A private site")
	}
	return space.Name
}

// StatementView is a statement of reasons on a page, in the page's language.
type StatementView struct {
	domain.Statement
	Text api.StatementText
	// Description is that of the cited version of the policy.
	Description string
	Builder     *BuilderMessages
}

// StatementView prepares a statement for a page. It returns nil for nil.
func (g *Web) StatementView(c *edge.Call, s *domain.Statement) (*StatementView, error) {
	if s == nil {
		return nil, nil
	}
	v := &StatementView{Statement: *s, Text: g.statementText(g.editionOf(c).Language, s)}
	if s.Kind != 0 {
		v.Builder = FindBuilderMessages(c.Context(), c.Edge, s.Author, s.Subject, &domain.Content{Reason: s.Reason})
	}
	if s.Policy.IsZero() {
		return v, nil
	}
	versions, err := g.Services.Site.PolicyVersions(c.Context(), s.Policy.Space, s.Policy.ID)
	for _, p := range versions {
		p.Law = s.Policy.Law         // a moderator can cite a provision for one decision
		if p.PolicyRef == s.Policy { // an imported decision may cite a number that another version has here
			v.Description = p.Description
		}
	}
	return v, domain.Wrap("web.StatementView", err)
}

func (g *Web) statementText(l *translation.Language, s *domain.Statement) api.StatementText {
	say := func(sentences ...string) string {
		for i := range sentences {
			sentences[i] = l.Say(sentences[i])
		}
		return strings.Join(slices.DeleteFunc(sentences, func(s string) bool { return s == "" }), " ")
	}
	return api.StatementText{
		Restriction: say(restrictionSentence(s), g.readingSentence(s), scopeSentence(s), durationSentence(s)),
		Facts:       say(sourceSentences[s.Source], strikeSentence(s)),
		Reason:      l.Reason(s.Reason),
		Ground:      groundText(l, s),
		Automation:  say(automationSentence(s)),
		Redress:     say(appealSentence(s), OtherRedress),
	}
}

var restrictionSentences = map[string]string{
	domain.RestrictionRejected: "Your content was rejected, and was not published.",
	domain.RestrictionRemoved:  "Your content was removed after publication.",
	domain.RestrictionHeld:     "Your content is held for review, and is not published yet.",
	domain.RestrictionHidden:   "Your content was hidden for review.",
	"warn":                     "You have received a warning. It does not limit what you can do.",
	"premoderate":              "A moderator reviews everything that you post before it is published.",
	"mute":                     "You are muted, so you cannot post or edit.",
	"ban":                      "You are banned, so you cannot post, edit or like.",
}

func restrictionSentence(s *domain.Statement) string {
	switch s.Part {
	case domain.DetailName:
		return "Your name was removed from your profile."
	case domain.DetailBio:
		return "Your bio was removed from your profile."
	case domain.DetailPicture:
		return "Your picture was removed from your profile."
	}
	if s.Restriction == domain.RestrictionRejected && s.Rev > 1 && !s.External {
		return "Your edit was rejected, and was not published."
	}
	return restrictionSentences[s.Restriction]
}

// ReadingBan is what a server-wide ban also means in a private forum.
const ReadingBan = "This forum is private, so you cannot read it during the ban."

// readingSentence says what a banned account cannot read.
func (g *Web) readingSentence(s *domain.Statement) string {
	switch {
	case s.Restriction != domain.SanctionBan.String() || s.Reversed || s.External:
		return ""
	case s.ServerWide && g.Private():
		return ReadingBan
	case g.AnySpace():
		return "You cannot read the private sites that the ban covers."
	}
	return ""
}

func scopeSentence(s *domain.Statement) string {
	switch {
	case s.Kind != 0:
		return "This applies to all readers, in all countries."
	case s.ServerWide:
		return "This applies on the whole site, in all countries."
	}
	return "This applies only in this community, in all countries."
}

func awaitsReview(s *domain.Statement) bool {
	return s.Restriction == domain.RestrictionHeld || s.Restriction == domain.RestrictionHidden
}

func durationSentence(s *domain.Statement) string {
	switch {
	case s.Reversed:
		return "The restriction has since been reversed."
	case awaitsReview(s):
		return "The restriction lasts until a moderator decides."
	case s.Until.IsZero():
		return "The restriction has no end date."
	}
	return fmt.Sprintf("The restriction lasts until %s.", WhenText(s.Until))
}

var sourceSentences = map[string]string{
	domain.SourceReport:        "The decision followed a report.",
	domain.SourceNotice:        "The decision followed a notice of illegal content.",
	domain.SourceOwnInitiative: "The decision followed our own checks, not a report.",
	domain.SourceStrikes:       "The decision followed repeated violations: your strikes reached a threshold.",
	domain.SourceSanction:      "The decision followed from a mute or ban of your account.",
	"":                         "No record was kept of whether a report led to the decision.",
}

func strikeSentence(s *domain.Statement) string {
	if s.Points == 0 || s.Reversed {
		return ""
	}
	return fmt.Sprintf("Strikes for this decision: %d.", s.Points)
}

func groundText(l *translation.Language, s *domain.Statement) string {
	p := &s.Policy
	switch {
	case p.IsZero() && awaitsReview(s):
		return l.Say("No violation has been established yet.")
	case s.Source == domain.SourceSanction:
		return l.Say("The statement of reasons for that sanction names its grounds.")
	case p.IsZero():
		return l.Say("The decision is based on our rules in general, and cites no specific policy.")
	case awaitsReview(s):
		return l.Sayf("The content may violate the policy “%s” (version %d).", l.Say(p.Name), p.Version)
	}
	return CitationText(l, p)
}

// CitationText names the policy or the legal ground of a decision, and its law. The result is already translated.
func CitationText(l *translation.Language, p *domain.PolicyRef) (text string) {
	switch {
	case !p.IsLegalGround():
		text = l.Sayf("The decision is based on the policy “%s” (version %d).", l.Say(p.Name), p.Version)
	case p.Category == domain.NoticeCategoryUnspecified:
		text = l.Say(domain.LegalGroundReason)
	default:
		text = l.Sayf("We consider this content illegal, in the category “%s”.", l.Say(categoryName(p.Category)))
	}

	if p.Law != "" {
		text += " " + l.Sayf("We consider this illegal under the following provision: %s.", p.Law)
	}
	return text
}

func automationSentence(s *domain.Statement) string {
	switch {
	case s.Bulk:
		return "An automated search selected this content, and a moderator applied the decision to all results at " +
			"once. Nobody reviewed this content individually."
	case s.AutomatedDecision && s.AutomatedDetection:
		return "An automated system detected this and made the decision, without human review."
	case s.AutomatedDecision:
		return "An automated system made this decision, without human review."
	case s.AutomatedDetection:
		return "An automated system detected this, and a moderator made the decision."
	case s.Source == "":
		return "A moderator made the decision."
	}
	return "A moderator made the decision. No automated system was used to detect this or to decide."
}

func appealSentence(s *domain.Statement) string {
	switch {
	case s.Reversed:
		return ""
	case s.AppealDenied:
		return "A moderator has reviewed your appeal and upheld the decision."
	case awaitsReview(s):
		return "A moderator will review the content. If it is rejected, you can appeal free of charge."
	case s.External && s.Kind == 0, s.Part != "":
		return "To contest the decision, contact the moderators. This is free of charge."
	}
	return "You can appeal free of charge. A moderator will then review the decision."
}

// OtherRedress names the remedies outside the site.
const OtherRedress = "Where the law provides for it, as in the EU, you can also turn to a certified out-of-court " +
	"dispute settlement body, or go to court."
