package rulesync

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/internal/rules/ruleconfig"
)

// server is a snapshot of the rules of a server or of a space.
type server struct {
	domain.Deployment
	api        *client.Client
	objects    objects
	versions   []domain.PluginVersion
	rules      map[string]client.Rule
	conditions []conditions.Rule // as they are stored, in order
	etags      map[Key]string    // of lists and policies
}

func readServer(ctx context.Context, api *client.Client) (_ *server, err error) {
	s := &server{api: api, rules: map[string]client.Rule{}, etags: map[Key]string{}}
	if s.versions, err = api.Plugins(ctx); err != nil {
		return nil, err
	}
	s.Deployment, err = api.Deployment(ctx)
	if hasStatus(err, http.StatusNotFound) {
		return nil, errors.New("the server's release does not support this command; upgrade the server first")
	}
	if err != nil {
		return nil, err
	}

	s.objects = policyObjects(s.Policies, s.Strikes)
	if s.Without != nil {
		s.objects[inheritedKey()] = inheritedOf(s.Without)
	}
	for _, p := range s.Policies {
		s.etags[Key{Policy, p.ID}] = fmt.Sprintf(`"%d"`, p.Version)
	}
	if err := s.readLists(ctx); err != nil {
		return nil, err
	}
	return s, s.readRules(ctx)
}

func hasStatus(err error, status int) bool {
	e, ok := errors.AsType[*client.Error](err)
	return ok && e.Status == status
}

// id identifies the server and the space in rules.lock.
func (s *server) id() string { return s.Cluster + "/" + s.Space }

func (s *server) readLists(ctx context.Context) error {
	all, err := s.api.NamedLists(ctx)
	if err != nil {
		return err
	}

	for _, l := range all {
		if l.Space != s.Space {
			continue
		}
		if l, err = s.api.NamedList(ctx, l.Name, 0); err != nil {
			return err
		}
		key := Key{List, l.Name}
		s.objects[key], _ = parseList(l.Kind, namedList{l.Kind, l.Description, l.Entries}.text(), l.Entries)
		s.etags[key] = l.ETag
	}
	return nil
}

func (s *server) readRules(ctx context.Context) error {
	all, err := s.api.Rules(ctx)
	if err != nil {
		return err
	}

	s.objects[conditionsKey()] = defaults()[conditionsKey()]
	for _, r := range all {
		s.rules[r.Name] = r
		if r.Name == domain.LearnedRule || (r.Active == "" && r.Name != domain.ConditionsRule) {
			continue
		}

		if r.Config, err = s.inlineLists(ctx, &r); err != nil {
			return err
		}
		value, err := settingsOf(&r)
		if err != nil {
			return err
		}
		if r.Name == domain.ConditionsRule {
			value.Config = s.splitConditions(value.Config)
		}
		s.objects[Key{Rule, r.Name}] = value
	}
	return nil
}

func settingsOf(r *client.Rule) (settings, error) {
	value := settings{Version: r.Active, Limits: r.Limits, Signed: r.Signed, Config: r.Config}
	value.BeforeSending = r.BeforeSending
	if r.Trusted || r.Active == "" {
		value.Version = builtIn
	}
	if r.Active == "" && !ruleconfig.NoConditions(r.Config) {
		value.Enabled = new(false)
	}

	err := errors.Join(value.OnFailure.UnmarshalText([]byte(r.OnFailure)), json.Unmarshal(encode(r.Scope), &value.Scope))
	return value.normalized(r.Name), err
}

// inlineLists returns a rule's configuration with the entries of the long lists that the server stores separately.
func (s *server) inlineLists(ctx context.Context, r *client.Rule) ([]byte, error) {
	return ruleconfig.Each(r.Config, func(l *ruleconfig.List) error {
		if l.Stored == "" {
			return nil
		}
		stored, err := s.api.RuleList(ctx, r.Name, strconv.Itoa(l.Set+1), l.Kind)
		l.Entries = stored.Entries
		l.Stored = ""
		return err
	})
}

// splitConditions makes an object of each rule in the conditions rule's configuration, and returns the rest.
func (s *server) splitConditions(config []byte) []byte {
	c, err := conditions.Decode(config)
	if err != nil { // an operator's own module, with another format
		return config
	}

	s.conditions = c.Rules
	for _, r := range c.Rules {
		s.objects[Key{Condition, r.Name}] = normalizedCondition(r, r.ReadsBody())
	}
	c.Rules = nil
	return encode(c)
}

// version returns the stored version that a rule's settings select, or nil. A rule that runs a built-in version keeps
// it, because its settings may not suit a newer one. Conditions get the newest, as in the rule builder.
func (s *server) version(name, version string) *domain.PluginVersion {
	if r := s.rules[name]; version == builtIn && r.Trusted && name != domain.ConditionsRule {
		version = r.Active
	}
	for _, v := range slices.Backward(s.versions) {
		if v.Name == name && (v.Digest.String() == version || (version == builtIn && v.Builtin)) {
			return &v
		}
	}
	return nil
}
