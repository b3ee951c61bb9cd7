package node

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"syscall"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
)

// hereFile is a socket in the data directory. Who may open it is the node's user or root, and needs no account: it
// answers how the cluster is, also while the node waits for others at its start.
const hereFile = "status.sock"

// hereTimeout is longer than control's leader is waited for.
const hereTimeout = 5 * time.Second

// serveAdminSocket serves the status on this machine until running ends. A file system without sockets is no reason not to
// run.
func (n *Node) serveAdminSocket(running context.Context) {
	if n.opts.FS != vfs.Default {
		return
	}
	ln, err := listenIn(n.cfg.Data)
	if err != nil {
		n.log.Info("admin socket unavailable; cluster status on this machine requires an account", "error", err)
		return
	}
	s := &http.Server{ReadHeaderTimeout: hereTimeout, BaseContext: func(net.Listener) context.Context { return running },
		Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			status, err := n.ClusterStatus(r.Context())
			if err != nil {
				http.Error(w, err.Error(), http.StatusServiceUnavailable)
				return
			}
			_ = json.NewEncoder(w).Encode(status)
		})}
	n.running.Go(func() { _ = s.Serve(ln) }) // until it is closed
	context.AfterFunc(running, func() { _ = s.Close() })
}

// listenIn makes the socket anew: whoever made the one that is there is gone, as the directory is locked.
func listenIn(dir string) (ln net.Listener, err error) {
	if err := os.Remove(filepath.Join(dir, hereFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	err = within(dir, func(path string) error {
		ln, err = net.Listen("unix", path)
		return err
	})
	if err == nil {
		ln.(*net.UnixListener).SetUnlinkOnClose(false) // by then the path may lead elsewhere
	}
	return ln, err
}

// longestSocket is how many bytes a socket's path may have on every system.
const longestSocket = 100

// within calls do with a path of the socket that the system takes.
func within(dir string, do func(path string) error) error {
	if path := filepath.Join(dir, hereFile); len(path) <= longestSocket {
		return do(path)
	}
	d, err := os.Open(dir)
	if err != nil {
		return err
	}
	defer d.Close()
	return do(filepath.Join("/proc/self/fd", strconv.Itoa(int(d.Fd())), hereFile))
}

// StatusHere asks the server that runs with a data directory on this machine how its cluster is.
func StatusHere(ctx context.Context, dir string) (s domain.ClusterStatus, err error) {
	transport := &http.Transport{DialContext: func(ctx context.Context, _, _ string) (conn net.Conn, err error) {
		err = within(dir, func(path string) error {
			conn, err = new(net.Dialer).DialContext(ctx, "unix", path)
			return err
		})
		return conn, err
	}}
	defer transport.CloseIdleConnections()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://node/", http.NoBody)
	if err != nil {
		return s, err
	}
	answer, err := (&http.Client{Transport: transport, Timeout: hereTimeout}).Do(request)
	switch {
	case errors.Is(err, syscall.ECONNREFUSED) || errors.Is(err, fs.ErrNotExist):
		return s, fmt.Errorf("no server is running with the data directory %s", dir)
	case errors.Is(err, fs.ErrPermission):
		return s, fmt.Errorf("only root or the user that runs the server can access %s", dir)
	case err != nil:
		return s, err
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusOK {
		return s, errors.New("the server has not loaded the cluster map yet")
	}
	return s, json.NewDecoder(answer.Body).Decode(&s)
}
