package node

import (
	"context"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/control"
	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/node/rollout"
	"ticketing/plugins/host"
	"ticketing/plugins/locator"
	"ticketing/plugins/rules"
	"ticketing/runtime/store"
)

// openRules connects the plugin host and the rollout controller to each other and to this node.
func (n *Node) openRules() error {
	compiler, err := n.compiler()
	if err != nil {
		return err
	}
	n.host = host.New(moduleSource{n.control}, host.Options{
		Log:         n.log,
		Node:        n.name,
		Compiler:    compiler,
		Usual:       n.opts.limits,
		CodeCache:   n.opts.CodeCache,
		GoldenCache: n.opts.GoldenCache,
		PoolMemory:  n.opts.Memory.maxRuleInstances(),
		ImageDir:    n.scriptImageDir(),
		Tripped:     func(trip domain.RuleTrip) { n.rules.Trip(trip) },
	})
	n.moderation = moderation.NewClient(n.sys, n.host)
	n.rules = rollout.New(n.rolloutOptions())
	n.backtests = rollout.NewBacktests(n.rules, n.host, n.name, n.opts.rest)
	n.scorer = newScorer(n)
	n.locator = locator.New(n.host, n.log)
	n.spamTraining = &spamTraining{node: n}
	n.scripts = rollout.NewScripts(n.rules, n.host, n.opts.Examples)
	return nil
}

// scriptImageDir returns [host.Options.ImageDir]. The temporary directory would not do, because it may be in RAM.
func (n *Node) scriptImageDir() func() string {
	const spare = 128 << 20 // the databases refuse new data below half of this
	if n.opts.FS != vfs.Default {
		return nil
	}

	return func() string {
		u, err := n.opts.FS.GetDiskUsage(n.cfg.Data)
		if err == nil && u.AvailBytes < min(spare, store.LowSpace(u.TotalBytes)) {
			return ""
		}
		return n.cfg.Data
	}
}

// moduleSource takes the built-in modules from the binary, which saves copying and hashing several megabytes whenever
// one is loaded. All others come from the control service.
type moduleSource struct{ stored domain.ModuleSource }

func (s moduleSource) Module(ctx context.Context, d domain.Digest) ([]byte, error) {
	for _, builtin := range rules.Builtin() {
		if builtin.Digest == d {
			return builtin.Module, nil
		}
	}
	return s.stored.Module(ctx, d)
}

// rulePolicy is what the node requires of every rule.
func (n *Node) rulePolicy() control.Policy { return control.Policy{Signed: n.cfg.RulesSigned} }

func (n *Node) rolloutOptions() rollout.Options {
	return rollout.Options{
		Control:       n.control,
		Moderation:    n.moderation,
		Engine:        n.host,
		Console:       n.host,
		Policy:        n.rulePolicy(),
		ModuleSize:    n.cfg.RulesModuleSize << 10,
		ListMemory:    n.opts.Memory.maxWordLists(),
		Shards:        n.cfg.Shards,
		Log:           n.log,
		Now:           n.opts.Now,
		Leads:         n.leadsControl,
		Jobs:          n.jobs,
		PrepareOthers: n.prepareOthers,
		Usage:         n.usageOfAll,
		Logs:          n.logsOfAll,
		Accounts:      n.readAccount,
		IsPage:        n.isPage,
	}
}

const (
	// prepareTimeout limits how long the other nodes may take to prepare a rule set.
	prepareTimeout = 15 * time.Second
	// livePatience limits the ping before a prepare call, so that an unreachable node does not delay the change.
	livePatience = time.Second
)

// prepareOthers has all reachable nodes load a rule set before it is committed. A node that fails does not block the
// change. It reports the error in its heartbeats, and leads no moderation shard until it has loaded the set.
func (n *Node) prepareOthers(ctx context.Context, set domain.RuleSet) {
	m, ok := n.members.Current()
	if !ok {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, prepareTimeout)
	defer cancel()
	var wg sync.WaitGroup
	for _, member := range m.Members {
		if member.Node == n.name || member.State == domain.MemberRemoved {
			continue
		}
		wg.Go(func() {
			if !n.answers(ctx, member.Node, livePatience) {
				n.log.Info("skipped preparing new rules on an unreachable node; it prepares them when it returns", "node", member.Node)
			} else if _, err := call[nothing](ctx, n, member.Node, callPrepare, set); err != nil {
				n.log.Warn("node failed to prepare the new rules", "node", member.Node, "error", err)
			}
		})
	}
	wg.Wait()
}

// prepare loads a rule set that another node is going to commit.
func (n *Node) prepare(ctx context.Context, _ string, set domain.RuleSet) (nothing, error) {
	return nothing{}, n.host.Prepare(ctx, set)
}

// gatherTimeout limits gather. Nodes that do not respond in time are omitted.
const gatherTimeout = 2 * time.Second

// gather calls own on this node and the RPC op on all other members, and concatenates the results.
func gather[T, Q any](ctx context.Context, n *Node, op byte, q Q, own func(context.Context, string, Q) ([]T, error)) []T {
	all, _ := own(ctx, n.name, q)
	m, ok := n.members.Current()
	if !ok {
		return all
	}
	ctx, cancel := context.WithTimeout(ctx, gatherTimeout)
	defer cancel()
	var mu sync.Mutex
	var wg sync.WaitGroup
	for _, member := range m.Members {
		if member.Node == n.name || member.State == domain.MemberRemoved {
			continue
		}
		wg.Go(func() {
			if found, err := call[[]T](ctx, n, member.Node, op, q); err == nil {
				mu.Lock()
				defer mu.Unlock()
				all = append(all, found...)
			}
		})
	}
	wg.Wait()
	return all
}

// cancelOnAll cancels the searches, explanations or tuning runs with a key on every node that responds.
func (n *Node) cancelOnAll(key string) {
	gather(context.Background(), n, callCancel, key, n.cancelRequests)
}

func (n *Node) cancelRequests(_ context.Context, _, key string) ([]nothing, error) {
	n.cancelable.CancelLocal(key)
	return nil, nil
}

func (n *Node) usageOfAll(ctx context.Context) []domain.RuleUsage {
	return gather(ctx, n, callUsage, nothing{}, n.ruleUsage)
}

// ruleUsage returns the resource usage of rules on this node.
func (n *Node) ruleUsage(context.Context, string, nothing) ([]domain.RuleUsage, error) {
	all := n.host.Usage()
	for i := range all {
		all[i].Node = n.name
	}
	return all, nil
}

// whichLogs requests the newest log lines of a rule.
type whichLogs struct {
	Rule  string `cbor:"1,keyasint"`
	Limit int    `cbor:"2,keyasint"`
}

func (n *Node) logsOfAll(ctx context.Context, rule string, limit int) []domain.RuleLog {
	return gather(ctx, n, callLogs, whichLogs{rule, limit}, n.ruleLogs)
}

// ruleLogs returns a rule's log lines on this node.
func (n *Node) ruleLogs(_ context.Context, _ string, q whichLogs) ([]domain.RuleLog, error) {
	all := n.host.Logs(q.Rule, q.Limit)
	for i := range all {
		all[i].Node = n.name
	}
	return all, nil
}
