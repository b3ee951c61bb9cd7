package control

import (
	"context"
	"errors"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// Client sends requests to the leader of the control shard.
type Client struct{ sys *system.System }

var _ domain.ModuleSource = Client{}

// NewClient returns a client for the control service.
func NewClient(sys *system.System) Client { return Client{sys} }

// Register uploads a module in chunks and registers it as a plugin version. It does not validate the module.
func (c Client) Register(ctx context.Context, u domain.UploadPlugin) (v domain.PluginVersion,
	existed bool, err error) {
	d, err := c.uploadChunks(ctx, u.Meta, u.By, u.Module)
	if err != nil {
		return v, false, err
	}
	cmd := &register{Meta: u.Meta, By: u.By, Name: u.Name, Digest: d, Size: len(u.Module), Builtin: u.Builtin}
	r, _, err := system.Command[registered](ctx, c.sys, Name, 0, opRegister, cmd)
	return r.Version, r.Existed, err
}

// uploadChunks uploads data in chunks that each fit in a command, and returns the data's digest.
func (c Client) uploadChunks(ctx context.Context, meta domain.Meta, by domain.Principal,
	whole []byte) (domain.Digest, error) {
	d := domain.DigestOf(whole)
	for n := 0; n*chunkSize < len(whole); n++ {
		part := whole[n*chunkSize : min((n+1)*chunkSize, len(whole))]
		chunk := putChunk{Meta: domain.Meta{At: meta.At}, By: by.ID, Digest: d, Number: uint32(n), Bytes: part}
		if _, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opPutChunk, &chunk); err != nil {
			return d, err
		}
	}
	return d, nil
}

// Versions lists all uploaded versions, by name and then in the order of upload.
func (c Client) Versions(ctx context.Context) ([]domain.PluginVersion, error) {
	return system.Query[[]domain.PluginVersion](ctx, c.sys, Name, 0, opVersions, &nothing{})
}

// RuleSet returns the current rule set. Generation 0 is the empty set.
func (c Client) RuleSet(ctx context.Context) (domain.RuleSet, error) {
	return system.Query[domain.RuleSet](ctx, c.sys, Name, 0, opRuleSet, &nothing{})
}

// Known returns the rule set from this node's replica, which may be stale.
func (c Client) Known() (domain.RuleSet, error) {
	a := c.sys.Shard(Name, 0).Local()
	if a == nil {
		return domain.RuleSet{}, domain.Errorf(domain.Unavailable,
			"This node currently has no replica of the control service.")
	}
	set, err := a.Stale(opRuleSet, &nothing{})
	if err != nil {
		return domain.RuleSet{}, err
	}
	return set.(domain.RuleSet), nil
}

// Applied returns the index of the last entry that the local replica has applied, or 0 if there is no such replica.
func (c Client) Applied() uint64 {
	if a := c.sys.Shard(Name, 0).Local(); a != nil {
		return a.Applied()
	}
	return 0
}

// KnownRulesIn returns the server's rules that run in a space, followed by its own, as the local replica has them.
func (c Client) KnownRulesIn(slug string) (rules []domain.Rule, _ error) {
	a := c.sys.Shard(Name, 0).Local()
	if a == nil {
		return nil, shard.ErrNoLog
	}

	err := a.Read(func(v *shard.View) error {
		rules = currentRuleSet(v).Rules
		if slug == domain.FirstSpace {
			return nil
		}

		var space domain.Space
		v.Get(at(tableSpace, []byte(slug)), &space)
		rules = slices.DeleteFunc(rules, func(r domain.Rule) bool { return slices.Contains(space.Without, r.Name) })
		rules = append(rules, rulesIn(v, slug).Rules...)
		return nil
	})
	return rules, err
}

// SetRule commits the next generation of the rule set. The caller must have prepared its rules.
func (c Client) SetRule(ctx context.Context, cmd domain.SetRule) (domain.RuleSet, error) {
	set, _, err := system.Command[domain.RuleSet](ctx, c.sys, Name, 0, opSetRule, &cmd)
	return set, err
}

// Once runs do unless it has already succeeded under this name in this cluster. do must be idempotent, because it may
// run again after a crash.
func (c Client) Once(ctx context.Context, name string, do func(context.Context) error) error {
	done, err := c.Done(ctx, name)
	if err != nil || done {
		return err
	}
	if err := do(ctx); err != nil {
		return err
	}
	_, _, err = system.Command[struct{}](ctx, c.sys, Name, 0, opMark, &mark{Name: name})
	return err
}

// Done reports whether [Client.Once] has succeeded under this name.
func (c Client) Done(ctx context.Context, name string) (bool, error) {
	return system.Query[bool](ctx, c.sys, Name, 0, opMarked, &whichMark{name})
}

// Module implements domain.ModuleSource.
func (c Client) Module(ctx context.Context, d domain.Digest) ([]byte, error) {
	if d == domain.DigestOf(nil) { // an empty named list has no parts
		return nil, nil
	}

	ctx, _ = domain.AllowStale(ctx) // a module never changes
	var module []byte
	for n := uint32(0); ; n++ {
		part, err := system.Query[[]byte](ctx, c.sys, Name, 0, opChunk, &whichChunk{d, n})
		if domain.KindOf(err) == domain.NotFound && n > 0 {
			break
		}
		if err != nil {
			return nil, err
		}
		module = append(module, part...)
		if len(part) < chunkSize {
			break
		}
	}

	if domain.DigestOf(module) != d {
		return nil, domain.Wrap("control.Module", errors.New("the stored module does not match its digest"))
	}
	return module, nil
}
