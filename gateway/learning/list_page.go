package learning

import (
	"cmp"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// listView lists the policies of a space. Space, Name and Examples are the data of the template "learning new".
type listView struct {
	Rows           []stateView
	Spaces         []domain.Space // that the viewer moderates
	IsOperator     bool
	Space          string
	Name, Examples string
}

func (g *Handlers) render(c *edge.Call, status int, name string, v web.View) error {
	v.Assets = []string{"learning.css"}
	return g.Render(c, status, name, v)
}

// impliedSpace returns the space that a link from a server-wide page stands for, or "" if the request's space is right.
func (g *Handlers) impliedSpace(c *edge.Call) string {
	if c.QueryArgs().Has("space") {
		return ""
	}
	return g.OnlySite(c)
}

// ListPage lists the policies with the state of their models.
func (g *Handlers) ListPage(c *edge.Call) error {
	if space := g.impliedSpace(c); space != "" {
		return c.SeeOther(web.LearningURL(space))
	}
	return g.showList(c, http.StatusOK, &edge.Form{}, nil)
}

func (g *Handlers) showList(c *edge.Call, status int, sent *edge.Form, faults *web.FormErrors) error {
	const op = "learning.showList"
	all, err := g.Services.Learning.LearningOverview(c.Context(), c.Slug())
	if err != nil {
		return domain.Wrap(op, err)
	}
	spaces, err := c.Spaces()
	if err != nil {
		return domain.Wrap(op, err)
	}
	moderated, err := c.AccessibleSpaces(edge.Moderator)
	if err != nil {
		return domain.Wrap(op, err)
	}

	v := &listView{IsOperator: c.IsOperator(), Space: c.Slug(), Name: sent.Get("name"), Examples: sent.Get("examples")}
	if c.Space == nil || g.OnlySite(c) == "" {
		v.Spaces = slices.DeleteFunc(slices.Insert(spaces, 0, domain.Space{}),
			func(s domain.Space) bool { return !moderated.Has(s.Slug) })
	}
	for _, state := range all {
		if p := g.Policies(c.Slug()).Find(state.Policy); p != nil {
			v.Rows = append(v.Rows, stateView{state, p.Name})
		}
	}
	return g.render(c, status, "learning.html", web.View{Title: "Learned policies", Errors: faults, Data: v})
}

// ExamplesForm records a selection of search results as violations of a policy, and continues with teaching.
func (g *Handlers) ExamplesForm(c *edge.Call, form *edge.Form) error {
	if form.Get("policy") == "" {
		return domain.Errorf(domain.Invalid, "Choose a policy to teach.")
	}
	return g.startTeaching(c, form.Get("policy"), form.Get("examples"))
}

func (g *Handlers) startTeaching(c *edge.Call, policy, examples string) error {
	c.SetUserValue("policy", policy)
	cmd, err := g.command(c)
	ids, idsErr := parseIDs(examples)
	if err = cmp.Or(err, idsErr); err == nil && len(ids) > 0 {
		err = g.teach(c, followUp(c, cmd, "learning.teach"), api.LearningAnswer{Decisions: ids, Answer: domain.AnswerYes})
	}
	if err != nil {
		return err
	}
	return c.SeeOther(web.LearningURL(c.Slug(), policy, "teach"))
}

// NewPolicyForm is ExamplesForm for a policy that it creates from a name.
func (g *Handlers) NewPolicyForm(c *edge.Call) error {
	form, err := c.Form()
	if err != nil {
		return err
	}
	id, err := g.findOrCreatePolicy(c, strings.TrimSpace(form.Get("name")))
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			f *web.FormErrors) error {
			return g.showList(c, status, form, f)
		})
	}
	return g.startTeaching(c, id, form.Get("examples"))
}

// findOrCreatePolicy returns the ID of the policy with a name. A new policy has low severity and adds no strikes.
func (g *Handlers) findOrCreatePolicy(c *edge.Call, name string) (string, error) {
	meta, err := c.Meta()
	if err != nil {
		return "", err
	}
	set := g.Policies(c.Slug())
	for _, p := range set.Policies {
		if strings.EqualFold(p.Name, name) {
			return p.ID, nil
		}
	}
	p := domain.Policy{PolicyRef: domain.PolicyRef{ID: unusedID(set, name), Name: name, Severity: domain.PolicyLow}}
	cmd := domain.ChangePolicies{Meta: meta, By: c.Caller.Principal(), Space: c.Slug(), Put: &p, Create: true}
	if g.OnlySite(c) != "" && cmd.By.Operates(domain.FirstSpace) {
		cmd.Space = set.Space // the site keeps inheriting the policies that its owner sees in the sidebar
	}
	c.AuditTarget("policy", p.ID)
	_, err = g.Services.Site.ChangePolicies(c.Context(), cmd)
	return p.ID, domain.Wrap("learning.findOrCreatePolicy", err)
}

var notInID = regexp.MustCompile(`[^a-z0-9]+`)

// unusedID derives a policy's ID from its name.
func unusedID(set *domain.PolicySet, name string) string {
	const maxBase = 28 // with a suffix, the ID still fits into a rule's label
	base := notInID.ReplaceAllString(strings.ToLower(name), "-")
	base = cmp.Or(strings.Trim(base[:min(len(base), maxBase)], "-"), "policy")
	id := base
	for n := 2; set.Find(id) != nil; n++ {
		id = base + "-" + strconv.Itoa(n)
	}
	return id
}
