package backup

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
)

type memoryFile struct{ content []byte }

func (f *memoryFile) Read() ([]byte, error) { return f.content, nil }

func (f *memoryFile) Write(content []byte) error {
	f.content = content
	return nil
}

func newSmallCluster(t *testing.T) *testCluster {
	c := newTestCluster(t)
	c.source.small = true
	return c
}

// passHours makes a backup every hour, each by another node.
func (c *testCluster) passHours(hours int) {
	for range hours {
		c.stepAfter(time.Hour, c.leader())
	}
}

// dropCatalog leaves the state as release 1b88f14d writes it.
func (c *testCluster) dropCatalog() {
	c.record.Backup.Catalog = nil
}

func (c *testCluster) wantLost(files int) {
	c.t.Helper()
	if last := c.record.Backup.Last; last.MissingImages != files || (last.Warning == "") != (files == 0) {
		c.t.Fatalf("got %+v, want %d lost files", last, files)
	}
}

// moveCatalogToFile leaves the state as format 9 has it, and returns the file of the node that made the backups.
func (c *testCluster) moveCatalogToFile() []byte {
	file, err := json.Marshal(c.record.Backup.Catalog)
	if err != nil {
		c.t.Fatal(err)
	}
	c.dropCatalog()
	return file
}

func TestLastCompleteBackupStaysUntilTheLossIsSettled(t *testing.T) {
	t.Parallel()
	for _, catalogIn := range []string{"record", "old file"} {
		t.Run(catalogIn, func(t *testing.T) {
			c := newSmallCluster(t)
			c.passHours(2)
			c.lost = []domain.ID{{1}}
			c.passHours(4)
			c.wantFiles("020000Z-own", "050000Z-own", "060000Z-own")
			c.wantLost(1)

			if files, err := c.leader().AcceptLoss(t.Context()); files != 1 || err != nil {
				t.Fatal(files, err)
			}
			c.passHours(2)
			c.wantFiles("070000Z-own", "080000Z-own")
			c.wantLost(0)

			c.lost = []domain.ID{{2}} // the first image was deleted, so the total is the same
			c.passHours(1)
			s := c.leader()
			if catalogIn == "old file" {
				s.OldCatalog = c.moveCatalogToFile()
			}
			c.stepAfter(time.Hour, s)
			c.passHours(1)
			c.wantFiles("080000Z-own", "100000Z-own", "110000Z-own")
			c.wantLost(1)

			c.lost = nil
			c.passHours(1)
			c.wantFiles("110000Z-own", "120000Z-own")
			c.wantLost(0)
		})
	}
}

func TestLostImagesAreSearchedInBackupsFromBeforeARestore(t *testing.T) {
	t.Parallel()
	c := newSmallCluster(t)
	c.passHours(1)
	complete := c.record.Backup.Last.Location
	c.lost = []domain.ID{{1}}
	c.passHours(1)
	restored := c.record.Backup.Last.Location

	c.id = "restored"
	c.record = new(sharedRecord)
	c.passHours(2)
	if warning := c.record.Backup.Last.Warning; !strings.Contains(warning, "may have them (2)") {
		t.Error(warning)
	}
	got, err := c.leader().ImageSources(t.Context())
	if err != nil || got.Lost != 1 || !slices.Equal(got.Locations, []string{restored, complete}) {
		t.Errorf("%+v, %v", got, err)
	}
}

func TestDamagedBackupNamesTheOneBefore(t *testing.T) {
	t.Parallel()
	c := newSmallCluster(t)
	c.passHours(2)
	const damaged = "ticketing-20260301T030000Z-own.tar.zst"
	c.addFile(damaged)

	for _, location := range []string{c.cfg.BackupTo, filepath.Join(c.cfg.BackupTo, damaged)} {
		_, err := Verify(t.Context(), location, nil)
		if err == nil || !strings.HasSuffix(err.Error(), c.record.Backup.Last.Location) {
			t.Errorf("%s: %v", location, err)
		}
	}
}

func TestAcceptingDuringABackupCoversOnlyTheReportedLoss(t *testing.T) {
	t.Parallel()
	c := newSmallCluster(t)
	c.lost = []domain.ID{{1}, {2}}
	c.passHours(1)

	c.lost = append(c.lost, domain.ID{3})
	s := c.leader()
	write := s.Write
	s.Write = func(ctx context.Context, recipient string, to Archive) (Manifest, error) {
		if _, err := c.leader().AcceptLoss(ctx); err != nil {
			return Manifest{}, err
		}
		return write(ctx, recipient, to)
	}
	c.stepAfter(time.Hour, s)
	c.stepAfter(time.Second, c.leader())
	c.wantFiles("010000Z-own", "020000Z-own", "020001Z-own")
	c.wantLost(1)
}

func TestContinuingLossesHoldALimitedNumberOfBackups(t *testing.T) {
	t.Parallel()
	c := newSmallCluster(t)
	for i := range byte(8) {
		c.passHours(1)
		c.lost = append(c.lost, domain.ID{i})
	}
	c.wantFiles("010000Z-own", "020000Z-own", "030000Z-own", "070000Z-own", "080000Z-own")
}

func TestLossUnderAnEarlierReleaseHoldsItsBackups(t *testing.T) {
	t.Parallel()
	c := newSmallCluster(t)
	c.passHours(1)
	c.lost = []domain.ID{{1}}
	c.passHours(1)
	c.dropCatalog()
	c.record.Backup.Last.Warning = ""

	c.stepAfter(time.Minute, c.leader())
	c.wantLost(1)
	c.passHours(2)
	c.wantFiles("010000Z-own", "020000Z-own", "030100Z-own", "040100Z-own")
}

func TestRotationKeepsTheNewestWhateverTheirDates(t *testing.T) {
	t.Parallel()
	for _, keep := range []int{2, 3} {
		c := newSmallCluster(t)
		c.cfg.BackupKeep = keep
		day := func(n int) time.Time { return time.Date(2026, 3, n, 0, 0, 0, 0, time.UTC) }
		epoch := time.Unix(0, 0)

		var made []string
		for _, c.now = range []time.Time{day(1), day(2), day(400), day(401), day(3), epoch, day(4), epoch, day(5),
			day(5).Add(-30 * time.Minute), day(6), day(7)} {
			if keep == 2 && !c.now.Equal(epoch) { // the record alone identifies the previous backup
				c.dropCatalog()
			}
			c.stepAfter(0, c.leader())
			made = append(made, c.record.Backup.Last.Location)

			want := made[max(len(made)-keep, 0):]
			got, _ := filepath.Glob(filepath.Join(c.cfg.BackupTo, namePrefix+"*"))
			if len(got) != len(want) || len(without(got, want...)) > 0 {
				t.Fatalf("at %v, the files are %q, want %q", c.now, got, want)
			}
		}
	}
}

func TestBackupFrom1970MayBeTheNewest(t *testing.T) {
	t.Parallel()
	c := newSmallCluster(t)
	c.passHours(1)
	c.addFile("ticketing-19700101T000000Z-own.tar.zst")
	if _, err := Verify(t.Context(), c.cfg.BackupTo, nil); err == nil || !strings.Contains(err.Error(), "wrong clock") {
		t.Error(err)
	}

	c.addFile("ticketing-29990101T000000Z-own.tar.zst")
	c.passHours(1)
	c.wantFiles("010000Z-own", "020000Z-own")
}

// cappedDestination refuses downloads while capped is set.
type cappedDestination struct {
	destination
	capped  bool
	uploads int
}

func (d *cappedDestination) put(ctx context.Context, name string, data io.Reader) error {
	d.uploads++
	return d.destination.put(ctx, name, data)
}

func (d *cappedDestination) open(ctx context.Context, name string) (io.ReadCloser, error) {
	if d.capped {
		return nil, errors.New("download cap exceeded")
	}
	return d.destination.open(ctx, name)
}

func TestOneUnreadableBackupIsKept(t *testing.T) {
	t.Parallel()
	c := newSmallCluster(t)
	c.passHours(2)
	s := c.leader()
	d := &cappedDestination{destination: s.to, capped: true}
	s.to = d

	c.stepAfter(time.Hour, s)
	c.stepAfter(time.Minute, s)
	c.wantFiles("010000Z-own", "020000Z-own", "030000Z-own")
	if r := c.record.Backup; d.uploads != 1 || r.Attempts != 2 || !strings.Contains(r.Error, "unverified") {
		t.Fatalf("%d uploads: %+v", d.uploads, r)
	}

	c.stepAfter(59*time.Minute, s)
	c.wantFiles("010000Z-own", "020000Z-own", "040000Z-own")
	d.capped = false
	c.stepAfter(30*time.Minute, s)
	c.wantFiles("020000Z-own", "040000Z-own")

	d.capped = true
	c.stepAfter(30*time.Minute, s)
	c.wantFiles("020000Z-own", "040000Z-own", "050000Z-own")
	c.passHours(1)
	c.wantFiles("040000Z-own", "060000Z-own")
}
