package editor

import (
	"bytes"
	"cmp"
	"encoding/json"
	"reflect"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// plugin is what the server stores under a plugin name.
type plugin struct {
	versions []domain.PluginVersion // oldest first; empty if the name is unused
	rule     domain.Rule            // only the name is set if there is no rule
}

func readPlugin(c *edge.Call, name string) (*plugin, error) {
	const op = "editor.readPlugin"
	all, err := c.Rules().Plugins(c.Context())
	if err != nil {
		return nil, domain.Wrap(op, err)
	}
	set, err := c.Rules().RuleSet(c.Context())
	if err != nil {
		return nil, domain.Wrap(op, err)
	}

	p := &plugin{rule: domain.Rule{Name: name}}
	for _, v := range all {
		if v.Name == name {
			p.versions = append(p.versions, v)
		}
	}
	if r := web.FindRule(&set, name); r != nil {
		p.rule = *r
	}
	return p, nil
}

// newest returns the version that was uploaded last, or nil.
func (p *plugin) newest() *domain.PluginVersion {
	if len(p.versions) == 0 {
		return nil
	}
	return &p.versions[len(p.versions)-1]
}

// version returns the version with the given digest, or nil.
func (p *plugin) version(digest string) *domain.PluginVersion {
	i := slices.IndexFunc(p.versions, func(v domain.PluginVersion) bool { return v.Digest.String() == digest })
	if i < 0 {
		return nil
	}
	return &p.versions[i]
}

// configInUse returns the indented config with which a version runs, or "" if it is not running.
func (p *plugin) configInUse(d domain.Digest) string {
	for _, c := range []*domain.Candidate{p.rule.Shadow, p.rule.Canary, {Digest: p.rule.Active, Config: p.rule.Config}} {
		var text bytes.Buffer
		if c != nil && c.Digest == d && json.Indent(&text, c.Config, "", "  ") == nil {
			return text.String() + "\n"
		}
	}
	return ""
}

// sameJSON reports whether two configs have the same value. A blank config is the empty object.
func sameJSON(a, b string) bool {
	var values [2]any
	for i, text := range []string{a, b} {
		if json.Unmarshal([]byte(cmp.Or(strings.TrimSpace(text), "{}")), &values[i]) != nil {
			return false
		}
	}
	return reflect.DeepEqual(values[0], values[1])
}
