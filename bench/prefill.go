package bench

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"ticketing/domain"
)

const (
	// fixtureFile is the file in [Options.Data] that holds the fixture.
	fixtureFile = "bench.json"
	// prefillChunk is how many comments are written before the backlog is drained and tokens are renewed.
	prefillChunk = 100_000
)

// A fixture describes the accounts and posts that the benchmark created on a server, so that a later run can use them.
type fixture struct {
	Password string      `json:"password"` // of the authors, and of the operator of a server that the benchmark starts
	Name     string      `json:"name"`     // the prefix of the authors' email addresses
	Authors  int         `json:"authors"`
	Posts    []domain.ID `json:"posts"`           // empty until all authors and posts exist
	Comments int         `json:"comments"`        // at least this many are stored
	Space    string      `json:"space,omitempty"` // for the Moderation API
	Items    int         `json:"items,omitempty"` // stored in Space

	Threads []domain.ID `json:"threads,omitempty"` // for the crawl; empty until all are imported
}

func newFixture() *fixture { return &fixture{Password: "bench-" + rand.Text()} }

// openFixture reads the fixture of a directory, or creates one if the directory is empty or missing.
func openFixture(dir string) (*fixture, error) {
	if err := os.MkdirAll(dir, 0o750); err != nil {
		return nil, err
	}
	fx := newFixture()
	b, err := os.ReadFile(filepath.Join(dir, fixtureFile))
	if err == nil {
		return fx, json.Unmarshal(b, fx)
	}
	if !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	if entries, err := os.ReadDir(dir); err != nil || len(entries) > 0 {
		return nil, errors.Join(err, errors.New("the directory is not empty, and the benchmark did not create it"))
	}
	return fx, fx.save(dir)
}

func (fx *fixture) save(dir string) error {
	b, err := json.Marshal(fx)
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, fixtureFile), b, 0o600)
}

// suffices reports whether the fixture's data has everything that a run needs.
func (fx *fixture) suffices(o Options) bool {
	return (!o.usesForum() || (len(fx.Posts) > 0 && fx.Comments >= o.Prefill)) &&
		(!o.usesAPI() || (fx.Space != "" && fx.Items >= o.Items)) && len(fx.Threads) >= o.crawlSize()
}

// topUp adds to the data in o.Data until it has o.Prefill comments, o.Items items and the site for the crawl. It
// continues after an interruption.
func (o Options) topUp(ctx context.Context, r *Report) (*fixture, error) {
	fx, err := openFixture(o.Data)
	switch {
	case err != nil:
		return nil, fmt.Errorf("--data %s: %w", o.Data, err)
	case o.usesForum() && len(fx.Posts) > 0 && (fx.Authors != o.Users || len(fx.Posts) != o.Posts):
		return nil, fmt.Errorf("--data %s was created with --users %d --posts %d", o.Data, fx.Authors, len(fx.Posts))
	case len(fx.Threads) > 0 && len(fx.Threads) < o.crawlSize():
		return nil, fmt.Errorf("--data %s was created with --threads %d", o.Data, len(fx.Threads)-1)
	case fx.suffices(o):
		fmt.Fprintf(o.Log, "reusing %s and %s\n", plural(fx.Comments, "stored comment"), plural(fx.Items, "stored item"))
		return fx, nil
	}
	o.Rules = 0 // they are installed in the copy that is measured
	err = o.withFleet(ctx, o.Data, fx, func(b *bencher) error {
		if err := fx.save(o.Data); err != nil {
			return err
		}
		stored, err := b.w.awaitDecided(ctx, 0)
		if err != nil {
			return err
		}
		if err := b.prefill(ctx, o.Prefill-int(decidedOf(stored)), r); err != nil {
			return err
		}
		if err := b.storeItems(ctx); err != nil {
			return err
		}
		if err := b.importSite(ctx); err != nil {
			return err
		}
		stored, err = b.w.awaitDecided(ctx, 0)
		fx.Comments = int(decidedOf(stored))
		return err
	})
	if err != nil {
		return nil, err
	}
	return fx, fx.save(o.Data)
}

// prefill stores n more comments. The report gets their number, and the medians of the chunks' other figures.
func (b *bencher) prefill(ctx context.Context, n int, r *Report) error {
	var chunks []Phase
	for stored := 0; stored < n; {
		fmt.Fprintf(b.o.Log, "storing %s, %d done\n", plural(n, "comment"), stored)
		chunk, err := b.comments(ctx, "prefill",
			phaseOptions{maxAccepted: int64(min(n-stored, prefillChunk)), duration: 5 * time.Minute})
		if err != nil {
			return err
		}
		if chunk.Figures.Accepted == 0 {
			return fmt.Errorf("prefill: the server accepts no comments: %v", chunk.Errors)
		}
		chunks = append(chunks, chunk)
		stored += int(chunk.Figures.Accepted)
		all := median(chunks)
		all.Figures.Accepted, r.Prefill = float64(stored), &all
	}
	return nil
}

// clone copies the data directory of a stopped server. Pebble never modifies its tables, so those are hard links.
func clone(from, to string) error {
	return fs.WalkDir(os.DirFS(from), ".", func(name string, d fs.DirEntry, err error) error {
		src := filepath.Join(from, name)
		dst := filepath.Join(to, name)
		switch {
		case err != nil:
			return err
		case d.IsDir():
			return os.Mkdir(dst, 0o700)
		case !d.Type().IsRegular(), filepath.Ext(name) == ".sst" && os.Link(src, dst) == nil:
			return nil
		}
		return copyFile(src, dst)
	})
}

func copyFile(from, to string) error {
	src, err := os.Open(from)
	if err != nil {
		return err
	}
	defer src.Close()
	dst, err := os.OpenFile(to, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(dst, src)
	return errors.Join(err, dst.Sync(), dst.Close()) // so that the writes do not compete with the measurement
}
