package client

import (
	"context"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"ticketing/domain"
)

// reason is the body of a change that may say why it is made, and nothing else.
type reason struct {
	Why string `json:"why,omitempty"`
}

// Plugins lists the uploaded versions.
func (c *Client) Plugins(ctx context.Context) ([]domain.PluginVersion, error) {
	l, err := list[domain.PluginVersion](ctx, c, "/api/plugins", nil, Page{})
	return l.Items, err
}

// Versions lists the versions of a plugin in the order of upload.
func (c *Client) Versions(ctx context.Context, name string) ([]domain.PluginVersion, error) {
	l, err := list[domain.PluginVersion](ctx, c, "/api/plugins/"+url.PathEscape(name)+"/versions", nil, Page{})
	return l.Items, err
}

// Upload sends a module. Existed says that the server had these bytes already.
func (c *Client) Upload(ctx context.Context, name string, module []byte) (v domain.PluginVersion, existed bool, err error) {
	rep, err := c.call(ctx, request{method: http.MethodPost, path: "/api/plugins/" + url.PathEscape(name) + "/versions",
		media: "application/wasm", body: module, repeatable: true, large: true}, &v)
	return v, rep.status == http.StatusOK, err
}

// Rules returns the rule set in the order in which the rules are asked.
func (c *Client) Rules(ctx context.Context) ([]Rule, error) {
	l, err := list[Rule](ctx, c, "/api/rules", nil, Page{})
	return l.Items, err
}

// Rule reads a rule.
func (c *Client) Rule(ctx context.Context, name string) (Rule, error) {
	var r Rule
	_, err := c.get(ctx, rulePath(name), nil, &r)
	return r, err
}

func rulePath(name string) string { return "/api/rules/" + url.PathEscape(name) }

// SetRule replaces a rule, if it is still the one with the ETag; an empty ETag is for a new rule.
func (c *Client) SetRule(ctx context.Context, name, etag string, change RuleChange) (Rule, error) {
	var r Rule
	_, err := c.send(ctx, request{method: http.MethodPut, path: rulePath(name), keyed: true, match: etag}, change, &r)
	return r, err
}

// RuleLists returns the lists of words and domains that a rule looks for, without their entries.
func (c *Client) RuleLists(ctx context.Context, rule string) ([]RuleList, error) {
	l, err := list[RuleList](ctx, c, rulePath(rule)+"/lists", nil, Page{})
	return l.Items, err
}

// RuleList returns one list with its entries: by its name, or if that is empty the first of the kind, "words" or
// "domains".
func (c *Client) RuleList(ctx context.Context, rule, name, kind string) (RuleList, error) {
	l, err := list[RuleList](ctx, c, rulePath(rule)+"/lists", url.Values{"list": {name}, "kind": {kind}}, Page{})
	if err != nil || len(l.Items) == 0 {
		return RuleList{}, err
	}
	return l.Items[0], nil
}

// ChangeRuleList changes a list, and leaves the rest of the rule as it is.
func (c *Client) ChangeRuleList(ctx context.Context, rule string, change RuleListChange) (RuleListChanged, error) {
	var out RuleListChanged
	r := request{method: http.MethodPost, path: rulePath(rule) + "/lists", keyed: true, large: true}
	_, err := c.send(ctx, r, change, &out)
	return out, err
}

// Rollback takes a rule's canary away; if it has none, the version and config before judge again. A shadow stays.
// Why is for the history, and may be empty.
func (c *Client) Rollback(ctx context.Context, name, why string) (Rule, error) {
	var r Rule
	_, err := c.send(ctx, request{method: http.MethodPost, path: rulePath(name) + "/rollback", keyed: true}, reason{why}, &r)
	return r, err
}

// Retire takes a rule out of service, if it is still the one with the ETag; "*" is any. Why is for the history, and may be empty.
func (c *Client) Retire(ctx context.Context, name, etag, why string) (Rule, error) {
	var r Rule
	_, err := c.send(ctx, request{method: http.MethodDelete, path: rulePath(name), keyed: true, match: etag}, reason{why}, &r)
	return r, err
}

// Promote makes a rule's shadow its canary, or lets its canary judge.
func (c *Client) Promote(ctx context.Context, name string, p Promotion) (Rule, error) {
	var r Rule
	_, err := c.send(ctx, request{method: http.MethodPost, path: rulePath(name) + "/promote", keyed: true, match: p.Match}, p, &r)
	return r, err
}

// RuleLogs returns the newest lines that a rule logged, oldest first.
func (c *Client) RuleLogs(ctx context.Context, name string, limit int) ([]domain.RuleLog, error) {
	l, err := list[domain.RuleLog](ctx, c, rulePath(name)+"/logs", url.Values{"limit": {strconv.Itoa(limit)}}, Page{})
	return l.Items, err
}

// PluginHistory returns the newest steps in the lives of a plugin's versions, newest first.
func (c *Client) PluginHistory(ctx context.Context, name string, limit int) ([]VersionChange, error) {
	l, err := list[VersionChange](ctx, c, "/api/plugins/"+url.PathEscape(name)+"/history", url.Values{"limit": {strconv.Itoa(limit)}}, Page{})
	return l.Items, err
}

// Usage returns what each version has cost on each node.
func (c *Client) Usage(ctx context.Context) ([]domain.RuleUsage, error) {
	l, err := list[domain.RuleUsage](ctx, c, "/api/plugins/usage", nil, Page{})
	return l.Items, err
}

// Sign attaches a signature to a version.
func (c *Client) Sign(ctx context.Context, name string, d domain.Digest, key string, signature []byte) (v domain.PluginVersion, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: "/api/plugins/" + url.PathEscape(name) + "/signatures", keyed: true},
		map[string]any{"digest": d, "key": key, "signature": signature}, &v)
	return v, err
}

// Resume lets a version out of quarantine before its time. Why is for the history, and may be empty.
func (c *Client) Resume(ctx context.Context, name string, d domain.Digest, why string) (v domain.PluginVersion, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: "/api/plugins/" + url.PathEscape(name) + "/resume", keyed: true},
		struct {
			Digest domain.Digest `json:"digest"`
			Why    string        `json:"why,omitempty"`
		}{d, why}, &v)
	return v, err
}

// Signers lists the keys whose signatures count.
func (c *Client) Signers(ctx context.Context) ([]Signer, error) {
	l, err := list[Signer](ctx, c, "/api/signers", nil, Page{})
	return l.Items, err
}

// AddSigner lets the signatures of a public key count.
func (c *Client) AddSigner(ctx context.Context, name string, public []byte) error {
	_, err := c.send(ctx, request{method: http.MethodPost, path: "/api/signers", keyed: true}, map[string]any{"name": name, "publicKey": public}, nil)
	return err
}

// RemoveSigner lets them count no longer.
func (c *Client) RemoveSigner(ctx context.Context, id string) error {
	_, err := c.call(ctx, request{method: http.MethodDelete, path: "/api/signers/" + url.PathEscape(id), keyed: true}, nil)
	return err
}

// Decisions returns what was decided about an item, oldest first.
func (c *Client) Decisions(ctx context.Context, subject domain.ID) ([]domain.Decision, error) {
	l, err := list[domain.Decision](ctx, c, "/api/decisions", url.Values{"subject": {subject.String()}}, Page{})
	return l.Items, err
}

// DecisionLog lists the decisions about all items, newest first. Where few pass the filter a page may be empty, and not the last.
func (c *Client) DecisionLog(ctx context.Context, f domain.DecisionFilter, p Page) (List[domain.Decision], error) {
	q := url.Values{"status": {f.Status.String()}, "rule": {f.Rule}}
	if !f.Before.IsZero() {
		q.Set("before", f.Before.UTC().Format(time.RFC3339Nano))
	}
	return list[domain.Decision](ctx, c, "/api/decisions", q, p)
}

// RuleStats returns what the versions of a rule have answered.
func (c *Client) RuleStats(ctx context.Context, name string) ([]RuleStats, error) {
	l, err := list[RuleStats](ctx, c, rulePath(name)+"/stats", nil, Page{})
	return l.Items, err
}

// Try judges an item without any effect.
func (c *Client) Try(ctx context.Context, name string, t Trial) (out Tried, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: rulePath(name) + "/try", keyed: true}, t, &out)
	return out, err
}
