package rulesync

import (
	"context"
	"crypto/rand"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/rules/ruleconfig"
)

// Options are the inputs of [Pull] and [NewPlan].
type Options struct {
	Dir    string
	Client *client.Client
	// AnySpace allows a space other than the one from which the directory was first pulled.
	AnySpace bool
	// Force resolves conflicts: for the server in a pull, and for the files in a plan. A plan then also overwrites the
	// objects that have changed only on the server.
	Force bool
	// Prune lets a plan delete the objects whose files were removed.
	Prune bool
	// Notify receives progress messages and warnings.
	Notify func(string)
}

// An Action is what a pull or a plan does with an object.
type Action string

// The actions.
const (
	Create   Action = "create"
	Update   Action = "update"
	Delete   Action = "delete" // a rule is turned off, and a policy is retired
	Keep     Action = "keep"   // the two sides stay different
	Conflict Action = "conflict"
)

// A Change is an object that differs between the directory and the server.
type Change struct {
	Key
	Action Action `json:"action"`
	Reason string `json:"reason,omitempty"` // for Keep and Conflict

	from, to any // nil if the object is absent
}

func newChange(key Key, from, to any) *Change {
	c := &Change{Key: key, Action: Update, from: from, to: to}
	switch {
	case from == nil:
		c.Action = Create
	case to == nil:
		c.Action = Delete
	}
	return c
}

// skip turns the change into a Keep or a Conflict.
func (c *Change) skip(action Action, reason string) {
	c.Action = action
	c.Reason = reason
}

// Writes reports whether the change is carried out.
func (c *Change) Writes() bool { return c.Action != Keep && c.Action != Conflict }

// Diff describes the change's content for people. It is empty for a deletion.
func (c *Change) Diff() []ruleconfig.Change {
	if c.to == nil {
		return nil
	}
	if c.Kind == Order {
		return diffSequences(c.from.(sequence), c.to.(sequence))
	}
	return ruleconfig.Diff(encode(c.from), encode(c.to), func(s string) string { return s })
}

// Changes are sorted by kind and name.
type Changes []*Change

// Count returns the number of changes that have one of the actions.
func (cs Changes) Count(actions ...Action) (n int) {
	for _, c := range cs {
		if slices.Contains(actions, c.Action) {
			n++
		}
	}
	return n
}

// writes returns the changes of one kind that are carried out.
func (cs Changes) writes(kind Kind) Changes {
	return slices.DeleteFunc(slices.Clone(cs), func(c *Change) bool { return c.Kind != kind || !c.Writes() })
}

// names returns the names of the objects that have an action.
func (cs Changes) names(action Action) (names []string) {
	for _, c := range cs {
		if c.Action == action {
			names = append(names, c.Name)
		}
	}
	return names
}

func (cs *Changes) insert(c *Change) {
	at, _ := slices.BinarySearchFunc(*cs, c, func(a, b *Change) int { return a.compare(b.Key) })
	*cs = slices.Insert(*cs, at, c)
}

const lockFile = "rules.lock"

// lock is the content of rules.lock.
type lock struct {
	Directory string                `json:"directory"`       // a random ID
	Space     string                `json:"space,omitempty"` // of the first pull
	Servers   map[string]pullRecord `json:"servers"`         // by server.id
}

// A pullRecord is the state of a server at the last pull.
type pullRecord struct {
	Serial  int64             `json:"serial,omitzero"` // of the directory's newest AppliedObject
	Objects map[string]string `json:"objects"`         // fingerprints
}

// A merge has the three sides of the comparison.
type merge struct {
	*Options
	server   *server
	dir      *directory
	checkout *checkout
	lock     lock
}

func openMerge(ctx context.Context, o *Options) (_ *merge, err error) {
	m := &merge{Options: o, checkout: openCheckout(ctx, o.Dir)}
	if m.server, err = readServer(ctx, o.Client); err != nil {
		return nil, err
	}
	if err := m.readLock(); err != nil {
		return nil, err
	}
	if m.lock.Space != m.server.Space && !o.AnySpace {
		return nil, fmt.Errorf("%s has the rules of %s, but this command would act on %s; choose with --space",
			o.Dir, describeSpace(m.lock.Space), describeSpace(m.server.Space))
	}

	m.dir, err = readDirectory(ctx, o, m.server)
	return m, err
}

func describeSpace(slug string) string {
	if slug == domain.FirstSpace {
		return "the whole server"
	}
	return "the space " + slug
}

func (m *merge) readLock() error {
	path := filepath.Join(m.Dir, lockFile)
	if !exists(path) {
		m.lock = lock{Directory: strings.ToLower(rand.Text()), Space: m.server.Space, Servers: map[string]pullRecord{}}
		return nil
	}

	f, err := readFile(path)
	if err != nil {
		return err
	}
	if err := f.decode(&m.lock); err != nil {
		return err
	}
	if m.lock.Directory == "" || m.lock.Servers == nil {
		return f.errorAt(nil, "the file is incomplete; restore it, or delete it and pull again")
	}
	return nil
}

// A comparison has the fingerprints of one object. An empty fingerprint means that the object is absent.
type comparison struct {
	Key
	file, server, base string
	// recorded is false if the base is only assumed, because the directory has never met the object on this server.
	recorded bool
	// unseen is set if the server's content came from another checkout, whose change this one lacks.
	unseen *domain.AppliedObject
}

// applied returns what the directory has applied since its last pull, by object.
func (m *merge) applied() map[string]*domain.AppliedObject {
	pulled := m.lock.Servers[m.server.id()]
	applied := map[string]*domain.AppliedObject{}
	for _, a := range m.server.Applied {
		if a.Directory == m.lock.Directory && a.Serial > pulled.Serial {
			applied[a.Object] = &a
		}
	}
	return applied
}

// compare returns a comparison for every object that one of the three sides has, except for the order.
func (m *merge) compare(ctx context.Context) []comparison {
	pulled, wasPulled := m.lock.Servers[m.server.id()]
	applied := m.applied()

	keys := slices.AppendSeq(slices.Collect(maps.Keys(m.dir.objects)), maps.Keys(m.server.objects))
	for _, object := range slices.AppendSeq(slices.Collect(maps.Keys(applied)), maps.Keys(pulled.Objects)) {
		kind, name, _ := strings.Cut(object, " ")
		if Kind(kind) != Order {
			keys = append(keys, Key{Kind(kind), name})
		}
	}
	slices.SortFunc(keys, Key.compare)

	var all []comparison
	for _, key := range slices.Compact(keys) {
		c := comparison{
			Key:      key,
			file:     fingerprint(m.dir.objects[key]),
			server:   fingerprint(m.server.objects[key]),
			base:     pulled.Objects[key.String()],
			recorded: wasPulled,
		}
		switch a := applied[key.String()]; {
		case a != nil && m.checkout.knows(ctx, a):
			c.base = a.Fingerprint
			c.recorded = true
		case a != nil && a.Fingerprint == c.server:
			c.unseen = a
		case !wasPulled && m.replaceable(&c):
			c.base = c.server
		case key.Kind == Inherited && c.base == "" && c.server == fingerprint(inheritedOf(nil)): // a lock without it
			c.base = c.server
		}
		all = append(all, c)
	}
	return all
}

// replaceable reports whether nothing is lost if an object is replaced on a server from which the directory was never
// pulled: its content is the default, or was pulled from another server.
func (m *merge) replaceable(c *comparison) bool {
	for _, other := range m.lock.Servers {
		if other.Objects[c.String()] == c.server {
			return true
		}
	}
	_, hasFile := m.dir.files[c.Key]
	return (hasFile || len(m.lock.Servers) > 0) && c.server == fingerprint(defaults()[c.Key])
}

// serverChange says how the server has moved away from the base.
func (c *comparison) serverChange() string {
	switch {
	case c.unseen != nil && c.unseen.Commit != "":
		return fmt.Sprintf("applied from commit %.8s, which this checkout does not include", c.unseen.Commit)
	case c.unseen != nil:
		return "applied from uncommitted files in another checkout"
	case c.base == "" && c.file == "":
		return "added on the server"
	case c.server == "" && c.Kind == Rule:
		return "turned off on the server"
	case c.server == "":
		return "deleted on the server"
	}
	return "changed on the server"
}
