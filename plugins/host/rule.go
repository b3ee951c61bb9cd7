package host

import (
	"context"
	"weak"

	"ticketing/domain"
	"ticketing/internal/text/words"
)

// A ruleKey identifies a loadedRule.
type ruleKey struct {
	versionKey
	config domain.Digest
	words  words.Version // the version of text matching that the configuration is compiled for
}

// A loadRequest names a version and the configuration to load it with.
type loadRequest struct {
	key    ruleKey
	config []byte
}

func newLoadRequest(rule *domain.Rule, d domain.Digest, config []byte, v words.Version) loadRequest {
	return loadRequest{ruleKey{versionKey{d, rule.Limits.MemoryPages}, domain.DigestOf(config), v}, config}
}

// A loadedRule is a version with one compiled configuration. It is immutable, except for refs and matcher.
type loadedRule struct {
	key     ruleKey
	version *version
	config  *compiledConfig
	refs    int // references from prepared sets and judges; held: Host.mu

	matcher weak.Pointer[sharedMatcher] // the latest one that has this rule first; held: Host.matching
}

// ruleVersions holds the loaded versions of one rule, by role. Unused roles are nil.
type ruleVersions struct {
	active, shadow, canary *loadedRule
	fallback               *loadedRule // the last good version, which runs when the active one fails
}

// all returns the version of every role, including nil ones.
func (v *ruleVersions) all() []*loadedRule {
	return []*loadedRule{v.active, v.shadow, v.canary, v.fallback}
}

// acquire loads the versions of each rule, in the order of the set, and takes references that the caller must release.
// A rule's entry is empty if it is quarantined, or has neither an active version nor a shadow. After an error, no
// references are held.
func (h *Host) acquire(ctx context.Context, set domain.RuleSet, v words.Version) ([]ruleVersions, error) {
	versions := make([]ruleVersions, len(set.Rules))
	for i := range set.Rules {
		rule := &set.Rules[i]
		if rule.Idle() || !rule.SuspendedUntil.IsZero() {
			continue
		}
		err := h.acquireVersions(ctx, rule, v, &versions[i])
		if err != nil {
			h.release(versions)
			return nil, ruleError(rule, err)
		}
	}
	return versions, nil
}

// acquireVersions loads a rule's versions into out. After an error, the caller must release those that are set.
func (h *Host) acquireVersions(ctx context.Context, rule *domain.Rule, v words.Version, out *ruleVersions) (err error) {
	if !rule.Active.IsZero() {
		out.active, err = h.acquireRule(ctx, newLoadRequest(rule, rule.Active, rule.Config, v))
		if err != nil {
			return err
		}
	}

	if rule.Shadow != nil {
		out.shadow, err = h.acquireRule(ctx, newLoadRequest(rule, rule.Shadow.Digest, rule.Shadow.Config, v))
		if err != nil {
			return err
		}
	}

	if rule.Canary != nil {
		out.canary, err = h.acquireRule(ctx, newLoadRequest(rule, rule.Canary.Digest, rule.Canary.Config, v))
		if err != nil {
			return err
		}
	}

	if hasFallback(rule) {
		out.fallback = h.acquireFallback(ctx, rule, out.active.key)
	}
	return nil
}

// acquireFallback returns a new reference to a rule's last good version. It returns nil if that is the same as the
// active one, has failed its golden tests on this node, or cannot be loaded. The rule then runs without a fallback.
func (h *Host) acquireFallback(ctx context.Context, rule *domain.Rule, active ruleKey) (fallback *loadedRule) {
	req := newLoadRequest(rule, rule.Previous, rule.PrevConf, active.words)
	if req.key == active {
		return nil
	}

	err, _ := h.goldenResults.lookup(rule.Previous, h.opts.Now())
	if err == nil {
		fallback, err = h.acquireRule(ctx, req)
	}
	if err != nil {
		h.opts.Log.Warn("a rule's last good version cannot be loaded", "rule", rule.Name, "digest", rule.Previous,
			"err", err)
	}
	return fallback
}

// hasFallback reports whether a rule has a previous version that may run when the active one fails.
func hasFallback(rule *domain.Rule) bool {
	return !rule.Active.IsZero() && !rule.Previous.IsZero() && !rule.Barred && rule.SuspendedUntil.IsZero()
}

// acquireRule returns a new reference to a rule, which it loads if necessary. Rules that are already loaded do not wait
// for the loading lock.
func (h *Host) acquireRule(ctx context.Context, req loadRequest) (*loadedRule, error) {
	if l, err := h.refIfLoaded(req.key); l != nil || err != nil {
		return l, err
	}
	h.loading.Lock()
	defer h.loading.Unlock()
	if l, err := h.refIfLoaded(req.key); l != nil || err != nil {
		return l, err
	}
	return h.loadRule(ctx, req)
}

// refIfLoaded returns a new reference to a rule, or nil if it is not loaded. It fails if the host is closed.
func (h *Host) refIfLoaded(key ruleKey) (*loadedRule, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.closed {
		return nil, errClosed()
	}
	l := h.rules[key]
	if l != nil {
		l.refs++
	}
	return l, nil
}

func errClosed() error {
	return domain.Errorf(domain.Unavailable, "The rule engine is shutting down.")
}

// loadRule compiles a configuration and, if necessary, its module. It registers the rule with one reference.
// held: loading
func (h *Host) loadRule(ctx context.Context, req loadRequest) (*loadedRule, error) {
	if len(req.config) > domain.MaxRuleConfig {
		return nil, invalid("its configuration has more than %d bytes.", domain.MaxRuleConfig)
	}

	config, err := h.withLists(ctx, req.config)
	if err != nil {
		return nil, err
	}

	compiled, err := compileConfig(req.key.words, config)
	if err != nil {
		return nil, invalid("%v.", err)
	}

	v, err := h.acquireVersion(ctx, req.key.versionKey)
	if err != nil {
		return nil, err
	}

	l := &loadedRule{key: req.key, version: v, config: compiled, refs: 1}
	if err := h.checkConfig(ctx, l, req.config); err != nil {
		h.mu.Lock()
		unused := h.unrefVersion(v)
		h.mu.Unlock()
		closeVersions(unused)
		return nil, err
	}

	h.mu.Lock()
	defer h.mu.Unlock()
	h.rules[req.key] = l
	return l, nil
}

// checkConfig finishes loading l once its manifest is known. It compiles any condition rules into l.config, and then
// validates config against the manifest's schema.
func (h *Host) checkConfig(ctx context.Context, l *loadedRule, config []byte) error {
	l.config.foldLetters = foldsLetters(l.version.manifest.Config, config, l.key.words)
	fetch := func(d domain.Digest) ([]byte, error) { return h.fetch(ctx, d) }
	if err := l.config.compileRules(l.version.admittedModule, l.key.words, config, fetch); err != nil {
		return err
	}
	return checkSchema(l.version.schema, config)
}

// acquireVersion returns a new reference to a version, which it fetches and compiles if necessary. held: loading
func (h *Host) acquireVersion(ctx context.Context, key versionKey) (*version, error) {
	h.mu.Lock()
	v := h.versions[key]
	if v != nil {
		v.refs++
	}
	h.mu.Unlock()
	if v != nil {
		return v, nil
	}

	wasm, err := h.fetch(ctx, key.digest)
	if err != nil {
		return nil, err
	}
	if v, err = h.buildVersion(ctx, key, wasm); err != nil {
		return nil, err
	}

	v.forgetBinary()
	v.refs = 1
	h.mu.Lock()
	defer h.mu.Unlock()
	h.versions[key] = v
	return v, nil
}

// release drops the references that acquire took, and closes the versions that become unused.
func (h *Host) release(versions []ruleVersions) {
	h.mu.Lock()
	var unused []*version
	for i := range versions {
		for _, l := range versions[i].all() {
			if l != nil {
				unused = append(unused, h.unref(l)...)
			}
		}
	}
	h.mu.Unlock()
	closeVersions(unused)
}

// unref drops a reference to a rule. If its version becomes unused, it is returned for the caller to close after
// unlocking. held: mu
func (h *Host) unref(l *loadedRule) []*version {
	l.refs--
	if l.refs > 0 {
		return nil
	}
	delete(h.rules, l.key)
	return h.unrefVersion(l.version)
}

// unrefVersion drops a reference to a version. After the last one, it unregisters the version and returns it for the
// caller to close. held: mu
func (h *Host) unrefVersion(v *version) []*version {
	v.refs--
	if v.refs > 0 {
		return nil
	}
	delete(h.versions, v.key)
	return []*version{v}
}

// unrefAll calls unref for each rule of a prepared set. held: mu
func (h *Host) unrefAll(rules map[*loadedRule]struct{}) (unused []*version) {
	for l := range rules {
		unused = append(unused, h.unref(l)...)
	}
	return unused
}

// installPrepared makes the rule set of the judge trial the latest prepared one, and takes ownership of spares and of
// the references in versions and pooled. The previous set replaces the standby, unless it has the same generation: then
// it was never committed, and is dropped. If the host was closed meanwhile, the new set is released at once.
func (h *Host) installPrepared(generation uint64, versions []ruleVersions, trial *judge, spares spareInstances,
	pooled []*poolEntry) {
	h.mu.Lock()
	held := map[*loadedRule]struct{}{}
	var unused []*version
	for i := range versions {
		for _, l := range versions[i].all() {
			if l == nil {
				continue
			}
			if _, twice := held[l]; twice { // a prepared set holds only one reference to each rule
				unused = append(unused, h.unref(l)...)
			}
			held[l] = struct{}{}
		}
	}

	old := h.prepared[0]
	if generation != h.latest {
		old = h.prepared[1]
		h.prepared[1] = h.prepared[0]
	}
	h.prepared[0] = held
	h.matcher = trial.view.matcher
	h.latest = generation
	unused = append(unused, h.unrefAll(old)...)

	keys := trial.instanceKeys
	if h.closed {
		unused = append(unused, h.unrefAll(held)...)
		h.prepared[0] = nil
		h.matcher = nil
		keys = nil
	} else {
		h.pooled, pooled = pooled, h.pooled
	}
	surplus := h.restockSpares(keys, spares)
	h.mu.Unlock()
	h.pool.release(pooled...)
	closeInstances(surplus)
	closeVersions(unused)
}
