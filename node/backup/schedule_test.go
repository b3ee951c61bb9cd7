package backup

import (
	"bytes"
	"context"
	"errors"
	"io"
	"log/slog"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/iotest"
	"time"

	"filippo.io/age"
	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/control"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/node/images"
	"ticketing/node/ownership"
	"ticketing/runtime/pairs"
	"ticketing/runtime/store"
)

const marker = "a member's words"

// oneShard is a cluster that has only the control service, with a marker and 3 MiB that do not compress.
type oneShard struct {
	small bool // leaves out most of the 3 MiB
}

func (oneShard) Shards() []Shard                                        { return []Shard{{Service: controlName}} }
func (oneShard) Freeze(context.Context, Shard, string, time.Time) error { return nil }
func (oneShard) Thaw(context.Context, Shard, string) error              { return nil }
func (oneShard) Secrets(context.Context) ([]byte, error)                { return []byte("signing keys"), nil }
func (oneShard) Format(context.Context) (int, error)                    { return domain.FloorFormat, nil }

func (o oneShard) Snapshot(_ context.Context, s Shard, _ string) (io.ReadCloser, error) {
	var stream bytes.Buffer
	w := pairs.NewWriter(&stream, uint16(s.ID()))
	random := rand.NewChaCha8([32]byte{1})
	for i := range byte(12) {
		value := make([]byte, 256<<10)
		if o.small {
			value = value[:8]
		}
		_, _ = random.Read(value)
		if err := w.Pair([]byte{byte(store.KindState), 0, 0, 'z', i}, append(value, marker...)); err != nil {
			return nil, err
		}
	}
	return io.NopCloser(&stream), w.Finish(2)
}

type sharedRecord struct{ control.HealthRecord }

func (r *sharedRecord) Read() control.HealthRecord { return r.HealthRecord }

func (r *sharedRecord) Update(_ context.Context, change control.HealthRecord) error {
	if !r.Merge(change) {
		return control.ErrHealthChanged
	}
	return nil
}

// A testCluster makes a backup every hour and keeps two. Its nodes share a record, a directory and a clock.
type testCluster struct {
	t      *testing.T
	id     string
	cfg    config.Config
	record *sharedRecord
	now    time.Time
	owner  memoryFile
	source oneShard
	lost   []domain.ID // uploads that lack a file
}

func newTestCluster(t *testing.T) *testCluster {
	cfg := config.Config{Data: t.TempDir(), BackupTo: filepath.Join(t.TempDir(), "backups"), BackupEvery: time.Hour,
		BackupKeep: 2}
	return &testCluster{t: t, id: "own", cfg: cfg, record: new(sharedRecord),
		now: time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)}
}

// leader starts a node that leads.
func (c *testCluster) leader() *Schedule {
	now := func() time.Time { return c.now }
	guard := ownership.New(ownership.Options{Cluster: c.id, File: &c.owner, Now: now, Log: slog.New(slog.DiscardHandler),
		Place: func() ownership.Place { return ownership.PlaceOf(c.cfg.Data) },
		Peers: func(context.Context) []ownership.Report { return nil }})
	s, err := NewSchedule(ScheduleOptions{Config: c.cfg, Cluster: c.id, Record: c.record, Now: now, Ownership: guard,
		Leads: func() bool { return true }, Finished: func() {}, Log: slog.New(slog.DiscardHandler),
		Write: func(ctx context.Context, recipient string, to Archive) (Manifest, error) {
			r, err := Begin(ctx, c.source, Options{Cluster: c.id, Shards: 1, Recipient: recipient, Now: now})
			if err != nil {
				return Manifest{}, err
			}
			for _, upload := range c.lost {
				r.manifest.missing.add(images.File{Upload: upload})
			}
			return r.Write(to, nil)
		}})
	if err != nil {
		c.t.Fatal(err)
	}
	return s
}

func (c *testCluster) stepAfter(d time.Duration, s *Schedule) {
	c.now = c.now.Add(d)
	s.step(c.t.Context())
}

// wantFiles compares the directory's files, with the start of each name and the usual suffix left out.
func (c *testCluster) wantFiles(want ...string) {
	c.t.Helper()
	entries, _ := os.ReadDir(c.cfg.BackupTo)
	var got []string
	for _, e := range entries {
		if !strings.HasPrefix(e.Name(), ".owner_") {
			got = append(got, strings.TrimSuffix(strings.TrimPrefix(e.Name(), "ticketing-20260301T"), Suffix))
		}
	}
	if !slices.Equal(got, want) {
		c.t.Fatalf("the files are %q, want %q; the record is %+v", got, want, c.record.Backup)
	}
}

func (c *testCluster) addFile(name string) {
	if err := os.WriteFile(filepath.Join(c.cfg.BackupTo, name), nil, 0o600); err != nil {
		c.t.Fatal(err)
	}
}

func TestScheduleMakesOneBackupPerIntervalAcrossLeaders(t *testing.T) {
	t.Parallel()
	c := newTestCluster(t)
	c.stepAfter(0, c.leader())
	c.wantFiles("000000Z-own")

	c.stepAfter(59*time.Minute, c.leader())
	c.wantFiles("000000Z-own")

	follower := c.leader()
	follower.Leads = func() bool { return false }
	c.stepAfter(time.Minute, follower)
	c.wantFiles("000000Z-own")

	c.stepAfter(0, c.leader())
	c.wantFiles("000000Z-own", "010000Z-own")
	c.stepAfter(5*time.Hour, c.leader())
	c.stepAfter(0, c.leader())
	c.wantFiles("010000Z-own", "060000Z-own")

	b, err := Verify(t.Context(), c.cfg.BackupTo, nil)
	if err != nil || b.Location() != c.record.Backup.Last.Location || b.Manifest.Keys != nil {
		t.Fatalf("%+v, %v", b, err)
	}
}

// staleRecord is a replica that has not applied the latest update.
type staleRecord struct{ *sharedRecord }

func (staleRecord) Read() control.HealthRecord { return control.HealthRecord{} }

func TestDeposedLeaderMakesNoBackup(t *testing.T) {
	t.Parallel()
	c := newTestCluster(t)
	c.stepAfter(0, c.leader())

	deposed := c.leader()
	deposed.Record = staleRecord{c.record}
	c.stepAfter(time.Minute, deposed)
	c.wantFiles("000000Z-own")
}

func TestWipedServerKeepsTheBackupsOfItsPredecessor(t *testing.T) {
	t.Parallel()
	c := newTestCluster(t)
	c.stepAfter(0, c.leader())
	c.addFile("notes.txt")
	c.addFile("ticketing-20260301T000001Z-own.tar.zst.partial")
	c.addFile("ticketing-20260301T000002Z-wiped.tar.zst.partial")

	c.id = "wiped"
	c.record = new(sharedRecord)
	for range 4 {
		c.stepAfter(time.Hour, c.leader())
	}
	c.wantFiles("notes.txt", "000000Z-own", "000001Z-own.tar.zst.partial", "030000Z-wiped", "040000Z-wiped")
	if got := c.record.Backup.Last.Foreign; got != 1 {
		t.Errorf("%d backups of other clusters are reported", got)
	}

	b, err := Input{Location: c.cfg.BackupTo, Cluster: "own"}.Verify(t.Context(), nil)
	if err != nil || b.Manifest.Cluster != "own" {
		t.Errorf("%+v, %v", b, err)
	}

	_, err = Verify(t.Context(), c.cfg.BackupTo, nil)
	for _, want := range []string{"2 servers", "000000Z-own", "040000Z-wiped"} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("the error does not say %q: %v", want, err)
		}
	}
}

// rottingDirectory changes a byte of every file that it has stored.
type rottingDirectory struct{ directory }

func (d rottingDirectory) put(ctx context.Context, name string, data io.Reader) error {
	all, err := io.ReadAll(data)
	if err != nil {
		return err
	}
	all[len(all)/2]++
	return d.directory.put(ctx, name, bytes.NewReader(all))
}

// fullDirectory fails after a part of a file.
type fullDirectory struct{ directory }

func (d fullDirectory) put(ctx context.Context, name string, data io.Reader) error {
	return d.directory.put(ctx, name, io.MultiReader(io.LimitReader(data, 2<<20), iotest.ErrReader(errors.New("no space"))))
}

// withoutPart loses the second part of a snapshot.
type withoutPart struct{ Archive }

func (a withoutPart) Put(name string, data []byte) error {
	if strings.HasSuffix(name, ".000001.cut") {
		return nil
	}
	return a.Archive.Put(name, data)
}

// sharedDisk is a file system of 10 GiB that has a little more than the reserve free, less the files in dir.
func sharedDisk(dir string) func(string) (vfs.DiskUsage, error) {
	return func(string) (vfs.DiskUsage, error) {
		free := uint64(1<<30 + 5<<20)
		entries, err := os.ReadDir(dir)
		for _, e := range entries {
			info, _ := e.Info()
			free -= uint64(info.Size())
		}
		if free < 1<<30 {
			panic("the backup has used the reserve")
		}
		return vfs.DiskUsage{TotalBytes: 10 << 30, AvailBytes: free}, err
	}
}

func TestFailedBackupLosesNoOlderOne(t *testing.T) {
	t.Parallel()
	for want, sabotage := range map[string]func(*Schedule, directory){
		"checksum differs": func(s *Schedule, d directory) { s.to = rottingDirectory{d} },
		"no space":         func(s *Schedule, d directory) { s.to = fullDirectory{d} },
		"reserved for the server's data": func(s *Schedule, d directory) {
			d.diskUsage = sharedDisk(d.path)
			s.to = d
		},
		"failed its verification": func(s *Schedule, _ directory) {
			write := s.Write
			s.Write = func(ctx context.Context, recipient string, to Archive) (Manifest, error) {
				return write(ctx, recipient, withoutPart{to})
			}
		},
		"unexpected EOF": func(s *Schedule, _ directory) {
			s.Write = func(context.Context, string, Archive) (Manifest, error) { return Manifest{}, io.ErrUnexpectedEOF }
		},
	} {
		t.Run(want, func(t *testing.T) {
			c := newTestCluster(t)
			c.cfg.BackupKeep = 1
			c.stepAfter(0, c.leader())

			s := c.leader()
			sabotage(s, s.to.(directory))
			c.stepAfter(time.Hour, s)
			c.wantFiles("000000Z-own")
			if r := c.record.Backup; !strings.Contains(r.Error, want) || !strings.Contains(r.Last.Location, "T000000Z") {
				t.Fatalf("%+v", r)
			}

			c.stepAfter(time.Second, c.leader()) // a restarted server does not wait for the retry
			c.wantFiles("010001Z-own")
			if r := c.record.Backup; r.Error != "" {
				t.Fatalf("%+v", r)
			}
		})
	}
}

func TestBackupUsesAnotherDiskWhileTheDataDiskIsLow(t *testing.T) {
	t.Parallel()
	c := newTestCluster(t)
	s := c.leader()
	d := s.to.(directory)
	d.diskUsage = func(path string) (vfs.DiskUsage, error) {
		if path == c.cfg.Data {
			return vfs.DiskUsage{TotalBytes: 10 << 30}, nil
		}
		return vfs.DiskUsage{TotalBytes: 10 << 30, AvailBytes: 5 << 30}, nil
	}
	s.to = d
	c.stepAfter(0, s)
	c.wantFiles("000000Z-own")
}

func TestBackupRefusesALinkIntoTheDataDirectory(t *testing.T) {
	t.Parallel()
	c := newTestCluster(t)
	if err := os.Symlink(c.cfg.Data, c.cfg.BackupTo); err != nil {
		t.Fatal(err)
	}
	c.stepAfter(0, c.leader())
	c.wantFiles()
	if got := c.record.Backup.Error; !strings.Contains(got, "into the data directory") {
		t.Fatal(got)
	}
}

func TestInterruptedBackupsBackOff(t *testing.T) {
	t.Parallel()
	c := newTestCluster(t)
	start := c.now
	var attempts []time.Duration
	for range 200 {
		ctx, crash := context.WithCancel(t.Context())
		s := c.leader()
		s.Write = func(context.Context, string, Archive) (Manifest, error) {
			attempts = append(attempts, c.now.Sub(start)/time.Minute)
			crash()
			return Manifest{}, ctx.Err()
		}
		s.step(ctx)
		crash()
		c.now = c.now.Add(time.Minute)
	}

	c.wantFiles()
	if want := []time.Duration{0, 1, 3, 7, 15, 31, 63, 123, 183}; !slices.Equal(attempts, want) {
		t.Fatalf("attempts in the minutes %d, want %d", attempts, want)
	}
}

func TestLeaderThatStepsDownAbandonsItsBackup(t *testing.T) {
	t.Parallel()
	c := newTestCluster(t)
	var deposed atomic.Bool
	s := c.leader()
	s.Leads = func() bool { return !deposed.Load() }
	s.Write = func(ctx context.Context, _ string, _ Archive) (Manifest, error) {
		deposed.Store(true)
		<-ctx.Done()
		return Manifest{}, ctx.Err()
	}
	c.stepAfter(0, s)
	c.wantFiles()
	if got := c.record.Backup.Error; got != "" {
		t.Fatalf("a failover counts as the failure %q", got)
	}

	c.stepAfter(firstRetry, c.leader())
	c.wantFiles("000100Z-own")
}

func TestScheduleRecoversFromAWrongClock(t *testing.T) {
	t.Parallel()
	c := newTestCluster(t)
	c.stepAfter(20*time.Hour, c.leader())
	c.stepAfter(-19*time.Hour, c.leader())
	c.stepAfter(time.Hour, c.leader())
	c.wantFiles("010000Z-own", "020000Z-own")

	c.addFile("ticketing-29990101T000000Z-own.tar.zst")
	if _, err := Verify(t.Context(), c.cfg.BackupTo, nil); err == nil || !strings.Contains(err.Error(), "in the future") {
		t.Error(err)
	}
}

func TestVanishedBackupsAreReported(t *testing.T) {
	t.Parallel()
	c := newTestCluster(t)
	c.stepAfter(0, c.leader())
	if err := os.RemoveAll(c.cfg.BackupTo); err != nil {
		t.Fatal(err)
	}

	c.stepAfter(time.Hour, c.leader())
	c.wantFiles("010000Z-own")
	if got := c.record.Backup.Last.Warning; !strings.Contains(got, "disappeared") {
		t.Fatalf("the warning is %q", got)
	}
	c.stepAfter(time.Hour, c.leader())
	if got := c.record.Backup.Last.Warning; got != "" {
		t.Fatal(got)
	}
}

func TestEncryptedBackup(t *testing.T) {
	t.Parallel()
	c := newTestCluster(t)
	c.stepAfter(0, c.leader())

	//lint:ignore SA1019 Owners have X25519 keys, which every release of age can read.
	key, _ := age.GenerateX25519Identity()
	c.cfg.BackupRecipient = key.Recipient().String()
	c.stepAfter(time.Minute, c.leader()) // a new recipient does not wait for the interval
	c.wantFiles("000000Z-own", "000100Z-own"+EncryptedSuffix)

	path := c.record.Backup.Last.Location
	stored, err := os.ReadFile(path)
	if err != nil || bytes.Contains(stored, []byte(marker)) || int64(len(stored)) != c.record.Backup.Last.Bytes {
		t.Fatalf("the stored file is readable, or has another size: %v", err)
	}
	if _, err := Verify(t.Context(), path, nil); !errors.Is(err, ErrEncrypted) {
		t.Errorf("without a key: %v", err)
	}

	//lint:ignore SA1019 Owners have X25519 keys, which every release of age can read.
	other, _ := age.GenerateX25519Identity()
	in := Input{Location: c.cfg.BackupTo, Identity: &Identity{keys: []age.Identity{other}}}
	if _, err := in.Verify(t.Context(), nil); !errors.Is(err, errWrongIdentity) {
		t.Errorf("with another key: %v", err)
	}

	in.Identity.keys = append(in.Identity.keys, key)
	b, err := in.Verify(t.Context(), nil)
	if err != nil {
		t.Fatal(err)
	}
	if keys, err := b.KeysFor(in.Identity); string(keys) != "signing keys" {
		t.Errorf("the keys are %q: %v", keys, err)
	}
	if _, err := b.Keys("a passphrase"); err == nil || !strings.Contains(err.Error(), "age private key") {
		t.Errorf("with a passphrase: %v", err)
	}

	for _, size := range []int{30, 1 << 20, len(stored) - 1} {
		if err := os.WriteFile(path, stored[:size], 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := in.Verify(t.Context(), nil); err == nil {
			t.Errorf("the first %d bytes pass as a backup", size)
		}
	}
}

func TestMistypedRecipientIsRefused(t *testing.T) {
	//lint:ignore SA1019 Owners have X25519 keys, which every release of age can read.
	key, _ := age.GenerateX25519Identity()
	cfg := config.Config{BackupTo: "backups", BackupRecipient: key.Recipient().String()[:61]}
	if _, err := NewSchedule(ScheduleOptions{Config: cfg}); err == nil {
		t.Fatal("a truncated recipient is accepted")
	}
}

func FuzzParseIdentity(f *testing.F) {
	//lint:ignore SA1019 Owners have X25519 keys, which every release of age can read.
	key, _ := age.GenerateX25519Identity()
	for _, text := range []string{"KEY", "# created: today\r\n# public key: age1x\r\nKEY\r\n", "Forum backups:\t\"KEY\" "} {
		text = strings.ReplaceAll(text, "KEY", key.String())
		for _, form := range []string{text, strings.ToLower(text)} {
			if id, err := ParseIdentity(form); err != nil || len(id.keys) != 1 {
				f.Errorf("%q: %v", form, err)
			}
		}
		f.Add(text)
	}
	f.Add(key.String()[:60])

	f.Fuzz(func(t *testing.T, text string) {
		id, err := ParseIdentity(text)
		if (err == nil && len(id.keys) == 0) || (err != nil && strings.Contains(err.Error(), "KEY-1")) {
			t.Fatalf("%v, %v", id, err)
		}
	})
}
