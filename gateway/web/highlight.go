package web

import (
	"context"
	"crypto/sha256"
	"encoding/json/v2"
	"errors"
	"slices"
	"strings"
	"sync"

	"ticketing/domain"
	"ticketing/internal/text/lists"
	"ticketing/internal/text/words"
)

// Piece is a segment of a text. Mark is true if it matches an entry of a rule's lists.
type Piece struct {
	Text string
	Mark bool
}

// Marks highlights the words and domains that rule configs list. The lists can be long, so it caches the compiled
// matchers.
type Marks struct {
	lists longLists

	mu      sync.Mutex
	cache   map[[sha256.Size]byte]*words.Marker // by the config's hash
	entries int                                 // total over all cached matchers
}

// longLists reads the lists that are stored separately, and that configs refer to by digest.
type longLists interface {
	List(ctx context.Context, d domain.Digest) ([]byte, error)
}

// maxCachedEntries limits the list entries in all cached matchers. Each config counts as at least minEntriesPerConfig,
// because short lists use more memory per entry, and every space may have its own.
const (
	maxCachedEntries    = 250_000
	minEntriesPerConfig = 500
)

// NewMarks returns a Marks that reads separately stored lists from l.
func NewMarks(l longLists) *Marks { return &Marks{lists: l} }

// RuleMarkers returns what the configs of rules look for, and the words that the rules quote.
func (g *Web) RuleMarkers(ctx context.Context, rules []domain.Objector) (all []*words.Marker, err error) {
	for _, o := range rules {
		one := g.Marks.cached(markerKey(o.Rule, o.Config))
		if one == nil {
			if one, err = g.markerOf(ctx, o.Rule); err != nil {
				return nil, domain.Wrap("gateway.Looked", err)
			}
		}
		if one != nil && !slices.Contains(all, one) {
			all = append(all, one)
		}
		if o.Quote != "" {
			all = append(all, quotedWords(o.Quote))
		}
	}
	return all, nil
}

// MarkersOf returns what the rules looked for that objected in some decisions.
func (g *Web) MarkersOf(ctx context.Context, decisions ...domain.Decision) ([]*words.Marker, error) {
	var rules []domain.Objector
	for i := range decisions {
		rules = append(rules, decisions[i].Verdict().Objectors...)
	}
	return g.RuleMarkers(ctx, rules)
}

// markerOf returns the matcher for the current config of a server-wide rule or a space's rule, or nil if the rule does
// not exist.
func (g *Web) markerOf(ctx context.Context, rule string) (*words.Marker, error) {
	rules := g.Services.Plugins
	if space, name, ok := strings.Cut(rule, "/"); ok {
		rules = g.Services.Spaces.Rules(space)
		rule = name
	}
	set, err := rules.RuleSet(ctx)
	if r := FindRule(&set, rule); r != nil {
		return g.RuleMarker(ctx, r), nil
	}
	return nil, err
}

// RuleMarker returns the matcher for what a rule looks for.
func (g *Web) RuleMarker(ctx context.Context, r *domain.Rule) *words.Marker {
	if r.Trusted && isPersonalInfoRule(r.Name) {
		return g.personalInfoMarker(r.Config)
	}
	return g.Marks.Named(ctx, r.Config)
}

// cached returns the cached matcher for a config's digest, or nil.
func (m *Marks) cached(config domain.Digest) *words.Marker {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.cache[config]
}

// Named returns the matcher for a config's words and domains, which matches nothing if the config has another schema. A
// stored list that cannot be read is omitted, because highlighting is only an aid.
func (m *Marks) Named(ctx context.Context, config []byte) *words.Marker {
	key := sha256.Sum256(config)
	ready := m.cached(key)
	if ready != nil {
		return ready
	}
	list, err := m.entriesOf(ctx, config)
	ready = words.NewMarker(list)
	if err != nil {
		return ready
	}

	m.store(key, ready)
	return ready
}

// store caches a matcher, and first empties the cache if it is full.
func (m *Marks) store(key domain.Digest, marker *words.Marker) {
	m.mu.Lock()
	defer m.mu.Unlock()

	m.entries += max(marker.Len(), minEntriesPerConfig)
	if m.cache == nil || m.entries > maxCachedEntries {
		m.cache = map[[sha256.Size]byte]*words.Marker{}
		m.entries = marker.Len()
	}
	m.cache[key] = marker
}

// entriesOf lists the words and domains of a config.
func (m *Marks) entriesOf(ctx context.Context, config []byte) (all []words.Entry, err error) {
	var conf struct {
		Match []struct {
			Words     any    `json:"words"`
			Domains   any    `json:"domains"`
			Disguised bool   `json:"disguised"`
			Signal    string `json:"signal"`
		} `json:"match"`
	}
	if json.Unmarshal(config, &conf) != nil {
		return nil, nil
	}
	for _, set := range conf.Match {
		if set.Signal == "known-site" || set.Signal == "ordinary" { // the spam filter counts these in the author's favor
			continue
		}
		found, ferr := m.texts(ctx, set.Words)
		for _, w := range found {
			all = append(all, words.Entry{Spelled: w, Disguised: set.Disguised})
		}
		domains, derr := m.texts(ctx, set.Domains)
		for _, d := range domains {
			for _, spelled := range lists.Spellings(d) {
				all = append(all, words.Entry{Spelled: spelled, Domain: true})
			}
		}
		err = errors.Join(err, ferr, derr)
	}
	return all, err
}

// texts returns the entries of a list, whether it is inline or stored separately.
func (m *Marks) texts(ctx context.Context, list any) (all []string, err error) {
	if name, ok := list.(string); ok {
		var d domain.Digest
		if d.UnmarshalText([]byte(name)) != nil {
			return nil, nil
		}
		text, err := m.lists.List(ctx, d)
		if err != nil {
			return nil, err
		}
		return domain.ListEntries(text), nil
	}
	entries, _ := list.([]any)
	for _, e := range entries {
		if s, ok := e.(string); ok {
			all = append(all, s)
		}
	}
	return all, nil
}

// Marked splits a text so that each match of the rules is a marked piece.
func Marked(text string, by ...*words.Marker) []Piece {
	return SplitAt(text, words.Places(text, by...))
}

// SplitAt splits a text into the given ranges, which it marks, and the rest. The ranges are sorted, and may overlap.
func SplitAt(text string, places []words.Place) (out []Piece) {
	done := 0
	for _, p := range places {
		if p.From = max(p.From, done); p.From >= p.To {
			continue
		}
		if p.From > done {
			out = append(out, Piece{Text: text[done:p.From]})
		}
		out = append(out, Piece{text[p.From:p.To], true})
		done = p.To
	}
	if done < len(text) {
		out = append(out, Piece{Text: text[done:]})
	}
	return out
}
