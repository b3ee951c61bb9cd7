package policies

import (
	"net/http"
	"strconv"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

const adminPath = "/admin/policies"

// PublicPage lists the policies that are in force.
func (g *Handlers) PublicPage(c *edge.Call) error {
	return g.Render(c, http.StatusOK, "policies.html",
		web.View{Title: "Moderation policies", Data: g.Policies(c.Slug())})
}

// VersionsPage shows every version of a policy.
func (g *Handlers) VersionsPage(c *edge.Call) error {
	all, err := g.versions(c, c.Slug(), policyID(c))
	if err != nil {
		return err
	}
	page := struct {
		Versions []domain.Policy
		Current  domain.PolicyRef // zero if the policy is retired
	}{Versions: all}
	if p := g.Policies(c.Slug()).Find(policyID(c)); p != nil {
		page.Current = p.PolicyRef
	}
	return g.Render(c, http.StatusOK, "policy_versions.html", web.View{Title: "Policy history", Data: &page})
}

// adminPage lists the policies, and has the form of the strike settings.
type adminPage struct {
	Policies   []domain.Policy
	Inherited  bool
	Days       string
	CountRules bool
	Thresholds []thresholdRow
	Kinds      []string
}

// thresholdRow is one threshold as it was typed.
type thresholdRow struct {
	Points, Kind string
	Length       web.Duration
	Automatic    bool
}

func lengthField(row int) string { return "hours." + strconv.Itoa(row) }

// AdminPage shows the policies and the strike settings to operators.
func (g *Handlers) AdminPage(c *edge.Call) error {
	s := g.Policies(c.Slug()).Strikes
	page := adminPage{Days: strconv.Itoa(s.Days), CountRules: s.CountRules}
	for _, t := range s.Thresholds {
		page.Thresholds = append(page.Thresholds,
			thresholdRow{strconv.Itoa(t.Points), t.Kind, web.DurationOf("", t.Hours, time.Hour), t.Automatic})
	}
	return g.showAdmin(c, http.StatusOK, page, nil)
}

func (g *Handlers) showAdmin(c *edge.Call, status int, page adminPage, f *web.FormErrors) error {
	set := g.Policies(c.Slug())
	page.Policies, page.Inherited, page.Kinds = set.Policies, set.Space != c.Slug(), domain.StrikeSanctionKinds()
	if len(page.Thresholds) < domain.MaxStrikeThresholds {
		page.Thresholds = append(page.Thresholds, thresholdRow{Length: web.DurationOf("", 24, time.Hour)})
	}
	for i := range page.Thresholds { // a refused form may have had empty rows
		page.Thresholds[i].Length.Name = lengthField(i)
	}
	return g.Render(c, status, "admin_policies.html",
		web.View{Title: "Policies", Errors: f, Assets: []string{"policies.css"}, Data: &page})
}

// number reads a form's number. Anything else becomes -1, which validation refuses with the field's own message.
func number(text string) int {
	if n, err := strconv.Atoi(strings.TrimSpace(text)); err == nil {
		return n
	}
	return -1
}

// AdminForm saves the strike settings, or returns a space to the server's policies.
func (g *Handlers) AdminForm(c *edge.Call, f *edge.Form) error {
	page := adminPage{Days: f.Get("days"), CountRules: f.Get("countRules") != ""}
	settings := domain.StrikeSettings{Days: number(page.Days), CountRules: page.CountRules}
	for i := range domain.MaxStrikeThresholds {
		n := strconv.Itoa(i)
		row := thresholdRow{f.Get("points." + n), f.Get("kind." + n), web.SentDuration(f, lengthField(i), time.Hour),
			f.Get("automatic."+n) != ""}
		if strings.TrimSpace(row.Points) != "" {
			hours, valid := row.Length.Count()
			if !valid {
				hours = -1 // see number
			}
			page.Thresholds = append(page.Thresholds, row)
			settings.Thresholds = append(settings.Thresholds, domain.StrikeThreshold{
				Points:    number(row.Points),
				Kind:      row.Kind,
				Hours:     hours,
				Automatic: row.Automatic,
			})
		}
	}
	cmd := domain.ChangePolicies{Strikes: &settings}
	if f.Get("inherit") != "" {
		c.AuditAction("policy.inherit")
		cmd = domain.ChangePolicies{Inherit: true}
	}
	if _, err := g.change(c, cmd); err != nil {
		return g.RedisplayForm(c, err, func(status int,
			f *web.FormErrors) error {
			return g.showAdmin(c, status, page, f)
		})
	}
	return web.RedirectWithFlash(c, adminPath+web.InSpace(c.Slug()), "noted")
}

// editPage is the form of one policy. Its version is 0 for a new one.
type editPage struct {
	domain.Policy
	Points, RuleNames string // Weight and Rules as they were typed
	Categories        []string
}

// EditPage shows the form of the policy that ?id= names, or an empty one.
func (g *Handlers) EditPage(c *edge.Call) error {
	id, err := c.Query("id")
	if err != nil {
		return err
	}
	p := g.Policies(c.Slug()).Find(id)
	if id == "" {
		p = &domain.Policy{PolicyRef: domain.PolicyRef{
			Weight:   1,
			Severity: domain.PolicyMedium,
			Category: domain.PolicyCategoryOther,
		}}
	}
	if p == nil {
		return edge.NotFound()
	}
	page := editPage{Policy: *p, Points: strconv.Itoa(p.Weight), RuleNames: strings.Join(p.Rules, " ")}
	return g.showEdit(c, http.StatusOK, page, nil)
}

func (g *Handlers) showEdit(c *edge.Call, status int, page editPage, f *web.FormErrors) error {
	page.Categories = domain.PolicyCategories()
	title := "Edit policy"
	if page.Version == 0 {
		title = "New policy"
	}
	return g.Render(c, status, "policy_edit.html", web.View{Title: title, Errors: f, Data: &page})
}

// EditForm saves or retires a policy.
func (g *Handlers) EditForm(c *edge.Call, f *edge.Form) (err error) {
	page := editPage{Points: f.Get("weight"), RuleNames: f.Get("rules")}
	page.Policy = domain.Policy{
		Reason:      f.Get("reason"),
		Description: f.Get("description"),
		Rules:       strings.Fields(strings.ReplaceAll(page.RuleNames, ",", " ")),
		PolicyRef: domain.PolicyRef{
			ID:       strings.TrimSpace(f.Get("id")),
			Name:     f.Get("name"),
			Law:      f.Get("law"),
			Version:  uint32(max(number(f.Get("version")), 0)),
			Weight:   number(page.Points),
			Category: f.Get("category"),
		},
	}
	cmd := domain.ChangePolicies{Put: &page.Policy, Create: page.Version == 0}
	if f.Get("retire") != "" {
		c.AuditAction("policy.retire")
		cmd = domain.ChangePolicies{Retire: page.ID}
	}
	c.AuditTarget("policy", page.ID)
	if err = page.Severity.UnmarshalText([]byte(f.Get("severity"))); err == nil {
		_, err = g.change(c, cmd)
	}
	if domain.KindOf(err) == domain.Precondition {
		err = domain.Errorf(domain.Precondition, "Someone else changed this policy after you opened it. "+
			"Save again to overwrite their changes.")
		page.Version = 0
		if current := g.Policies(c.Slug()).Find(page.ID); current != nil {
			page.Version = current.Version
		}
	}
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			f *web.FormErrors) error {
			return g.showEdit(c, status, page, f)
		})
	}
	return web.RedirectWithFlash(c, adminPath+web.InSpace(c.Slug()), "noted")
}
