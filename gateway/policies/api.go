// Package policies serves moderation policies, strikes and statements of reasons, as JSON and as pages.
package policies

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// Handlers serve the routes of this package, which package gateway lists.
type Handlers struct {
	*web.Web
}

// New returns the handlers.
func New(w *web.Web) *Handlers { return &Handlers{Web: w} }

func policyID(c *edge.Call) string {
	id, _ := c.UserValue("policy").(string)
	return strings.Clone(id)
}

// visible returns policies as the caller may see them. Only moderators learn which rules enforce a policy.
func visible(c *edge.Call, policies []domain.Policy) []domain.Policy {
	policies = slices.Clone(policies)
	if !c.Viewer().Moderates {
		for i := range policies {
			policies[i].Rules = nil
		}
	}
	return policies
}

func replySet(c *edge.Call, set *domain.PolicySet) error {
	return c.Reply(http.StatusOK, api.PolicySet{
		Inherited: set.Space != c.Slug(),
		Policies:  visible(c, set.Policies),
		Strikes:   set.Strikes,
	})
}

// List returns the policies that are in force in the request's space.
func (g *Handlers) List(c *edge.Call) error { return replySet(c, g.Policies(c.Slug())) }

func (g *Handlers) change(c *edge.Call, cmd domain.ChangePolicies) (set *domain.PolicySet, err error) {
	if cmd.Meta, err = c.Meta(); err != nil {
		return nil, err
	}
	cmd.By, cmd.Space = c.Caller.Principal(), c.Slug()
	set, err = g.Services.Site.ChangePolicies(c.Context(), cmd)
	return set, domain.Wrap("policies.change", err)
}

// Put creates a policy, or saves its next version.
func (g *Handlers) Put(c *edge.Call) error {
	var in api.NewPolicy
	if err := c.JSON(&in); err != nil {
		return err
	}
	version, given, err := c.OptionalIfMatch()
	if err != nil {
		return err
	}
	p := in.Policy(policyID(c))
	if given && version != domain.AnyMatch {
		if p.Version = uint32(version); version == 0 || uint64(p.Version) != version {
			return domain.Errorf(domain.Precondition, "The policy has no such version.")
		}
	}
	set, err := g.change(c, domain.ChangePolicies{Put: &p})
	if err != nil {
		return err
	}
	saved := set.Find(p.ID)
	if saved == nil {
		return domain.Errorf(domain.Conflict, "The policy was saved, but has been retired since.")
	}
	c.SetETag(uint64(saved.Version))
	return c.Reply(http.StatusOK, saved)
}

// Retire takes a policy out of force.
func (g *Handlers) Retire(c *edge.Call) error {
	return g.changeWithoutReply(c, domain.ChangePolicies{Retire: policyID(c)})
}

// Inherit returns a space to the server's policies.
func (g *Handlers) Inherit(c *edge.Call) error {
	return g.changeWithoutReply(c, domain.ChangePolicies{Inherit: true})
}

func (g *Handlers) changeWithoutReply(c *edge.Call, cmd domain.ChangePolicies) error {
	_, err := g.change(c, cmd)
	if err == nil {
		c.SetStatusCode(http.StatusNoContent)
	}
	return err
}

// ChangeStrikeSettings changes the fields that the request has.
func (g *Handlers) ChangeStrikeSettings(c *edge.Call) error {
	var in api.StrikeSettingsChange
	if err := c.JSON(&in); err != nil {
		return err
	}
	s := g.Policies(c.Slug()).Strikes
	s.Days, s.CountRules = *cmp.Or(in.Days, &s.Days), *cmp.Or(in.CountRules, &s.CountRules)
	s.Thresholds = *cmp.Or(in.Thresholds, &s.Thresholds)
	set, err := g.change(c, domain.ChangePolicies{Strikes: &s})
	if err != nil {
		return err
	}
	return replySet(c, set)
}

// versions returns the versions of a policy that a space has written, then the server's, each newest first.
func (g *Handlers) versions(c *edge.Call, space, id string) (all []domain.Policy, err error) {
	for _, owner := range slices.Compact([]string{space, domain.FirstSpace}) {
		some, err := g.Services.Site.PolicyVersions(c.Context(), owner, id)
		if err != nil {
			return nil, domain.Wrap("policies.versions", err)
		}
		all = append(all, some...)
	}
	if len(all) == 0 {
		return nil, edge.NotFound()
	}
	return all, nil
}

// Versions returns every version of a policy, including a retired one.
func (g *Handlers) Versions(c *edge.Call) error {
	all, err := g.versions(c, c.Slug(), policyID(c))
	if err != nil {
		return err
	}
	return c.Reply(http.StatusOK, struct {
		Items []domain.Policy `json:"items"`
	}{visible(c, all)})
}

// Strikes returns the caller's own strikes, or those of ?author= in the spaces that the caller moderates.
func (g *Handlers) Strikes(c *edge.Call) error {
	text, err := c.Query("author")
	if err != nil {
		return err
	}
	author := c.Caller.User
	reach := edge.SpaceSet{All: true}
	if text != "" {
		if author, err = domain.ParseID(text); err != nil {
			return domain.InvalidField("author", "The author must be an ID.")
		}
	}
	if author != c.Caller.User {
		if reach, err = c.AccessibleSpaces(edge.Moderator); err != nil {
			return err
		}
		if !reach.Any() {
			return domain.Errorf(domain.Forbidden, "Only moderators can see the strikes of others.")
		}
	}
	records, err := g.StrikeRecords(c, author, reach)
	if err != nil {
		return err
	}
	for i := range records {
		c.HideSpaces(&records[i].Space)
		for j := range records[i].Strikes {
			c.HideSpaces(&records[i].Strikes[j].Policy.Space)
		}
	}
	return c.Reply(http.StatusOK, struct {
		Items []domain.StrikeRecord `json:"items"`
	}{edge.OrEmpty(records)})
}

// Statement returns a statement of reasons in its author's language, or in that of ?language=.
func (g *Handlers) Statement(c *edge.Call) error {
	language, err := c.Query("language")
	if err != nil {
		return err
	}
	s, err := g.statement(c)
	if err != nil {
		return err
	}
	s.Locale = cmp.Or(language, s.Locale)
	space := s.Space
	c.HideSpaces(&s.Space, &s.Policy.Space)
	out := g.StatementJSON(s)
	out.Inaccessible = s.Space != space
	return c.Reply(http.StatusOK, out)
}
