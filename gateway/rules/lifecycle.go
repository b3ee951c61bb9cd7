package rules

import (
	"log/slog"
	"maps"
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// PluginHistory lists the latest state changes of a plugin's versions.
func (g *Handlers) PluginHistory(c *edge.Call) error {
	name, err := c.PathName()
	if err != nil {
		return err
	}
	limit, err := c.Limit()
	if err != nil {
		return err
	}
	steps, err := g.versionSteps(c, name, limit)
	return c.Respond(api.List[api.VersionChange]{Items: steps}, domain.Wrap("gateway.pluginHistory", err))
}

// versionSteps returns the latest state changes of a plugin's versions, newest first.
func (g *Handlers) versionSteps(c *edge.Call, name string, limit int) ([]api.VersionChange, error) {
	all, err := c.Rules().History(c.Context(), name, limit)
	steps := make([]api.VersionChange, len(all))
	names := map[domain.ID]string{}
	for i := range all {
		names[all[i].By] = ""
	}
	g.FillNames(c, names)
	for i := range all {
		steps[i] = api.VersionChange{VersionChange: all[i], ByName: names[all[i].By]}
	}
	return steps, err
}

// SignVersion attaches an externally created signature to a version.
func (g *Handlers) SignVersion(c *edge.Call) error {
	var in struct {
		Digest    domain.Digest `json:"digest"`
		Key       string        `json:"key"`
		Signature []byte        `json:"signature"`
	}
	name, err := c.NamedJSON(&in)
	if err != nil {
		return err
	}
	meta, err := c.Meta()
	if err != nil {
		return err
	}
	v, err := g.Services.Plugins.Sign(c.Context(), domain.SignVersion{
		Meta:      meta,
		By:        c.Caller.Principal(),
		Name:      name,
		Digest:    in.Digest,
		Signature: domain.Signature{Key: in.Key, Sig: in.Signature},
	})
	return c.Respond(&v, domain.Wrap("gateway.signVersion", err))
}

// ResumeVersion ends a version's quarantine, and returns the updated version.
func (g *Handlers) ResumeVersion(c *edge.Call) error {
	const op = "gateway.resumeVersion"
	var in struct {
		Digest domain.Digest `json:"digest"`
		Why    string        `json:"why"`
	}
	name, err := c.NamedJSON(&in)
	if err != nil {
		return err
	}
	if err := g.resume(c, name, in.Digest, in.Why); err != nil {
		return err
	}
	all, err := g.Services.Plugins.Plugins(c.Context())
	if err != nil {
		return domain.Wrap(op, err)
	}
	if v := findVersion(all, name, in.Digest); v != nil {
		return c.Reply(200, v)
	}
	return edge.NotFound()
}

// resume ends a version's quarantine.
func (g *Handlers) resume(c *edge.Call, name string, d domain.Digest, why string) error {
	meta, err := c.Meta()
	if err != nil {
		return err
	}
	_, err = g.Services.Plugins.Resume(c.Context(), domain.ResumeVersion{
		Meta:   meta,
		By:     c.Caller.Principal(),
		Name:   name,
		Digest: d,
		Why:    why,
	})
	return domain.Wrap("gateway.resume", err)
}

func (g *Handlers) sendSigners(c *edge.Call, keys []domain.SignerKey) error {
	out := api.List[api.Signer]{Items: make([]api.Signer, len(keys))}
	for i, k := range keys {
		out.Items[i] = api.Signer{ID: k.ID(), SignerKey: k}
	}
	return c.Reply(200, out)
}

// ListSigners lists the trusted signing keys.
func (g *Handlers) ListSigners(c *edge.Call) error {
	keys, err := g.Services.Plugins.Signers(c.Context())
	if err != nil {
		return domain.Wrap("gateway.listSigners", err)
	}
	return g.sendSigners(c, keys)
}

// AddSigner adds a trusted signing key.
func (g *Handlers) AddSigner(c *edge.Call) error {
	var in struct {
		Name   string `json:"name"`
		Public []byte `json:"publicKey"`
	}
	if err := c.JSON(&in); err != nil {
		return err
	}
	return g.setSigner(c, domain.SetSigner{Key: domain.SignerKey{Name: in.Name, Public: in.Public}})
}

// RemoveSigner removes a trusted signing key.
func (g *Handlers) RemoveSigner(c *edge.Call) error {
	id, _ := c.UserValue("key").(string)
	keys, err := g.Services.Plugins.Signers(c.Context())
	if err != nil {
		return domain.Wrap("gateway.removeSigner", err)
	}
	for _, k := range keys {
		if k.ID() == id {
			return g.setSigner(c, domain.SetSigner{Key: k, Remove: true})
		}
	}
	return edge.NotFound()
}

func (g *Handlers) setSigner(c *edge.Call, cmd domain.SetSigner) error {
	var err error
	if cmd.Meta, err = c.Meta(); err != nil {
		return err
	}
	cmd.By = c.Caller.Principal()
	keys, err := g.Services.Plugins.SetSigner(c.Context(), cmd)
	if err != nil {
		return domain.Wrap("gateway.setSigner", err)
	}
	event := "signer added"
	if cmd.Remove {
		event = "signer removed"
	}
	g.Audit(c, slog.LevelWarn, event, c.Caller.User, slog.String("key", cmd.Key.ID()))
	return g.sendSigners(c, keys)
}

// RuleUsage lists the resource usage of each version on each node.
func (g *Handlers) RuleUsage(c *edge.Call) error {
	all, err := g.Services.Plugins.Usage(c.Context())
	if err != nil {
		return domain.Wrap("gateway.ruleUsage", err)
	}
	return c.Reply(200, api.List[domain.RuleUsage]{Items: edge.OrEmpty(all)})
}

// rule finds the rule that the path names.
func (g *Handlers) rule(c *edge.Call) (*domain.Rule, error) {
	name, err := c.PathName()
	if err != nil {
		return nil, err
	}
	set, err := c.Rules().RuleSet(c.Context())
	if err != nil {
		return nil, domain.Wrap("gateway.rule", err)
	}
	if r := web.FindRule(&set, name); r != nil {
		return r, nil
	}
	return nil, edge.NotFound()
}

func byAction(counts [5]uint64) map[string]uint64 {
	m := map[string]uint64{}
	for a, n := range counts {
		m[domain.Action(a).String()] = n
	}
	return m
}

// statsOf converts a version's statistics for the API. It takes the version's name from versions, if it is listed
// there.
func statsOf(s *domain.VersionStats, versions []domain.PluginVersion) api.RuleStats {
	out := api.RuleStats{
		Rule:      s.Rule,
		Digest:    s.Digest,
		Role:      s.Role,
		Judged:    s.Judged,
		Abstained: s.Abstain,
		Failed:    s.Failed,
		Fuel:      s.Fuel,
		Micros:    s.Micros,
		MaxFuel:   s.MaxFuel,
		Samples:   s.Samples,
		Since:     s.Since,
		Actions:   byAction(s.Actions),
	}
	if v := findVersion(versions, s.Rule, s.Digest); v != nil {
		out.Version = v.Version
	}
	for _, cause := range slices.Sorted(maps.Keys(s.Failures)) {
		out.Failures = append(out.Failures, api.Cause{Cause: cause, Count: s.Failures[cause]})
	}
	if s.Role != string(domain.VersionShadow) {
		return out
	}
	for a := range s.Matrix {
		out.Matrix = append(out.Matrix, api.AgreementRow{Actual: domain.Action(a), Shadow: byAction(s.Matrix[a])})
	}
	same := s.Agreement()
	out.Agreement = &same
	return out
}

// RuleStats returns the statistics of a rule's versions.
func (g *Handlers) RuleStats(c *edge.Call) error {
	const op = "gateway.ruleStats"
	r, err := g.rule(c)
	if err != nil {
		return err
	}
	all, err := c.Rules().Stats(c.Context(), r.Name)
	if err != nil {
		return domain.Wrap(op, err)
	}
	versions, err := g.Services.Plugins.Plugins(c.Context())
	if err != nil {
		return domain.Wrap(op, err)
	}
	out := api.List[api.RuleStats]{Items: make([]api.RuleStats, len(all))}
	for i := range all {
		out.Items[i] = statsOf(&all[i], versions)
	}
	return c.Reply(200, out)
}

// RuleLogs shows the newest lines that a rule logged.
func (g *Handlers) RuleLogs(c *edge.Call) error {
	r, err := g.rule(c)
	if err != nil {
		return err
	}
	limit, err := c.Limit()
	if err != nil {
		return err
	}
	lines, err := c.Rules().Logs(c.Context(), r.Name, limit)
	if err != nil {
		return domain.Wrap("gateway.ruleLogs", err)
	}
	return c.Reply(200, api.List[domain.RuleLog]{Items: edge.OrEmpty(lines)})
}
