package credentials

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

const (
	// apiKeysEvery is the interval at which a node reloads the API keys and reports their use.
	apiKeysEvery = 2 * time.Second
	// apiKeysMaxAge is the maximum age of the cache, and so the longest time for which a revoked key still works.
	apiKeysMaxAge = 4 * time.Second
	// apiKeysStaleAge replaces apiKeysMaxAge for reads that allow stale data, if the leader does not respond within
	// apiKeysStaleWait.
	apiKeysStaleAge  = 30 * time.Second
	apiKeysStaleWait = 500 * time.Millisecond
	// usageResolution is the precision of a key's last-used time.
	usageResolution = time.Minute
)

// APIKeys is a node's cache of the cluster's API keys. Creating a key does not reload it, because the key's first use
// does.
type APIKeys struct {
	control.Client
	now    func() time.Time
	log    *slog.Logger
	ended  func(key domain.ID) // called for each revoked key
	known  atomic.Pointer[keyList]
	asking chan struct{} // semaphore of size 1 for reloads

	usedMu sync.Mutex
	used   map[domain.ID]time.Time // guarded by usedMu; uses since the last report
}

// keyList is an immutable snapshot of all API keys. asked is when its query began.
type keyList struct {
	asked time.Time
	of    map[domain.Digest]*domain.APIKey // by the digest of the current secret, and of the previous one
	ids   map[domain.ID]*domain.APIKey
}

var _ edge.Programs = (*APIKeys)(nil)

// NewAPIKeys returns an empty cache. revoked is called for each revoked key.
func NewAPIKeys(c control.Client, now func() time.Time, log *slog.Logger,
	revoked func(key domain.ID)) *APIKeys {
	p := &APIKeys{
		Client: c,
		now:    now,
		log:    log,
		ended:  revoked,
		asking: make(chan struct{}, 1),
		used:   map[domain.ID]time.Time{},
	}
	p.known.Store(&keyList{})
	return p
}

// Run reloads the cache and reports key usage until ctx ends.
func (p *APIKeys) Run(ctx context.Context) {
	t := time.NewTicker(apiKeysEvery)
	defer t.Stop()
	for {
		if _, err := p.since(ctx, time.Now()); err != nil && ctx.Err() == nil {
			p.log.Debug("failed to read API keys", "error", err)
		}
		p.reportUsage(ctx)
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
	}
}

// since returns a list whose query began no earlier than at. Only one query runs at a time, and waiting callers reuse
// its result if that is recent enough.
func (p *APIKeys) since(ctx context.Context, at time.Time) (*keyList, error) {
	select {
	case p.asking <- struct{}{}:
		defer func() { <-p.asking }()
	case <-ctx.Done():
		return nil, domain.Errorf(domain.Unavailable, "API keys are temporarily unavailable.")
	}
	before := p.known.Load()
	if !before.asked.Before(at) {
		return before, nil
	}
	next := &keyList{
		asked: time.Now(),
		of:    map[domain.Digest]*domain.APIKey{},
		ids:   map[domain.ID]*domain.APIKey{},
	}
	keys, err := p.fromLeader(ctx)
	if err != nil {
		return nil, err
	}
	for i := range keys {
		k := &keys[i]
		next.ids[k.ID], next.of[k.Hash] = k, k
		if !k.Former.IsZero() {
			next.of[k.Former] = k
		}
	}
	p.known.Store(next)
	for id := range before.ids {
		if next.ids[id] == nil {
			p.ended(id)
		}
	}
	return next, nil
}

// fromLeader reads the keys without the values of ctx, which may allow a stale read of unknown age.
func (p *APIKeys) fromLeader(ctx context.Context) ([]domain.APIKey, error) {
	strict, cancel := context.WithCancel(context.Background())
	defer cancel()
	stop := context.AfterFunc(ctx, cancel)
	defer stop()
	return p.Client.APIKeys(strict)
}

// reloadFor is since for a request with a key. If the request allows stale data, it may return the cached list.
func (p *APIKeys) reloadFor(ctx context.Context, text domain.Digest, at time.Time) (*keyList, error) {
	use := domain.StaleAllowed(ctx)
	if use == nil {
		return p.since(ctx, at)
	}

	soon, cancel := context.WithTimeout(ctx, apiKeysStaleWait)
	defer cancel()
	list, err := p.since(soon, at)
	cached := p.known.Load()
	if domain.KindOf(err) == domain.Unavailable && cached.of[text] != nil && time.Since(cached.asked) < apiKeysStaleAge {
		use()
		return cached, nil
	}
	return list, err
}

// KeyOf implements edge.Programs.
func (p *APIKeys) KeyOf(ctx context.Context, text domain.Digest) (domain.APIKey, error) {
	list := p.known.Load()
	arrived := time.Now()
	k := list.of[text]
	if k == nil || arrived.Sub(list.asked) > apiKeysMaxAge {
		var err error
		if list, err = p.reloadFor(ctx, text, arrived); err != nil {
			return domain.APIKey{}, err
		}
		k = list.of[text]
	}
	now := p.now()
	if k == nil || !k.Opens(text, now) {
		return domain.APIKey{}, domain.Errorf(domain.NotFound, "API key not found.")
	}
	if now.Sub(k.UsedAt) >= usageResolution {
		p.usedMu.Lock()
		p.used[k.ID] = now
		p.usedMu.Unlock()
	}
	return *k, nil
}

// CachedKey looks a key up in the list that was read last, however old that is. The key may have been revoked since.
func (p *APIKeys) CachedKey(text domain.Digest) (domain.APIKey, bool) {
	if k := p.known.Load().of[text]; k != nil && k.Opens(text, p.now()) {
		return *k, true
	}
	return domain.APIKey{}, false
}

// reportUsage stores the last-used times of keys in the cluster. After a failure, a key's next use is reported instead.
func (p *APIKeys) reportUsage(ctx context.Context) {
	p.usedMu.Lock()
	used := p.used
	p.used = map[domain.ID]time.Time{}
	p.usedMu.Unlock()
	var uses []domain.KeyUse
	for id, at := range used {
		if k := p.known.Load().ids[id]; k != nil && at.Sub(k.UsedAt) >= usageResolution {
			uses = append(uses, domain.KeyUse{ID: id, At: at.UTC()})
		}
	}
	if len(uses) == 0 {
		return
	}
	if err := p.Client.UsedKeys(ctx, uses); err != nil && ctx.Err() == nil {
		p.log.Debug("failed to record API key usage", "error", err)
	}
}

// Refresh reloads the cache, so that it includes every change that was acknowledged before the call.
func (p *APIKeys) Refresh(ctx context.Context) error { return p.changed(ctx, nil) }

// changed reloads the cache after a successful change, so that the change takes effect on this node immediately.
func (p *APIKeys) changed(ctx context.Context, err error) error {
	if err == nil {
		_, err = p.since(ctx, time.Now())
	}
	return err
}

// RotateKey implements edge.Programs.
func (p *APIKeys) RotateKey(ctx context.Context, c domain.RotateKey) (domain.APIKey, error) {
	k, err := p.Client.RotateKey(ctx, c)
	return k, p.changed(ctx, err)
}

// EndKey implements edge.Programs.
func (p *APIKeys) EndKey(ctx context.Context, c domain.EndKey) error {
	return p.changed(ctx, p.Client.EndKey(ctx, c))
}

// ChangeCredential implements edge.Programs.
func (p *APIKeys) ChangeCredential(ctx context.Context, c domain.ChangeCredential) error {
	return p.changed(ctx, p.Client.ChangeCredential(ctx, c))
}

// RecordCustody implements edge.Programs.
func (p *APIKeys) RecordCustody(ctx context.Context, c domain.RecordCustody) error {
	return p.changed(ctx, p.Client.RecordCustody(ctx, c))
}
