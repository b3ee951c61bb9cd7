package node

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"ticketing"
	"ticketing/actors/control"
	"ticketing/gateway"
)

const (
	// programsEvery is how often a node asks which keys there are, and says which were used.
	programsEvery = 2 * time.Second
	// programsAge is how old its knowledge may be: a key that was ended opens nothing longer than that.
	programsAge = 4 * time.Second
	// useNoted is how exactly it is known when a key was last used.
	useNoted = time.Minute
)

// programs are the keys of programs, as this node's gateway looks them up.
type programs struct {
	control.Client
	now    func() time.Time
	log    *slog.Logger
	format func() int
	ended  func(key ticketing.ID) // hears of each that is gone
	known  atomic.Pointer[keyList]
	asking chan struct{} // has room for who asks

	usedMu sync.Mutex
	used   map[ticketing.ID]time.Time // held: usedMu; since it was last said
}

// keyList is what was known at a moment. Nobody changes one.
type keyList struct {
	asked time.Time
	of    map[ticketing.Digest]*ticketing.APIKey // by text, and by the text before
	ids   map[ticketing.ID]*ticketing.APIKey
}

var _ gateway.Programs = (*programs)(nil)

func newPrograms(n *Node) *programs {
	p := &programs{Client: n.control, now: n.opts.Now, log: n.log, format: n.members.format,
		asking: make(chan struct{}, 1), ended: func(key ticketing.ID) { n.gateway.RoleChanged(key) },
		used: map[ticketing.ID]time.Time{}}
	p.known.Store(&keyList{})
	return p
}

// follow keeps the list fresh until ctx ends.
func (p *programs) follow(ctx context.Context) {
	t := time.NewTicker(programsEvery)
	defer t.Stop()
	for {
		if _, err := p.since(ctx, time.Now()); err != nil && ctx.Err() == nil {
			p.log.Debug("the keys of programs cannot be read", "error", err)
		}
		p.sayUsed(ctx)
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
	}
}

// since returns a list that was asked for at a time or later. One asks at a time; the others wait for the answer.
func (p *programs) since(ctx context.Context, at time.Time) (*keyList, error) {
	select {
	case p.asking <- struct{}{}:
		defer func() { <-p.asking }()
	case <-ctx.Done():
		return nil, ticketing.Errorf(ticketing.Unavailable, "The keys of programs cannot be read at the moment.")
	}
	before := p.known.Load()
	if !before.asked.Before(at) {
		return before, nil
	}
	next := &keyList{asked: time.Now(), of: map[ticketing.Digest]*ticketing.APIKey{},
		ids: map[ticketing.ID]*ticketing.APIKey{}}
	if p.format() >= ticketing.ProgramsFormat { // there are none before
		keys, err := p.Client.APIKeys(ctx)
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
	}
	if use := ticketing.StaleAllowed(ctx); use != nil {
		return next, nil // it may be an old one: good for this request alone
	}
	p.known.Store(next)
	for id := range before.ids {
		if next.ids[id] == nil {
			p.ended(id)
		}
	}
	return next, nil
}

// KeyOf implements gateway.Programs.
func (p *programs) KeyOf(ctx context.Context, text ticketing.Digest) (ticketing.APIKey, error) {
	list, arrived := p.known.Load(), time.Now()
	k := list.of[text]
	if k == nil || arrived.Sub(list.asked) > programsAge {
		var err error
		if list, err = p.since(ctx, arrived); err != nil {
			return ticketing.APIKey{}, err
		}
		k = list.of[text]
	}
	now := p.now()
	if k == nil || !k.Opens(text, now) {
		return ticketing.APIKey{}, ticketing.Errorf(ticketing.NotFound, "There is no such key.")
	}
	if now.Sub(k.UsedAt) >= useNoted {
		p.usedMu.Lock()
		p.used[k.ID] = now
		p.usedMu.Unlock()
	}
	return *k, nil
}

// CachedKey looks a key up in the list that was read last, however old that is. The key may have been revoked since.
func (p *programs) CachedKey(text ticketing.Digest) (ticketing.APIKey, bool) {
	if k := p.known.Load().of[text]; k != nil && k.Opens(text, p.now()) {
		return *k, true
	}
	return ticketing.APIKey{}, false
}

// sayUsed tells the cluster which keys were used. What it does not hear is said again.
func (p *programs) sayUsed(ctx context.Context) {
	p.usedMu.Lock()
	used := p.used
	p.used = map[ticketing.ID]time.Time{}
	p.usedMu.Unlock()
	var uses []ticketing.KeyUse
	for id, at := range used {
		if k := p.known.Load().ids[id]; k != nil && at.Sub(k.UsedAt) >= useNoted {
			uses = append(uses, ticketing.KeyUse{ID: id, At: at.UTC()})
		}
	}
	if len(uses) == 0 {
		return
	}
	if err := p.Client.UsedKeys(ctx, uses); err != nil && ctx.Err() == nil {
		p.log.Debug("the use of keys is not noted", "error", err)
	}
}

// changed makes this node know what it has just changed.
func (p *programs) changed(ctx context.Context, err error) error {
	if err == nil {
		_, err = p.since(ctx, time.Now())
	}
	return err
}

// CreateKey implements gateway.Programs.
func (p *programs) CreateKey(ctx context.Context, c ticketing.CreateKey) (ticketing.APIKey, error) {
	k, err := p.Client.CreateKey(ctx, c)
	return k, p.changed(ctx, err)
}

// RotateKey implements gateway.Programs.
func (p *programs) RotateKey(ctx context.Context, c ticketing.RotateKey) (ticketing.APIKey, error) {
	k, err := p.Client.RotateKey(ctx, c)
	return k, p.changed(ctx, err)
}

// EndKey implements gateway.Programs.
func (p *programs) EndKey(ctx context.Context, c ticketing.EndKey) error {
	return p.changed(ctx, p.Client.EndKey(ctx, c))
}
