package gateway_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/config"
	"ticketing/domain"
	"ticketing/gateway"
	"ticketing/node"
	"ticketing/test/testutil/testserver"
)

const dataDir = "/data"

// TestMain gives the tests of package gateway their nodes, which they cannot import.
func TestMain(m *testing.M) {
	gateway.OpenNode = openNode
	code := m.Run()
	if err := gateway.CloseSharedNode(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		code = 1
	}
	os.Exit(code)
}

// openNode opens a standalone node on a copy of the template, in memory.
func openNode(now func() time.Time) (gateway.Node, error) {
	from, err := template()
	if err != nil {
		return nil, err
	}

	fs := vfs.NewMem()
	if _, err := vfs.Clone(from, fs, dataDir, dataDir, vfs.CloneSync); err != nil {
		return nil, err
	}
	return open(fs, now)
}

// template is the data of a node after its first start. It has only the rule links, which holds content, and the rule
// blocklist, which approves the rest. That makes nodes start quickly, and lets tests repeat a text.
var template = sync.OnceValues(func() (vfs.FS, error) {
	fs := vfs.NewMem()
	n, err := open(fs, func() time.Time { return gateway.StartTime.Add(-time.Hour) })
	if err != nil {
		return nil, err
	}

	return fs, errors.Join(
		retireRulesExcept(n.Services().Plugins, "links", "blocklist"),
		renameOperator(n.Services().Users),
		n.Close(context.Background()),
	)
})

// renameOperator ends the users log with an event that the gateway follows. After any other last event, a starting node
// waits half a second for revocations.
func renameOperator(users domain.UserService) error {
	ctx := context.Background()
	known, err := users.Credentials(ctx, testserver.OperatorEmail)
	if err != nil {
		return err
	}
	_, err = users.SetName(ctx, domain.SetName{User: known.User.ID, Name: "First Operator"})
	return err
}

func retireRulesExcept(plugins domain.PluginService, keep ...string) error {
	ctx := context.Background()
	set, err := plugins.RuleSet(ctx)
	if err != nil {
		return err
	}

	for _, rule := range set.Rules {
		if slices.Contains(keep, rule.Name) {
			continue
		}
		retire := domain.SetRule{
			By:      domain.Principal{Roles: domain.RoleOperator},
			Name:    rule.Name,
			IfMatch: domain.AnyMatch,
		}
		if _, err := plugins.SetRule(ctx, retire); err != nil {
			return err
		}
	}
	return nil
}

func open(fs vfs.FS, now func() time.Time) (*node.Node, error) {
	cfg := config.Default()
	cfg.Dev = true
	cfg.Data = dataDir
	cfg.Shards = 1
	cfg.Cache = 4
	cfg.MemTable = 1
	cfg.OperatorEmail = testserver.OperatorEmail
	cfg.OperatorPassword = testserver.OperatorPassword

	opts := node.Options{
		FS:    fs,
		Log:   slog.New(slog.DiscardHandler),
		Fatal: func(err error) { panic(err) },
		Now:   now,
	}
	testserver.Tune(&opts)
	return node.Open(context.Background(), cfg, opts)
}
