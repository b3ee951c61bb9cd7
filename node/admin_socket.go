package node

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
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

// adminSocketFile is a Unix socket in the data directory that serves the health checks and the cluster status, the
// latter even while a starting node waits for its peers. It needs no account, because only the node's user and root can
// open it. It also has the routes for backups, upgrades, lost image files, a takeover and the settings.
const adminSocketFile = "status.sock"

// healthPath is the socket's path for the health checks. An unknown path returns the cluster status.
const healthPath = "/health"

// adminSocketTimeout is longer than the status and the health checks wait for other nodes.
const adminSocketTimeout = 5 * time.Second

// adminActionTimeout is longer than it takes to replace an image file in a bucket.
const adminActionTimeout = time.Minute

// serveAdminSocket serves the admin socket until running ends. A file system without sockets is not an error.
func (n *Node) serveAdminSocket(running context.Context) {
	if n.opts.FS != vfs.Default {
		return
	}
	ln, err := listenIn(n.cfg.Data)
	if err != nil {
		n.log.Info("admin socket unavailable; cluster status on this machine requires an account", "error", err)
		return
	}

	routes := http.NewServeMux()
	routes.Handle("/", jsonHandler(n.ClusterStatus))
	routes.Handle(healthPath, jsonHandler(n.checkHealth))
	routes.Handle(configPath, jsonHandler(n.readConfig))
	n.routeImageRecovery(routes)
	routes.Handle("POST "+takeOverPath, n.adminAction(n.takeOver))
	n.routeUpgrade(routes)
	s := &http.Server{
		ReadHeaderTimeout: adminSocketTimeout,
		Handler:           routes,
		BaseContext:       func(net.Listener) context.Context { return running },
	}
	n.running.Go(func() { _ = s.Serve(ln) }) // returns when s is closed
	context.AfterFunc(running, func() { _ = s.Close() })
}

// jsonHandler responds with the result of read, or with 503.
func jsonHandler[T any](read func(context.Context) (T, error)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		result, err := read(r.Context())
		if err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
			return
		}
		_ = json.NewEncoder(w).Encode(result)
	}
}

// listenIn replaces the socket in dir. An existing socket is stale, because this process holds the directory's lock.
func listenIn(dir string) (ln net.Listener, err error) {
	if err := os.Remove(filepath.Join(dir, adminSocketFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	err = withSocketPath(dir, func(path string) error {
		ln, err = net.Listen("unix", path)
		return err
	})
	if err != nil {
		return nil, err
	}

	ln.(*net.UnixListener).SetUnlinkOnClose(false) // a /proc/self/fd path may be reused by then

	// The socket hands out all data, whatever the umask and the directory's mode are.
	if err := os.Chmod(filepath.Join(dir, adminSocketFile), 0o600); err != nil {
		return nil, errors.Join(err, ln.Close())
	}
	return ln, nil
}

// maxSocketPath is a socket path length, in bytes, that every operating system accepts.
const maxSocketPath = 100

// withSocketPath calls do with the socket's path. If that is too long, it passes an alias under /proc/self/fd.
func withSocketPath(dir string, do func(path string) error) error {
	if path := filepath.Join(dir, adminSocketFile); len(path) <= maxSocketPath {
		return do(path)
	}
	d, err := os.Open(dir)
	if err != nil {
		return err
	}
	defer d.Close()
	return do(filepath.Join("/proc/self/fd", strconv.Itoa(int(d.Fd())), adminSocketFile))
}

// StatusHere fetches the cluster status from the admin socket of the server that runs in dir.
func StatusHere(ctx context.Context, dir string) (s domain.ClusterStatus, err error) {
	err = readAdminSocket(ctx, dir, "/", &s)
	if errors.Is(err, errStarting) {
		err = errors.New("the server has not loaded the cluster map yet")
	}
	return s, err
}

// HealthHere fetches the health checks from the admin socket of the server that runs in dir.
func HealthHere(ctx context.Context, dir string) (r domain.HealthReport, err error) {
	err = readAdminSocket(ctx, dir, healthPath, &r)
	return r, err
}

var errStarting = errors.New("the server is still starting")

// readAdminSocket decodes the response to a path into result.
func readAdminSocket(ctx context.Context, dir, path string, result any) error {
	ctx, cancel := context.WithTimeout(ctx, adminSocketTimeout)
	defer cancel()
	return callAdminSocket(ctx, dir, http.MethodGet, path, nil, result)
}

// RunsHere returns an error unless a server runs in dir, and the caller may use its admin socket.
func RunsHere(ctx context.Context, dir string) error {
	conn, err := dialAdminSocket(ctx, dir)
	if err != nil {
		return err
	}
	return conn.Close()
}

// callAdminSocket sends a request, and decodes the response into result.
func callAdminSocket(ctx context.Context, dir, method, path string, body []byte, result any) error {
	ctx, cancel := context.WithTimeout(ctx, adminActionTimeout)
	defer cancel()
	response, err := requestAdminSocket(ctx, dir, method, path, body)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	return json.NewDecoder(response.Body).Decode(result)
}

// requestAdminSocket returns a successful response, whose body the caller must close.
func requestAdminSocket(ctx context.Context, dir, method, path string, body []byte) (*http.Response, error) {
	request, err := http.NewRequestWithContext(ctx, method, "http://node"+path, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	transport := &http.Transport{
		DisableKeepAlives: true,
		DialContext:       func(ctx context.Context, _, _ string) (net.Conn, error) { return dialAdminSocket(ctx, dir) },
	}
	response, err := transport.RoundTrip(request)
	if err != nil || response.StatusCode == http.StatusOK {
		return response, err
	}

	defer response.Body.Close()
	if response.StatusCode == http.StatusConflict {
		message, _ := io.ReadAll(response.Body)
		return nil, errors.New(string(bytes.TrimSpace(message)))
	}
	return nil, errStarting
}

func dialAdminSocket(ctx context.Context, dir string) (conn net.Conn, err error) {
	err = withSocketPath(dir, func(path string) error {
		conn, err = new(net.Dialer).DialContext(ctx, "unix", path)
		return err
	})
	switch {
	case errors.Is(err, syscall.ECONNREFUSED) || errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("no server is running with the data directory %s", dir)
	case errors.Is(err, fs.ErrPermission):
		return nil, fmt.Errorf("only root or the user that runs the server can access %s", dir)
	}
	return conn, err
}
