package client

import (
	"context"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"ticketing/domain"
)

// reason is a request body that contains only the optional reason for a change.
type reason struct {
	Why string `json:"why,omitempty"`
}

// Plugins lists the uploaded versions of all plugins.
func (c *Client) Plugins(ctx context.Context) ([]domain.PluginVersion, error) {
	l, err := list[domain.PluginVersion](ctx, c, "/api/plugins", nil, Page{})
	return l.Items, err
}

// Versions lists the versions of a plugin in the order of upload.
func (c *Client) Versions(ctx context.Context, name string) ([]domain.PluginVersion, error) {
	l, err := list[domain.PluginVersion](ctx, c, "/api/plugins/"+url.PathEscape(name)+"/versions", nil, Page{})
	return l.Items, err
}

// Upload uploads a WebAssembly module as a version of the named plugin. existed reports whether the server already had
// the same module.
func (c *Client) Upload(ctx context.Context, name string, module []byte) (v domain.PluginVersion, existed bool, err error) {
	rep, err := c.call(ctx, request{
		method:     http.MethodPost,
		path:       "/api/plugins/" + url.PathEscape(name) + "/versions",
		media:      "application/wasm",
		body:       module,
		repeatable: true,
		large:      true,
	}, &v)
	return v, rep.status == http.StatusOK, err
}

// Module downloads the WebAssembly module of a version. It needs a signed-in operator, and refuses API keys.
func (c *Client) Module(ctx context.Context, name string, d domain.Digest) (module []byte, err error) {
	_, err = c.get(ctx, "/api/plugins/"+url.PathEscape(name)+"/module", url.Values{"digest": {d.String()}}, &module)
	return module, err
}

// Rules returns the rule set in evaluation order.
func (c *Client) Rules(ctx context.Context) ([]Rule, error) {
	l, err := list[Rule](ctx, c, "/api/rules", nil, Page{})
	return l.Items, err
}

// Rule returns the named rule.
func (c *Client) Rule(ctx context.Context, name string) (Rule, error) {
	var r Rule
	_, err := c.get(ctx, rulePath(name), nil, &r)
	return r, err
}

func rulePath(name string) string { return "/api/rules/" + url.PathEscape(name) }

// SetRule replaces a rule if its ETag still matches etag. To create a rule, pass an empty etag.
func (c *Client) SetRule(ctx context.Context, name, etag string, change RuleChange) (Rule, error) {
	var r Rule
	_, err := c.send(ctx, request{method: http.MethodPut, path: rulePath(name), keyed: true, match: etag}, change, &r)
	return r, err
}

// RuleLists returns a rule's word lists and domain lists, without their entries.
func (c *Client) RuleLists(ctx context.Context, rule string) ([]RuleList, error) {
	l, err := list[RuleList](ctx, c, rulePath(rule)+"/lists", nil, Page{})
	return l.Items, err
}

// RuleList returns the named list with its entries. If name is empty, it returns the first list of the given kind,
// which is "words" or "domains".
func (c *Client) RuleList(ctx context.Context, rule, name, kind string) (RuleList, error) {
	l, err := list[RuleList](ctx, c, rulePath(rule)+"/lists", url.Values{"list": {name}, "kind": {kind}}, Page{})
	if err != nil || len(l.Items) == 0 {
		return RuleList{}, err
	}
	return l.Items[0], nil
}

// ChangeRuleList updates one list of a rule, and leaves the rest of the rule unchanged.
func (c *Client) ChangeRuleList(ctx context.Context, rule string, change RuleListChange) (RuleListChanged, error) {
	var out RuleListChanged
	r := request{method: http.MethodPost, path: rulePath(rule) + "/lists", keyed: true, large: true}
	_, err := c.send(ctx, r, change, &out)
	return out, err
}

// Rollback removes a rule's canary. If there is no canary, it restores the previous version and configuration. A shadow
// is not affected. why is an optional reason, which is recorded in the history.
func (c *Client) Rollback(ctx context.Context, name, why string) (Rule, error) {
	var r Rule
	_, err := c.send(ctx, request{
		method: http.MethodPost,
		path:   rulePath(name) + "/rollback",
		keyed:  true,
	}, reason{why}, &r)
	return r, err
}

// Retire takes a rule out of service if its ETag still matches etag. The ETag "*" matches any version. why is an
// optional reason, which is recorded in the history.
func (c *Client) Retire(ctx context.Context, name, etag, why string) (Rule, error) {
	var r Rule
	_, err := c.send(ctx, request{
		method: http.MethodDelete,
		path:   rulePath(name),
		keyed:  true,
		match:  etag,
	}, reason{why}, &r)
	return r, err
}

// Promote makes a rule's shadow its canary, or makes its canary the active version.
func (c *Client) Promote(ctx context.Context, name string, p Promotion) (Rule, error) {
	var r Rule
	_, err := c.send(ctx, request{
		method: http.MethodPost,
		path:   rulePath(name) + "/promote",
		keyed:  true,
		match:  p.Match,
	}, p, &r)
	return r, err
}

// RuleLogs returns the newest lines that a rule logged, oldest first.
func (c *Client) RuleLogs(ctx context.Context, name string, limit int) ([]domain.RuleLog, error) {
	l, err := list[domain.RuleLog](ctx, c, rulePath(name)+"/logs", url.Values{"limit": {strconv.Itoa(limit)}}, Page{})
	return l.Items, err
}

// PluginHistory returns the latest lifecycle changes of a plugin's versions, newest first.
func (c *Client) PluginHistory(ctx context.Context, name string, limit int) ([]VersionChange, error) {
	l, err := list[VersionChange](ctx, c, "/api/plugins/"+url.PathEscape(name)+"/history", url.Values{"limit": {strconv.Itoa(limit)}}, Page{})
	return l.Items, err
}

// Usage returns the resource usage of each plugin version on each node.
func (c *Client) Usage(ctx context.Context) ([]domain.RuleUsage, error) {
	l, err := list[domain.RuleUsage](ctx, c, "/api/plugins/usage", nil, Page{})
	return l.Items, err
}

// Sign attaches a signature to a version.
func (c *Client) Sign(ctx context.Context, name string, d domain.Digest, key string, signature []byte) (v domain.PluginVersion, err error) {
	_, err = c.send(ctx, request{
		method: http.MethodPost,
		path:   "/api/plugins/" + url.PathEscape(name) + "/signatures",
		keyed:  true,
	},
		map[string]any{"digest": d, "key": key, "signature": signature}, &v)
	return v, err
}

// Resume releases a plugin version from quarantine early. why is an optional reason, which is recorded in the history.
func (c *Client) Resume(ctx context.Context, name string, d domain.Digest, why string) (v domain.PluginVersion, err error) {
	_, err = c.send(ctx, request{
		method: http.MethodPost,
		path:   "/api/plugins/" + url.PathEscape(name) + "/resume",
		keyed:  true,
	},
		struct {
			Digest domain.Digest `json:"digest"`
			Why    string        `json:"why,omitempty"`
		}{d, why}, &v)
	return v, err
}

// Signers lists the public keys that are trusted to sign plugins.
func (c *Client) Signers(ctx context.Context) ([]Signer, error) {
	l, err := list[Signer](ctx, c, "/api/signers", nil, Page{})
	return l.Items, err
}

// AddSigner adds a public key to the trusted plugin signers.
func (c *Client) AddSigner(ctx context.Context, name string, public []byte) error {
	_, err := c.send(ctx, request{
		method: http.MethodPost,
		path:   "/api/signers",
		keyed:  true,
	}, map[string]any{"name": name, "publicKey": public}, nil)
	return err
}

// RemoveSigner removes a public key from the trusted plugin signers.
func (c *Client) RemoveSigner(ctx context.Context, id string) error {
	_, err := c.call(ctx, request{
		method: http.MethodDelete,
		path:   "/api/signers/" + url.PathEscape(id),
		keyed:  true,
	}, nil)
	return err
}

// Decisions returns the decisions about an item, oldest first.
func (c *Client) Decisions(ctx context.Context, subject domain.ID) ([]domain.Decision, error) {
	l, err := list[domain.Decision](ctx, c, "/api/decisions", url.Values{"subject": {subject.String()}}, Page{})
	return l.Items, err
}

// DecisionLog lists the decisions about all items, newest first. If few decisions match the filter, a page may be empty
// even though more pages follow.
func (c *Client) DecisionLog(ctx context.Context, f domain.DecisionFilter, p Page) (List[domain.Decision], error) {
	q := url.Values{"status": {f.Status.String()}, "rule": {f.Rule}}
	if !f.Before.IsZero() {
		q.Set("before", f.Before.UTC().Format(time.RFC3339Nano))
	}
	return list[domain.Decision](ctx, c, "/api/decisions", q, p)
}

// RuleStats returns the verdict statistics of each version of a rule.
func (c *Client) RuleStats(ctx context.Context, name string) ([]RuleStats, error) {
	l, err := list[RuleStats](ctx, c, rulePath(name)+"/stats", nil, Page{})
	return l.Items, err
}

// Try evaluates an item with a rule as a dry run, without side effects.
func (c *Client) Try(ctx context.Context, name string, t Trial) (out Tried, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: rulePath(name) + "/try", keyed: true}, t, &out)
	return out, err
}
