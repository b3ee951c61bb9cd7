package node

import (
	"bufio"
	"log/slog"
	"net"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/cleanup"
)

// sickDisk answers no sync while it is held.
type sickDisk struct {
	vfs.FS
	held sync.RWMutex
}

func (d *sickDisk) Create(name string, c vfs.DiskWriteCategory) (vfs.File, error) {
	f, err := d.FS.Create(name, c)
	return sickFile{f, d}, err
}

func (d *sickDisk) ReuseForWrite(old, name string, c vfs.DiskWriteCategory) (vfs.File, error) {
	f, err := d.FS.ReuseForWrite(old, name, c)
	return sickFile{f, d}, err
}

type sickFile struct {
	vfs.File
	disk *sickDisk
}

func (f sickFile) Sync() error {
	f.disk.held.RLock()
	defer f.disk.held.RUnlock()
	return f.File.Sync()
}

func (f sickFile) SyncData() error {
	f.disk.held.RLock()
	defer f.disk.held.RUnlock()
	return f.File.SyncData()
}

// TestListenersLeaveAHangingDisk: a node of a cluster ends the streams of changes while its disk hangs, as it hears of
// none. Their clients come back, and a balancer gives them another node. The log says why.
func TestListenersLeaveAHangingDisk(t *testing.T) {
	first := firstNode(t)
	closeNode(t, first)
	cfg, opts, disk := first.cfg, first.opts, &sickDisk{FS: vfs.Default}
	cfg.DiskTimeout = time.Second
	opts.FS, opts.Fatal = disk, func(error) {} // it would end the process, which is not what this is about
	var said awaited
	opts.Log = slog.New(slog.NewTextHandler(&said, nil))
	n, err := Open(t.Context(), cfg, opts)
	if err != nil {
		t.Fatal(err)
	}
	cleanup.Add(t, func() { closeNode(t, n) })
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	go n.Serve(ln) // closed with the node
	url := n.URL(ln.Addr())

	// The expiry of the settings must not end the stream first. It ends a visitor's always, and a member's only once the
	// health checks have started.
	eventually(t, "the health checks have started", n.healthStarted.Load)
	n.healthStarted.Store(false)
	post := func(path, body string) browser.Response {
		return browser.Send(t, http.DefaultClient, "POST", url+path, body, "Content-Type", "application/json")
	}
	post("/api/users/signup", `{"email":"bob@example.org","name":"Bob","password":"a long passphrase"}`).WantSuccess()
	tokens := post("/api/token", `{"email":"bob@example.org","password":"a long passphrase"}`).WantSuccess()

	events := orPanic(http.NewRequestWithContext(t.Context(), "GET", url+"/api/events", nil))
	events.Header.Set("Authorization", "Bearer "+tokens.Field("accessToken"))
	resp, err := http.DefaultClient.Do(events)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	disk.held.Lock()
	var writer sync.WaitGroup
	defer writer.Wait()
	defer disk.held.Unlock()
	writer.Go(func() {
		ann := `{"email":"ann@example.org","name":"Ann","password":"a long passphrase"}`
		if r, err := http.Post(url+"/api/users/signup", "application/json", strings.NewReader(ann)); err == nil {
			_ = r.Body.Close()
		}
	})
	time.AfterFunc(time.Minute, func() { _ = resp.Body.Close() })
	for lines := bufio.NewScanner(resp.Body); lines.Scan(); {
		if lines.Text() == "event: end" {
			said.await(t, "disk stalled")
			return
		}
	}
	t.Error("the stream goes on, though nothing can be heard")
}

// awaited is a log in which a test waits for a line.
type awaited struct {
	mu   sync.Mutex
	text []byte
}

func (a *awaited) Write(line []byte) (int, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.text = append(a.text, line...)
	return len(line), nil
}

func (a *awaited) await(t *testing.T, part string) {
	t.Helper()
	eventually(t, "the log says "+part, func() bool {
		a.mu.Lock()
		defer a.mu.Unlock()
		return strings.Contains(string(a.text), part)
	})
}
