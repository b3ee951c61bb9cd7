package investigations

import (
	"net/http"
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// teachView asks which policy the selected results violate.
type teachView struct {
	Groups    []exampleGroup
	Truncated bool // the selection has more results than one page of the search
	Back      string
}

// An exampleGroup has the selected results of one space, because each space learns on its own. It is also the data of
// the template "learning new".
type exampleGroup struct {
	Space, SpaceName string
	IsOperator       bool
	Policies         []domain.Policy
	Texts            []string
	Examples         string // decision IDs, separated by spaces
	Name             string // of a new policy
}

func (g *Handlers) confirmTeaching(c *edge.Call, r *domain.InvestigationResult, back string) error {
	operated, err := c.AccessibleSpaces(edge.Operator)
	if err != nil {
		return err
	}
	v := &teachView{Truncated: r.Matched > uint64(len(r.Items)) || !r.Coverage.Complete, Back: back}
	for _, m := range r.Items {
		if m.Quoted { // the policy would learn from the quoter's own words
			continue
		}

		i := slices.IndexFunc(v.Groups, func(group exampleGroup) bool { return group.Space == m.Space })
		if i < 0 {
			i = len(v.Groups)
			v.Groups = append(v.Groups, exampleGroup{
				Space:      m.Space,
				SpaceName:  g.SpaceName(c, m.Space),
				IsOperator: operated.Has(m.Space),
				Policies:   g.Policies(m.Space).Policies,
			})
		}
		group := &v.Groups[i]
		group.Texts, group.Examples = append(group.Texts, m.Text), group.Examples+" "+m.Decision.String()
	}
	return g.Render(c, http.StatusOK, "learning_examples.html",
		web.View{Title: "Teach a policy", Assets: []string{"learning.css"}, Data: v})
}
