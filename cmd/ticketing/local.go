package main

import (
	"context"
	"crypto/rand"
	"errors"
	"net"
	"os"
	"os/exec"
	"syscall"

	"ticketing/client"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/node"
)

// local is an in-process node on a free loopback port, with a client that is signed in as an operator.
type local struct {
	url    string
	api    *client.Client
	node   *node.Node
	remove string // a temporary directory that is deleted when the node closes
	served chan error
}

// openLocal starts a node on the data directory dir, or on a temporary directory if dir is empty.
func (a *app) openLocal(ctx context.Context, dir string) (_ *local, err error) {
	l := &local{served: make(chan error, 1)}
	defer func() {
		if err != nil {
			_ = l.close()
		}
	}()
	if dir == "" {
		if dir, err = os.MkdirTemp("", "ticketing-"); err != nil {
			return nil, err
		}
		l.remove = dir
	}
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	cfg := config.Default()
	cfg.Dev = true
	cfg.Limits = 0
	cfg.Data = dir
	cfg.HTTP = ln.Addr().String()
	cfg.Log = "error"
	opts := a.nodeOptions(cfg)
	// Under an emulator that the kernel does not know, this binary cannot start its compiler process.
	if c := opts.Compile; c != nil && errors.Is(exec.CommandContext(ctx, c[0], c[1], os.DevNull).Run(), syscall.ENOEXEC) {
		opts.Compile = nil
	}
	if l.node, err = node.Open(ctx, cfg, opts); err != nil {
		return nil, errors.Join(err, ln.Close())
	}
	go func() { l.served <- l.node.Serve(ln) }()
	l.url = "http://" + cfg.HTTP
	if l.api, err = client.New(l.url, client.Options{}); err != nil {
		return nil, err
	}
	// Create a new operator each time, because the passwords of an existing directory's operators are unknown.
	email := "local-" + rand.Text() + "@example.org"
	password := rand.Text()
	if _, err = l.node.CreateUser(ctx, email, "Local operator", password, domain.RoleOperator); err != nil {
		return nil, err
	}
	return l, l.api.SignIn(ctx, email, password)
}

func (l *local) close() error {
	var errs []error
	if l.node != nil {
		ctx, cancel := context.WithTimeout(context.Background(), stopTimeout)
		defer cancel()
		errs = append(errs, l.node.Close(ctx))
	}
	if l.remove != "" {
		errs = append(errs, os.RemoveAll(l.remove))
	}
	return errors.Join(errs...)
}
