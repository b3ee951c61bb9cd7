package bench

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"time"

	"ticketing/config"
	"ticketing/internal/freeport"
	"ticketing/node/clusterconfig"
)

// fleet is the set of servers that the benchmark starts: a standalone server, or a cluster on loopback with its own
// certificate authority.
type fleet struct {
	binary    string
	extra     []string // additional arguments for serve
	env       []string
	dir       string
	authority *clusterconfig.Authority // nil for a standalone server
	nodes     []*process
}

// operatorEmail is the address of the operator of servers that the benchmark starts.
const operatorEmail = "operator@example.org"

// newFleet prepares servers whose data directories are in dir. password is the operator's.
func newFleet(o Options, dir, password string) (f *fleet, err error) {
	if o.Model != "" {
		o.ServerArgs = append([]string{"--models.local=" + o.Model}, o.ServerArgs...)
	}
	f = &fleet{
		binary: o.Binary,
		extra:  o.ServerArgs,
		dir:    dir,
		env: append(os.Environ(), "TICKETING_OPERATOR_EMAIL="+operatorEmail,
			"TICKETING_OPERATOR_PASSWORD="+password),
	}
	if o.Nodes > 1 {
		f.authority, err = clusterconfig.Found(clusterconfig.NewID(), time.Now())
	}
	for i := 0; i < o.Nodes && err == nil; i++ {
		_, err = f.add()
	}
	return f, err
}

// nodeName returns the name of a node and of its data directory. Numbers start at 1.
func nodeName(number int) string { return fmt.Sprintf("n%d", number) }

// add configures another node without starting it.
func (f *fleet) add() (*process, error) {
	c := config.Default()
	c.Dev, c.Log, c.NodeID = true, "warn", nodeName(len(f.nodes)+1)
	c.Limits = 0 // as with --dev
	c.Data = filepath.Join(f.dir, c.NodeID)
	for _, address := range []*string{&c.HTTP, &c.Admin, &c.ClusterListen} {
		var err error
		if *address, err = freeport.Address(); err != nil {
			return nil, err
		}
	}
	p := &process{
		name:     c.NodeID,
		binary:   f.binary,
		env:      f.env,
		url:      "http://" + c.HTTP,
		adminURL: "http://" + c.Admin,
		peer:     c.ClusterListen,
	}
	p.args = append([]string{"serve", "--dev", "--data", c.Data, "--http", c.HTTP, "--admin", c.Admin, "--log", c.Log},
		f.extra...)
	if f.authority != nil {
		path, err := f.writeConfig(c)
		if err != nil {
			return nil, err
		}
		p.args = append([]string{"serve", "--config", path}, f.extra...)
	}
	f.nodes = append(f.nodes, p)
	return p, nil
}

// tokenLife is how long a join token is valid.
const tokenLife = time.Hour

// writeConfig adds the certificates and join settings to a node's config, and writes it to a file. The first node has
// no join settings, because "cluster init" bootstraps it.
func (f *fleet) writeConfig(c config.Config) (path string, err error) {
	id, err := f.authority.Certify(c.NodeID, time.Now())
	if err != nil {
		return "", err
	}
	c.ClusterCA = id.CA
	c.ClusterCert = id.Cert
	c.ClusterKey = id.Key
	for _, p := range f.nodes {
		c.ClusterJoin = append(c.ClusterJoin, p.peer)
	}
	if len(f.nodes) > 0 {
		if c.ClusterToken, err = f.authority.Token(c.NodeID, tokenLife, time.Now()); err != nil {
			return "", err
		}
	}
	text, err := clusterconfig.Render(c, "")
	if err != nil {
		return "", err
	}
	path = clusterconfig.ConfigPath(f.dir, c.NodeID)
	return path, clusterconfig.WriteNew(path, text, 0o600)
}

// start starts all servers, one after the other, and returns when they listen.
func (f *fleet) start(ctx context.Context) error {
	if f.authority != nil {
		path := clusterconfig.ConfigPath(f.dir, f.nodes[0].name)
		if out, err := exec.CommandContext(ctx, f.binary, "cluster", "init", "--config", path).CombinedOutput(); err != nil {
			return fmt.Errorf("creating the cluster: %w: %s", err, out)
		}
	}
	for _, p := range f.nodes {
		if _, err := p.start(ctx); err != nil {
			return fmt.Errorf("%s: %w", p.name, err)
		}
	}
	return nil
}

func (f *fleet) urls() (urls []string) {
	for _, p := range f.nodes {
		urls = append(urls, p.url)
	}
	return urls
}

// usage returns each server's resource usage so far. It returns nil for an external server, which has no fleet.
func (f *fleet) usage() (all []usage) {
	if f == nil {
		return nil
	}
	for _, p := range f.nodes {
		all = append(all, p.usage())
	}
	return all
}

func (f *fleet) resetPeak() {
	if f == nil {
		return
	}
	for _, p := range f.nodes {
		p.resetPeak()
	}
}

// close stops the servers concurrently, so that none waits for another.
func (f *fleet) close() error {
	errs := make(chan error, len(f.nodes))
	for _, p := range f.nodes {
		go func() { errs <- p.stop(syscall.SIGTERM) }()
	}
	var err error
	for range f.nodes {
		err = errors.Join(err, <-errs)
	}
	return err
}
