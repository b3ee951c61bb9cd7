package store

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"

	"ticketing/test/testutil/racerun"
	"ticketing/test/testutil/shortrun"
	"ticketing/test/testutil/storetest"
)

const secret = "zqsecret"

func succeed(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func filesWithSecret(t *testing.T, n *Node) []string {
	t.Helper()
	files, err := storetest.FilesContaining(n.opts.FS, n.opts.Dir, secret)
	succeed(t, err)
	return files
}

// wantPurged checks that the files contain the secret before one purge, and not after it.
func wantPurged(t *testing.T, n *Node) {
	t.Helper()
	if len(filesWithSecret(t, n)) == 0 {
		t.Fatal("no file contains the secret before the purge")
	}

	succeed(t, n.Purge(t.Context()))
	if files := filesWithSecret(t, n); len(files) > 0 {
		t.Errorf("the secret is still in %q", files)
	}
}

func TestPurgeLeavesNoCopy(t *testing.T) {
	plainKey := StateKey(3, KindState, []byte("row"))
	secretKey := StateKey(3, KindState, []byte(secret))
	for name, prepare := range map[string]func(*testing.T, *Node){
		"an overwritten value": func(t *testing.T, n *Node) {
			succeed(t, n.State("posts").Set(plainKey, []byte(secret), pebble.NoSync))
			succeed(t, n.Flush())
			succeed(t, n.State("posts").Set(plainKey, nil, pebble.NoSync))
		},
		"a key in the manifest": func(t *testing.T, n *Node) {
			succeed(t, n.State("posts").Set(secretKey, nil, pebble.NoSync))
			succeed(t, n.Flush())
			succeed(t, n.State("posts").Delete(secretKey, pebble.NoSync))
		},
		"a tombstone in a table that overlaps no other": func(t *testing.T, n *Node) {
			succeed(t, n.Purge(t.Context()))
			for i := range uint64(50) {
				set(t, n.State("posts"), LogKey(2, i), i, pebble.NoSync)
				set(t, n.State("posts"), LogKey(4, i), i, pebble.NoSync)
			}
			succeed(t, n.State("posts").Delete(secretKey, pebble.NoSync))
			succeed(t, n.Flush())
		},
		"a value that a snapshot kept during the last purge": func(t *testing.T, n *Node) {
			succeed(t, n.State("posts").Set(plainKey, []byte(secret), pebble.NoSync))
			snapshot := n.State("posts").NewSnapshot()
			succeed(t, n.State("posts").Set(plainKey, nil, pebble.NoSync))
			succeed(t, n.Purge(t.Context()))
			succeed(t, snapshot.Close())
		},
		"recycled write-ahead logs": func(t *testing.T, n *Node) {
			for range 6 {
				succeed(t, n.Log().Set(plainKey, []byte(strings.Repeat(secret, 10_000)), pebble.Sync))
				succeed(t, n.Log().Flush())
			}
			succeed(t, n.Log().Delete(plainKey, pebble.Sync))
		},
	} {
		t.Run(name, func(t *testing.T) {
			n := open(t, options(t, vfs.NewMem()))
			defer closeNode(t, n)

			prepare(t, n)
			wantPurged(t, n)
		})
	}
}

// fillArchive writes rows that cannot be compressed, and then deletes a few, which contain the secret.
func fillArchive(t testing.TB, n *Node, megabytes int) (remaining int) {
	const rowBytes, secretEvery = 4 << 10, 500
	db := n.State("posts")
	random := rand.NewChaCha8([32]byte{1})
	value := make([]byte, rowBytes)
	rows := megabytes << 20 / rowBytes
	for i := range rows {
		_, _ = random.Read(value)
		if i%secretEvery == 0 {
			copy(value, secret)
		}
		succeed(t, db.Set(LogKey(3, uint64(i)), value, pebble.NoSync))
	}
	succeed(t, n.Purge(t.Context()))

	remaining = rows
	for i := 0; i < rows; i += secretEvery {
		succeed(t, db.Delete(LogKey(3, uint64(i)), pebble.NoSync))
		remaining--
	}
	return remaining
}

// watchedDisk records the largest size of a database's files, and reports a chosen amount of free space.
type watchedDisk struct {
	vfs.FS
	free atomic.Uint64
	peak atomic.Int64
	mu   sync.Mutex
}

func (d *watchedDisk) GetDiskUsage(string) (vfs.DiskUsage, error) {
	return vfs.DiskUsage{TotalBytes: 10 << 30, AvailBytes: d.free.Load()}, nil
}

func (d *watchedDisk) Remove(path string) error {
	d.mu.Lock()
	defer d.mu.Unlock()

	var size int64
	names, _ := d.List(d.PathDir(path))
	for _, name := range names {
		if info, err := d.Stat(d.PathJoin(d.PathDir(path), name)); err == nil {
			size += info.Size()
		}
	}
	d.peak.Store(max(d.peak.Load(), size))
	return d.FS.Remove(path)
}

func TestPurgeOfLargeDatabase(t *testing.T) {
	racerun.SkipIfShort(t)
	megabytes := shortrun.Size(600, 8)
	disk := &watchedDisk{FS: vfs.Default}
	disk.free.Store(5 << 30)
	o := options(t, disk)
	o.Dir = t.TempDir()
	n := open(t, o)
	defer closeNode(t, n)
	want := fillArchive(t, n, megabytes)

	disk.peak.Store(0)
	wantPurged(t, n)
	extra := disk.peak.Load()>>20 - int64(megabytes)
	t.Logf("the purge of %d MiB took %d MiB of additional disk space", megabytes, extra)
	if extra > 256 {
		t.Error("want at most 256 MiB")
	}

	it, err := n.State("posts").NewIter(&pebble.IterOptions{UpperBound: formatKey()})
	succeed(t, err)
	rows := 0
	for it.First(); it.Valid(); it.Next() {
		rows++
	}
	succeed(t, it.Close())
	if rows != want {
		t.Errorf("%d rows remain, want %d", rows, want)
	}

	written := func() uint64 { return n.State("posts").Metrics().Total().TableBytesCompacted }
	before := written()
	succeed(t, n.Purge(t.Context()))
	if again := written() - before; again > 1<<20 {
		t.Errorf("the purge of an unchanged database wrote %d bytes", again)
	}
}

func TestPurgeWaitsForDiskSpace(t *testing.T) {
	disk := &watchedDisk{FS: vfs.NewMem()}
	disk.free.Store(5 << 30)
	n := open(t, options(t, disk))
	defer closeNode(t, n)
	fillArchive(t, n, 4)

	disk.free.Store(maxReserve + 2<<20)
	if err := n.Purge(t.Context()); !strings.Contains(fmt.Sprint(err), "free disk space") {
		t.Errorf("the purge returned %v, want an error about disk space", err)
	}

	disk.free.Store(5 << 30)
	wantPurged(t, n)
}

// The power fails before each write of a purge, while another goroutine appends to the log.
func TestPowerLossDuringPurge(t *testing.T) {
	racerun.SkipIfShort(t)
	const maxCrashes = 1_000 // bounds the memory
	type crash struct {
		disk         *storetest.Disk
		acknowledged uint64
	}
	var (
		mu           sync.Mutex
		crashes      []crash
		purging      atomic.Bool
		acknowledged atomic.Uint64
	)

	disk := storetest.NewDisk()
	random := rand.New(rand.NewPCG(1, 2))
	progress := make(chan struct{}, 1)
	n := open(t, options(t, errorfs.Wrap(disk, errorfs.InjectorFunc(func(op errorfs.Op) error {
		if !purging.Load() || op.Kind.ReadOrWrite() != errorfs.OpIsWrite {
			return nil
		}
		mu.Lock()
		defer mu.Unlock()

		if len(crashes) == maxCrashes {
			return nil
		}
		c := crash{acknowledged: acknowledged.Load()}
		c.disk = disk.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: random.IntN(2) * 100, RNG: random})
		crashes = append(crashes, c)
		if len(progress) == 0 && !strings.HasSuffix(op.Path, ".log") {
			progress <- struct{}{}
		}
		return nil
	}))))
	defer closeNode(t, n)
	set(t, n.State("posts"), AppliedKey(3), 7, pebble.NoSync)
	succeed(t, n.Flush())

	purging.Store(true)
	done := make(chan error, 1)
	go func() { done <- n.Purge(t.Context()) }()
	for purging.Load() {
		select {
		case <-progress:
			next := acknowledged.Load() + 1
			set(t, n.Log(), LogKey(3, next), next, pebble.Sync)
			acknowledged.Store(next)
		case err := <-done:
			purging.Store(false)
			succeed(t, err)
		}
	}

	mu.Lock()
	defer mu.Unlock()
	t.Logf("%d crash points, %d writes", len(crashes), acknowledged.Load())
	for i, c := range crashes {
		if shortrun.Omits(i, 20) {
			continue
		}
		restarted := open(t, options(t, c.disk))
		for index := uint64(1); index <= c.acknowledged; index++ {
			if get(t, restarted.Log(), LogKey(3, index)) != index {
				t.Fatalf("crash point %d lost log entry %d", i, index)
			}
		}
		if get(t, restarted.State("posts"), AppliedKey(3)) != 7 {
			t.Fatalf("crash point %d lost flushed state", i)
		}
		closeNode(t, restarted)
	}
}

// BenchmarkPurge purges a few deleted rows that are spread over a database of 1 GiB.
func BenchmarkPurge(b *testing.B) {
	for b.Loop() {
		b.StopTimer()
		o := options(b, vfs.Default)
		o.Dir = b.TempDir()
		n := open(b, o)
		fillArchive(b, n, 1024)
		b.StartTimer()

		succeed(b, n.Purge(b.Context()))
		closeNode(b, n)
	}
}
