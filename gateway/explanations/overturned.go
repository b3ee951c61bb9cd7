package explanations

import (
	"cmp"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/builder"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/rules/conditions"
)

// Overturned answers GET /api/overturned-decisions.
func (g *Handlers) Overturned(c *edge.Call) error {
	report, err := g.Services.Explanations.Overturned(c.Context(), c.Slug())
	return c.Respond(&report, domain.Wrap("explanations.Overturned", err))
}

// OverturnedView is the section of the Quality page about overturned decisions.
type OverturnedView struct {
	domain.OverturnedReport
	Groups [3][]causeView // words and links, all other causes, and the older mistakes of each rule
}

// A causeView is a cause with the remedies that are open to the viewer.
type causeView struct {
	domain.OverturnedCause
	Fact      string // describes a cause outside the content
	Exception string // the path of the builder, with an allow rule
	Edit      string // the path at which the rule itself can be changed
	Inherited bool   // the rule is the server's, and the viewer moderates only a space
}

// Phrases splits the condition into the phrases that the template translates.
func (v causeView) Phrases() []string { return conditions.Phrases(v.Condition) }

// OverturnedSection ranks the causes of overturned decisions, and offers an exception for each.
func (g *Handlers) OverturnedSection(c *edge.Call) (*OverturnedView, error) {
	report, err := g.Services.Explanations.Overturned(c.Context(), c.Slug())
	if err != nil {
		return nil, domain.Wrap("explanations.OverturnedSection", err)
	}
	moderated, err := c.AccessibleSpaces(edge.Moderator)
	if err != nil {
		return nil, err
	}
	v := &OverturnedView{OverturnedReport: report}
	w := pageWriter(g.Web, c)
	for _, cause := range report.Causes {
		row := newCauseView(c, &cause, moderated)
		group := 1
		if cause.Older {
			group = 2
		} else if cause.Kind == domain.ChangeWords || cause.Kind == domain.ChangeLink {
			group = 0
		} else if cause.Kind != "" {
			row.Fact = w.say("Stopped because of {1}", w.say(factNames[cause.Kind], w.quote(cause.Text)))
		}
		v.Groups[group] = append(v.Groups[group], row)
	}
	return v, nil
}

func newCauseView(c *edge.Call, cause *domain.OverturnedCause, moderated edge.SpaceSet) causeView {
	v := causeView{OverturnedCause: *cause}
	space, plugin, own := strings.Cut(cause.Rule, "/")
	if !own {
		space = domain.FirstSpace
		plugin = cause.Rule
	}
	if v.Inherited = !moderated.Has(space); v.Inherited || plugin == domain.ModelRule || plugin == domain.ImageRule {
		return v
	}
	x := builder.Exception{Space: space, From: plugin}
	for _, hit := range cause.Examples {
		x.Decisions = append(x.Decisions, hit.Decision)
	}
	if plugin == conditions.Plugin && cause.Match != "" {
		x.From = cause.Match
		v.Edit = x.EditPath()
	} else if c.MayOpen("/plugins/{name}", space) {
		v.Edit = "/plugins/" + plugin + web.InSpace(space)
	}
	switch cause.Kind {
	case domain.ChangeWords:
		x.Words = cmp.Or(cause.Context, cause.Text)
	case domain.ChangeLink:
		x.Domain = cause.Text
	case "":
		return v
	default:
		for _, hit := range cause.Examples {
			x.Authors = append(x.Authors, hit.Author)
		}
	}
	v.Exception = x.Path()
	return v
}
