package certificate

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"ticketing/internal/pemfile"
)

// checkInterval is how often handshakes check the files for changes.
const checkInterval = time.Second

// Files is a [Source] that reads a certificate chain and its key from two PEM files. Handshakes pick up replaced files
// within a second. If the files do not match, as happens during a replacement, the old certificate stays in use.
type Files struct {
	cert, key  string
	generated  bool // signed by this node's own CA
	log        *slog.Logger
	now        func() time.Time
	beforeLoad func() error // runs before the files are checked; may be nil

	current   atomic.Pointer[tls.Certificate]
	lastCheck atomic.Int64 // in Unix nanoseconds
	mu        sync.Mutex
	seen      [2]stamp // guarded by mu
}

var _ Source = (*Files)(nil)

// stamp is the file metadata that reveals a change.
type stamp struct {
	modified time.Time
	size     int64
}

// Open loads a certificate chain and its key. The clock is only used to limit how often the files are checked.
func Open(cert, key string, log *slog.Logger, now func() time.Time) (*Files, error) {
	f := &Files{cert: cert, key: key, log: log, now: now}
	if err := f.Reload(); err != nil {
		return nil, err
	}
	return f, nil
}

// Get implements [Source].
func (f *Files) Get(*tls.ClientHelloInfo) (*tls.Certificate, error) {
	now := f.now().UnixNano()
	if last := f.lastCheck.Load(); now-last >= int64(checkInterval) && f.lastCheck.CompareAndSwap(last, now) {
		f.reloadIfChanged()
	}
	return f.current.Load(), nil
}

// reloadIfChanged reloads the files if they have changed. A failure to load them is logged once per change.
func (f *Files) reloadIfChanged() {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.beforeLoad != nil {
		if err := f.beforeLoad(); err != nil {
			f.log.Error("failed to renew the certificate; keeping the current one", "error", err)
		}
	}
	if at, err := f.stamps(); err != nil || at == f.seen { // a missing file is probably being replaced
		return
	}
	if err := f.read(); err != nil {
		f.log.Error("failed to load the new certificate; keeping the current one", "error", err)
	}
}

// Reload implements [Source].
func (f *Files) Reload() error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.beforeLoad != nil {
		if err := f.beforeLoad(); err != nil {
			return err
		}
	}
	return f.read()
}

// read loads the files and, if they are valid, starts serving their certificate. The caller must hold mu.
func (f *Files) read() error {
	at, err := f.stamps()
	if err != nil {
		return err
	}
	f.seen = at // also for invalid files, so that they are reported only once
	c, err := pemfile.KeyPair(f.cert, f.key)
	if err != nil {
		return err
	}
	if c.Leaf == nil {
		return fmt.Errorf("certificate %s has no leaf", f.cert)
	}
	if old := f.current.Swap(&c); old != nil && !old.Leaf.Equal(c.Leaf) {
		f.log.Info("loaded a new certificate", "fingerprint", Fingerprint(c.Leaf), "until", c.Leaf.NotAfter)
	}
	return nil
}

func (f *Files) stamps() (at [2]stamp, err error) {
	for i, name := range []string{f.cert, f.key} {
		info, e := os.Stat(name)
		if e != nil {
			err = errors.Join(err, e)
			continue
		}
		at[i] = stamp{info.ModTime(), info.Size()}
	}
	return at, err
}

// Names implements [Source].
func (f *Files) Names() []string { return names(f.Leaf()) }

// Trusted implements [Source].
func (f *Files) Trusted() bool { return !f.generated && !selfSigned(f.Leaf()) }

// Leaf returns the certificate in use. The caller must not modify it.
func (f *Files) Leaf() *x509.Certificate { return f.current.Load().Leaf }
