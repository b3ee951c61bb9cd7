package bench

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/bloom"
	"github.com/cockroachdb/pebble/v2/sstable"
	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/runtime/store"
)

// footprint is the size of a node's state after a full compaction, in bytes.
type footprint struct {
	permanent float64
	temporary float64 // events and stored replies, which expire
}

// disk is a phase that writes comments, and measures how much the compacted state grows.
func (b *bencher) disk(ctx context.Context) ([]Phase, error) {
	before, err := b.f.footprint(ctx)
	if err != nil {
		return nil, err
	}
	load, err := b.comments(ctx, phaseDisk, phaseOptions{duration: b.o.Duration})
	if err != nil {
		return nil, err
	}
	after, err := b.f.footprint(ctx)
	if err != nil {
		return nil, err
	}
	n := load.Figures.Accepted
	return []Phase{b.logged(Phase{
		Name:   "disk after compaction",
		Group:  groupDisk,
		Errors: load.Errors,
		Figures: Figures{
			Accepted:       n,
			Held:           load.Figures.Held,
			DiskBytes:      ratio(after.permanent-before.permanent, n),
			TemporaryBytes: ratio(after.temporary-before.temporary, n),
		},
	})}, nil
}

// footprint stops a standalone server, which flushes its state, measures its databases and starts it again.
func (f *fleet) footprint(ctx context.Context) (footprint, error) {
	server := f.nodes[0]
	if err := server.stop(syscall.SIGTERM); err != nil {
		return footprint{}, fmt.Errorf("stopping the server: %w", err)
	}
	size, err := measureState(filepath.Join(f.dir, server.name))
	if err != nil {
		return size, fmt.Errorf("measuring the databases: %w", err)
	}
	_, err = server.start(ctx)
	return size, err
}

// measureState sums the databases in a data directory, except for the Raft log, which is truncated as it grows.
func measureState(dir string) (sum footprint, err error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return sum, err
	}
	for _, e := range entries {
		if !e.IsDir() || e.Name() == "log" {
			continue
		}
		size, err := measureDB(filepath.Join(dir, e.Name()))
		if err != nil {
			return sum, fmt.Errorf("%s: %w", e.Name(), err)
		}
		sum.permanent, sum.temporary = sum.permanent+size.permanent, sum.temporary+size.temporary
	}
	return sum, nil
}

// measureDB encodes a database's live keys as a full compaction would, and counts the bytes instead of writing them.
// Pebble's own Compact would not do: it moves some tables down without rewriting them. A directory that is not a
// database has no size.
func measureDB(dir string) (size footprint, err error) {
	desc, err := pebble.Peek(dir, vfs.Default)
	if err != nil || !desc.Exists {
		return size, err
	}
	options, err := readOptions(desc.OptionsFilename)
	if err != nil {
		return size, err
	}
	db, err := pebble.Open(dir, options)
	if err != nil {
		return size, err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	it, err := db.NewIter(nil)
	if err != nil {
		return size, err
	}
	bottom := options.MakeWriterOptions(len(options.Levels)-1, db.TableFormat())
	permanent := sstable.NewWriter(byteCounter{&size.permanent}, bottom)
	temporary := sstable.NewWriter(byteCounter{&size.temporary}, bottom)
	sharded := !strings.HasPrefix(filepath.Base(dir), "query") // the read model has its own key layout
	for it.First(); it.Valid() && err == nil; it.Next() {
		if sharded && expires(it.Key()) {
			err = temporary.Set(it.Key(), it.Value())
		} else {
			err = permanent.Set(it.Key(), it.Value())
		}
	}
	err = errors.Join(err, it.Close(), permanent.Close(), temporary.Close())
	return size, err
}

// readOptions reads the options that a server last opened a database with. They include its compression.
func readOptions(path string) (*pebble.Options, error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	options := &pebble.Options{ReadOnly: true, Logger: quietLogger{pebble.DefaultLogger}}
	err = options.Parse(string(text), &pebble.ParseHooks{
		NewFilterPolicy: func(name string) (pebble.FilterPolicy, error) {
			if policy := bloom.FilterPolicy(10); name == policy.Name() { // the file does not record the bits per key
				return policy, nil
			}
			return pebble.NoFilterPolicy, nil
		},
	})
	options.EnsureDefaults()
	return options, err
}

// expires reports whether a key of a service's database is an event or a stored reply.
func expires(key []byte) bool {
	return len(key) > 2 && (store.Kind(key[2]) == store.KindEvent || store.Kind(key[2]) == store.KindDedupe)
}

// byteCounter is a table file that only adds up its size.
type byteCounter struct{ total *float64 }

func (c byteCounter) Write(p []byte) error {
	*c.total += float64(len(p))
	return nil
}

func (byteCounter) Finish() error { return nil }
func (byteCounter) Abort()        {}

// quietLogger drops Pebble's informational messages.
type quietLogger struct{ pebble.Logger }

func (quietLogger) Infof(string, ...any) {}
