package builder

import (
	"strings"
	"unicode/utf8"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/rules/conditions"
)

// tryView is the box for trying a comment.
type tryView struct {
	Text         string
	Problem      string
	Decision     *domain.Decision
	Unsaved      bool // the result includes choices that are not saved
	Premoderated bool // no rule objects, but the comment would wait
	Findings     []tryFinding
	Effects      domain.RuleEffects // what the author would get
}

// A tryFinding is a rule that objects to the comment, or could not check it.
type tryFinding struct {
	Rule, Name, Link string
	Detail           string
	Failed           bool
}

func (g *Handlers) tryComment(c *edge.Call, s *site) (*tryView, error) {
	text, err := c.Query("text")
	if c.Sent != nil {
		text = c.Sent.Get("text")
	}
	v := &tryView{Text: text}
	if err != nil || strings.TrimSpace(text) == "" {
		if c.Route.Pattern == Path+"/try" { // the field cannot be required, because it shares a form with Save
			v.Problem = "Enter a comment to try."
		}
		return v, err
	}

	if utf8.RuneCountInString(text) > domain.MaxBody {
		v.Problem = "This text is too long for a comment."
		return v, nil
	}
	unsaved, err := g.unsavedConfigs(c, s)
	if err == nil {
		v.Unsaved = len(unsaved) > 0
		v.Decision, err = g.Services.Previews.TryComment(c.Context(), s.space, unsaved, text, c.At)
	}
	if domain.KindOf(err) == domain.Conflict { // saving is refused too, and the page must still show the form
		err = domain.Errorf(domain.Invalid, "%s", edge.Sentence(err))
	}
	if problem, ok := problemOf(err); ok {
		v.Problem = problem
		return v, nil
	}
	if err != nil {
		return nil, err
	}

	v.Premoderated = v.Decision.ReasonCode() == domain.ReasonPremoderation
	for _, o := range v.Decision.Rules {
		if o.Effect() >= domain.ActionFlag || o.Failure != "" {
			v.Findings = append(v.Findings, findingOf(c, s, &o))
		}
		if o.Effects != nil && !o.Exempt {
			v.addEffects(o.Effects)
		}
	}
	return v, nil
}

// addEffects adds a rule's author labels, and its messages unless the comment would be rejected.
func (v *tryView) addEffects(effects *domain.RuleEffects) {
	v.Effects.Labels = append(v.Effects.Labels, effects.Labels...)
	if v.Decision.Status != domain.Rejected {
		v.Effects.Messages = append(v.Effects.Messages, effects.Messages...)
	}
}

// findingOf names and links a rule as far as the viewer may open it.
func findingOf(c *edge.Call, s *site, o *domain.RuleOutcome) tryFinding {
	f := tryFinding{
		Rule:   conditions.PluginOf(o),
		Detail: web.Cause{Text: o.Message()}.Finding(),
		Failed: o.Failure != "",
	}
	owner := domain.FirstSpace
	if f.Rule != o.Rule {
		owner = s.slug
	}
	if len(o.Matches) > 0 && c.MayOpen(Path, owner) {
		f.Name = o.Matches[0].Name
	}

	switch {
	case o.Learned():
		f.Link = web.LearningURL(owner)
	case f.Rule == conditions.Plugin && f.Name == blockedWordsRule && owner == s.wordsOwner():
		f.Link = "#words"
	case f.Rule == conditions.Plugin && f.Name != "":
		f.Link = editorLink(owner, "rule", f.Name)
	case c.MayOpen("/plugins/{name}", owner):
		f.Link = "/plugins/" + f.Rule + web.InSpace(owner)
	}
	return f
}
