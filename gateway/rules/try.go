package rules

import (
	"bytes"
	"cmp"
	"encoding/json/jsontext"
	"time"
	"unicode/utf8"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/rules/ruleitem"
	"ticketing/internal/text/locale"
	"ticketing/internal/textfile"
)

// tryInput is the request for a dry run. Digest and Config optionally override the rule's version and config.
type tryInput struct {
	Digest domain.Digest  `json:"digest"`
	Config jsontext.Value `json:"config"`
	Item   jsontext.Value `json:"item"`
	shortItem
}

// shortItem is an item whose properties are at the top level of the request. Its author is the caller.
type shortItem struct {
	Kind      domain.ItemKind `json:"kind"`
	Title     string          `json:"title"`
	Text      string          `json:"text"`
	Author    string          `json:"author"`    // the author's name
	AuthorAge int64           `json:"authorAge"` // ms
	Counts    domain.Counts   `json:"counts"`
	Locale    string          `json:"locale"`
}

// maxAuthorName limits the author's name in a dry run, in characters.
const maxAuthorName = 200

// item builds the request's item, from either of its forms.
func (in *tryInput) item(c *edge.Call) (*domain.Item, error) {
	if len(in.Item) == 0 || in.Item.Kind() == 'n' {
		return in.shortItem.build(c)
	}
	if in.shortItem != (shortItem{}) {
		return nil, domain.InvalidField("item", "Move the text and the other properties of the item into item.")
	}

	var t domain.TestItem
	if err := decodeItem(in.Item, &t); err != nil {
		return nil, err
	}
	return BuildItem(c, t)
}

func (in *shortItem) build(c *edge.Call) (*domain.Item, error) {
	item, err := BuildItem(c, domain.TestItem{
		Title:     in.Title,
		Text:      in.Text,
		AuthorAge: in.AuthorAge,
		Counts:    in.Counts,
		Locale:    in.Locale,
		Author:    domain.TestAuthor{Name: cmp.Or(in.Author, c.Caller.Name)},
		IDs: domain.TestIDs{
			Item:   domain.NewID(c.Caller.User.Slot(), c.At, edge.Entropy()),
			Author: c.Caller.User,
		},
	})
	if err == nil && in.Kind != 0 && in.Kind != domain.KindComment {
		item.Kind = in.Kind
		item.Post = domain.ID{}
	}
	return item, err
}

// decodeItem adds the properties of a JSON object to t.
func decodeItem(text []byte, t *domain.TestItem) error {
	const maxObjects = 5_000
	if _, objects := textfile.JSONShape(text); objects > maxObjects {
		return domain.InvalidField("item", "The item is invalid: %s.", "it has too many objects")
	}
	if err := textfile.Strict(text, t); err != nil {
		return domain.InvalidField("item", "The item is invalid: %s.", err.Error())
	}
	return nil
}

// BuildItem validates the item of a dry run, and builds it. By default, it is written now, in the request's space.
func BuildItem(c *edge.Call, t domain.TestItem) (*domain.Item, error) {
	if _, err := locale.Parse(t.Locale); err != nil {
		return nil, err
	}
	switch {
	case len(t.Title)+len(t.Text) > edge.TextLimit:
		return nil, domain.InvalidField("text", "The text must be at most %d bytes.", edge.TextLimit)
	case utf8.RuneCountInString(t.Author.Name) > maxAuthorName:
		return nil, domain.InvalidField("author", "The name must be at most %d characters.", maxAuthorName)
	case t.AuthorAge < 0:
		return nil, domain.InvalidField("authorAge", "The age must be 0 or greater.")
	}
	if p := ruleitem.Check(&t); p != nil {
		return nil, domain.InvalidField("item", "The item is invalid: %s.", p.Path+": "+p.Message)
	}

	t.At = cmp.Or(t.At, c.At)
	if c.Slug() != domain.FirstSpace {
		t.Origin = cmp.Or(t.Origin, ruleitem.OriginSpace)
	}
	return ruleitem.Build(&t), nil
}

// TryRule evaluates an item with a rule, without side effects.
func (g *Handlers) TryRule(c *edge.Call) error {
	var in tryInput
	name, err := c.NamedJSON(&in)
	if err != nil {
		return err
	}
	out, err := g.try(c, name, &in)
	return c.Respond(out, err)
}

func (g *Handlers) try(c *edge.Call, name string, in *tryInput) (*api.Tried, error) {
	item, err := in.item(c)
	if err != nil {
		return nil, err
	}
	return g.tryItem(c, name, in, item)
}

// tryItem evaluates an item with the requested version, or else with the active one. It also works for a plugin that
// has no rule.
func (g *Handlers) tryItem(c *edge.Call, name string, in *tryInput, item *domain.Item) (*api.Tried, error) {
	const op = "gateway.try"
	if err := checkConfig("config", &in.Config); err != nil {
		return nil, err
	}
	set, err := c.Rules().RuleSet(c.Context())
	if err != nil {
		return nil, domain.Wrap(op, err)
	}
	versions, err := g.Services.Plugins.Plugins(c.Context())
	if err != nil {
		return nil, domain.Wrap(op, err)
	}
	rule := domain.Rule{Name: name}
	if r := web.FindRule(&set, name); r != nil {
		rule = *r
	}
	if !in.Digest.IsZero() {
		rule.Active = in.Digest
	}
	v := findVersion(versions, name, rule.Active)
	if v == nil {
		return nil, edge.NotFound()
	}
	if !v.State.Runnable() && v.State != domain.VersionQuarantined {
		return nil, domain.Errorf(domain.Conflict, "Version %s of %s is %s and cannot run.", v.Version, name, v.State)
	}
	rule.Version = v.Version
	rule.Trusted = v.Builtin
	rule.Shadow = nil
	rule.Canary = nil
	rule.SuspendedUntil = time.Time{}
	rule.Scope = nil
	if len(in.Config) > 0 {
		config := bytes.Clone(in.Config)
		if err := normalizeConfigDomains("config", &config, rule.Config); err != nil {
			return nil, err
		}
		rule.Config = config
	}
	outcome, logs, err := c.Rules().Try(c.Context(), rule, item)
	if err != nil {
		return nil, domain.Wrap(op, err)
	}
	return &api.Tried{Outcome: outcome, Logs: edge.OrEmpty(logs)}, nil
}
